import { isCommitEvent } from '../../sim/aurora/narration/key-events.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import { DEFAULT_PLAYBACK_RATE, nextPlaybackRate } from '../player/playback.ts';
import { isAwaitingReply } from '../replies/blocked-reason.ts';
import type { Grain, RunPlayer, StepDirection } from '../run/run-player.ts';
import { skipToEvent } from '../run/skip.ts';
import { isStatusChangeOrConsoleReply } from '../run/skip-target.ts';
import { currentWorkload } from '../run/workload.ts';
import type { AppStore } from '../store/app-store.ts';
import { PAUSE_REASONS, type PauseReason } from '../store/event-filter.ts';
import { alwaysEnabled } from './always-enabled.ts';
import type { Command, CommandContext } from './command.ts';

/** Returns the commands for play, pause, stepping, seeking, speed, and breakpoints. */
export function timeCommands({ player, store }: CommandContext): readonly Command[] {
  return [
    {
      id: 'play',
      group: 'Time',
      title: () => {
        if (player.state() !== 'paused') return 'Pause';
        return player.isAtScriptEnd() ? 'Replay' : 'Play';
      },
      keys: ['K'],
      stageKeys: ['Space'],
      timelineKeys: ['Space'],
      enabled: alwaysEnabled,
      run: () => (player.state() === 'paused' ? player.play() : player.pause()),
    },
    skipCommand(player, store),
    ...stepCommands(player),
    ...jumpCommands(player),
    ...speedCommands(player),
    ...pauseOnCommands(store),
  ];
}

/**
 * True if a control plane message is in flight. The cluster's state does not show a failover or a
 * new instance until that message arrives.
 */
const hasControlMessageInFlight = (player: RunPlayer): boolean =>
  player.view().flights.some(({ kind, lost }) => kind === 'order' && lost === null);

/**
 * Skips to the event that ends the current wait, such as a failover step or a SQL reply. If there
 * is no wait, skips to the next commit.
 */
const skipCommand = (player: RunPlayer, store: AppStore): Command => ({
  id: 'skip',
  group: 'Time',
  title: () => 'Skip to what happens next',
  keys: ['J'],
  keywords: ['fast forward', 'jump ahead', 'wait'],
  enabled: () => {
    const { isAwaiting, awaited, action } = store.getState().summary.status;
    if (isAwaiting || hasControlMessageInFlight(player)) return true;
    if (awaited && action) return `The cluster cannot recover on its own. ${action.label} first.`;
    const { application, clients } = player.view();
    const hasPendingWork =
      currentWorkload(player).on || application !== undefined || clients.some(isAwaitingReply);
    return hasPendingWork || 'No events are pending. Send a write or a read first.';
  },
  run: () => {
    // Dismiss the undo toast, so that the user's attention moves from the last action to its
    // consequences.
    store.getState().dismissActions();
    // If the user submitted SQL, skip to its reply rather than to another client's commit.
    const isConsoleWaiting = (): boolean =>
      player.view().clients.some((client) => client.kind === 'console' && isAwaitingReply(client));
    const isAwaiting = (): boolean =>
      store.getState().summary.status.isAwaiting || isConsoleWaiting();
    return isAwaiting()
      ? skipToEvent(player, isStatusChangeOrConsoleReply, isAwaiting)
      : skipToEvent(
          player,
          (event) => isStatusChangeOrConsoleReply(event) || isCommitEvent(event),
          () => true,
        );
  },
});

interface StepSpec {
  readonly id: string;
  readonly title: string;
  readonly key: string;
  readonly timelineKey: string;
  readonly grain: Grain;
  readonly direction: StepDirection;
}

