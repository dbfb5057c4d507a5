/**
 * The plain data that the cluster picture draws. `deriveClusterModel` computes it from a run, and
 * `graphics/scene/cluster` draws it without access to the run. A list of `Wordings` lets the
 * drawing choose a text that fits.
 */

import type { ClickAction } from '../../scenario/acts/click-action.ts';
import type { FlightView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { GroupId, LsnRange } from '../../sim/aurora/volume/record.ts';
import type { Lsn, PageNo } from '../../sim/database/ids.ts';
import type { Lag } from '../../sim/database/reads/replica-lag.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { ComponentStatus } from '../../status/components/component-status.ts';
import type { ValueChange } from '../../text/changed-part.ts';
import type { Subject } from '../../text/subject.ts';
import type { TimeRange } from '../events/period.ts';
import type { RowValue } from '../requests/row/row-value.ts';
import type { Interior } from './interior-model.ts';
import type { LineEntry } from './tiles/line-model.ts';
import type { VolumeMapModel } from './tiles/map-model.ts';
import type { VolumeModel } from './tiles/volume-model.ts';
import type {
  BuiltValue,
  MemoryValue,
  PageCopy,
  PageMerge,
  RowModel,
  StoredValue,
  ValueRecord,
  WordModel,
} from './value-model.ts';

/** Alternative wordings of one label, longest first. */
export type Wordings = readonly string[];

export type Tone = 'plain' | 'redo' | 'ack' | 'page' | 'gossip' | 'warn' | 'fail';

/** A short line under a machine's name. */
export interface Note {
  readonly wordings: Wordings;
  readonly tone: Tone;
  /** Drawn in place of the text if no wording fits. */
  readonly icon?: ComponentStatus['icon'];
  /** True if the note is hidden in a row that shows the arriving record instead. */
  readonly isInLane?: true;
}

export interface LagNote extends Note {
  readonly lag: Lag;
}

export interface ClusterModel {
  /** What the caption is about. Cropping and layout must keep it. */
  readonly subject?: Subject | undefined;
  readonly zones: readonly ZoneModel[];
  readonly log: LogModel;
  /** The followed row. Null keeps the space for its values, so that the layout does not shift. */
  readonly row?: RowModel | null;
  /** What the reader's latest write changed. A value that is cut keeps that part. */
  readonly change?: ValueChange;
  /** The reader's latest word, which has a row of its own. */
  readonly word?: WordModel | undefined;
  /** The instance that has the volume open or is recovering it. The wires to storage start there. */
  readonly writerId: string | null;
  /** The instance that always gets a card, even if its zone's `instances` do not all fit. */
  readonly pinnedId: string | null;
  /** Null while there is no running writer to do the counting. */
  readonly count: QuorumCount | null;
  readonly client: ClientModel | null;
  readonly services: readonly ServiceModel[];
  /** Null if the cluster has its maximum of replicas, or no zone can take one. */
  readonly replicaOffer?: ReplicaOffer | null;
  /** The stopwatch. `since` ends its reading, as in "7.2 s since the crash". */
  readonly elapsed?: { readonly fromUs: Micros; readonly since: string } | null;
  /** A label that counts the machines missing from `zones`. It replaces the control plane's label. */
  readonly omitted?: Wordings;
  readonly flights: readonly FlightView[];
  /**
   * True if redo and acks are drawn starting partway along their wires, so that they do not
   * overlap.
   */
  readonly hasHeadStart?: boolean;
  /** True if the screen labels the redo stream itself. */
  readonly hasOwnStreamLabel?: boolean;
  /** The repairs that are copying a segment from one storage node to another. */
  readonly copies: readonly {
    readonly from: string;
    readonly to: string;
    readonly label?: string;
  }[];
  /** What a node shows beside its log: pages before it, or segments after it. */
  readonly disk: 'pages' | 'segments' | 'all segments' | 'nothing';
  /** Set if the storage nodes are tiles. They then have no logs and no pages. */
  readonly volume?: VolumeModel;
  /** Set above tiles and above an opened group. */
  readonly map?: VolumeMapModel;
  /** Set if the rows are those of an opened protection group, which is this volume's picked one. */
  readonly openedVolume?: VolumeModel;
  /** The label of the button that closes an opened protection group. It replaces the control plane's. */
  readonly wayBack?: Wordings;
  readonly opened: { readonly id: string; readonly interior: Interior } | null;
}

export interface ReplicaOffer {
  readonly az: string;
  /** How many replicas there are, such as "3 of 15". */
  readonly count: string;
  readonly action: ClickAction;
}

export interface ZoneModel {
  readonly az: string;
  /** Null unless the zone has failed as a whole. */
  readonly failure: ComponentStatus | null;
  readonly action: ClickAction | null;
  readonly instances: readonly InstanceModel[];
  readonly nodes: readonly NodeModel[];
}

export interface MachineModel {
  readonly id: string;
  /** The label of its status, such as "healthy" or "partitioned". */
  readonly status: string;
  /** An `unreachable` machine is running or starting, but exchanges no messages. */
  readonly health: 'up' | 'unreachable' | 'down';
  /** A state that must not look like a healthy machine, or like a killed one. */
  readonly condition?: 'starting' | 'slow' | 'destroyed' | 'replaced' | undefined;
  readonly note: Note | null;
  /** Fades the machine, because the followed write, read or recovery does not involve it. */
  readonly isDim: boolean;
  /** What its power control does, or null if it has none. */
  readonly action: ClickAction | null;
}

export type WireState = 'idle' | 'acked' | 'broken';

export interface InstanceModel extends MachineModel {
  readonly role: 'Writer' | 'New writer' | 'Old writer' | 'Read replica';
  readonly names: Wordings;
  /** A line below the title, such as "was R1", for an ID that the title omits. */
  readonly alias?: Wordings | undefined;
  /** A few pages of its buffer cache. A `changed` one is not yet durable, and an `awaited` one is being read. */
  readonly pages: readonly {
    readonly page: PageNo;
    readonly state: 'cached' | 'changed' | 'awaited';
  }[];
  /** Set while it restarts as the writer. */
  readonly promotion?: InstanceView['promotion'] | undefined;
  /** Shows the followed row's page in place of `pages`. */
  readonly memory?: MemoryValue | null;
  /** The wire on which a replica receives the writer's redo, or null if there is none. */
  readonly stream: WireState | null;
  /** The storage node that it is reading a page from or, for a replica, last read one from. */
  readonly reads: { readonly from: string; readonly isActive: boolean } | null;
  /** The nodes that a replica can read from, if the picture shows that it shares their storage. */
  readonly storageWires?: readonly string[] | undefined;
  /** True if `stream` and `reads` are labeled. */
  readonly hasWireLabels?: boolean;
  readonly load?: ReadLoad | undefined;
}

/** An instance's part in the workload's reads. */
export interface ReadLoad {
  /** The wire from the client. A `broken` one leads to an instance that cannot answer. */
  readonly wire: 'open' | 'broken' | 'failed' | null;
  /** Its share of the reads or, for a moment, the read that failed or was retried there. */
  readonly share: Note | null;
  readonly lag: LagNote | null;
}

/**
 * What a node's log shows for one column.
 * - `none`: the record belongs to another protection group, or is still on its way.
 * - `earlier`, `pending` and `durable`: it is on disk. The last two are being followed.
 * - `collected`: it has been merged into the pages and removed from the log.
 * - `queued`: it is in the node's memory, and not yet on disk.
 * - `annulled`: recovery has discarded it, but it is still on this disk. A `truncated` one is gone.
 * - `copied`: the node lacks it, and receives it from a recovering writer.
 */
export type RecordMark =
  | 'none'
  | 'earlier'
  | 'collected'
  | 'queued'
  | 'pending'
  | 'durable'
  | 'beyond gap'
  | 'missing'
  | 'copied'
  | 'annulled'
  | 'truncated';

/** How a node's row shows that it belongs to a set of nodes. */
export interface RowSelection {
  /** Outlines the row. */
  readonly isSelected: boolean;
  /** Draws a checkbox in the place of the power icon. */
  readonly hasCheckbox?: boolean;
  /** Names the set on the row's upper edge. */
  readonly tag?: Wordings;
}

/** The log of an unreachable node that has missed records. */
export interface StoppedLog {
  readonly lastLsn: Lsn;
  readonly missedToLsn: Lsn;
  readonly missed: Wordings;
  /** Its own last records, which the shared columns soon leave behind. */
  readonly columns: readonly (LogColumn & { readonly mark: RecordMark })[];
}

export interface NodeModel extends MachineModel {
  readonly stopped?: StoppedLog | undefined;
  /** Stands in the place of the log and the pages. */
  readonly diskNotice?: Note | undefined;
  readonly selection?: RowSelection | undefined;
  /** The LSNs that gossip is copying out of this log, or into it. */
  readonly gossip?: LsnRange | undefined;
  /** One mark per column, or null if the log is destroyed or unknown. */
  readonly marks: readonly RecordMark[] | null;
  /** The SCL to mark under the log, or null to mark none. */
  readonly scl: Lsn | null;
  /** Shows each segment as a log of its own. `marks` is then null. */
  readonly lanes?: readonly SegmentLane[];
  /** The wire from the writer, or null if the node has no segment of the followed group. */
  readonly wire: WireState | null;
  readonly segments: readonly SegmentModel[];
  /** The followed row in the page on this node's disk. */
  readonly diskValue?: StoredValue | null | undefined;
  readonly builtValue?: BuiltValue | null;
  /** When the disk starts and ends writing the `queued` records. Null while it is busy with another job. */
  readonly logWrite?: TimeRange | null;
  /** The fraction copied so far, while the node is receiving a replacement segment. */
  readonly copied: number | null;
  readonly rebuild: Rebuild | null;
  readonly merge?: PageMerge | undefined;
}

/** The page that a node is reconstructing or has just sent, and the records that it applies. */
export interface Rebuild {
  readonly page: PageNo;
  /** The instance that asked for the page. */
  readonly instance: string;
  /** True if the base page came from the node's cache, and not from its disk. */
  readonly isCached: boolean;
  readonly applied: readonly Lsn[];
  readonly left: readonly Lsn[];
  /** Set until the page is sent, if the picture follows one of its rows. */
  readonly copy?: PageCopy | undefined;
}

export interface SegmentLane {
  readonly note: Note;
  readonly marks: readonly RecordMark[];
  readonly scl: Lsn | null;
  readonly isDim?: boolean;
}

export interface SegmentModel {
  readonly id: string;
  readonly group: GroupId;
  readonly isFollowed: boolean;
  /** True for a segment that stores the log but no pages. */
  readonly isTail: boolean;
  /** Set if the segment has a problem that its node does not have. */
  readonly problem: ComponentStatus | null;
}

export interface LogModel {
  /** In ascending order. A narrow picture shows only the last few. */
  readonly columns: readonly LogColumn[];
  /** More than 1 under load, when each column stands for a range that ends at its `lsn`. */
  readonly lsnsPerColumn: number;
  /** True if every column must be shown, however narrow the picture is. */
  readonly isWhole?: boolean;
  readonly valueRecord?: ValueRecord | null;
  /** True if the followed row's other records show their values too, as far as they fit. */
  readonly isHistory?: boolean;
  /** True if the marks without a value stand close together, which leaves the values more space. */
  readonly isCompact?: boolean;
  /** Redo up to this LSN is green wherever it is drawn, and later redo is amber. */
  readonly durableLsn?: Lsn;
  /** True if an opened machine leaves out its LSNs and its read point. */
  readonly hidesLsns?: boolean;
  readonly hasAxis: boolean;
  /** Brackets above the axis: mini-transactions, or transactions with a name. Null for none. */
  readonly spans: readonly LogSpan[] | null;
  readonly markers: readonly LogMarker[];
}

export interface LogColumn {
  readonly lsn: Lsn;
  /** When the writer issued the record, or null if that is unknown. The log scrolls then. */
  readonly issuedUs: Micros | null;
  readonly isAnnulled: boolean;
  /** True if LSNs before this column are left out, or were skipped by a recovery. */
  readonly followsJump: boolean;
  /** In a history, the value that the record gives to the followed row. */
  readonly value?: RowValue | undefined;
  /** In a history, true if it is durable and no running node lacks it, so that a count can stand for it. */
  readonly isSettled?: boolean;
}

export interface LogSpan extends LsnRange {
  /** False if the span continues after the last column. */
  readonly isClosed: boolean;
  readonly name?: string;
}

/** A vertical line through all logs, just after `lsn`. The first marker's label has priority. */
export interface LogMarker {
  readonly id: string;
  readonly lsn: Lsn;
  readonly wordings: Wordings;
  readonly tone: Tone;
  readonly isDashed?: boolean;
  /** Draws no line, but tints the column of `lsn`, including its axis label and `spans` bracket. */
  readonly isFrame?: boolean;
  /** Where the line stood before, and when it moved. */
  readonly moved?: { readonly fromLsn: Lsn; readonly atUs: Micros };
}

/** The writer's count toward a quorum of the followed protection group. */
export interface QuorumCount {
  readonly unit: 'acks' | 'replies' | 'nodes up' | 'complete';
  /** True if a node of the group is up but empty, so that a count of nodes up would be false. */
  readonly hasEmptyNode?: true;
  /** A repair, or a rule with tail segments, can show two sets. */
  readonly sets: readonly QuorumSetCount[];
  readonly operator: 'and' | 'or';
  /** `quorum` means that the record has its acks, but an earlier record holds back the VDL. */
  readonly result: 'durable' | 'quorum' | null;
  /**
   * The nodes whose acks count toward the quorum, in order of arrival. Later acks are left out,
   * because a count of 6 would suggest that a commit waits for all six nodes.
   */
  readonly ackOrder?: readonly string[];
  /** True if recovery has its read quorum, and the replies now count toward a write quorum. */
  readonly awaitsWriteQuorum?: true;
  /** When the result was reached, if that is known. */
  readonly reachedUs: Micros | null;
  /** The protection group, or null if the volume has only one. */
  readonly group: GroupId | null;
}

export interface QuorumSetCount {
  /** Distinguishes the set from the others, such as "old" or "full". Empty for the only set. */
  readonly name: string;
  readonly value: number;
  /** Null if the set is itself a compound rule. */
  readonly needed: number | null;
  readonly isMet: boolean;
  readonly sectors: readonly QuorumSector[];
}

export interface QuorumSector {
  readonly slot: string;
  readonly host: string;
  /** An ack still counts after its node fails. */
  readonly isCounted: boolean;
  readonly isDown: boolean;
}

export interface RequestLabel {
  /** The statement in one or two short lines, such as "set order #1900" and "to “lamp”". */
  readonly lines: readonly string[];
  /** The statement in fewer words, such as "set #1900 to “lamp”". */
  readonly short?: string;
  /** The value that it writes, in quotation marks. */
  readonly written?: string;
}

export interface ClientModel {
  readonly instanceId: string;
  readonly state: 'idle' | 'waiting' | 'committed' | 'answered' | 'failed';
  readonly name: 'Client' | 'Clients' | 'You';
  /** With many nodes, the commits that wait while a record holds up the log. */
  readonly line?: readonly LineEntry[];
  readonly request: RequestLabel;
  /** The instance that its wire leads to, if that is not the one that it is drawn beside. */
  readonly queriedId?: string;
  readonly wordings: Wordings;
  readonly isConnected: boolean;
  /** The instance that the cluster endpoint resolves to. The record is stale unless that is an open writer. */
  readonly dns?: { readonly target: string; readonly isStale: boolean };
}

/** The control plane (`control`), the object store (`S3`) or a restored volume (`restored`). */
export interface ServiceModel {
  readonly id: string;
  readonly wordings: Wordings;
  readonly state: 'idle' | 'busy' | 'down';
}
