import type { Act } from '../../sim/aurora/intervention.ts';
import { partitionAct } from '../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { engineHasRule } from '../../sim/aurora/settings/engine-version.ts';
import {
  AZS,
  CONTROL_PLANE_ID,
  hostIds,
  INITIAL_WRITER_ID,
  OBJECT_STORE_ID,
  replicaId,
  SLOTS,
  segmentId,
} from '../../sim/aurora/volume/topology.ts';
import { APPLICATION_ID } from '../../sim/database/statements/connections.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { millis } from '../../sim/engine/time.ts';
import type { SeededRng } from './seeded-rng.ts';

/** Generates the acts of one random fault or badly timed operation for a cluster. */
export type FaultGenerator = (rng: SeededRng, cluster: ClusterConfig) => readonly Act[];

export const storageHostIds = ({ hostsPerZone }: ClusterConfig): readonly ActorId[] =>
  hostIds(hostsPerZone);
export const replicaIds = ({ replicas }: ClusterConfig): readonly ActorId[] =>
  Array.from({ length: replicas }, (_, i) => replicaId(i));
export const allInstanceIds = (cluster: ClusterConfig): readonly ActorId[] => [
  INITIAL_WRITER_ID,
  ...replicaIds(cluster),
];

const randomSegment = (rng: SeededRng, { groups }: ClusterConfig): ActorId =>
  segmentId(rng.below(groups), rng.pick(SLOTS) ?? 'a');

const randomToggle = (rng: SeededRng): boolean => rng.chancePermille(600);

type ListTargets = (cluster: ClusterConfig) => readonly ActorId[];

const onRandomTarget =
  (targets: ListTargets, act: (target: ActorId, rng: SeededRng) => Act): FaultGenerator =>
  (rng, cluster) => {
    const target = rng.pick(targets(cluster));
    return target === undefined ? [] : [act(target, rng)];
  };

const allNodeIds: ListTargets = (cluster) => [
  ...storageHostIds(cluster),
  ...allInstanceIds(cluster),
];

const writerOnly = (): readonly ActorId[] => [INITIAL_WRITER_ID];
const crash = (target: ActorId): Act => ({ op: 'crash', target });
const restore = (target: ActorId): Act => ({ op: 'restore', target });

export const crashHost = onRandomTarget(storageHostIds, crash);
export const restoreHost = onRandomTarget(storageHostIds, restore);
export const destroyHost = onRandomTarget(storageHostIds, (target) => ({ op: 'lose', target }));
/** Crashes a random storage node, then destroys it permanently just as it restarts. */
export const destroyRestartingHost: FaultGenerator = (rng, cluster) => {
  const target = rng.pick(storageHostIds(cluster));
  return target === undefined ? [] : [crash(target), restore(target), { op: 'lose', target }];
};
export const crashWriter = onRandomTarget(writerOnly, crash);
export const restoreWriter = onRandomTarget(writerOnly, restore);
export const crashRandomInstance = onRandomTarget(allInstanceIds, crash);
export const restoreRandomInstance = onRandomTarget(allInstanceIds, restore);
export const crashReplica = onRandomTarget(replicaIds, crash);
export const restoreReplica = onRandomTarget(replicaIds, restore);

export const HOST_RESTARTS = [crashHost, restoreHost];
export const INSTANCE_RESTARTS = [crashRandomInstance, restoreRandomInstance];

export const setMessageLoss: FaultGenerator = (rng) => [
  { op: 'loss', ppm: rng.pick([0, 5_000, 50_000, 200_000]) },
];
export const setMessageDuplication: FaultGenerator = (rng) => [
  { op: 'duplicate', ppm: rng.pick([0, 20_000, 300_000]) },
];

export const toggleSlowNode = onRandomTarget(allNodeIds, (target, rng) => ({
  op: 'slow',
  target,
  on: randomToggle(rng),
}));

export const dropNextMessage: FaultGenerator = (rng, cluster) => {
  const target = rng.chancePermille(500)
    ? randomSegment(rng, cluster)
    : (rng.pick(allNodeIds(cluster)) ?? INITIAL_WRITER_ID);
  return [{ op: 'drop-next', target }];
};

export const toggleIsolation = (targets: ListTargets): FaultGenerator =>
  onRandomTarget(targets, (target, rng) => ({ op: 'isolate', target, on: randomToggle(rng) }));

export const crashZone: FaultGenerator = (rng) => [{ op: 'crash-zone', az: rng.pick(AZS) ?? 'B' }];
export const restoreZone: FaultGenerator = (rng) => [
  { op: 'restore-zone', az: rng.pick(AZS) ?? 'B' },
];

/** Crashes zone B or C, leaving the initial writer's zone running. */
export const crashNonWriterZone: FaultGenerator = (rng) => [
  { op: 'crash-zone', az: rng.pick(['B', 'C']) },
];

/**
 * Partitions one random set of storage nodes and instances from another, in one or both directions.
 */
