/** Words the times in which reads did not succeed. */
import { sum } from 'd3-array';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { spellNumber } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import type { Stretch } from '../clients/experience.ts';
import type { ClusterState } from '../cluster/cluster-state.ts';
import type { PastAction } from './action-effects.ts';
import { type Facts, lengthOf } from './facts.ts';

export function describeReadStops(stops: readonly Stretch[]): string | null {
  if (stops.length === 0) return null;
  if (stops.every(({ isAbandoned }) => isAbandoned)) return 'some reads failed';
  const reads = stops.some(({ count }) => count > 0) ? 'some reads' : 'reads';
  if (stops.length === 1 && stops[0]?.isOpen) return `${reads} stopped`;
  return `${reads} stopped for ${formatSpan(sum(stops, lengthOf))}`;
}

const stateAt = ({ evidentUs, fromUs }: Stretch, { history }: Facts): ClusterState =>
  history.stateBefore(endOfInstant(evidentUs ?? fromUs));

/** Returns the next stop of reads, if the action took out a replica that was still out by then. */
export function readStopsAfter(
  { at, before, after }: PastAction,
  facts: Facts,
): readonly Stretch[] {
  const replica = after.replicasOut.find((id) => !before.replicasOut.includes(id));
  const stop = replica && facts.readStops.find(({ toUs }) => toUs > at.timeUs);
  if (!stop) return [];
  const states = facts.history.statesDuring(at, endOfInstant(stop.fromUs)).slice(1);
  return states.every(({ replicasOut }) => replicasOut.includes(replica)) ? [stop] : [];
}

/** Names the replicas that were out when reads stopped, or returns null if there were none. */
export function explainReadStops(facts: Facts): string | null {
  const ids = [...new Set(facts.readStops.flatMap((stop) => stateAt(stop, facts).replicasOut))];
  if (ids.length === 0) return null;
  return `${ids.length > 1 ? `${spellNumber(ids.length)} replicas were` : `replica ${ids[0]} was`} unavailable`;
}
