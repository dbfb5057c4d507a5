/** The followed row's value in each place. Each is read from that component's own state. */

import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn, PageNo } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { TimeRange } from '../events/period.ts';
import type { RowValue } from '../requests/row/row-value.ts';
import type { WriteFate } from '../writes/write-fate.ts';

export interface RowModel {
  /** A name such as "order #1900". */
  readonly name: string;
  readonly page: PageNo;
  /** True if the next request may be about another row, so that the picture must name this one. */
  readonly isOneOfMany?: boolean;
  /** The values that messages in flight carry, by `FlightView.id`. */
  readonly carried: Readonly<Record<number, RowValue>>;
  /** The IDs of the messages whose VDL lets a replica apply the followed record. */
  readonly durableNotices: readonly number[];
}

export interface PageValue {
  readonly value: RowValue;
  /** True if the followed record has been applied to this copy. */
  readonly isChanged: boolean;
  readonly isDurable: boolean;
}

export interface DiskValue extends PageValue {
  /** True if the page lacks a record of the row that is durable, or is in the node's own log. */
  readonly isOld: boolean;
  /** The row's key, such as "#1900", while the picture moves from row to row. */
  readonly rowId?: string;
}

/** The row in a storage node's page on disk. */
export interface StoredValue extends DiskValue {
  /** The page has absorbed its records up to this one. */
  readonly lsn: Lsn;
  /** The records that wait for the page in the node's log, oldest first. */
  readonly waitingLsns: readonly Lsn[];
}

/** The row in the page that a storage node has built, from which its next read starts. */
export interface BuiltValue {
  readonly value: RowValue;
  /** True if the node's log has a newer record of the row. */
  readonly isBehind: boolean;
  /** False if it equals the page on disk. It is then drawn only during a read. */
  readonly hasRedo: boolean;
}

export interface CarriedRecord {
  readonly lsn: Lsn;
  /** Undefined if the record changes another row of the page. */
  readonly value: RowValue | undefined;
}

/** The page that a storage node is reconstructing in its memory. */
export interface PageCopy {
  readonly value: RowValue;
  /** The record that is being applied, or null while the base page is read from disk. */
  readonly next: CarriedRecord | null;
  /** When that work starts and ends. Null while the disk is busy with another job. */
  readonly span: TimeRange | null;
}

/** The records that a node's disk is writing into the page, oldest first. */
export interface PageMerge {
  readonly records: readonly CarriedRecord[];
  readonly span: TimeRange;
}

export interface MemoryValue {
  readonly page: PageNo;
  /** Null if the page is not in the buffer cache. */
  readonly cached: PageValue | null;
  readonly activity: RowActivity | null;
  /** True if a replica has recently evicted the page. */
  readonly isEvicted?: boolean;
}

/** A replica queues a record until it is durable, and applies it only to a cached page. */
export interface StreamActivity {
  readonly kind: 'queued' | 'applied' | 'skipped';
  readonly lsn: Lsn;
  readonly value: RowValue;
  /** When the record reached this state, if that was recent. */
  readonly atUs?: Micros;
}

/** The latest thing that an instance did with the row. */
export type RowActivity =
  | { readonly kind: 'changed'; readonly before: RowValue }
  | { readonly kind: 'sent'; readonly bytesPerNode: number; readonly pageBytes: number }
  | StreamActivity
  | { readonly kind: 'requested' | 'fetched'; readonly host: string }
  | { readonly kind: 'cache hit' | 'memory lost' | 'kept' };

/** The redo record that carries the row's value. Its column is wide enough to show the value. */
export interface ValueRecord {
  readonly lsn: Lsn;
  readonly value: RowValue;
  readonly isDurable: boolean;
  /** True if later records must not scroll it out of view. */
  readonly isPinned: boolean;
  /** True if it keeps its value in the log after a page has absorbed it, because a caption is about it. */
  readonly staysInLog: boolean;
  /** What each of the write's records is, such as "undo". Empty if a read is followed alone. */
  readonly roles: readonly string[];
}

export interface WordHolder {
  readonly node: string;
  readonly segment: string;
  /** True if the disk has the word, but cannot be reached. */
  readonly isDown: boolean;
}

/** Where the reader's latest word is stored. */
export interface WordModel {
  readonly text: string;
  /** A name such as "order #1900", and its key alone. */
  readonly rowName: string;
  readonly rowId: string;
  readonly group: GroupId;
  readonly fate: WriteFate;
  /** True if it is durable, and has been neither discarded nor destroyed since. */
  readonly isKept: boolean;
  /** True if a later statement has changed or deleted the row. */
  readonly isOverwritten: boolean;
  /** Empty once the word is discarded, rolled back, destroyed or overwritten. */
  readonly holders: readonly WordHolder[];
  /** True while steps follow the word's own row. The logs and the pages then show it, and no mark does. */
  readonly isFollowed: boolean;
}
