/**
 * Checks that commits continue after a single fault. A write needs only a write quorum (SIGMOD'17
 * §2.1), so a fault that leaves the writer and a quorum running should delay commits only briefly.
 *
 * This file defines the limit on that delay. `single-faults.ts` lists the faults,
 * `CommitStallMeter` measures stalls from the workload's requests and replies, and
 * `measure-stall.ts` runs a cluster with one fault.
 */
import { GROWTH_QUICK_RETRY_US } from '../../sim/aurora/control/control-growth.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { type Micros, millis, seconds } from '../../sim/engine/time.ts';
import type { Violation } from '../invariants/invariant.ts';
import type { CommitStall } from './stall-meter.ts';

export const COMMIT_STALL_INVARIANT_ID = 'commit-stall';

/**
 * The base stall limit. It allows for hedged page reads and the workload's read timeout, and is
 * shorter than any failure detection timeout.
 */
const BASE_STALL_US = millis(50);
/** A write may wait for a slow disk three times: for two page reads and for its redo records. */
const SLOW_DISK_WAITS = 3;
/**
 * Extra time allowed on a lossy network. If every remaining segment is needed for the quorum, redo
 * records may have to be retransmitted several times.
 */
const RETRANSMISSION_US = seconds(1);

/**
 * Returns the longest commit stall allowed after a single fault. The limit depends only on the
 * configuration, not on the fault.
 */
export const maxCommitStallUs = (config: ClusterConfig): Micros =>
  Math.ceil((BASE_STALL_US * Math.max(1_000, config.latencyPermille)) / 1_000) +
  (config.tailPpm > 0 ? SLOW_DISK_WAITS * config.tailUs : 0) +
  (config.lossPpm > 0 ? RETRANSMISSION_US : 0);

/**
 * Returns one violation if the stall exceeds the bound, and none otherwise. `eventCount` is the
 * number of events in the run.
 */
export function commitStallViolations(
  config: ClusterConfig,
  { fromUs, lengthUs, includesGrowth }: CommitStall,
  eventCount: number,
): readonly Violation[] {
  // Creating a protection group may take one retry for each unresponsive storage node in a zone.
  const boundUs =
    maxCommitStallUs(config) + (includesGrowth ? config.hostsPerZone * GROWTH_QUICK_RETRY_US : 0);
  if (lengthUs <= boundUs) return [];
  return [
    {
      invariant: COMMIT_STALL_INVARIANT_ID,
      title: 'Commits do not stall after a single fault',
      says: `Commits stalled for ${lengthUs / 1_000} ms starting at ${fromUs / 1_000} ms; the limit is ${boundUs / 1_000} ms.`,
      evidence: {},
      at: { timeUs: fromUs + boundUs + 1, n: 0 },
      count: eventCount,
    },
  ];
}
