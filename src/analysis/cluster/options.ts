import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { GroupView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { PageNo } from '../../sim/database/ids.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Subject } from '../../text/subject.ts';
import type { CatchUp } from '../healing/healing-history.ts';
import type { PageReadLifecycle } from '../requests/read/page-read-lifecycle.ts';
import type { Inspectable } from '../requests/row/latest-page.ts';
import type { RowChange } from '../requests/row/row-change.ts';
import type { RowRead } from '../requests/row/row-read.ts';
import type { RowAddress } from '../requests/row/row-value.ts';
import type { WriteLifecycle } from '../requests/write/write-lifecycle.ts';
import type { WriteIndex } from '../writes/write-index.ts';
import type { ClusterModel, LogMarker, Note, RowSelection } from './model.ts';
import type { MapNote } from './tiles/map-model.ts';

export interface ClusterSource extends Inspectable {
  readonly group: GroupView;
  /** The write and the page read that the user follows, or else the latest ones. */
  readonly write: WriteLifecycle | null;
  readonly page: PageReadLifecycle | null;
  /** The SELECT that the user follows. Without one, the recent events supply the latest. */
  readonly select?: RowRead | null;
  /** The index of writes at this moment. Without it, the picture does not mark the reader's word. */
  writes?(): WriteIndex;
  eventsNewestFirst(): Iterable<AuroraEvent>;
}

export interface KeptRequest {
  /** Null for a scan, and for a write that has changed no row. */
  readonly row: RowAddress | null;
  /** The request itself or, for a SELECT, the user's earlier write of the same row. */
  readonly write: WriteLifecycle | null;
  readonly change: RowChange | null;
  readonly select: RowRead | null;
}

/** The storage node, instance or protection group that is drawn opened. */
export interface Opened {
  readonly id: string;
  /** The page that is opened to its rows. */
  readonly page?: PageNo;
  /** The key of a row that a storage node's opened page keeps in view. */
  readonly row?: string;
  /** The only one of a storage node's eight steps to label, from 1. */
  readonly step?: number;
  /** Also labels the steps after `step`, up to this one. */
  readonly lastStep?: number;
}

/** Details that appear only on request. A recovery adds `axis`, `scls`, `mtrs` and `epochs`. */
export type ClusterDetail =
  | 'axis'
  /** Every recent record, however narrow the picture is. */
  | 'all columns'
  /** The nodes outside the followed protection group, which otherwise fade. */
  | 'all nodes'
  | 'scls'
  | 'mtrs'
  | 'vcl'
  | 'epochs'
  | 'segments'
  /** Every segment of each node, even if that shortens the logs. */
  | 'all segments'
  /** Labels on the replicas' redo stream and page reads. Both then show even under load, as do its wires to storage. */
  | 'replica wires'
  /** A replica's latest record of the row stays until the next arrives, whatever the subject is. */
  | 'replica activity'
  /** The client's wires to the instances that get the workload's reads, with their shares and lags. */
  | 'read load'
  /** The annulled records of earlier writes, such as a lost commit. */
  | 'annulled records'
  /**
   * Redo and acks start partway along their wires, so that they do not overlap at a paused step.
   */
  | 'head start'
  /** The cluster endpoint's DNS record, beside the client. */
  | 'dns'
  /** The control plane and S3, even while they are idle. */
  | 'services'
  /** Heartbeats, routine gossip, and the replicas' feedback. */
  | 'background messages';

export type ClusterPart =
  | 'client'
  /** The icons and buttons that kill, restart and open. */
  | 'controls'
  /** The volume map's buttons and hints for picking a group. */
  | 'group picker'
  | 'instances'
  | 'count'
  | 'durable line'
  | 'logs'
  /** The records of protection groups other than the followed one. */
  | 'other groups'
  | 'messages'
  | 'acks'
  /** The wires from the writer to the storage nodes. */
  | 'wires'
  /** The highlight on the followed protection group's segments. */
  | 'followed group'
  /** With `showsSpares`, the spare nodes in zones where no node has failed. */
  | 'idle spares'
  | 'pages'
  /** What a recovery adds by itself, for a screen that does not explain it. */
  | 'recovery details'
  /** The followed row's values. */
  | 'values'
  /** Every LSN, SCL, epoch and read point, also in an opened machine. It includes `recovery details`. */
  | 'lsns'
  /** The wire and the messages that take redo to a replica, what it does with them, and its lag. */
  | 'replica stream'
  | 'replica lag'
  /** The followed write's undo and commit records, and the labels of its parts and size. */
  | 'write parts'
  /** The notes on each node's progress toward its ack, such as "writing its log" and "1st ack". */
  | 'ack order'
  | 'elapsed time'
  | 'services';

/** What a picture hides from a reader who has met none of the papers' terms. */
export const ADVANCED_MARKS = [
  'lsns',
  'durable line',
  'write parts',
  'ack order',
] as const satisfies readonly ClusterPart[];

/** What a screen or a lesson chooses to open, label or hide. */
export interface ClusterOptions {
  /** The screen sets this from the caption that it shows. */
  readonly subject?: Subject | undefined;
  readonly opened?: Opened | null;
  /**
   * Follows the source's write or page read. The count is then that write's own, and other
   * requests' messages are hidden. `recovery` keeps the latest recovery's result after it has ended.
   */
  readonly follows?: 'write' | 'read' | 'recovery' | null;
  /**
   * Keeps an earlier request and its row in view, even under load. Unlike with `follows`, the
   * count, the logs and the messages go on with the workload, so the picture still shows the effect
   * of a later kill.
   */
  readonly keeps?: KeptRequest | null;
  /** While there is no request to follow, the picture shows the row of this statement. */
  readonly upcoming?: Statement | undefined;
  readonly show?: readonly ClusterDetail[];
  /** A detail that is listed here stays hidden even where it would appear by itself. */
  readonly hide?: readonly (ClusterPart | ClusterDetail)[];
  /**
   * Counts the latest record's acks even under load, so that the picture agrees with a caption that
   * states their number.
   */
  readonly countsLatest?: boolean;
  /** Draws the storage nodes that have never had a segment, as a lesson does. */
  readonly showsSpares?: boolean;
  /** Counts the running nodes instead of acks. */
  readonly countsNodes?: boolean;
  /** Draws one count during a repair, instead of one for the old members and one for the new. */
  readonly joinsRepairSets?: boolean;
  /** The replicas that are wired to storage, because the caption says that they share it. */
  readonly sharesStorage?: readonly string[];
  /** Lines under the machines' names, by ID. A failed machine shows its status instead. */
  readonly notes?: Readonly<Record<string, Note>>;
  /** Lights up storage nodes' rows, or gives them a checkbox, by ID. */
  readonly selections?: Readonly<Record<string, RowSelection>>;
  /** What the stopwatch measures, unless a write is followed. */
  readonly stopwatch?: ClusterModel['elapsed'];
  readonly markers?: readonly LogMarker[];
  /** Further arrows between storage nodes, such as for a transfer that has ended. */
  readonly copies?: ClusterModel['copies'];
  /** Keeps these segments' gaps in view, and marks the records that gossip has filled in. */
  readonly catchUps?: readonly CatchUp[];
  /** Among tiles, the protection group whose copies are marked. */
  readonly pickedGroup?: GroupId | null;
  /** Takes the place of the drawn request's label on the volume map. */
  readonly mapNote?: MapNote;
  /** A machine that keeps its own row or card when there are too many. */
  readonly pinned?: string | null;
  /** The number of LSNs that one column stands for. See `createLogScale`. */
  readonly lsnsPerColumn?: number;
}
