import type { Key, Lsn, PageNo, SessionId, TxnId } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ReplicaStatus } from '../replica/replica-status.ts';
import type { QuorumModelName } from '../settings/config.ts';
import type {
  ControlPlaneView,
  CorruptPageView,
  EndpointView,
  ObjectStoreView,
  QuorumSlotView,
  RecoveryView,
  RestoredVolumeView,
  TruncationRangeView,
} from '../volume/control-views.ts';
import type { Epochs } from '../volume/epochs.ts';
import type { Quorum } from '../volume/quorum.ts';
import type { GroupId, LsnRange } from '../volume/record.ts';
import type { Az, HostId, SegmentId, Slot } from '../volume/topology.ts';
import type { PatchView } from '../writer/patch-state.ts';
import type { ApplicationView } from './application-view.ts';
import type { FlightView, PageRebuildView } from './flight-view.ts';

export type { FlightKind, FlightView, PageRebuildView } from './flight-view.ts';

/**
 * A plain-data snapshot of the cluster at one simulated instant, derived from the actors and the
 * in-flight messages. The scene, the inspector, the accessible mirror of the canvas and
 * `window.redoscope.state()` all read this snapshot.
 */
export interface ClusterView {
  readonly timeUs: Micros;
  readonly volume: VolumeView;
  readonly zones: readonly ZoneView[];
  readonly instances: readonly InstanceView[];
  readonly hosts: readonly HostView[];
  /** One entry per protection group, in order. */
  readonly groups: readonly GroupView[];
  readonly flights: readonly FlightView[];
  readonly transactions: readonly TransactionView[];
  readonly rebuilds: readonly PageRebuildView[];
  readonly clients: readonly ClientView[];
  readonly endpoint: EndpointView;
  readonly control: ControlPlaneView;
  /** Null if backups are disabled. */
  readonly store: ObjectStoreView | null;
  /** Null until a restore from the backup starts. */
  readonly restored: RestoredVolumeView | null;
  readonly counters: Counters;
  /** Present if the scenario has an application. */
  readonly application?: ApplicationView;
  /** Present if every write of the workload gets this error, such as a missing table. */
  readonly workloadProblem?: string;
  /**
   * The active injected faults; absent if there are none. Each affected instance, host and segment
   * also has a `simulated` field.
   */
  readonly simulated?: readonly SimulatedFaultView[];
}

/** A fault injected with `ALTER SYSTEM SIMULATE`. */
interface SimulatedFaultView {
  readonly is: 'replica-failure' | 'disk-failure' | 'disk-congestion';
  readonly untilUs: Micros;
}

interface VolumeView {
  readonly allocated: Lsn;
  readonly vcl: Lsn;
  readonly vdl: Lsn;
  readonly allocationLimit: Lsn;
  readonly epoch: number;
  /** Incremented when the volume grows or changes its quorum model. */
  readonly geometryEpoch: number;
  readonly model: QuorumModelName;
  /** The LSN ranges annulled by recoveries, oldest first. */
  readonly ranges: readonly TruncationRangeView[];
  /** For each of `ranges`, the LSN of the last record that each protection group kept. */
  readonly groupTails?: readonly (readonly Lsn[])[];
  /** The lowest read point that any instance may still use. */
  readonly pgmrpl: Lsn;
  /**
   * The first record above the VCL. Present only if it has been sent, but cannot reach a write quorum
   * without a retransmission, gossip or a restart. Until it does, the VDL cannot advance.
   */
  readonly blockingRecord?: {
    readonly lsn: Lsn;
    readonly group: GroupId;
    readonly acked: number;
  };
}

export interface ZoneView {
  readonly az: Az;
  readonly state: 'up' | 'down' | 'partly down';
  /** Present while the whole zone is down or partitioned, so that no instance can be created in it. */
  readonly unavailable?: 'outage' | 'partition';
  /** Present if the zone already has the maximum number of replicas. */
  readonly isFull?: true;
}

