import { buildClusterView, type World } from '../../../sim/aurora/view/cluster-view.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { minQuorumSize, satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { classifyWriter } from '../../../status/cluster/classify.ts';
import {
  findSlowedGroup,
  isSegmentDataIntact,
  laggingHostsBlockingWrites,
  reachableSegments,
} from '../../../status/cluster/reachability.ts';
import { findBlockedGroup } from '../../../status/cluster/status-group.ts';
import { findLeastHealthyGroup } from '../../../status/components/groups.ts';
import {
  currentWriter,
  isDownOrDestroyed,
  isNodeReachable,
} from '../../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../../status/components/services.ts';

type WriterBlocker = 'writer-down' | 'writer-partitioned' | 'writer-patching' | 'recovery';

/** A reason why a write cannot commit. */
export type Blocker = WriterBlocker | 'quorum' | 'total-loss';

/** The write quorum of the protection group that is worst off. */
export interface QuorumCount {
  /** Null if the volume has only one group. */
  readonly group: number | null;
  readonly copies: number;
  /** The members that the writer can reach. */
  readonly left: number;
  /** The storage nodes of the other members. */
  readonly missing: readonly string[];
  /** Null if the rule is more than a count, as with tail segments or during a membership change. */
  readonly needed: number | null;
  readonly isMet: boolean;
  /** True while a write needs both an old quorum and a new one. */
  readonly isChanging: boolean;
}

/** The few facts about one moment that an account needs. */
export interface ClusterState {
  readonly at: Position;
  readonly writer: string;
  /** The instance that is recovering the volume, to become the writer. */
  readonly successor: string | undefined;
  readonly blockers: readonly Blocker[];
  readonly quorum: QuorumCount;
  /** The storage nodes that hold no segment. */
  readonly spares: readonly string[];
  /** The storage nodes that have lost their segment of that group with their disk. */
  readonly empty: readonly string[];
  readonly instances: readonly { readonly id: string; readonly az: string }[];
  /** The replicas that have been created, but serve no reads. */
  readonly replicasOut: readonly string[];
  /** The slow storage nodes, if no write quorum can do without them. */
  readonly slowInQuorum: readonly string[];
  /** The storage nodes that must catch up before that group has a write quorum. */
  readonly lagging: readonly string[];
  /** True if an instance other than the writer is up and reachable. */
  readonly hasReplica: boolean;
  /** True if a write quorum needs nodes that get their redo only from their peers. */
  readonly needsGossip: boolean;
  readonly isWriterSlow: boolean;
  readonly lossPpm: number;
  readonly isControlPlaneUp: boolean;
  readonly hasCongestedDisk: boolean;
  readonly groupCount: number;
}

function findWriterBlocker(view: ClusterView): WriterBlocker | null {
  const { state, instance } = classifyWriter(view);
  if (state === 'writing') return null;
  if (instance?.patching) return 'writer-patching';
  if (!instance || isDownOrDestroyed(instance) || state === 'restarting') return 'writer-down';
  return instance.isolated ? 'writer-partitioned' : 'recovery';
}

function countQuorum(view: ClusterView, group: GroupView): QuorumCount {
  const { write, copies, segments, places } = group;
  const { instance } = classifyWriter(view);
  // A writer that is cut off from everything is a blocker of its own.
  const reachable = reachableSegments(view, group, instance?.isolated ? undefined : instance);
  const has = (member: string): boolean => reachable.some((each) => each.member === member);
  const missing = places
    .filter(({ struck, member }) => !struck && !has(member))
    .flatMap(({ member }) => segments.find((each) => each.member === member)?.host ?? []);
  const [left, size] = [copies - missing.length, minQuorumSize(write)];
  const isMet = satisfiesQuorum(write, has);
  const isCount = view.volume.model !== 'full-tail' && isMet === left >= size;
  const id = view.groups.length > 1 ? group.id : null;
  return {
    group: id,
    copies,
    left,
    missing,
    needed: isCount ? size : null,
    isMet,
    isChanging: 'and' in write,
  };
}

export function readClusterState(world: World): ClusterState {
  const view = buildClusterView(world);
  const { slow, lossPpm } = world.network;
  const group = findBlockedGroup(view)?.group ?? findLeastHealthyGroup(view);
  if (!group) throw new Error('A volume has at least one protection group.');
  const [writer, quorum] = [currentWriter(view), countQuorum(view, group)];
  const slowed = quorum.isMet ? findSlowedGroup(view, slow) : undefined;
  const status = classifyWriter(view);
  const holders = new Set(view.groups.flatMap(({ segments }) => segments.map(({ host }) => host)));
  const blockers: readonly (Blocker | null)[] = [
    findWriterBlocker(view),
    quorum.isMet ? null : 'quorum',
    lossPpm === 1_000_000 ? 'total-loss' : null,
  ];
  return {
    at: world.position,
    writer: writer?.id ?? view.endpoint.writer,
    successor: status.state === 'recovering' ? status.instance?.id : undefined,
    blockers: blockers.filter((each) => each !== null),
    quorum,
    spares: view.hosts.flatMap(({ id }) => (holders.has(id) ? [] : id)),
    empty: group.segments.flatMap((each) => (isSegmentDataIntact(view, each) ? [] : each.host)),
    instances: view.instances.map(({ id, az }) => ({ id, az })),
    replicasOut: view.instances
      .filter((each) => each.role === 'replica' && !each.isNew && !isNodeReachable(each))
      .map(({ id }) => id),
    slowInQuorum: (slowed ? reachableSegments(view, slowed, writer) : [])
      .map(({ host }) => host)
      .filter((host) => slow.includes(host)),
    lagging: laggingHostsBlockingWrites(view, group, writer),
    hasReplica: view.instances.some((each) => each.id !== writer?.id && isNodeReachable(each)),
    needsGossip: quorum.isMet && view.groups.some(({ viaGossip }) => viaGossip),
    isWriterSlow: writer?.slow === true,
    lossPpm,
    isControlPlaneUp: isControlPlaneUp(view),
    hasCongestedDisk: view.hosts.some(({ simulated }) => simulated === 'disk-congestion'),
    groupCount: view.groups.length,
  };
}
