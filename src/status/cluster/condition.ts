/** The types of a diagnosis. They are plain data, and `wording` has their words. */
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { Az } from '../../sim/aurora/volume/topology.ts';
import type { CopyCount, GroupCopies } from './group-copies.ts';

export const ALL_PPM = 1_000_000;

/**
 * What becomes of a new write, from the worst case to the best:
 * - `wait`: none can commit.
 * - `would-block`: it commits unless it reaches a group without a quorum. Then all later ones wait.
 * - `delayed`: writes commit, but some or all of them take longer.
 * - `commit`: nothing holds it up.
 */
export const WRITE_OUTLOOKS = ['wait', 'would-block', 'delayed', 'commit'] as const;
export type WriteOutlook = (typeof WRITE_OUTLOOKS)[number];

/** How a cluster gets its next writer, or why it gets none. */
type Failover =
  | 'promotion'
  /** The writer itself is restarting. */
  | 'restart'
  /** The promoted replica is restarting as the writer. */
  | 'target-restart'
  | 'successor-starting'
  /** An instance has returned, and is ready sooner than the one that is being created. */
  | 'successor-changed'
  /** There is no replica, so the control plane will create an instance. */
  | 'creation'
  | 'no-control-plane'
  | 'turned-off'
  /** There is no replica, and the zone in which to create an instance is unavailable. */
  | 'no-zone';

type Ids = readonly string[];
type InjectedFault = NonNullable<ClusterView['simulated']>[number];

interface ConditionFields {
  /** So many disks are destroyed that no restart gives a repair its read quorum. */
  'beyond-repair': { count: CopyCount };
  'commits-lost': { lostCount: number };
  /** No instance and no node with a copy is running. */
  'all-down': unknown;
  'no-quorum': { count: CopyCount; cause: 'nodes' | 'links' | 'injected-fault' | 'quorum-change' };
  'no-writer': {
    writer: string;
    state: 'down' | 'partitioned' | 'restarting' | 'replaced';
    /** Set if the writer's whole zone is down. */
    zone: Az | null;
    failover: Failover;
    successor: string | null;
  };
  recovering: {
    instance: string;
    isRestart: boolean;
    /** With `links`, the instance reaches too few nodes, and the control plane will try another. */
    obstacle: 'control-plane' | 'partition' | 'links' | null;
  };
  /** The next writer has claimed an epoch, but cannot fence the old one, which clients still use. */
  'failover-stuck': { writer: string; successor: string | null };
  patch: { writer: string } & NonNullable<InstanceView['patch']>;
  /** Clients do not have the writer's address, and the control plane is not there to supply it. */
  'endpoint-unknown': { writer: string };
  reconnecting: { writer: string };
  /** A write quorum is up, but none of its nodes has the latest writes. */
  'stale-nodes': { count: CopyCount };
  /** A write quorum needs these nodes, and their logs have gaps. */
  'catching-up': { nodes: Ids };
  'message-loss': { ppm: number };
  'undo-limit': unknown;
  /** Before engine 7, purge waits for a replica that does not respond. */
  'undo-held': { replica: string };
  'row-lock': NonNullable<InstanceView['blockingLock']>;
  /** A request is overdue, and no other condition explains it. */
  stalled: { awaited: 'acks' | 'page' | 'space' };
  /** Without a workload, one record has too few acks and holds back the VDL. */
  'record-waits': { lsn: number };
  'via-gossip': unknown;
  'slow-writer': { writer: string };
  'slow-quorum': { nodes: Ids };
  'injected-fault': { fault: InjectedFault['is']; untilUs: number };
  'application-failing': unknown;
  /** The cluster could commit, but every write of the workload gets this error. */
  'workload-failing': { problem: string };
  'nodes-restarting': { nodes: Ids };
  /** Some groups lack copies, but have their quorum. */
  degraded: { count: CopyCount };
  'control-plane-down': unknown;
  'replica-away': { replicas: Ids };
}

export type ConditionKind = keyof ConditionFields;

/** One thing that is wrong with the cluster, and what it alone means for writes. */
export type Condition<Kind extends ConditionKind = ConditionKind> = {
  [K in Kind]: { readonly kind: K; readonly writes: WriteOutlook } & Readonly<ConditionFields[K]>;
}[Kind];

/** `target` is the machine, zone or service whose control applies the act. */
export interface RemedyAction {
  readonly act: Act;
  readonly target: string;
}

export interface Remedy {
  /** The user's next step, or null if none is needed or none would help. */
  readonly action: RemedyAction | null;
  /** True if the cluster takes its own next step once time passes. */
  readonly isAutomatic: boolean;
}

export interface Diagnosis {
  readonly groups: readonly GroupCopies[];
  /** The gravest comes first. A healthy cluster has none. */
  readonly conditions: readonly Condition[];
  readonly writes: WriteOutlook;
  /** The instances that can fetch the pages of every group. Others have only their caches. */
  readonly readers: readonly string[];
  /**
   * The readers that answer the workload's next reads. It is empty while messages are lost at
   * random, and before engine 12, whose reads go to the first replicas whatever their state.
   */
  readonly workloadReaders: readonly string[];
  /** With `cached-only`, instances are open, but none of them is a reader. */
  readonly reads: 'served' | 'cached-only' | 'no-instance';
  /** It compares every possible restart, so it is computed on first use. */
  readonly remedy: Remedy;
}

export const findCondition = <Kind extends ConditionKind>(
  { conditions }: Pick<Diagnosis, 'conditions'>,
  ...kinds: readonly Kind[]
) => conditions.find(({ kind }) => kinds.includes(kind as Kind)) as Condition<Kind> | undefined;

/** Returns the gravest condition that holds up writes. */
export const findHoldUp = ({ conditions }: Pick<Diagnosis, 'conditions'>): Condition | undefined =>
  conditions.find(({ writes }) => writes !== 'commit');

/** Returns the condition under which clients get errors, although the cluster could commit. */
export const findFailingClients = (diagnosis: Pick<Diagnosis, 'conditions'>) =>
  findCondition(diagnosis, 'application-failing', 'workload-failing');

/** Nothing is graver than lost data. */
export const isDataLoss = ({ kind }: Condition): boolean =>
  kind === 'beyond-repair' || kind === 'commits-lost';

/** True if some write can no longer commit. */
export const blocksWrites = ({ writes }: { readonly writes: WriteOutlook }): boolean =>
  writes === 'wait' || writes === 'would-block';
