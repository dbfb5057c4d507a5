/** Chooses the phase that the player holds on screen, and the links that move the clock. */

import { advanceHealingHistory } from '../../../analysis/healing/healing-history.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { lastHeartbeatUsOf } from '../../../sim/aurora/control/failover/steps.ts';
import { changesClusterStatus } from '../../../sim/aurora/narration/key-events.ts';
import type { NoteType } from '../../../sim/aurora/notes/notes.ts';
import { getControlPlane } from '../../../sim/aurora/view/view-actors.ts';
import { type Micros, seconds } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { findRestartingTarget, hasManyNodes } from '../../../status/components/nodes.ts';
import { canRepair } from '../../../status/components/repair-outlook.ts';
import { REPAIR_LABEL } from '../../run/repair-settings.ts';
import type { PacedPhase, RunPlayer } from '../../run/run-player.ts';
import { currentPhase, type Phase } from '../healing/healing-phase.ts';
import { isRepairWait } from '../healing/long-wait.ts';
import type { SandboxState } from '../sandbox-state.ts';

/** A phase stays long enough to read its caption. */
const SECONDS = { usual: 3.5, wait: 5 };
/** A node's restart has little to read or to watch. A failover's four phases take 14 s together. */
const SECONDS_BY_KEY: Readonly<Record<string, number>> = {
  'node restarting': 2,
  // These two share a caption.
  'writer down': 1.5,
  detecting: 2,
  ordered: 3,
  'target restarting': 6.5,
  recovery: 4,
};
const LONG_LAUNCH_US = seconds(10);
/** Gossip takes milliseconds. If it is stuck, a long skip would start a repair unasked. */
const TIMEOUT_US = { usual: seconds(60), gossip: seconds(2) };

/** A time-lapse hides writes, so a repair among many nodes stops halfway to show that they go on. */
const ONE_WRITE: NonNullable<PacedPhase['interlude']> = {
  seconds: 3,
  isStart: ({ notes }) => notes.some(({ type }) => type === 'commit-queued'),
};

const keyOf = ({ healing, wait }: Phase): string | null => healing?.kind ?? wait;

/** Besides the changes of the cluster's status, these notes can end a phase. */
const ENDING_NOTES: readonly NoteType[] = [
  'membership-adopted',
  'block-repaired',
  'simulated-fault',
  'stream-resumed',
  'cache-kept',
];
/** Some phases end without a note, so the view is also checked at this interval. */
const CHECK_EVERY_US = 250_000;
/** In a large volume, many groups log the same step at once, so their notes share one check. */
const FEW_GROUPS = 16;
const EVENTS_PER_GROUP = 2;
const MAX_DELAY_US = 500;

const mayEndPhase = (event: AuroraEvent): boolean =>
  event.notes.length > 0 &&
  (changesClusterStatus(event) || event.notes.some(({ type }) => ENDING_NOTES.includes(type)));

function earliestEndUs(player: RunPlayer, state: SandboxState): Micros {
  const { view, repair, aftermath } = state;
  switch (keyOf(state)) {
    case 'creating':
    case 'creating writer': {
      const { launches } = player.inspect((world) => getControlPlane(world).context);
      return Math.max(0, ...launches.map(({ readyUs }) => readyUs));
    }
    case 'detecting': {
      const control = player.inspect((world) => getControlPlane(world).context);
      return lastHeartbeatUsOf(control, control.writer) + control.detection.instanceUs;
    }
    case 'target restarting':
      return findRestartingTarget(view)?.promotion?.untilUs ?? 0;
    case 'suspecting':
      return (aftermath?.stopwatch.fromUs ?? 0) + player.run().scenario.config.detection.segmentUs;
    case 'copying':
      return Math.max(0, ...repair.copying.map(({ doneAtUs }) => doneAtUs));
    case 'simulating':
      return Math.max(0, ...(view.simulated ?? []).map(({ untilUs }) => untilUs));
    default:
      return 0;
  }
}

function timeoutUs(player: RunPlayer, key: string): Micros {
  if (['gaps', 'filling', 'filled'].includes(key)) return TIMEOUT_US.gossip;
  const { segmentUs } = player.run().scenario.config.detection;
  // The writer reports a node at its second check.
  return key === 'suspecting' ? 3 * segmentUs + seconds(5) : TIMEOUT_US.usual;
}

