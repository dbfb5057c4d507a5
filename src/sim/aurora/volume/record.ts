import type { Lsn } from '../../database/ids.ts';
import type { DraftRecord } from '../../database/pages/delta.ts';

/**
 * The zero-based number of a protection group: a 10 GB slice of the volume, stored as six segments.
 */
export type GroupId = number;

/**
 * A redo record: a change to one page, with its LSN and the three back-pointers of SIGMOD'18 §2.2.
 * Records are immutable, so actors share them without copying.
 */
export interface LogRecord extends DraftRecord {
  readonly lsn: Lsn;
  readonly group: GroupId;
  /** Mini-transaction number; records of one MTR have contiguous LSNs (SIGMOD'17 §4.1). */
  readonly mtr: number;
  /** True if the record is a consistency point (CPL): the last record of its mini-transaction. */
  readonly cpl: boolean;
  /** The LSN of the previous record in the volume, or 0 for the first record. */
  readonly prevVolumeLsn: Lsn;
  /** The LSN of the previous record in the same protection group (the segment chain). */
  readonly prevSegmentLsn: Lsn;
  /** The LSN of the previous record for the same page (the block chain). */
  readonly prevBlockLsn: Lsn;
  /** The volume epoch of the writer that issued the record. */
  readonly epoch: number;
}

/** An inclusive range of LSNs. */
export interface LsnRange {
  readonly first: Lsn;
  readonly last: Lsn;
}
