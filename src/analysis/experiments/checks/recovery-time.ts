import {
  delayCdf,
  expectedMaxDelayUs,
  HOP_DELAYS,
  repeatDelay,
  sumDelays,
  writeQuorumCdf,
} from './latency-model.ts';

const UNDO_PAGES_PER_GROUP = 3;

/** Six exchanges in a row, each as long as its slowest answer. The log does not come into it. */
export function estimateAuroraRecoveryUs(groups: number, hostsPerZone: number): number {
  const { crossZoneRtt, sameZoneRtt, pageRead } = HOP_DELAYS;
  const epochAndRangeUs = 2 * crossZoneRtt.meanUs;
  const pollUs = expectedMaxDelayUs(4 * groups, delayCdf(crossZoneRtt));
  const truncateUs = expectedMaxDelayUs(groups, writeQuorumCdf(crossZoneRtt));
  const catalogUs = sameZoneRtt.meanUs + pageRead.meanUs;
  // Of a group's two copies in the writer's zone the first is asked, and a disk reads one page at a time.
  const disks = Math.min(groups, hostsPerZone / 2);
  const queue = repeatDelay((UNDO_PAGES_PER_GROUP * groups) / disks, pageRead);
  const undoUs = expectedMaxDelayUs(disks, delayCdf(sumDelays(sameZoneRtt, queue)));
  return epochAndRangeUs + pollUs + truncateUs + catalogUs + undoUs;
}

/** Of a volume that does 30,000 a second. */
const IO_US = 1e6 / 30_000;
/** The load changes 120 rows, six to a page. */
const LEAF_PAGES = 20;
/** Undo, the change itself, and the commit. */
const RECORDS_PER_TRANSACTION = 3;
const REPLAY_BATCH_RECORDS = 64;

/** Read the log, apply each record to its page, read undo, and write back what has changed. */
export function estimateMysqlRecoveryUs(groups: number, transactions: number): number {
  const { blockVolume, applyRecord } = HOP_DELAYS;
  const mirrored = repeatDelay(2, blockVolume);
  const records = RECORDS_PER_TRANSACTION * transactions;
  const dirtyPages = LEAF_PAGES + Math.min(LEAF_PAGES, UNDO_PAGES_PER_GROUP * groups);
  const readUs = (pages: number): number =>
    Math.max(pages * IO_US, expectedMaxDelayUs(pages, delayCdf(blockVolume)));
  // Each run of records waits for the pages that no run before it has touched.
  const untouchedFraction =
    (1 - 1 / LEAF_PAGES) ** (REPLAY_BATCH_RECORDS / RECORDS_PER_TRANSACTION);
  let pagesUs = 0;
  for (let unread = dirtyPages; unread > 0.5; unread *= untouchedFraction)
    pagesUs += readUs(unread * (1 - untouchedFraction));
  const logAndCatalogUs = 2 * blockVolume.meanUs;
  const undoUs = readUs(UNDO_PAGES_PER_GROUP * groups - (dirtyPages - LEAF_PAGES));
  // The double-write, each page in its place, the checkpoint.
  const writeUs =
    2 * mirrored.meanUs + dirtyPages * IO_US + expectedMaxDelayUs(dirtyPages, delayCdf(mirrored));
  return logAndCatalogUs + pagesUs + records * applyRecord.meanUs + undoUs + writeUs;
}
