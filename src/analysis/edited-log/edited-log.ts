/**
 * A redo log that a reader has entered by hand: which of six storage nodes hold each record. Each
 * node has one segment of every protection group, and every record before the first is on all six.
 * It has no run, because some logs cannot result from one.
 */
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';

export const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'] as const;

export type NodeName = (typeof NODES)[number];

export const MAX_RECORDS = 32;
export const MAX_GROUPS = 3;

export interface EditedRecord {
  readonly lsn: Lsn;
  /** An index into `EditedLog.groupNumbers`. */
  readonly group: GroupId;
  /** True if the record is a consistency point, which ends its mini-transaction. */
  readonly isEnd: boolean;
  /** The nodes that hold the record, in the order of `NODES`. */
  readonly holders: readonly NodeName[];
}

export interface EditedLog {
  /** From 1 to `MAX_RECORDS` records, with increasing LSNs that need not be consecutive. */
  readonly records: readonly EditedRecord[];
  /** What the reader calls each protection group, such as 0 and 1, or 1 and 2. It is ascending. */
  readonly groupNumbers: readonly number[];
}

export interface Segment {
  readonly group: GroupId;
  readonly node: NodeName;
}

/** The LSN of one of the log's records, or null for a point before the first that could count. */
export type Point = Lsn | null;

export interface LogPoints {
  /** One for each protection group. */
  readonly pgcls: readonly Point[];
  readonly vcl: Point;
  readonly vdl: Point;
}

/** What the writer computes once it has every segment's latest ack. */
export interface LogAnswers {
  /** By protection group, and then by node. */
  readonly scls: readonly Readonly<Record<NodeName, Point>>[];
  /** By the papers' definition: a PGCL is the fourth-highest SCL. */
  readonly byScls: LogPoints;
  /** By counting each record's copies, as Figure 3 of the 2018 paper does. */
  readonly byCopies: LogPoints;
}

/** What a new writer decides from the segments that reply. */
export type LogRecovery =
  | {
      readonly kind: 'undecided';
      /** The protection groups that lack a read quorum of replies. */
      readonly shortGroups: readonly GroupId[];
    }
  | {
      readonly kind: 'decided';
      readonly vcl: Point;
      readonly vdl: Point;
      /** The VDL by the highest SCL among the replies alone. Merging the replies can keep more. */
      readonly vdlByHighestScl: Point;
      /** The records above the VDL that a reply holds. */
      readonly annulled: readonly Lsn[];
      /**
       * The kept records that the new writer sends to each replying segment that lacks some. It
       * sends none while there are `shortGroups`, or if every group is complete on a write quorum.
       */
      readonly copied: readonly (Segment & { readonly lsns: readonly Lsn[] })[];
      /** The protection groups that lack the write quorum that reopening for writes takes. */
      readonly shortGroups: readonly GroupId[];
    };
