/**
 * What the Log view shows: the log as stretches of neighboring records that have fared alike on every
 * copy, with the reader's writes, the actions and the outages placed among them by LSN.
 */

import type { ClusterView, GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { GroupId, LogRecord, LsnRange } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { ValueChange } from '../../text/changed-part.ts';
import type { Account } from '../account/account.ts';
import type { RowValue } from '../requests/row/row-value.ts';
import type { WriteFate } from '../writes/write-fate.ts';
import type { GroupProgress } from '../writes/write-progress.ts';
import type { LogCaption } from './log-claim.ts';
import type { LogHistory, RedoRecordHistory } from './log-history.ts';
import type { LogTrack } from './tracks.ts';

export interface LogSource extends OwnWrites {
  readonly view: ClusterView;
  readonly history: LogHistory;
  /** It may reach beyond the view's time. */
  readonly account: Account | null;
  /** The LSN at which the initial data ends. */
  readonly firstLsn: Lsn;
}

/**
 * A copy has `stored` a record from the writer, or `fetched` it from a peer. It has `missed` one that
 * is not `arriving` from the writer, and `lost` all with its disk.
 */
export type CopyState = 'stored' | 'fetched' | 'arriving' | 'missed' | 'lost' | 'annulled';

export type CopyCounts = Partial<Record<CopyState, number>>;

/** Records of one of the reader's writes that are neighbors in the log. */
export interface OwnBlock extends LsnRange, Pick<OwnWrite, 'name' | 'group'> {
  readonly records: readonly LogRecord[];
  /** The value that each record of the write gives to a row, if it changes one. */
  readonly values: ReadonlyMap<Lsn, RowValue>;
  /** The change to the write's first row, which decides where a label is cut. */
  readonly change?: ValueChange | undefined;
  readonly progress: GroupProgress | undefined;
}

/** One of the reader's writes. Its group and its copies are those of its first row's record. */
export interface OwnWrite {
  readonly group: GroupId;
  readonly rowLsn: Lsn;
  /** The quoted value, or "write" if it has none or several. */
  readonly name: string;
  /** True for the reader's latest word. */
  readonly isWord: boolean;
  readonly fate: WriteFate;
  readonly copyCount: number;
  /** How long its client waited. In `LogCopies`, it is 0 unless that is far beyond a healthy wait. */
  readonly waitUs: Micros;
  readonly block: OwnBlock;
  readonly rollback: OwnBlock | undefined;
}

export interface OwnWrites {
  /** The latest comes first. */
  readonly ownWrites: readonly OwnWrite[];
  /** The reader's latest word, if no writer has logged it. */
  readonly unloggedWord: Pick<OwnWrite, 'name' | 'fate'> | null;
}

export interface LogStretch extends LsnRange {
  /** The history no longer has `older` records. A recovery has `skipped` LSNs by annulling them. */
  readonly kind: 'records' | 'older' | 'skipped';
  /** Null if it is unknown how many of these LSNs belong to the group. The cells then only name states. */
  readonly count: number | null;
  readonly cells: readonly CopyCounts[];
  readonly status: 'durable' | 'pending' | 'annulled';
  /** The longest wait to become durable, so far. It is 0 unless that is far beyond a healthy wait. */
  readonly waitUs: Micros;
  readonly own: OwnBlock | undefined;
  /** What the records of `own` in this stretch write. */
  readonly label?: string;
}

/** Neighboring cells of one row that share a mark. `from` and `to` are inclusive indices of stretches. */
export interface CopyRun {
  readonly from: number;
  readonly to: number;
  readonly state: CopyState;
  /** The number of records that are known to be in that state. */
  readonly count: number;
  /** True if older records add an unknown number. */
  readonly hasMore: boolean;
  /** True if it also covers records in other states, because the picture has no space to part them. */
  readonly isMixed: boolean;
}

export interface LogAction {
  readonly number: number;
  readonly label: string;
  readonly afterLsn: Lsn;
}

/** A time in which writes stopped, with the LSNs that were issued or skipped in it. */
export interface LogStop {
  readonly afterLsn: Lsn;
  /** Infinite while it lasts. */
  readonly lastLsn: Lsn;
  readonly lengthUs: Micros;
  readonly cause: string | undefined;
  readonly caveat: string | undefined;
}

/** The cluster picture's marks for a record, and one for a record that came from a peer. */
export type LogMark =
  | ('none' | 'missing' | 'beyond gap' | 'pending' | 'durable' | 'earlier' | 'collected')
  | ('annulled' | 'truncated' | 'gossiped');

/** What has become of single records. */
export interface RecordCells {
  markOf(segment: SegmentView, entry: RedoRecordHistory): LogMark;
  /** True if the segment has the record, and a writer has received its ack. */
  isAcked(segment: SegmentView, entry: RedoRecordHistory): boolean;
  /** Includes the record's source, if that was not the writer. */
  describe(segment: SegmentView, entry: RedoRecordHistory): string;
  countCopies(entry: RedoRecordHistory): number;
}

export interface LogCopies extends OwnWrites {
  readonly view: ClusterView;
  readonly group: GroupId | 'all';
  readonly groups: readonly GroupView[];
  readonly tracks: readonly LogTrack[];
  /** The recent records of every group. */
  readonly entries: readonly RedoRecordHistory[];
  /** The papers' examples are a few raw records, and their point is each record's LSN and acks. */
  readonly isWorkedExample: boolean;
  readonly stretches: readonly LogStretch[];
  /** The runs of each track. */
  readonly runs: readonly (readonly CopyRun[])[];
  /** True only if the account shows that every confirmed commit survives. */
  readonly keepsCommits: boolean;
  readonly actions: readonly LogAction[];
  readonly stops: readonly LogStop[];
  /** The VDL, or the last known one while there is no writer. */
  readonly durableLsn: Lsn;
  readonly cells: RecordCells;
  /** How the copies differ, and where the durable log ends. The caption is one of these. */
  readonly differences: LogCaption;
  readonly durability: LogCaption;
  readonly caption: LogCaption;
}

export interface StretchScope
  extends Pick<LogCopies, 'group' | 'groups' | 'tracks' | 'durableLsn'> {
  readonly ownBlocks: readonly OwnBlock[];
  /** The LSNs after which a stretch ends even if the next record is alike, in ascending order. */
  readonly cuts: readonly Lsn[];
}
