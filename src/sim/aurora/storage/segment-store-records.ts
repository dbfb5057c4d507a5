import type { Mutable } from '../../engine/mutable.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { LogRecord } from '../volume/record.ts';
import { cloneSegment, type Segment, STORAGE_STEP } from './segment.ts';
import type { StoredPage } from './stored-page.ts';

/** The part of a segment that determines its SCL. */
export type SegmentLog = Mutable<
  Pick<Segment, 'scl' | 'log' | 'aboveGap' | 'firstPage' | 'mutations'>
>;

export function storeRecords(segment: Segment, records: readonly LogRecord[]): Mutable<Segment> {
  const next = cloneSegment(segment);
  const pages = segment.pages.slice();
  next.pages = pages;
  addToSegmentLog(next, pages, records);
  const steps = segment.stepCounts.slice();
  steps[STORAGE_STEP.persist] = (steps[STORAGE_STEP.persist] ?? 0) + 1;
  steps[STORAGE_STEP.sort] = (steps[STORAGE_STEP.sort] ?? 0) + 1;
  next.stepCounts = steps;
  return next;
}

/**
 * Adds records in place. A record that extends the backlink chain advances the SCL, a record after
 * a gap is held in `aboveGap`, and a duplicate is ignored (SIGMOD'18 §2.3: writes are idempotent
 * and gaps are normal). Held records move to the log as soon as their gap is filled.
 */
export function addToSegmentLog(
  next: SegmentLog,
  pages: StoredPage[],
  records: readonly LogRecord[],
): void {
  // Base pages just adopted from a peer may have filled the gap below the first held record.
  appendContiguousRecords(next, pages);
  for (const record of records) {
    if (record.lsn <= next.scl) continue;
    const isAboveGap =
      record.prevSegmentLsn > next.scl && !hasMutation(next.mutations, 'scl-over-holes');
    if (isAboveGap) next.aboveGap = insertByLsn(next.aboveGap, record);
    else {
      appendToLog(next, pages, record);
      appendContiguousRecords(next, pages);
    }
  }
}

function appendToLog(next: SegmentLog, pages: StoredPage[], record: LogRecord): void {
  next.log = next.log.push(record);
  next.scl = record.lsn;
  const index = record.page - next.firstPage;
  const page = pages[index];
  if (page !== undefined) pages[index] = extendPageChain(page, record);
}

/** Moves records from `aboveGap` to the log for as long as they extend it without a gap. */
function appendContiguousRecords(next: SegmentLog, pages: StoredPage[]): void {
  for (;;) {
    const record = next.aboveGap[0];
    if (record === undefined || record.prevSegmentLsn > next.scl) return;
    if (record.lsn > next.scl) appendToLog(next, pages, record);
    next.aboveGap = next.aboveGap.slice(1);
  }
}

const extendPageChain = (page: StoredPage, record: LogRecord): StoredPage => ({
  versions: page.versions,
  originals: page.originals,
  headLsn: record.lsn,
  chainLength: page.chainLength + 1,
});

function insertByLsn(records: readonly LogRecord[], record: LogRecord): readonly LogRecord[] {
  const index = records.findIndex((each) => each.lsn >= record.lsn);
  if (index === -1) return [...records, record];
  if (records[index]?.lsn === record.lsn) return records;
  return records.toSpliced(index, 0, record);
}