const STEPS: readonly StepSpec[] = [
  {
    id: 'step',
    title: 'Next event',
    key: '.',
    timelineKey: 'ArrowRight',
    grain: 'event',
    direction: 1,
  },
  {
    id: 'step-back',
    title: 'Previous event',
    key: ',',
    timelineKey: 'ArrowLeft',
    grain: 'event',
    direction: -1,
  },
  {
    id: 'next-beat',
    title: 'Next key event',
    key: ']',
    timelineKey: 'Shift+ArrowRight',
    grain: 'beat',
    direction: 1,
  },
  {
    id: 'previous-beat',
    title: 'Previous key event',
    key: '[',
    timelineKey: 'Shift+ArrowLeft',
    grain: 'beat',
    direction: -1,
  },
  {
    id: 'next-commit',
    title: 'Next commit',
    key: '}',
    timelineKey: 'PageUp',
    grain: 'commit',
    direction: 1,
  },
  {
    id: 'previous-commit',
    title: 'Previous commit',
    key: '{',
    timelineKey: 'PageDown',
    grain: 'commit',
    direction: -1,
  },
];

const stepCommands = (player: RunPlayer): readonly Command[] =>
  STEPS.map(({ id, title, key, timelineKey, grain, direction }) => ({
    id,
    group: 'Time',
    title: () => title,
    keys: [key],
    timelineKeys: [timelineKey],
    repeats: true,
    enabled: () => direction === 1 || player.count() > 0 || 'Already at the start of the run.',
    run: () => player.step(grain, direction),
  }));

const jumpCommands = (player: RunPlayer): readonly Command[] => [
  {
    id: 'start',
    group: 'Time',
    title: () => 'Go to the start of the run',
    keys: [],
    timelineKeys: ['Home'],
    enabled: alwaysEnabled,
    run: () => player.seek(START_POSITION),
  },
  {
    id: 'live',
    group: 'Time',
    title: () => 'Go to the latest event',
    keys: ['L'],
    timelineKeys: ['End'],
    enabled: alwaysEnabled,
    run: () => player.seek(player.edge()),
  },
];

const speedCommands = (player: RunPlayer): readonly Command[] => [
  {
    id: 'faster',
    group: 'Time',
    title: () => 'Faster',
    keys: ['>'],
    repeats: true,
    enabled: () =>
      nextPlaybackRate(player.rateUs(), 1) !== player.rateUs() || 'Already at the fastest speed.',
    run: () => player.setRate(nextPlaybackRate(player.rateUs(), 1)),
  },
  {
    id: 'slower',
    group: 'Time',
    title: () => 'Slower',
    keys: ['<'],
    repeats: true,
    enabled: () =>
      nextPlaybackRate(player.rateUs(), -1) !== player.rateUs() || 'Already at the slowest speed.',
    run: () => player.setRate(nextPlaybackRate(player.rateUs(), -1)),
  },
  {
    id: 'default-speed',
    group: 'Time',
    title: () => 'Default speed',
    keys: ['\\'],
    enabled: alwaysEnabled,
    run: () => player.setRate(DEFAULT_PLAYBACK_RATE),
  },
];

/** The label of each breakpoint, phrased to follow "Pause on". */
export const PAUSE_REASON_LABELS: Readonly<Record<PauseReason, string>> = {
  'fourth ack': 'the ack that completes a write quorum',
  commit: 'a commit',
  'quorum lost': 'a lost write quorum',
  gap: 'a gap in a segment’s log',
  failure: 'any failure',
  filter: 'an event that matches the filter',
};

/** Returns a toggle command for each breakpoint, with IDs such as `pause-on-fourth-ack`. */
const pauseOnCommands = (store: AppStore): readonly Command[] =>
  PAUSE_REASONS.map((reason) => ({
    id: `pause-on-${reason.replace(' ', '-')}`,
    group: 'Time',
    title: () => `Pause on ${PAUSE_REASON_LABELS[reason]}`,
    keys: [],
    enabled: alwaysEnabled,
    isPressed: () => store.getState().pauseOn.includes(reason),
    run: () => store.getState().togglePauseOn(reason),
  }));
