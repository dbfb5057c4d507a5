import { GROWTH_QUICK_RETRY_US } from '../../sim/aurora/control/control-growth.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { type Micros, millis, seconds } from '../../sim/engine/time.ts';
import type { Violation } from '../invariants/invariant.ts';
import type { CommitStall } from './stall-meter.ts';

/** The value of `Violation.invariant` for a commit stall that exceeds its bound. */
export const COMMIT_STALL_INVARIANT_ID = 'commit-stall';

/** Covers hedged page reads and the workload's read timeout, and is shorter than any failure detection. */
const BASE_STALL_US = millis(50);
/** A write may wait for a slow disk three times: for two page reads, and for its redo. */
const SLOW_DISK_WAITS = 3;
/** If messages are lost and no segment is to spare, redo has to be sent again, perhaps several times. */
const RETRANSMISSION_US = seconds(1);

/** The longest commit stall allowed after a single fault. It depends on the settings, never on the fault. */
export const maxCommitStallUs = (config: ClusterConfig): Micros =>
  Math.ceil((BASE_STALL_US * Math.max(1_000, config.latencyPermille)) / 1_000) +
  (config.tailPpm > 0 ? SLOW_DISK_WAITS * config.tailUs : 0) +
  (config.lossPpm > 0 ? RETRANSMISSION_US : 0);

/** The violation, if a stall exceeds the bound. `eventCount` is the number of events in the run. */
export function commitStallViolations(
  config: ClusterConfig,
  { fromUs, lengthUs, includesGrowth }: CommitStall,
  eventCount: number,
): readonly Violation[] {
  // A new protection group may wait one round for each storage node of a zone that does not answer.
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