export const partitionNetwork: FaultGenerator = (rng, cluster) => {
  const all = allNodeIds(cluster);
  const from = rng.sample(all, rng.between(1, 3));
  const to = rng.sample(
    all.filter((id) => !from.includes(id)),
    rng.between(1, all.length),
  );
  return partitionActs(rng, from, to);
};

/**
 * Partitions an instance, usually the writer, from some storage nodes, in one or both directions.
 */
export const partitionWriter: FaultGenerator = (rng, cluster) => {
  const hosts = storageHostIds(cluster);
  const target = rng.chancePermille(700)
    ? INITIAL_WRITER_ID
    : (rng.pick(allInstanceIds(cluster)) ?? INITIAL_WRITER_ID);
  return partitionActs(rng, [target], rng.sample(hosts, rng.between(1, hosts.length)));
};

export const partitionApplication: FaultGenerator = (rng, cluster) =>
  partitionActs(rng, [APPLICATION_ID], rng.sample(allInstanceIds(cluster), 1));

function partitionActs(
  rng: SeededRng,
  from: readonly ActorId[],
  to: readonly ActorId[],
): readonly Act[] {
  if (from.length === 0 || to.length === 0) return [];
  const outbound: Act = { op: 'partition', from, to, on: true };
  const inbound: Act = { op: 'partition', from: to, to: from, on: true };
  return rng.pick([[outbound], [inbound], [outbound, inbound], [outbound, inbound]]);
}

export const healPartitions: FaultGenerator = (_, cluster) => [healPartitionsAct(cluster)];

export const healPartitionsAct = (cluster: ClusterConfig): Act => {
  const all = [
    ...allNodeIds(cluster),
    CONTROL_PLANE_ID,
    OBJECT_STORE_ID,
    ...(cluster.application ? [APPLICATION_ID] : []),
  ];
  return { op: 'partition', from: all, to: all, on: false };
};

/** Blocks or unblocks messages from some storage nodes to the object store. */
export const partitionObjectStore: FaultGenerator = (rng, cluster) => {
  const hosts = storageHostIds(cluster);
  const from = rng.sample(hosts, rng.between(1, hosts.length));
  return [{ op: 'partition', from, to: [OBJECT_STORE_ID], on: randomToggle(rng) }];
};

/**
 * Blocks or unblocks messages from the writer to one replica. The opposite direction is unaffected.
 */
export const partitionReplicaFromWriter = onRandomTarget(replicaIds, (target, rng) =>
  partitionAct([INITIAL_WRITER_ID], [target], randomToggle(rng)),
);

export const toggleControlPlane: FaultGenerator = (rng) => [
  { op: 'control', on: rng.chancePermille(400) },
];
export const promoteReplica: FaultGenerator = (rng, cluster) => [
  {
    op: 'promote',
    target: rng.chancePermille(500) ? null : (rng.pick(replicaIds(cluster)) ?? null),
  },
];

/**
 * Usually keeps the control plane's shutdown order from the writer, so that it runs on during a
 * requested failover, and only the new epoch stops it.
 */
export const missShutdown: FaultGenerator = (rng, { engine }) =>
  engineHasRule(engine, 'fuzzing allows for restarts') && rng.chancePermille(800)
    ? [partitionAct([CONTROL_PLANE_ID], [INITIAL_WRITER_ID])]
    : [];
export const promoteBesideWriter: FaultGenerator = (rng, cluster) => [
  ...missShutdown(rng, cluster),
  ...promoteReplica(rng, cluster),
];

export const replaceSegment: FaultGenerator = (rng, cluster) => {
  const target = rng.chancePermille(700)
    ? randomSegment(rng, cluster)
    : rng.pick(storageHostIds(cluster));
  const reason = rng.pick(['suspected', 'hot'] as const);
  return target === undefined ? [] : [{ op: 'replace', target, reason }];
};
export const patchHostOrZone: FaultGenerator = (rng, cluster) => {
  const target = rng.pick([...storageHostIds(cluster), ...AZS]);
  return target === undefined ? [] : [{ op: 'patch', target }];
};
/** Sends the request to every instance, because any of them may be the writer after a failover. */
export const patchWriter: FaultGenerator = (_, cluster) =>
  allInstanceIds(cluster).map((target) => ({ op: 'patch', target }));
export const toggleExtendedZoneLoss: FaultGenerator = (rng) => [
  { op: 'extended-loss', az: rng.pick(AZS) ?? 'C', on: rng.chancePermille(700) },
];
export const growVolume: FaultGenerator = () => [{ op: 'grow' }];
export const restoreVolume: FaultGenerator = (rng) => [
  { op: 'restore-volume', toUs: millis(rng.below(100)) },
];
export const corruptRandomPage: FaultGenerator = (rng, cluster) => [
  {
    op: 'corrupt',
    target: randomSegment(rng, cluster),
    page: rng.below(cluster.groups * cluster.pagesPerGroup),
  },
];
