/** Words what became of reads. */

import { group, max, sum } from 'd3-array';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import type { Period } from '../../events/period.ts';
import { lengthOf } from '../../events/period.ts';
import type { Detour, Stretch } from '../clients/experience.ts';
import { type ClusterState, isOut, replicasOut } from '../cluster/cluster-state.ts';
import { nameCause } from './causes.ts';
import { type Clause, type Facts, type PastAction, stating } from './facts.ts';
import { nameReplicas, routedStopsAfter } from './read-routes.ts';

const stateAt = ({ fromUs, evidentUs = fromUs }: Stretch, { history }: Facts): ClusterState =>
  history.stateBefore(endOfInstant(evidentUs));

/** Returns the instances to which the stopped reads were sent, and that were out. */
const replicasOf = (stop: Stretch, facts: Facts): readonly string[] =>
  (stop.endpoints ?? []).filter((id) => isInstanceId(id) && isOut(stateAt(stop, facts), id));

/**
 * Names the replicas at which reads stopped, or returns '' unless another instance could have served
 * them. That happens only to a client that names its replica, and does not try another.
 */
export function nameDirectReplicas(stops: readonly Stretch[], facts: Facts): string {
  const isDirect = (stop: Stretch): boolean =>
    replicasOf(stop, facts).length > 0 && stateAt(stop, facts).reads === 'served';
  if (!stops.every(isDirect)) return '';
  return nameReplicas([...new Set(stops.flatMap((stop) => replicasOf(stop, facts)))]);
}

export const detoursOf = (stops: readonly Stretch[]): readonly Detour[] =>
  stops.flatMap(({ kind, detours = [] }) => (kind === 'stopped' ? detours : []));

export const nameSilentReplicas = (detours: readonly Detour[]): string =>
  nameReplicas([...new Set(detours.map(({ replica }) => replica))]);

/** Returns for how long the replicas answered no reads, such as "9.0 s" or "up to 2.0 s in all". */
export function formatSilence(detours: readonly Detour[]): string {
  const byReplica = group(detours, ({ replica }) => replica);
  const span = formatSpan(max(byReplica.values(), (own) => sum(own, lengthOf)) ?? 0);
  return `${byReplica.size > 1 ? 'up to ' : ''}${span}${detours.length > byReplica.size ? ' in all' : ''}`;
}

/** Returns a clause such as "R1 has answered no reads for 9.0 s". Takes at least one detour. */
export function describeSilence(detours: readonly Detour[]): string {
  const isOne = detours.every(({ replica }) => replica === detours[0]?.replica);
  const verb = detours.at(-1)?.isOpen ? `${isOne ? 'has' : 'have'} answered` : 'answered';
  return `${nameSilentReplicas(detours)} ${verb} no reads for ${formatSilence(detours)}`;
}

/** Says when the client gave up on a silent replica. */
export function describeDetour(stops: readonly Stretch[]): string | null {
  const [first] = detoursOf(stops);
  return first
    ? `after ${formatSpan(first.movedUs - first.fromUs)}, the client moved its reads to the writer`
    : null;
}

/** The brief stop before a detour would pass for the whole fault, so the replica's silence stands for it. */
export function describeReadStops(stops: readonly Stretch[], facts: Facts): string | null {
  const detours = detoursOf(stops);
  const plain = stops.filter((each) => !each.detours);
  const clauses = [describeFailures(plain, facts), detours.length > 0 && describeSilence(detours)];
  return clauses.filter(Boolean).join(', and ') || null;
}

function describeFailures(stops: readonly Stretch[], facts: Facts): string | null {
  if (stops.length === 0) return null;
  const replicas = nameDirectReplicas(stops, facts);
  const direct = replicas && `reads sent to ${replicas}`;
  if (stops.every(({ isAbandoned }) => isAbandoned)) return `${direct || 'some reads'} failed`;
  const reads = direct || (stops.some(({ count }) => count > 0) ? 'some reads' : 'reads');
  if (stops.every(({ isOpen, isAbandoned }) => isOpen || isAbandoned)) return `${reads} stopped`;
  return `${reads} stopped for ${formatSpan(sum(stops, lengthOf))}`;
}

