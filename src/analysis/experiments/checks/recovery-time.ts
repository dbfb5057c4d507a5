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

/** The time per I/O on a volume with 30,000 IOPS. */
const IO_US = 1e6 / 30_000;
/** The workload updates 120 rows, stored six to a page. */
const LEAF_PAGES = 20;
/** One redo record each for the undo entry, the row change and the commit. */
const RECORDS_PER_TRANSACTION = 3;
const REPLAY_BATCH_RECORDS = 64;

/**
 * Estimates MySQL's crash recovery time: it reads the log, applies each record to its page, reads
 * the undo pages and flushes the dirty pages.
 */
export function estimateMysqlRecoveryUs(groups: number, transactions: number): number {
  const { blockVolume, applyRecord } = HOP_DELAYS;
  const mirrored = repeatDelay(2, blockVolume);
  const records = RECORDS_PER_TRANSACTION * transactions;
  const dirtyPages = LEAF_PAGES + Math.min(LEAF_PAGES, UNDO_PAGES_PER_GROUP * groups);
  const readUs = (pages: number): number =>
    Math.max(pages * IO_US, expectedMaxDelayUs(pages, delayCdf(blockVolume)));
  // Each batch of records waits only for the pages that no earlier batch has read.
  const untouchedFraction =
    (1 - 1 / LEAF_PAGES) ** (REPLAY_BATCH_RECORDS / RECORDS_PER_TRANSACTION);
  let pagesUs = 0;
  for (let unread = dirtyPages; unread > 0.5; unread *= untouchedFraction)
    pagesUs += readUs(unread * (1 - untouchedFraction));
  const logAndCatalogUs = 2 * blockVolume.meanUs;
  const undoUs = readUs(UNDO_PAGES_PER_GROUP * groups - (dirtyPages - LEAF_PAGES));
  // The flush consists of the doublewrite, an in-place write of each page, and the checkpoint.
  const writeUs =
    2 * mirrored.meanUs + dirtyPages * IO_US + expectedMaxDelayUs(dirtyPages, delayCdf(mirrored));
  return logAndCatalogUs + pagesUs + records * applyRecord.meanUs + undoUs + writeUs;
}
