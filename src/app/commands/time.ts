import { explainObstacle } from '../../analysis/wording/repair.ts';
import { isCommitEvent } from '../../sim/aurora/narration/key-events.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import { canRepair, repairOutlook } from '../../status/components/repair-outlook.ts';
import { capitalize } from '../../text/format.ts';
import { DEFAULT_PLAYBACK_RATE, PLAYBACK_RATES } from '../player/playback.ts';
import { currentRepairSettings, REPAIR_LABEL } from '../run/repair-settings.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { skipToEvent } from '../run/skip.ts';
import { isStatusChangeOrConsoleReply } from '../run/skip-target.ts';
import { currentWorkload } from '../run/workload.ts';
import { isAwaitingReply } from '../sql-console/statement-wait.ts';
import type { AppStore } from '../store/app-store.ts';
import { PAUSE_REASONS, type PauseReason } from '../store/event-filter.ts';
import { isSandboxScreen } from '../store/navigation/screen.ts';
import type { CommandContext, CommandSpec } from './command.ts';
import { STEP_KEYS } from './step-keys.ts';

export function timeCommands(context: CommandContext): readonly CommandSpec[] {
  const { player, store, director } = context;
  return [
    {
      id: 'play',
      title: () => {
        if (director.isMoving()) return 'Pause';
        return player.isAtScriptEnd() && !director.isReplaying() ? 'Replay' : 'Play';
      },
      keys: ['K'],
      stageKeys: ['Space'],
      timelineKeys: ['Space'],
      run: director.toggle,
    },
    skipCommand(player, store),
    repairCommand(context),
    ...stepCommands(context),
    ...jumpCommands(context),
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
const skipCommand = (player: RunPlayer, store: AppStore): CommandSpec => ({
  id: 'skip',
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
      ? skipToEvent(player, (event) => isStatusChangeOrConsoleReply(player, event), isAwaiting)
      : skipToEvent(
          player,
          (event) => isStatusChangeOrConsoleReply(player, event) || isCommitEvent(event),
          () => true,
        );
  },
});

const repairCommand = ({ player, store, director }: CommandContext): CommandSpec => ({
  id: 'let-repair',
  title: () => REPAIR_LABEL,
  keywords: ['spare node'],
  enabled: () => {
    if (!isSandboxScreen(store.getState().screen)) return 'Leave the lesson first.';
    const outlook = repairOutlook(player.view(), currentRepairSettings(player));
    const obstacle = outlook.blocked[0]?.obstacle;
    return (
      canRepair(outlook) || (obstacle ? explainObstacle(obstacle) : 'No storage node has failed.')
    );
  },
  run: () => director.requestSkip('repair'),
});

const stepCommands = ({ player, director }: CommandContext): readonly CommandSpec[] =>
  STEP_KEYS.flatMap(({ grain, noun, ids, keys, timelineKeys }) =>
    ([0, 1] as const).map(
      (back): CommandSpec => ({
        id: ids[back],
        title: () => `${back ? 'Previous' : 'Next'} ${noun}`,
        keys: [keys[back]],
        timelineKeys: [timelineKeys[back]],
        repeats: true,
        enabled: () => !back || player.count() > 0 || 'Already at the start of the run.',
        run: () => director.step(grain, back ? -1 : 1),
      }),
    ),
  );

const jumpCommands = ({ player, director }: CommandContext): readonly CommandSpec[] => [
  {
    id: 'start',
    title: () => 'Go to the start of the run',
    timelineKeys: ['Home'],
    run: () => director.seek(START_POSITION),
  },
  {
    id: 'live',
    title: () => 'Go to the latest event',
    keys: ['L'],
    timelineKeys: ['End'],
    run: () => director.seek(player.edge()),
  },
];

function speedCommand(player: RunPlayer, direction: 1 | -1): CommandSpec {
  const [id, key, limit] =
    direction === 1 ? ['faster', '>', 'fastest'] : ['slower', '<', 'slowest'];
  const nextRate = () =>
    direction === 1
      ? PLAYBACK_RATES.find((rate) => rate > player.rateUs())
      : PLAYBACK_RATES.findLast((rate) => rate < player.rateUs());
  return {
    id,
    title: () => capitalize(id),
    keys: [key],
    repeats: true,
    enabled: () => nextRate() !== undefined || `Already at the ${limit} speed.`,
    run: () => player.setRate(nextRate() ?? player.rateUs()),
  };
}

const speedCommands = (player: RunPlayer): readonly CommandSpec[] => [
  speedCommand(player, 1),
  speedCommand(player, -1),
  {
    id: 'default-speed',
    title: () => 'Default speed',
    keys: ['\\'],
    run: () => player.setRate(DEFAULT_PLAYBACK_RATE),
  },
];

/** The label of each breakpoint, phrased to follow "Pause on". */
export const PAUSE_REASON_LABELS: Readonly<Record<PauseReason, string>> = {
  'fourth ack': 'the ack that completes a write quorum',
  commit: 'a commit',
  'quorum lost': 'a lost write quorum',
  gap: 'a gap in a copy’s log',
  failure: 'any failure',
  filter: 'an event that matches the filter',
};

/** Returns a toggle command for each breakpoint, with IDs such as `pause-on-fourth-ack`. */
const pauseOnCommands = (store: AppStore): readonly CommandSpec[] =>
  PAUSE_REASONS.map((reason) => ({
    id: `pause-on-${reason.replace(' ', '-')}`,
    title: () => `Pause on ${PAUSE_REASON_LABELS[reason]}`,
    isPressed: () => store.getState().pauseOn.includes(reason),
    run: () => store.getState().togglePauseOn(reason),
  }));
