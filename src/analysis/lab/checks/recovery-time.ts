import {
  delayCdf,
  expectedMaxDelayUs,
  HOP_DELAYS,
  repeatDelay,
  sumDelays,
  writeQuorumCdf,
} from './latency-model.ts';

const UNDO_PAGES_PER_GROUP = 3;

/**
 * Estimates Aurora's crash recovery time as six sequential exchanges, each as long as its slowest
 * response. The length of the redo log has no effect.
 */
export function estimateAuroraRecoveryUs(groups: number, hostsPerZone: number): number {
  const { crossZoneRtt, sameZoneRtt, pageRead } = HOP_DELAYS;
  const epochAndRangeUs = 2 * crossZoneRtt.meanUs;
  const pollUs = expectedMaxDelayUs(4 * groups, delayCdf(crossZoneRtt));
  const truncateUs = expectedMaxDelayUs(groups, writeQuorumCdf(crossZoneRtt));
  const catalogUs = sameZoneRtt.meanUs + pageRead.meanUs;
  // Each group has two segments in the writer's zone, and the writer reads from the first, so only
  // half of that zone's disks are used. A disk serves one page at a time.
  const disks = Math.min(groups, hostsPerZone / 2);
  const queue = repeatDelay((UNDO_PAGES_PER_GROUP * groups) / disks, pageRead);
  const undoUs = expectedMaxDelayUs(disks, delayCdf(sumDelays(sameZoneRtt, queue)));
  return epochAndRangeUs + pollUs + truncateUs + catalogUs + undoUs;
}

/** One redo record each for the undo entry, the row change and the commit. */
const RECORDS_PER_TRANSACTION = 3;
/** A record of 86 bytes, scaled up like the 16 pages of 16 KiB that stand for a group's 10 GB. */
const RECORD_MB = (86 * 10_000) / (16 * 16_384);
const REPLAY_MB_PER_SECOND = 100;

/** Estimates MySQL's crash recovery time. Its page reads and writes add under 1% to the replay. */
export const estimateMysqlRecoveryUs = (transactions: number): number =>
  (1e6 * transactions * RECORDS_PER_TRANSACTION * RECORD_MB) / REPLAY_MB_PER_SECOND;