export interface CachedPageView {
  readonly page: PageNo;
  readonly group: GroupId;
  readonly lsn: Lsn;
  /** True if every change to the page is durable (page LSN ≤ VDL), so the page can be evicted. */
  readonly durable: boolean;
  readonly kind: string;
}

export interface InstanceView {
  readonly id: ActorId;
  /**
   * A `zombie` still acts as the writer although another instance has opened the volume in a newer
   * epoch.
   */
  readonly role: 'writer' | 'replica' | 'zombie';
  readonly az: Az;
  /** Only an `open` instance serves clients. */
  readonly state: 'open' | 'recovering' | 'attaching' | 'fenced' | 'restarting' | 'down';
  /** True while a newly created instance boots for the first time; its `state` is then `restarting`. */
  readonly isNew?: boolean;
  /** Present while a failover's target restarts as the writer. Its `state` is then `restarting`. */
  readonly promotion?: { readonly sinceUs: Micros; readonly untilUs: Micros };
  /** The volume epoch that the instance uses, or that it had claimed when it stopped. */
  readonly epoch: number;
  /**
   * The promotion tier, on AWS's scale from 0 (promoted first) to 15. Without a deployment, it is
   * 0 for a writer and 1 for a replica. `failoverOrder` in the control plane view has the full order.
   */
  readonly tier: number;
  /** The instance class, such as `r6g.2xlarge`. Present if the scenario has a deployment. */
  readonly size?: string;
  /** Present while the `slow` act applies to the instance. */
  readonly slow?: boolean;
  readonly isolated: boolean;
  /**
   * The hosts and instances to which this instance's messages are blocked. Independent of
   * `isolated`.
   */
  readonly cutFrom: readonly ActorId[];
  readonly simulated?: SimulatedFaultView['is'];
  /** The newer volume epoch that fenced this writer, or null if the instance is not fenced. */
  readonly refusedBy: number | null;
  readonly recovery: RecoveryView | null;
  readonly patch?: PatchView;
  /** True while the instance is restarting to apply a patch. */
  readonly patching?: boolean;
  /**
   * The number of transactions that recovery found open and that have not been rolled back yet.
   * They hold their locks until then.
   */
  readonly undoLeft: number;
  /** The oldest read point that a query on this instance may still need. */
  readonly oldestReadView: Lsn;
  /** The current state chart path, such as `open`. */
  readonly chart: string;
  readonly cacheCapacity: number;
  /** The pages in the buffer cache, most recently used first. */
  readonly cache: readonly CachedPageView[];
  /** On the writer, the VDL. On a replica, the VDL up to which it has applied the redo stream. */
  readonly readPoint: Lsn;
  readonly highestReceived: Lsn;
  /**
   * A replica's lag: how long after its commit it could show the last change that it applied, or,
   * with `isBehind`, the age of the oldest change that it lacks. 0 if it has none.
   */
  readonly lagUs: Micros;
  /** True if a replica has lacked a durable change for 50 ms or more. */
  readonly isBehind?: boolean;
  readonly applied: number;
  readonly skipped: number;
  readonly hits: number;
  readonly misses: number;
  /**
   * Present if the workload now sends reads to this instance. Of the `total` that it has sent since
   * its choice of instances last changed, `reads` went here.
   */
  readonly readShare?: { readonly reads: number; readonly total: number };
  /** When the instance last confirmed a commit. Absent if it has not since it became the writer. */
  readonly lastCommitUs?: Micros;
  readonly waitingCommits: readonly {
    readonly txn: TxnId;
    readonly lsn: Lsn;
    readonly sinceUs: Micros;
  }[];
  readonly pendingReads: readonly {
    readonly page: PageNo;
    readonly readPoint: Lsn;
    readonly segment: SegmentId;
  }[];
  readonly sessions: readonly SessionView[];
  /** The values that Aurora's replica status function reports, or null for a writer. */
  readonly status: ReplicaStatus | null;
  /**
   * A sentence that explains why the instance is stalled (LSN allocation limit, full cache or full
   * undo pages), or null if it is not stalled.
   */
  readonly stalled: string | null;
  /**
   * The replicas whose read points prevent purge from freeing undo space. Present only while
   * sessions are waiting for that space.
   */
  readonly undoHeldBy?: readonly ActorId[];
  /** Present while the workload or the application waits for a lock of an idle console session. */
  readonly blockingLock?: {
    readonly table: string;
    readonly key: Key;
    /** The session's number in the SQL console, from 1. */
    readonly holder: number;
    /** The number of connections that wait for such locks, directly or behind one another. */
    readonly waiters: number;
  };
  /**
   * The number of undo entries in overflow pages, and its limit. Present only while the undo log
   * has outgrown its fixed pages.
   */
  readonly undoOverflow?: {
    readonly entries: number;
    readonly limit: number;
    /** True if no more overflow pages can be added, so a write that needs another page fails. */
    readonly isAtLimit: boolean;
  };
}

