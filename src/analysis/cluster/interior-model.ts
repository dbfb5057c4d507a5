/** The plain data that the inside of an opened machine draws. The `inside` folder derives it. */

import type { GroupId, LsnRange } from '../../sim/aurora/volume/record.ts';
import type { Lsn, PageNo } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { TimeRange } from '../events/period.ts';
import type { RowValue } from '../requests/row/row-value.ts';

/** A page with all its newer records spelled out, so that the reader can reconstruct it by hand. */
export interface RecordListInterior extends Pick<OpenedPage, 'stored' | 'built'> {
  readonly records: readonly Omit<PageRecord, 'ordinal'>[];
  readonly kind: 'record list';
  readonly readPoint: Lsn;
}

export type Interior = NodeInterior | InstanceInterior | RecordListInterior;

export interface PageLane {
  readonly page: PageNo;
  readonly kind: string;
  /** The columns that hold a record of the page. A merged record is part of the newest version. */
  readonly records: readonly { readonly column: number; readonly isMerged: boolean }[];
  /** The LSNs of the versions on disk, oldest first. */
  readonly versions: readonly Lsn[];
  /** The number of records that the newest version lacks. */
  readonly waitingCount: number;
  readonly isCorrupt: boolean;
}

/** A redo record that writes the followed row. */
export interface RowRecord {
  readonly lsn: Lsn;
  readonly value: RowValue;
}

/** The followed row's value in each place where a storage node can have it. */
export interface RowInNode {
  readonly page: PageNo;
  /** The row's key as it is shown, which is also the ID of its line in the page. */
  readonly key: string;
  readonly queued: RowRecord | null;
  /** The newest record in the log. It is merged once a version on disk includes it. */
  readonly logged: (RowRecord & { readonly isMerged: boolean }) | null;
  /** The LSN of the followed write's record, once garbage collection has removed it from the log. */
  readonly discardedLsn: Lsn | null;
  /** The value in each version of the page on disk, oldest first. */
  readonly stored: readonly RowValue[];
  /** Undefined if the page is not in the page cache. */
  readonly cached: RowValue | undefined;
  /** Whether the page on disk and the cached one include the row's latest record. Null if there is none. */
  readonly isUpToDate: { readonly stored: boolean; readonly cached: boolean } | null;
}

export interface NodeInterior {
  readonly kind: 'node';
  /** A `down` node has lost its memory, and a `destroyed` one also its disk. */
  readonly state: 'running' | 'down' | 'destroyed';
  /** The segment that is shown, or null if the node has none. */
  readonly segment: {
    readonly group: GroupId;
    /** True if the volume has no other protection group, so that this one needs no name. */
    readonly isOnlyGroup: boolean;
    readonly isTail: boolean;
    readonly recordCount: number;
  } | null;
  /** The number of records in the logs of all the node's segments. */
  readonly recordCount: number;
  /** For each column of the log, how many of those records come before it. */
  readonly earlierCounts: readonly number[];
  /** The number of records that wait in memory for the disk. */
  readonly queuedCount: number;
  /** The columns of the log that those records belong to. */
  readonly queuedColumns: readonly number[];
  /** The page cache, most recently used first. */
  readonly cache: readonly PageNo[];
  /** The most interesting page comes first. */
  readonly lanes: readonly PageLane[];
  /** Null under load, when the steps follow each other too quickly to read. */
  readonly lastRun: StepRun | null;
  readonly litSteps: readonly number[];
  /** The first and last of the steps that a lesson numbers, or null to name only the lit ones. */
  readonly labeledSteps: readonly [number, number] | null;
  /** Null under load, and if the row belongs to another segment. */
  readonly row: RowInNode | null;
  readonly page: OpenedPage | null;
  /** False if the page is shown because of a followed read, so that it cannot be closed. */
  readonly isPageChosen: boolean;
}

export interface StepRun {
  /**
   * The numbers of the steps, counted from 1. There can be two, because a node writes a batch and
   * sorts it in one event.
   */
  readonly steps: readonly number[];
  /** What it did, longest wording first. */
  readonly wordings: readonly string[];
  readonly atUs: Micros;
  /** The records or the page that it worked on. */
  readonly lsns?: LsnRange;
  readonly page?: PageNo;
}

