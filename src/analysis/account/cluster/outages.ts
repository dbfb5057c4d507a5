/** Matches each stop that clients experienced with the states of the cluster that explain it. */
import { endOfInstant, type Micros, millis, type Position } from '../../../sim/engine/time.ts';
import type { Stretch } from '../clients/experience.ts';
import { countUntil, type Series } from '../clients/series.ts';
import type { ClusterHistory } from './cluster-history.ts';
import type { Blocker, ClusterState } from './cluster-state.ts';

export interface Outage extends Stretch {
  /**
   * When its cause arose. That can be long before the first write that waits, or just after that
   * write was sent.
   */
  readonly onset: Position;
  /** The states in which no write could commit. Lost messages can stop writes without any. */
  readonly blocked: readonly ClusterState[];
  /** The state when the wait became an outage. */
  readonly state: ClusterState;
  /** True if the user dropped a message around the time that it began. */
  readonly followsDrop: boolean;
}

/** A fault this soon after a write was sent can still catch it. */
const IN_FLIGHT_US = millis(3);
/** A drop that waits for a node's next message has met one within this time. */
const ARMED_DROP_US = millis(200);

export const isBlocked = ({ blockers }: ClusterState): boolean => blockers.length > 0;

function findOnset(
  { fromUs, toUs, evidentUs = toUs }: Stretch,
  first: ClusterState | undefined,
  history: ClusterHistory,
): Position {
  if (!first || first.at.timeUs > evidentUs) {
    const act = history.actBefore(endOfInstant(Math.min(fromUs + IN_FLIGHT_US, toUs)));
    return act && act.at.timeUs >= fromUs ? act.at : endOfInstant(fromUs);
  }
  let onset = first;
  for (
    let state = history.stateBefore(first.at);
    state !== onset && isBlocked(state);
    state = history.stateBefore(state.at)
  )
    onset = state;
  return onset.at;
}

export function explainOutages(
  writes: readonly Stretch[],
  history: ClusterHistory,
): readonly Outage[] {
  return writes
    .filter(({ kind }) => kind === 'stopped')
    .map((stretch) => {
      const states = history.statesDuring(endOfInstant(stretch.fromUs), endOfInstant(stretch.toUs));
      const blocked = states.filter(isBlocked);
      const state = history.stateBefore(endOfInstant(stretch.evidentUs ?? stretch.fromUs));
      const drop = history.next('drop', '', endOfInstant(stretch.fromUs - ARMED_DROP_US));
      const followsDrop = drop !== undefined && drop.at.timeUs <= stretch.fromUs + IN_FLIGHT_US;
      return {
        ...stretch,
        blocked,
        state,
        followsDrop,
        onset: findOnset(stretch, blocked[0], history),
      };
    });
}

/** True if no new write can commit. Other groups still can, and so can a writer that is being replaced. */
export const blocksAllWrites = ({ blockers, groupCount }: ClusterState): boolean =>
  blockers.some((each) => (each === 'quorum' ? groupCount === 1 : each !== 'recovery'));

/** Marks the end of a stretch in which no write could commit. One in flight may still have got through. */
export function withBlockedEnd(
  stretch: Stretch,
  history: ClusterHistory,
  commits: Series<Micros>,
  until: Position,
): Stretch {
  const { kind, fromUs, toUs, isOpen } = stretch;
  if (kind === 'stopped') return stretch;
  const end = isOpen ? until : { timeUs: toUs, n: 0 };
  const states = history.statesDuring(
    { timeUs: fromUs, n: 0 },
    { ...end, n: isOpen ? Infinity : 0 },
  );
  const first = states[states.findLastIndex((each) => !blocksAllWrites(each)) + 1];
  if (!first) return stretch;
  const commitUs = commits.at(countUntil(commits, end) - 1)?.timeUs ?? 0;
  return { ...stretch, blockedFromUs: Math.max(fromUs, first.at.timeUs, commitUs) };
}

export const isWriterBlocker = (blocker: Blocker): boolean =>
  blocker !== 'quorum' && blocker !== 'total-loss';

export const lacksWriter = ({ blockers }: ClusterState): boolean => blockers.some(isWriterBlocker);
