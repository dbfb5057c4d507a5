import type { Membership } from '../../sim/aurora/volume/membership.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { VolumeTimeline } from '../oracle/volume-timeline.ts';
import type { WriterIncarnation } from './incarnation.ts';

/** A group's members as seen for the first time, and as they were before. */
export interface ObservedMembershipChange {
  readonly before: Membership | null;
  readonly after: Membership;
}

/** One record about to take its place in the log. */
export interface IssuedRecord {
  readonly record: LogRecord;
  readonly mtr: number;
  /** The last record of its mini-transaction. */
  readonly isLastInMtr: boolean;
  readonly writer: WriterIncarnation;
}

/** A recovery has decided what counts: the line before, the line after. */
export interface LogTruncation {
  readonly epoch: number;
  readonly above: Lsn;
  readonly upTo: Lsn;
  readonly before: VolumeTimeline;
  readonly after: VolumeTimeline;
}
