/** The commits that wait behind a record without a write quorum, in log order. */
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { RowValue } from '../../requests/row/row-value.ts';

export interface LineEntry {
  /** The place in the line, from 0. */
  readonly place: number;
  /** The value that the write gives its first row. Undefined if no such record is still waiting. */
  readonly value: RowValue | undefined;
  /** Only the first entry can be something else, such as the redo of an open transaction. */
  readonly isCommit: boolean;
  readonly isFollowed: boolean;
  /** The first group in which the write lacks a quorum, or else that of its last record. */
  readonly group: GroupId;
  readonly acks: number;
  /** Null if the quorum is not a plain count, as during a repair. */
  readonly needed: number | null;
  /** A write that is `collecting` acks can still get enough of them, unlike one that is `stuck`. */
  readonly state: 'stuck' | 'collecting' | 'acked';
}
