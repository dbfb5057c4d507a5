/** Finds the acks that commits did not wait for, and the stalls of storage nodes that they reveal. */

import { groups, max } from 'd3-array';
import type { Micros } from '../../../sim/engine/time.ts';
import type { AckedCommit } from '../../writes/acked-commits.ts';
import type { RecordAck } from '../../writes/commit-timing.ts';
import type { NodeReturn, RunMetrics } from '../metrics-history.ts';
import { isWithin, type Period } from './period.ts';
import { thin } from './thinning.ts';
import { commitsInRange, type TimeRange } from './time-range.ts';

/** An ack that arrived after its commit had already returned to the client. */
export interface LateAck extends Pick<RecordAck, 'host' | 'atUs'> {
  /** Set if the node was out of service at some time between the record's creation and this ack. */
  readonly outage: NodeReturn['outage'] | undefined;
  readonly queuedUs: Micros;
  readonly latencyUs: Micros;
}

export interface LateAckSeries {
  /** The commits that began and returned within the range. */
  readonly commits: readonly AckedCommit[];
  readonly acks: readonly LateAck[];
  /** The first ack of each stall, longest stall first. */
  readonly stalls: readonly LateAck[];
  /** The longest latency of a late ack in the period, or 0. */
  readonly maxUs: Micros;
  /** The storage nodes that sent a slow ack in the period. */
  readonly slowHosts: readonly string[];
  readonly writerFailures: RunMetrics['writerFailures'];
}

/**
 * Acks from one node that arrive within this interval of each other are treated as the burst that
 * ends a stall.
 */
const STALL_BURST_US = 2_000;
const MAX_STALLS = 12;

const latencyOf = ({ latencyUs }: LateAck): Micros => latencyUs;

const lateAcksOf = (
  { acks, returned, closedUs, queuedUs }: AckedCommit,
  { nodeReturns }: RunMetrics,
): readonly LateAck[] =>
  acks
    .filter(({ atUs }) => atUs > returned.timeUs)
    .map(({ host, atUs }) => {
      const { outage } =
        nodeReturns.findLast(
          (each) => each.host === host && closedUs < each.atUs && each.atUs <= atUs,
        ) ?? {};
      return { host, atUs, outage, queuedUs, latencyUs: atUs - queuedUs };
    });

export function lateAckSeries(
  metrics: RunMetrics,
  range: TimeRange,
  period: Period,
  slowUs: Micros,
): LateAckSeries {
  const commits = commitsInRange(metrics.commits, range).filter(
    ({ queuedUs }) => queuedUs >= range.fromUs,
  );
  const acks = commits.flatMap((commit) => lateAcksOf(commit, metrics));
  const arrived = acks.filter(({ atUs }) => atUs <= period.toUs);
  const slow = arrived.filter(({ latencyUs }) => latencyUs > slowUs);
  return {
    commits: thin(commits, ({ waitedUs }) => waitedUs),
    acks: thin(acks, latencyOf),
    stalls: findStalls(acks, slowUs),
    maxUs: max(arrived, latencyOf) ?? 0,
    slowHosts: [...new Set(slow.map(({ host }) => host))],
    writerFailures: metrics.writerFailures.filter(({ atUs }) => isWithin(atUs, range)),
  };
}

/** A stall is detected as a slow ack that begins a burst of acks from the same node. */
function findStalls(late: readonly LateAck[], slowUs: Micros): readonly LateAck[] {
  const firsts = groups(late, ({ host }) => host).flatMap(([, hostAcks]) =>
    hostAcks.filter((ack, i) => {
      const arrivedTogether = (other?: LateAck): boolean =>
        other !== undefined && Math.abs(other.atUs - ack.atUs) <= STALL_BURST_US;
      const isSlow = ack.latencyUs > slowUs && ack.queuedUs + slowUs < (hostAcks[i + 1]?.atUs ?? 0);
      return isSlow && !arrivedTogether(hostAcks[i - 1]) && arrivedTogether(hostAcks[i + 1]);
    }),
  );
  return firsts.sort((a, b) => b.latencyUs - a.latencyUs).slice(0, MAX_STALLS);
}
