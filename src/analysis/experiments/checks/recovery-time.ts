import { inSeries, overBy, quorumBy, repeated, slowestUs, TAKES } from './delays.ts';

const UNDO_PAGES_A_GROUP = 3;

/** Six exchanges in a row, each as long as its slowest answer. The log does not come into it. */
export function auroraRecoveryUs(groups: number, hostsPerZone: number): number {
  const { farTrip, nearTrip, pageRead } = TAKES;
  const epochAndRangeUs = 2 * farTrip.meanUs;
  const pollUs = slowestUs(4 * groups, overBy(farTrip));
  const truncateUs = slowestUs(groups, quorumBy(farTrip));
  const catalogUs = nearTrip.meanUs + pageRead.meanUs;
  // Of a group's two copies in the writer's zone the first is asked, and a disk reads one page at a time.
  const disks = Math.min(groups, hostsPerZone / 2);
  const queue = repeated((UNDO_PAGES_A_GROUP * groups) / disks, pageRead);
  const undoUs = slowestUs(disks, overBy(inSeries(nearTrip, queue)));
  return epochAndRangeUs + pollUs + truncateUs + catalogUs + undoUs;
}

/** Of a volume that does 30,000 a second. */
const IO_US = 1e6 / 30_000;
/** The load changes 120 rows, six to a page. */
const LEAVES = 20;
/** Undo, the change itself, and the commit. */
const RECORDS_A_TRANSACTION = 3;
const RECORDS_AT_A_TIME = 64;

/** Read the log, apply each record to its page, read undo, and write back what has changed. */
export function mysqlRecoveryUs(groups: number, transactions: number): number {
  const { blockVolume, applyRecord } = TAKES;
  const mirrored = repeated(2, blockVolume);
  const records = RECORDS_A_TRANSACTION * transactions;
  const changed = LEAVES + Math.min(LEAVES, UNDO_PAGES_A_GROUP * groups);
  const readUs = (pages: number): number =>
    Math.max(pages * IO_US, slowestUs(pages, overBy(blockVolume)));
  // Each run of records waits for the pages that no run before it has touched.
  const missed = (1 - 1 / LEAVES) ** (RECORDS_AT_A_TIME / RECORDS_A_TRANSACTION);
  let pagesUs = 0;
  for (let unread = changed; unread > 0.5; unread *= missed)
    pagesUs += readUs(unread * (1 - missed));
  const logAndCatalogUs = 2 * blockVolume.meanUs;
  const undoUs = readUs(UNDO_PAGES_A_GROUP * groups - (changed - LEAVES));
  // The double-write, each page in its place, the checkpoint.
  const writeUs = 2 * mirrored.meanUs + changed * IO_US + slowestUs(changed, overBy(mirrored));
  return logAndCatalogUs + pagesUs + records * applyRecord.meanUs + undoUs + writeUs;
}
