/** Words what became of reads. */
import { group, max, sum } from 'd3-array';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { formatList, spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import type { Detour, Stretch } from '../clients/experience.ts';
import { type ClusterState, replicasOut } from '../cluster/cluster-state.ts';
import type { PastAction } from './action-effects.ts';
import { nameCause } from './causes.ts';
import { type Facts, lengthOf } from './facts.ts';

const READER_ENDPOINT = 'Aurora’s reader endpoint would use another instance';

const stateAt = ({ fromUs, evidentUs = fromUs }: Stretch, { history }: Facts): ClusterState =>
  history.stateBefore(endOfInstant(evidentUs));

const nameReplicas = (ids: readonly string[]): string =>
  ids.length > 2 ? spellCount(ids.length, 'replica') : formatList(ids);

const replicasOf = (stop: Stretch, facts: Facts) => replicasOut(stateAt(stop, facts));

/**
 * Names the replicas at which reads stopped, or returns '' unless another instance could have served
 * them. Only an application uses the reader endpoint, and every other client names its replica.
 */
export function nameDirectReplicas(stops: readonly Stretch[], facts: Facts): string {
  const isDirect = (stop: Stretch): boolean =>
    replicasOf(stop, facts).length > 0 && stateAt(stop, facts).reads === 'served';
  if (facts.config.application || stops.length === 0 || !stops.every(isDirect)) return '';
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

/** Says where the client's reads went, or where Aurora would have sent them. */
export function describeRerouting(stops: readonly Stretch[], facts: Facts): string | null {
  const [first] = detoursOf(stops);
  if (!first) return nameDirectReplicas(stops, facts) ? READER_ENDPOINT : null;
  return `after ${formatSpan(first.movedUs - first.fromUs)}, the client moved its reads to the writer`;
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
  if (stops.length === 1 && stops[0]?.isOpen) return `${reads} stopped`;
  return `${reads} stopped for ${formatSpan(sum(stops, lengthOf))}`;
}

/** Returns the next stop of reads, if the action took out a replica that was still out by then. */
export function readStopsAfter(
  { at, before, after }: PastAction,
  facts: Facts,
): readonly Stretch[] {
  const replica = replicasOut(after).find((id) => !replicasOut(before).includes(id));
  const stop = replica && facts.readStops.find(({ toUs }) => toUs > at.timeUs);
  if (!stop) return [];
  const states = facts.history.statesDuring(at, endOfInstant(stop.fromUs)).slice(1);
  return states.every((state) => replicasOut(state).includes(replica)) ? [stop] : [];
}

/** Says when a replica that the action restarted or reconnected next answered the reads that it had missed. */
export function describeReadsReturn({ act, machine, at }: PastAction, facts: Facts): string | null {
  if (act.op !== 'restore' && (act.op !== 'isolate' || act.on)) return null;
  const [end] = facts.readStops
    .flatMap((stop): readonly Pick<Stretch, 'fromUs' | 'toUs' | 'isOpen'>[] => {
      if (stop.detours) return stop.detours.filter(({ replica }) => replica === machine);
      return !stop.isAbandoned && nameDirectReplicas([stop], facts) === machine ? [stop] : [];
    })
    .filter(({ fromUs, toUs, isOpen }) => !isOpen && fromUs < at.timeUs && at.timeUs < toUs);
  if (!end) return null;
  // If the replica went out again first, the return belongs to a later action.
  const states = facts.history.statesDuring(endOfInstant(at.timeUs), endOfInstant(end.toUs));
  const isOut = states.map((state) => replicasOut(state).includes(machine));
  return isOut.includes(false) && !isOut.includes(true, isOut.indexOf(false))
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
  const replicas = [...new Set(facts.readStops.flatMap((stop) => replicasOf(stop, facts)))];
  return replicas.length > 0
    ? nameCause({ kind: 'replica-away', writes: 'commit', replicas })
    : null;
}

/** Says what reads can do without a write quorum. A client whose write waits sends none to show it. */
export function describeReadOutlook(state: ClusterState, isNow: boolean): string | null {
  const [lost, can] = [findCondition(state, 'no-quorum'), isNow ? 'can' : 'could'];
  if (!lost) return null;
  if (state.reads === 'no-instance') return `no instance ${can} serve reads`;
  if (state.reads === 'cached-only') return `some pages ${can} be read only from a cache`;
  const { rule, left, isUneven, isAmongMany } = lost.count;
  const isCount =
    rule !== 'full-tail' && lost.cause === 'nodes' && left > 0 && !isUneven && !isAmongMany;
  return `${isCount ? spellCount(left, 'copy', 'copies') : 'the data'} ${can} still be read`;
}