export interface SessionView {
  readonly session: SessionId;
  readonly state:
    | 'idle'
    | 'running'
    | 'reading a page'
    | 'waiting for a row lock'
    | 'waiting for the writer'
    | 'waiting for the stream'
    | 'waiting for durability'
    | 'stalled';
  readonly txn: TxnId | null;
  /**
   * The session that holds the row lock this session is waiting for, or null if it is not waiting
   * for a lock.
   */
  readonly heldBy: SessionId | null;
  /** When the session's latest statement started. Present on a writer. */
  readonly sinceUs?: Micros;
  readonly detail: string;
}

export interface HostView {
  readonly id: HostId;
  readonly az: Az;
  /** `lost` means that the host and its disk contents are gone: if restored, it starts empty. */
  readonly state: 'up' | 'down' | 'restarting' | 'lost';
  readonly slow: boolean;
  readonly isolated: boolean;
  /**
   * The hosts and instances to which this host's messages are blocked. Independent of `isolated`.
   */
  readonly cutFrom: readonly ActorId[];
  readonly simulated?: SimulatedFaultView['is'];
  /** Present if a simulated disk failure spares some of the host's segments. */
  readonly failsPartly?: boolean;
  readonly dropNext: boolean;
  /** True while the host is down or restarting for a software patch. */
  readonly patching: boolean;
  readonly diskQueue: number;
  readonly chart: string;
  readonly segments: readonly SegmentId[];
}

export interface SegmentView {
  readonly simulated?: SimulatedFaultView['is'];
  readonly id: SegmentId;
  readonly group: GroupId;
  /** The quorum slot that the segment holds, or will take over if it is a replacement. */
  readonly slot: Slot;
  /**
   * The member letter: a to f for a group's initial segments (the same as the slot), and g onward
   * for later ones.
   */
  readonly member: string;
  readonly host: HostId;
  readonly az: Az;
  readonly state: SegmentState;
  readonly chart: string;
  /**
   * A full segment stores the log and pages; a tail segment stores only the log (SIGMOD'18 §4.2).
   */
  readonly kind: 'full' | 'tail';
  /** Hydration progress from 0 to 100, or null if the segment is not hydrating. */
  readonly percent: number | null;
  readonly epochs: Epochs;
  /** The truncation ranges that the segment has received, oldest first. */
  readonly ranges: readonly TruncationRangeView[];
  /** The lowest read point that an instance may still request, as last reported to this segment. */
  readonly pgmrpl: Lsn;
  /** The LSN up to which the segment's log and pages are backed up in the object store. */
  readonly backedUpTo: Lsn;
  readonly damage: readonly CorruptPageView[];
  readonly scl: Lsn;
  /**
   * The LSN up to which the log has been garbage collected. Those changes exist only in the base
   * pages.
   */
  readonly floor: Lsn;
  readonly highest: Lsn;
  /** The LSN ranges that the segment holds above its first gap. */
  readonly ahead: readonly LsnRange[];
  /**
   * The latest LSNs (at most 12) at or below the SCL, oldest first. They are drawn as ticks on the
   * segment's LSN ruler.
   */
  readonly recent: readonly Lsn[];
  /** The LSNs in `recent` that are compensation records, which undo a change. */
  readonly undoes: readonly Lsn[];
  readonly hotRecords: number;
  /** The highest SCL that the writer has received from this segment. */
  readonly ackedScl: Lsn;
  /**
   * The pages that have several stored versions or unapplied redo records. `lsn` is the LSN of the
   * latest stored version, and `chain` is the number of redo records newer than that version.
   */
  readonly pages: readonly { readonly page: PageNo; readonly lsn: Lsn; readonly chain: number }[];
  /**
   * How many times each of the storage node's eight steps (SIGMOD'17 Figure 4) has run. Index 0 is
   * step ①.
   */
  readonly steps: readonly number[];
  readonly gossipKnown: number;
}

