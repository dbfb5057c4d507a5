/** What the engine's actors and network say at one moment. It uses none of the account's code. */
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import {
  getControlPlane,
  getCurrentWriter,
  getInstance,
  getSegment,
  getStorageNode,
  instanceIds,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { countCopies, groupIds, hasWriteQuorum, segmentsOf } from '../claims/run-copy.testkit.ts';
import { type LagLog, type ReplicaState, runsAsReplica } from './lag-log.testkit.ts';
import type { WriteLog } from './write-log.testkit.ts';

export interface Snapshot {
  readonly us: Micros;
  /** Inspect is given this. No judge reads it. */
  readonly view: ClusterView;
  /** The labels that are true of each machine. */
  readonly labels: ReadonlyMap<string, readonly string[]>;
  /** A count may leave out a node with a cut link to the writer, and a copy that has yet to join. */
  readonly groups: readonly { min: number; max: number; hasQuorum: boolean }[];
  /** The instances that run as replicas. */
  readonly replicas: ReadonlyMap<string, ReplicaState & { readonly isCutOff: boolean }>;
  readonly hasWriter: boolean;
  readonly openWrites: readonly Micros[];
  readonly openStatements: readonly Micros[];
}

const trueOnes = (labels: Readonly<Record<string, boolean>>): string[] =>
  Object.keys(labels).filter((label) => labels[label]);

const hasCutLink = ({ network }: World, id: string): boolean =>
  network.blocked.some(({ from }) => from === id);

/** A node without data is a spare, once no group lists it. */
const isListed = (world: World, id: string): boolean =>
  groupIds(world).some((group) =>
    segmentsOf(world, group).some(({ context }) => context.host === id),
  );

function nodeLabels(world: World, id: string, wasDestroyed: boolean): readonly string[] {
  const { state, context } = getStorageNode(world, id);
  const { isolated, slow, dropNext } = world.network;
  if (state === 'lost') return ['destroyed'];
  if (getControlPlane(world).context.repair.patching?.current === id) return ['patching'];
  if (state !== 'up') return [state];
  if (isolated.includes(id)) return ['partitioned'];
  const segments = context.segments.map((segment) => getSegment(world, segment).state);
  const labels = trueOnes({
    slow: slow.includes(id),
    'partly partitioned': hasCutLink(world, id),
    'catching up': segments.includes('catchingUp'),
    'drops next message': dropNext.includes(id),
    copying: segments.includes('hydrating'),
    empty: wasDestroyed && segments.length === 0 && isListed(world, id),
  });
  return labels.length > 0 ? labels : ['up'];
}

function isCutFromWriter(world: World, id: string): boolean {
  const { id: writer, epoch } = getCurrentWriter(world).context;
  const isReplaced = epoch !== getControlPlane(world).context.volumeEpoch;
  return !isReplaced && world.network.blocked.some(({ from, to }) => from === writer && to === id);
}

function instanceLabels(world: World, id: string): readonly string[] {
  const { state, context } = getInstance(world, id);
  const { isolated, slow, dropNext } = world.network;
  if (state === 'absent') return ['starting', 'down'];
  if (state === 'restarting')
    return ['starting', 'restarting', ...trueOnes({ partitioned: isolated.includes(id) })];
  if (state === 'down' || state === 'fenced') return [state];
  const { role, epoch } = context;
  if (role === 'writer' && state === 'open' && epoch !== getControlPlane(world).context.volumeEpoch)
    return ['zombie'];
  if (isolated.includes(id)) return ['partitioned'];
  const labels = trueOnes({
    recovering: state === 'recovering',
    [`slow ${role}`]: slow.includes(id),
    'partly partitioned': hasCutLink(world, id),
    'partitioned from writer': role === 'replica' && isCutFromWriter(world, id),
  });
  // A replica attaches again after each lost message, which its lane need not show.
  const optional = trueOnes({
    attaching: state === 'attaching',
    'drops next message': dropNext.includes(id),
  });
  return [...(labels.length > 0 ? labels : [role]), ...optional];
}

export interface Logs {
  readonly writes: WriteLog;
  readonly lags: LagLog;
  readonly destroyed: Set<string>;
}

export function takeSnapshot(world: World, { writes, lags, destroyed }: Logs): Snapshot {
  const { isolated, cluster } = world.network;
  for (const id of cluster.hosts) if (getStorageNode(world, id).state === 'lost') destroyed.add(id);
  const instances = instanceIds(world);
  const replicaState = (id: string) => ({
    ...lags.stateOf(id),
    isCutOff: isolated.includes(id) || isCutFromWriter(world, id),
  });
  const writer = getCurrentWriter(world);
  return {
    us: world.position.timeUs,
    view: buildClusterView(world),
    labels: new Map([
      ...instances.map((id) => [id, instanceLabels(world, id)] as const),
      ...cluster.hosts.map((id) => [id, nodeLabels(world, id, destroyed.has(id))] as const),
    ]),
    groups: groupIds(world).map((group) => ({
      min: countCopies(world, group, true),
      max: countCopies(world, group),
      hasQuorum: hasWriteQuorum(world, group),
    })),
    replicas: new Map(
      instances.filter((id) => runsAsReplica(world, id)).map((id) => [id, replicaState(id)]),
    ),
    hasWriter:
      writer.state === 'open' &&
      !isolated.includes(writer.context.id) &&
      writer.context.epoch === getControlPlane(world).context.volumeEpoch,
    openWrites: writes.openTimes(),
    openStatements: writes.statementTimes(),
  };
}