/** Returns a test that is true at the first event after which the phase is none of `keys`. */
function watchForEnd(
  state: SandboxState,
  keys: readonly (string | null)[],
  endUs: Micros,
  readView: () => SandboxState['view'],
): (event: AuroraEvent) => boolean {
  let history = state.healingHistory;
  let checkedUs = Math.max(state.view.timeUs, endUs);
  const minGap = EVENTS_PER_GROUP * Math.max(0, state.view.groups.length - FEW_GROUPS);
  let [checkedCount, dueUs] = [-Infinity, Infinity];
  return (event) => {
    const before = history;
    history = advanceHealingHistory(before, event);
    // Building a view for every event would be too slow.
    const isDue = event.timeUs - checkedUs >= CHECK_EVERY_US;
    if (history !== before || isDue || mayEndPhase(event)) dueUs = Math.min(dueUs, event.timeUs);
    const waitedUs = event.timeUs - dueUs;
    if (waitedUs < (event.count - checkedCount < minGap ? MAX_DELAY_US : 0)) return false;
    [checkedUs, checkedCount, dueUs] = [Math.max(event.timeUs, endUs), event.count, Infinity];
    return !keys.includes(keyOf(currentPhase(readView(), history, state.waitContext)));
  };
}

export function pacedPhase(player: RunPlayer, state: SandboxState): PacedPhase | null {
  const key = keyOf(state);
  if (!key) return null;
  const endUs = earliestEndUs(player, state);
  const isLong =
    (key === 'creating' && endUs - state.view.timeUs > LONG_LAUNCH_US) || isRepairWait(state.wait);
  return {
    key,
    seconds: SECONDS_BY_KEY[key] ?? SECONDS[isLong ? 'wait' : 'usual'],
    earliestEndUs: endUs,
    timeoutUs: timeoutUs(player, key),
    // The user chose how long an injected fault lasts, in order to watch it.
    needsRequest: key === 'simulating',
    ...(key === 'copying' && hasManyNodes(state.view) && { interlude: ONE_WRITE }),
    watchForEnd: (readView) => watchForEnd(state, [key], endUs, readView),
  };
}

/** The waits of a failover, each with the phases that it consists of. */
const FAILOVER_WAITS: readonly (readonly string[])[] = [
  ['writer down', 'detecting'],
  ['creating writer'],
  ['ordered', 'target restarting'],
];

export const SKIP_LABEL = 'Skip the wait';

/** Returns a function that moves to the end of the failover's current wait, if there is one. */
export function failoverSkip(player: RunPlayer, state: SandboxState): (() => void) | undefined {
  const keys = FAILOVER_WAITS.find((each) => each.includes(keyOf(state) ?? ''));
  if (!keys) return undefined;
  return () => {
    const endUs = Math.max(state.view.timeUs, earliestEndUs(player, state));
    const isEnd = watchForEnd(state, keys, endUs, player.view);
    player.keepPlayingAcross(() => player.seekUntil(endUs + TIMEOUT_US.usual, isEnd));
  };
}

/** Returns a link that skips a wait which playback would not skip by itself, if there is one. */
export function skipLinks(
  player: RunPlayer,
  state: SandboxState,
): (readonly [string, () => void])[] {
  const { repair, waitContext, aftermath } = state;
  const key = keyOf(state);
  if (key) {
    const request = waitContext.request ?? 'wait';
    const isPaced = player.paces({ key, needsRequest: key === 'simulating' });
    return isPaced ? [] : [[SKIP_LABEL, () => player.requestSkip(request)]];
  }
  if (findCondition(state.diagnosis, 'beyond-repair')) return [];
  // The link also leads to the reason why a node cannot be replaced, unless the caption has it.
  const isExplained = aftermath?.repairs.length || repair.blocked.some(({ hasBegun }) => hasBegun);
  const isOffered = canRepair(repair) || (repair.blocked.length > 0 && !isExplained);
  if (!isOffered || waitContext.request === 'repair') return [];
  return [
    [canRepair(repair) ? REPAIR_LABEL : 'Why no repair?', () => player.requestSkip('repair')],
  ];
}
