/** Divides an outage among its causes. Two causes that hold at once have parts that overlap. */
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { type Condition, findCondition, findHoldUp } from '../../../status/cluster/condition.ts';
import type { Stretch } from '../clients/experience.ts';
import type { ClusterHistory } from './cluster-history.ts';
import { blockersOf, type ClusterState, dragOf, isWriterOutage } from './cluster-state.ts';

export interface OutagePart extends Pick<Stretch, 'fromUs' | 'toUs' | 'isOpen'> {
  /** The condition with which it began. A dropped message leaves none. */
  readonly cause: Condition | 'drop' | 'new-members' | 'unknown';
  /** When its cause arose, which can be long before the first write that waits. */
  readonly onset: Position;
  /** The states in which its cause held. */
  readonly states: readonly ClusterState[];
}

/** The phases of a writer's loss are one cause. */
export function causeKey(cause: OutagePart['cause']): string {
  if (typeof cause === 'string') return cause;
  return isWriterOutage(cause) ? 'writer' : cause.kind;
}

/** Leaves out the conditions that only say how bad the others are. */
export const causesOf = (state: ClusterState): readonly Condition[] =>
  blockersOf(state).filter(({ kind }) => kind !== 'all-down' && kind !== 'beyond-repair');

/** Explains a stop in a cluster that has a writer and enough nodes. Loss and detours cause gaps. */
export const findStallCause = (state: ClusterState): Condition | undefined =>
  findCondition(state, 'message-loss', 'via-gossip') ?? findHoldUp(state);

/** True if two states are slow for the same reason, or neither is slow. */
export function haveSameDrag(a: ClusterState, b: ClusterState): boolean {
  const [first, second] = [a, b]
    .map(dragOf)
    .map((each) => (each?.kind === 'message-loss' ? each.ppm : each?.kind));
  return first === second;
}

function findOnset(key: string, first: ClusterState, history: ClusterHistory): Position {
  let onset = first;
  for (;;) {
    const state = history.stateBefore(onset.at);
    if (state === onset || !causesOf(state).map(causeKey).includes(key)) return onset.at;
    onset = state;
  }
}

/** Catching up and reconnecting belong to the cause that they follow, but these do not. */
const findNextCause = (state: ClusterState): readonly Condition[] =>
  [findCondition(state, 'message-loss', 'row-lock', 'undo-limit', 'undo-held') ?? []].flat();

/** `states` begin with the first one that is blocked, which counts from `startUs`. */
export function divideOutage(
  outage: Stretch,
  startUs: Micros,
  states: readonly ClusterState[],
  history: ClusterHistory,
): readonly OutagePart[] {
  type Growing = {
    cause: Condition;
    onset: Position;
    states: ClusterState[];
    fromUs: Micros;
    toUs: Micros;
  };
  const parts = new Set<Growing>();
  let current: readonly Growing[] = [];
  for (const [k, state] of states.entries()) {
    const fromUs = k === 0 ? startUs : Math.max(startUs, state.at.timeUs);
    const blockers = causesOf(state);
    const next = (blockers.length > 0 ? blockers : findNextCause(state)).map((cause): Growing => {
      const key = causeKey(cause);
      return (
        current.find((each) => causeKey(each.cause) === key) ?? {
          cause,
          onset: findOnset(key, state, history),
          states: [],
          fromUs,
          toUs: fromUs,
        }
      );
    });
    if (next.length > 0) current = next;
    for (const part of next) {
      parts.add(part);
      part.states.push(state);
    }
    for (const part of current)
      part.toUs = Math.max(startUs, states[k + 1]?.at.timeUs ?? outage.toUs);
  }
  return [...parts].map((part) => ({ ...part, isOpen: outage.isOpen && current.includes(part) }));
}