export interface PageRecord {
  readonly lsn: Lsn;
  /** Its number among the records after the read's base page, from 1. Below 1 if the base has it. */
  readonly ordinal: number;
  /** The line that it changes, or null if it changes none. */
  readonly lineId: string | null;
  /** What the line held before, if the record overwrites it. */
  readonly oldText?: string | undefined;
  /** The result, such as "lamp", "+ lamp" or "removed". */
  readonly text: string;
  /** The value that it writes to the followed row, if it writes that row. */
  readonly value?: RowValue | undefined;
  /**
   * A `later` record is above the read point, so the read skips it. A `merged` one is already part
   * of the stored version.
   */
  readonly state: 'applied' | 'waiting' | 'later' | 'merged';
}

export interface OpenedPage {
  readonly stored: PageImage;
  readonly versionCount: number;
  /** The reconstructed image, or null if the node has none in memory. */
  readonly built: PageImage | null;
  /**
   * The followed row's record and a window of those that `stored` lacks, oldest first. The window
   * follows a read, and is otherwise at the end. `recordCount` counts all that `stored` lacks.
   */
  readonly records: readonly PageRecord[];
  readonly recordCount: number;
  /** The records between the base page and the read point, and how many of them `built` has. */
  readonly neededCount: number;
  readonly appliedCount: number;
  /** See `RowInNode`. */
  readonly discardedLsn: Lsn | null;
  readonly readPoint: Lsn | null;
  /** The LSN of the cached image from which the followed read started, or null if it read the disk. */
  readonly cacheHitLsn: Lsn | null;
  /** The line of the followed row, which stays in view even if no record changes it. */
  readonly pinnedLineId: string | null;
  /** True while a read waits for the disk to return `stored`. */
  readonly isLoading: boolean;
  /** The time that loading takes, which is known once the disk has started on it. */
  readonly loading: TimeRange | null;
  /** The instance to which the reconstructed page is on its way. */
  readonly sentTo: string | null;
  /** The record that is being applied, and the time that this takes. */
  readonly applying: (TimeRange & { readonly lsn: Lsn }) | null;
}

export interface PageLine {
  /** Identifies the line across versions of the page. */
  readonly id: string;
  readonly key: string;
  readonly text: string;
}

export interface PageImage {
  readonly no: PageNo;
  readonly lsn: Lsn;
  /** What the page holds, such as "undo". Empty for a page of table rows. */
  readonly kind: string;
  readonly lines: readonly PageLine[];
}

export interface InstanceRecord {
  readonly lsn: Lsn;
  /** What it changes, such as "row" or "commit". */
  readonly name: string;
  /** The value that it writes to the followed row, if it writes that row. */
  readonly value: RowValue | undefined;
  /** The line of the shown page that it changed, if any. */
  readonly lineId: string | null;
  /**
   * A writer's record is `pending` until it is `durable`. A replica's is `waiting` until then, and
   * is `skipped` if its page is not cached.
   */
  readonly state: 'pending' | 'durable' | 'waiting' | 'applied' | 'skipped';
  /** When it was produced, applied or skipped. */
  readonly atUs: Micros;
}

export interface InstanceInterior {
  readonly kind: 'instance';
  readonly isWriter: boolean;
  readonly isRunning: boolean;
  /** True while it runs, and while its cache survives a restart of its engine. */
  readonly hasCache: boolean;
  readonly capacity: number;
  /** In page order. A changed page has redo that is not durable yet, so it cannot be evicted. */
  readonly cache: readonly { readonly page: PageNo; readonly isChanged: boolean }[];
  readonly page: PageImage | null;
  /** The chosen page or that of the followed row, if it is not cached. `page` is then null. */
  readonly absentPage: PageNo | null;
  /** The followed row, if it belongs in `page`. Its key is the ID of its line. */
  readonly row: { readonly key: string; readonly value: RowValue } | null;
  readonly isPageChosen: boolean;
  readonly records: readonly InstanceRecord[];
  /** The statement that produced the records, or an empty string. */
  readonly statement: string;
  readonly evicted: { readonly page: PageNo; readonly atUs: Micros } | null;
}
