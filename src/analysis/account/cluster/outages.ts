/** Matches each stop that clients experienced with the states of the cluster that explain it. */

import {
  comparePositions,
  endOfInstant,
  type Micros,
  millis,
  type Position,
} from '../../../sim/engine/time.ts';
import { type Condition, findCondition } from '../../../status/cluster/condition.ts';
import type { Period } from '../../events/period.ts';
import { withPhases } from '../../failover/phases.ts';
import type { Stretch } from '../clients/experience.ts';
import { WRITE_LIMIT_US } from '../clients/request-log.ts';
import { type Series, sampleAt } from '../clients/series.ts';
import type { ClusterHistory } from './cluster-history.ts';
import { blocksAllWrites, type ClusterState, lacksWriter } from './cluster-state.ts';
import {
  causeKey,
  divideOutage,
  findStallCause,
  holdsWrites,
  type OutagePart,
} from './outage-parts.ts';

export interface Outage extends Stretch {
  /**
   * When its first cause arose. That can be long before the first write that waits, or just after
   * that write was sent.
   */
  readonly onset: Position;
  /** In the order in which writes met them. */
  readonly parts: readonly OutagePart[];
}

/** A fault this soon after a write was sent can still catch it. */
const IN_FLIGHT_US = millis(3);
/** A drop that waits for a node's next message has met one within this time. */
const ARMED_DROP_US = millis(200);

/** The part of an outage that comes before any blocker. */
function stallPart(stretch: Stretch, toUs: Micros, history: ClusterHistory): OutagePart {
  const { fromUs, evidentUs = fromUs } = stretch;
  const states = history.statesDuring(endOfInstant(evidentUs), { timeUs: toUs, n: 0 });
  const condition = states.map(findStallCause).find(Boolean);
  const isChanging = states.some(({ groups }) => groups.some(({ rule }) => rule === 'changing'));
  const drop = history.next('drop', '', endOfInstant(fromUs - ARMED_DROP_US));
  const followsDrop = drop && drop.at.timeUs <= fromUs + IN_FLIGHT_US;
  const act = history.actBefore(endOfInstant(Math.min(fromUs + IN_FLIGHT_US, toUs)));
  return {
    cause:
      followsDrop && condition?.kind !== 'message-loss'
        ? 'drop'
        : (condition ?? (isChanging ? 'new-members' : 'unknown')),
    onset: act && act.at.timeUs >= fromUs ? act.at : endOfInstant(fromUs),
    states,
    fromUs,
    toUs,
    isOpen: stretch.isOpen && toUs === stretch.toUs,
  };
}

/** `quietUs` is when the last write before the outage ended. */
function findParts(
  stretch: Stretch,
  quietUs: Micros,
  history: ClusterHistory,
): readonly OutagePart[] {
  const { fromUs, toUs, evidentUs = toUs } = stretch;
  const statesFrom = (timeUs: Micros, test: (state: ClusterState) => boolean) => {
    const states = history.statesDuring(endOfInstant(timeUs), endOfInstant(toUs));
    return states.some(test) ? states.slice(states.findIndex(test)) : [];
  };
  const blocked = statesFrom(fromUs, holdsWrites);
  const blockedUs = blocked[0]?.at.timeUs ?? Infinity;
  if (blockedUs <= evidentUs) return divideOutage(stretch, fromUs, blocked, history);
  const stall = stallPart(stretch, Math.min(blockedUs, toUs), history);
  // A client notices a new writer only with its next write, and must then reconnect.
  const replaced = statesFrom(quietUs, (state) => lacksWriter(state) && state.at.timeUs <= fromUs);
  return replaced.length > 0 && stall.cause !== 'drop'
    ? divideOutage(stretch, fromUs, replaced, history)
    : [stall, ...divideOutage(stretch, blockedUs, blocked, history)];
}

/**
 * A group without a quorum stops nothing until a write reaches it. If a fault stops all writes before
 * that, the outage begins with the fault, and the lost quorum counts only from there.
 */
function fromFullStop(
  parts: readonly OutagePart[],
  { fromUs }: Stretch,
  history: ClusterHistory,
): readonly OutagePart[] {
  const stop = parts.find(
    ({ onset }) =>
      onset.timeUs <= fromUs + IN_FLIGHT_US && history.stateBefore(onset).writes === 'would-block',
  );
  const state = stop && history.stateAfter(stop.onset);
  if (!stop || !state || !blocksAllWrites(state)) return parts;
  const index = parts.indexOf(stop);
  const earlier = parts.slice(0, index).map((part) => ({ ...part, onset: stop.onset }));
  return [stop, ...earlier, ...parts.slice(index + 1)];
}

const isWriterPart = ({ cause }: OutagePart): boolean => causeKey(cause) === 'writer';

export function explainOutages(
  writes: readonly Stretch[],
  history: ClusterHistory,
  commits: Series<Micros>,
): readonly Outage[] {
  const stops = writes.filter(({ kind }) => kind === 'stopped');
  return stops.map((stretch, k) => {
    const start = endOfInstant(stretch.fromUs);
    const commitUs = sampleAt(commits, start)?.timeUs ?? 0;
    const found = findParts(stretch, Math.max(commitUs, stops[k - 1]?.toUs ?? 0), history).toSorted(
      (a, b) => a.fromUs - b.fromUs || comparePositions(a.onset, b.onset),
    );
    const parts = fromFullStop(found, stretch, history);
    const [first] = parts.filter(isWriterPart);
    const blockedUs = Math.max(0, ...parts.map((each) => (isWriterPart(each) ? 0 : each.toUs)));
    const sinceUs = Math.min(stretch.fromUs, first?.onset.timeUs ?? Infinity);
    const outage = { ...stretch, parts, onset: parts[0]?.onset ?? start };
    return withPhases(outage, history.failovers, blockedUs, sinceUs);
  });
}

/** A time in which writes waited for a row that an idle transaction had locked. */
export interface LockWait extends Period {
  readonly cause: Condition;
}

export function findLockWaits({ states }: ClusterHistory, untilUs: Micros): readonly LockWait[] {
  const waits: LockWait[] = [];
  for (const [k, state] of states.entries()) {
    const [cause, next] = [findCondition(state, 'row-lock'), states[k + 1]];
    if (!cause) continue;
    const earlier = waits.at(-1)?.toUs === state.at.timeUs ? waits.pop() : undefined;
    waits.push({
      cause: earlier?.cause.writes === 'wait' ? earlier.cause : cause,
      fromUs: earlier?.fromUs ?? state.at.timeUs,
      toUs: next?.at.timeUs ?? untilUs,
      isOpen: !next,
    });
  }
  return waits.filter(({ fromUs, toUs, isOpen }) => isOpen || toUs - fromUs >= WRITE_LIMIT_US);
}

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
  const commitUs = sampleAt(commits, end)?.timeUs ?? 0;
  return { ...stretch, blockedFromUs: Math.max(fromUs, first.at.timeUs, commitUs) };
}