/** Returns the stops of reads that an action caused, such as those at an instance that it took out. */
export function readStopsAfter(action: PastAction, facts: Facts): readonly Stretch[] {
  const routed = facts.readRoutes ? routedStopsAfter(action, facts) : [];
  if (routed.length > 0) return routed;
  const { at, before, after } = action;
  return facts.readStops.filter(({ fromUs, toUs, endpoints = [] }) => {
    // An application reaches any replica through the reader endpoint.
    const instance = (facts.config.application ? replicasOut(after) : endpoints).find(
      (id) => isInstanceId(id) && isOut(after, id) && !isOut(before, id),
    );
    if (!instance || toUs <= at.timeUs) return false;
    const states = facts.history.statesDuring(at, endOfInstant(fromUs)).slice(1);
    return states.every((state) => isOut(state, instance));
  });
}

/** Says when a replica that the action restarted or reconnected next answered the reads that it had missed. */
export function describeReadsReturn({ act, machine, at }: PastAction, facts: Facts): string | null {
  if (act.op !== 'restore' && (act.op !== 'isolate' || act.on)) return null;
  const [end] = facts.readStops
    .flatMap((stop): readonly Period[] => {
      if (stop.detours) return stop.detours.filter(({ replica }) => replica === machine);
      return !stop.isAbandoned && nameDirectReplicas([stop], facts) === machine ? [stop] : [];
    })
    .filter(({ fromUs, toUs, isOpen }) => !isOpen && fromUs < at.timeUs && at.timeUs < toUs);
  if (!end) return null;
  // If the replica went out again first, the return belongs to a later action.
  const states = facts.history.statesDuring(endOfInstant(at.timeUs), endOfInstant(end.toUs));
  const wasOut = states.map((state) => replicasOut(state).includes(machine));
  return wasOut.includes(false) && !wasOut.includes(true, wasOut.indexOf(false))
    ? `reads returned to ${machine} ${formatSpan(end.toUs - at.timeUs)} later`
    : null;
}

/** Qualifies the length of a stop, wherever it is shown. */
export function describeReadCaveat(stop: Stretch, facts: Facts): string {
  if (stop.detours)
    return `until they moved from ${nameSilentReplicas(stop.detours)} to the writer`;
  const replicas = nameDirectReplicas([stop], facts);
  return replicas && `for those sent to ${replicas}`;
}

/** Names the replicas that were out when reads stopped, or returns null if there were none. */
export function explainReadStops(facts: Facts): string | null {
  const replicas = [
    ...new Set(facts.readStops.flatMap((stop) => replicasOut(stateAt(stop, facts)))),
  ];
  return replicas.length > 0
    ? nameCause({ kind: 'replica-away', writes: 'commit', replicas })
    : null;
}

export const READ_OUTLOOK = 'read-outlook';

/** Says what reads can do without a write quorum, for a time in which no read has shown it. */
export function describeReadOutlook(state: ClusterState, isNow: boolean): Clause | null {
  const text = readOutlookText(state, isNow);
  // A read that succeeds does not show that it came from a cache.
  return text && state.reads === 'served' ? stating(text, READ_OUTLOOK) : text;
}

function readOutlookText(state: ClusterState, isNow: boolean): string | null {
  const [lost, can] = [findCondition(state, 'no-quorum'), isNow ? 'can' : 'could'];
  if (!lost) return null;
  if (state.reads === 'no-instance') return `no instance ${can} serve reads`;
  if (state.reads === 'cached-only') return `some pages ${can} be read only from a cache`;
  const { rule, left, isUneven, isAmongMany } = lost.count;
  const isCount =
    rule !== 'full-tail' && lost.cause === 'nodes' && left > 0 && !isUneven && !isAmongMany;
  return `${isCount ? spellCount(left, 'copy', 'copies') : 'the data'} ${can} still be read`;
}