/**
 * A `suspected` segment is being replaced. A `retired` segment has been replaced and does not count
 * toward any quorum.
 */
type SegmentState =
  'absent' | 'hydrating' | 'catching up' | 'complete' | 'suspected' | 'retired' | 'down';

export interface GroupView {
  readonly id: GroupId;
  readonly pgcl: Lsn;
  /** LSN of the newest record issued for this group. */
  readonly tail: Lsn;
  /**
   * The write quorum, over member letters. During a membership change, it combines several
   * expressions with `and` or `or`.
   */
  readonly write: Quorum;
  readonly read: Quorum;
  /** The write quorum of a change that storage is adopting, and that has yet to reach the writer. */
  readonly nextWrite?: Quorum;
  /** The write quorum as text, such as `4/6 of abcdef AND 4/6 of abcdeg`. */
  readonly writeText: string;
  readonly readText: string;
  readonly writesOk: boolean;
  readonly readsOk: boolean;
  /** Incremented by every step of a membership change. */
  readonly membershipEpoch: number;
  /** The quorum slots, in order from a to f. */
  readonly places: readonly QuorumSlotView[];
  /** The current members in slot order, followed by any replacements in progress. */
  readonly segments: readonly SegmentView[];
  /**
   * The number of slots that count toward the quorum: normally six, or four while an AZ is dropped
   * from the quorum.
   */
  readonly copies: number;
  /** The number of counted slots whose segment is up and reachable. */
  readonly healthy: number;
  /**
   * The storage nodes that get the writer's records only by gossip, and can acknowledge them.
   * Present only if the other segments are too few for a write quorum.
   */
  readonly viaGossip?: readonly HostId[];
  /** Unlike `writesOk`, `writes continue` also needs a writer that a write quorum can acknowledge. */
  readonly health: 'writes continue' | 'writes wait' | 'reads only' | 'data at risk';
  readonly firstPage: PageNo;
  readonly lastPage: PageNo;
  /**
   * The acknowledgment status of the latest record sent to the group, or null if none has been
   * sent.
   */
  readonly meter: QuorumMeterView | null;
}

export interface QuorumMeterView {
  readonly lsn: Lsn;
  /** One entry per segment, in the order of `GroupView.segments`. */
  readonly slots: readonly {
    readonly slot: Slot;
    readonly member: string;
    readonly host: HostId;
    readonly state: 'acked' | 'stored' | 'sent' | 'missing' | 'down';
  }[];
  readonly acked: number;
  readonly needed: number;
  readonly durable: boolean;
}

export interface TransactionView {
  readonly txn: TxnId;
  readonly session: SessionId | null;
  readonly state: 'active' | 'waiting for durability';
  readonly first: Lsn | null;
  readonly last: Lsn | null;
  readonly commitLsn: Lsn | null;
  readonly groups: readonly GroupId[];
}

export interface ClientView {
  readonly id: ActorId;
  /**
   * A `console` client sends statements that the user types. An `application` client sends the
   * generated workload.
   */
  readonly kind: 'console' | 'application';
  readonly endpoint: ActorId;
  /** The instance that the client takes for the writer. */
  readonly writer?: ActorId;
  readonly chart: string;
  readonly waitingSinceUs: Micros | null;
  readonly queued: number;
}

interface Counters {
  readonly events: number;
  readonly messages: number;
  readonly commits: number;
  readonly batches: number;
  readonly lost: number;
}
