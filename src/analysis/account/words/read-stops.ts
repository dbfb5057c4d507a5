/** Words what became of reads. */
import { sum } from 'd3-array';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { formatList, spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import type { Stretch } from '../clients/experience.ts';
import { type ClusterState, replicasOut } from '../cluster/cluster-state.ts';
import type { PastAction } from './action-effects.ts';
import { nameCause } from './causes.ts';
import { type Facts, lengthOf } from './facts.ts';

export const READER_ENDPOINT = 'Aurora’s reader endpoint would use another instance';

const stateAt = ({ fromUs, evidentUs = fromUs }: Stretch, { history }: Facts): ClusterState =>
  history.stateBefore(endOfInstant(evidentUs));

const replicasOf = (stop: Stretch, facts: Facts) => replicasOut(stateAt(stop, facts));

/**
 * Names the replicas at which reads stopped, or returns '' unless another instance could have served
 * them. Only an application uses the reader endpoint, and every other client names its replica.
 */
export function nameDirectReplicas(stops: readonly Stretch[], facts: Facts): string {
  const isDirect = (stop: Stretch): boolean =>
    replicasOf(stop, facts).length > 0 && stateAt(stop, facts).reads === 'served';
  if (facts.config.application || stops.length === 0 || !stops.every(isDirect)) return '';
  const ids = [...new Set(stops.flatMap((stop) => replicasOf(stop, facts)))];
  return ids.length > 2 ? spellCount(ids.length, 'replica') : formatList(ids);
}

export function describeReadStops(stops: readonly Stretch[], facts: Facts): string | null {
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
