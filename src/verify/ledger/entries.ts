import type { TruncationRange } from '../../sim/aurora/volume/epochs.ts';
import type { Membership } from '../../sim/aurora/volume/membership.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { WriterIncarnation } from './incarnation.ts';

/**
 * A newly observed membership of a protection group, and the previous one (null if this is the
 * first).
 */
export interface ObservedMembershipChange {
  readonly before: Membership | null;
  readonly after: Membership;
}

/** A redo record that a writer has issued and that is about to be added to the ledger. */
export interface IssuedRecord {
  readonly record: LogRecord;
  readonly mtr: number;
  readonly isLastInMtr: boolean;
  readonly writer: WriterIncarnation;
}

/** A log truncation by crash recovery. Records in (`above`, `upTo`] are annulled. */
export interface LogTruncation extends TruncationRange {
  /** The last record that recovery kept. Up to engine 8, records below `above` can be missing. */
  readonly lastKept: Lsn;
}
