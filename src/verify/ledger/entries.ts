import type { Membership } from '../../sim/aurora/volume/membership.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { VolumeLine } from '../oracle/line.ts';
import type { Incarnation } from './incarnation.ts';

/** A group's members as seen for the first time, and as they were before. */
export interface Configuration {
  readonly before: Membership | null;
  readonly after: Membership;
}

/** One record about to take its place in the log. */
export interface Issue {
  readonly record: LogRecord;
  readonly mtr: number;
  /** The last record of its mini-transaction. */
  readonly last: boolean;
  readonly writer: Incarnation;
}

/** A recovery has decided what counts: the line before, the line after. */
export interface Truncation {
  readonly epoch: number;
  readonly above: Lsn;
  readonly upTo: Lsn;
  readonly before: VolumeLine;
  readonly after: VolumeLine;
}
