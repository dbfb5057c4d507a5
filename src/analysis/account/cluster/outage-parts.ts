/** Divides an outage among its causes. Two causes that hold at once have parts that overlap. */

import type { Mutable } from '../../../sim/engine/mutable.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { type Condition, findCondition, findHoldUp } from '../../../status/cluster/condition.ts';
import type { Period } from '../../events/period.ts';
import type { Stretch } from '../clients/experience.ts';
import type { ClusterHistory } from './cluster-history.ts';
import {
  type AwaitedGroup,
  blockersOf,
  type ClusterState,
  dragOf,
  isWriterOutage,
  lacksQuorum,
} from './cluster-state.ts';

export interface OutagePart extends Period {
  /** The condition with which it began. A dropped message leaves none. */
  readonly cause: Condition | 'drop' | 'new-members' | 'unknown';
  /** The one group that it waited for, if others had their quorum. */
  readonly awaited?: AwaitedGroup | undefined;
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

/** Leaves out the failure of groups that no request waits for. */
const asExperienced = (state: ClusterState): ClusterState =>
  state.awaited === null
    ? {
        ...state,
        conditions: state.conditions.filter(
          ({ kind }) => kind !== 'no-quorum' && kind !== 'beyond-repair',
        ),
      }
    : state;

/** True if a write that waits in this state has a lasting reason to. */
export const holdsWrites = (state: ClusterState): boolean =>
  causesOf(asExperienced(state)).length > 0;

/** Explains a stop in a cluster that has a writer and enough nodes. Loss and detours cause gaps. */
export const findStallCause = (state: ClusterState): Condition | undefined =>
  findCondition(state, 'message-loss', 'via-gossip') ?? findHoldUp(asExperienced(state));

/** True if two states are slow for the same reason, or neither is slow. */
export function haveSameDrag(a: ClusterState, b: ClusterState): boolean {
  const [first, second] = [a, b]
    .map(dragOf)
    .map((each) => (each?.kind === 'message-loss' ? each.ppm : each?.kind));
  return first === second;
}

/** A lost quorum dates from the failure of the groups that were needed, and not of any other. */
function findOnset(cause: Condition, first: ClusterState, history: ClusterHistory): Position {
  const holds = (state: ClusterState): boolean =>
    cause.kind === 'no-quorum'
      ? (first.awaited ? [first.awaited.id] : cause.count.groups).every((id) =>
          lacksQuorum(state, id),
        )
      : causesOf(state).map(causeKey).includes(causeKey(cause));
  let onset = first;
  for (;;) {
    const state = history.stateBefore(onset.at);
    if (state === onset || !holds(state)) return onset.at;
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
  type Growing = Mutable<Omit<OutagePart, 'isOpen' | 'states'>> & { states: ClusterState[] };
  const parts = new Set<Growing>();
  let current: readonly Growing[] = [];
  for (const [k, state] of states.entries()) {
    const fromUs = k === 0 ? startUs : Math.max(startUs, state.at.timeUs);
    const blockers = causesOf(asExperienced(state));
    const next = (blockers.length > 0 ? blockers : findNextCause(state)).map((cause): Growing => {
      const key = causeKey(cause);
      return (
        current.find(
          (each) =>
            causeKey(each.cause) === key && (!each.awaited || lacksQuorum(state, each.awaited.id)),
        ) ?? {
          cause,
          awaited: (key === 'no-quorum' && state.awaited) || undefined,
          onset: findOnset(cause, state, history),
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
