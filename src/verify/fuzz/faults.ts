import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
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
import type { ActorId } from '../../sim/engine/effect.ts';
import { millis } from '../../sim/engine/time.ts';
import type { SeededRng } from './dice.ts';

/** One thing that goes wrong, or is asked for at a bad moment: drawn for a cluster. */
export type Fault = (rng: SeededRng, cluster: ClusterConfig) => readonly Act[];

export const hostsOf = ({ hostsPerZone }: ClusterConfig): readonly ActorId[] =>
  hostIds(hostsPerZone);
export const replicasOf = ({ replicas }: ClusterConfig): readonly ActorId[] =>
  Array.from({ length: replicas }, (_, i) => replicaId(i));
export const instancesOf = (cluster: ClusterConfig): readonly ActorId[] => [
  INITIAL_WRITER_ID,
  ...replicasOf(cluster),
];

const anySegment = (rng: SeededRng, { groups }: ClusterConfig): ActorId =>
  segmentId(rng.below(groups), rng.pick(SLOTS) ?? 'a');

const on = (rng: SeededRng): boolean => rng.permille(600);

const ofOne =
  (targets: (cluster: ClusterConfig) => readonly ActorId[], act: (target: ActorId) => Act): Fault =>
  (rng, cluster) => {
    const target = rng.pick(targets(cluster));
    return target === undefined ? [] : [act(target)];
  };

const writer = (): readonly ActorId[] => [INITIAL_WRITER_ID];
const crash = (target: ActorId): Act => ({ op: 'crash', target });
const restore = (target: ActorId): Act => ({ op: 'restore', target });

export const crashHost = ofOne(hostsOf, crash);
export const restoreHost = ofOne(hostsOf, restore);
export const loseHost = ofOne(hostsOf, (target) => ({ op: 'lose', target }));
/** A host is lost for good in the moment in which it starts again. */
export const loseRestarting: Fault = (rng, cluster) => {
  const target = rng.pick(hostsOf(cluster));
  return target === undefined ? [] : [crash(target), restore(target), { op: 'lose', target }];
};
export const crashWriter = ofOne(writer, crash);
export const restoreWriter = ofOne(writer, restore);
export const crashInstance = ofOne(instancesOf, crash);
export const restoreInstance = ofOne(instancesOf, restore);
export const crashReplica = ofOne(replicasOf, crash);
export const restoreReplica = ofOne(replicasOf, restore);

export const loss: Fault = (rng) => [{ op: 'loss', ppm: rng.pick([0, 5_000, 50_000, 200_000]) }];
export const duplicates: Fault = (rng) => [
  { op: 'duplicate', ppm: rng.pick([0, 20_000, 300_000]) },
];

export const slow: Fault = (rng, cluster) => {
  const target = rng.pick([...hostsOf(cluster), ...instancesOf(cluster)]);
  return target === undefined ? [] : [{ op: 'slow', target, on: on(rng) }];
};

export const dropNext: Fault = (rng, cluster) => {
  const target = rng.permille(500)
    ? anySegment(rng, cluster)
    : (rng.pick([...hostsOf(cluster), ...instancesOf(cluster)]) ?? INITIAL_WRITER_ID);
  return [{ op: 'drop-next', target }];
};

export const isolate =
  (targets: (cluster: ClusterConfig) => readonly ActorId[]): Fault =>
  (rng, cluster) => {
    const target = rng.pick(targets(cluster));
    return target === undefined ? [] : [{ op: 'isolate', target, on: on(rng) }];
  };

export const crashZone: Fault = (rng) => [{ op: 'crash-zone', az: rng.pick(AZS) ?? 'B' }];
export const restoreZone: Fault = (rng) => [{ op: 'restore-zone', az: rng.pick(AZS) ?? 'B' }];

/** A zone with storage only: the writer's own stays. */
export const crashOtherZone: Fault = (rng) => [{ op: 'crash-zone', az: rng.pick(['B', 'C']) }];

/** Some hosts or instances hear nothing of some others, one way or both. */
export const partition: Fault = (rng, cluster) => {
  const all = [...hostsOf(cluster), ...instancesOf(cluster)];
  const from = rng.some(all, rng.between(1, 3));
  const to = rng.some(
    all.filter((id) => !from.includes(id)),
    rng.between(1, all.length),
  );
  return cut(rng, from, to);
};

/** An instance hears nothing of some of the storage, or is not heard there, or both. */
export const partitionWriter: Fault = (rng, cluster) => {
  const hosts = hostsOf(cluster);
  const target = rng.permille(700)
    ? INITIAL_WRITER_ID
    : (rng.pick(instancesOf(cluster)) ?? INITIAL_WRITER_ID);
  return cut(rng, [target], rng.some(hosts, rng.between(1, hosts.length)));
};

function cut(rng: SeededRng, from: readonly ActorId[], to: readonly ActorId[]): readonly Act[] {
  if (from.length === 0 || to.length === 0) return [];
  const outbound: Act = { op: 'partition', from, to, on: true };
  const back: Act = { op: 'partition', from: to, to: from, on: true };
  return rng.pick([[outbound], [back], [outbound, back], [outbound, back]]);
}

/** Every link works again. */
export const healPartitions: Fault = (_, cluster) => [healPartitionsAct(cluster)];

export const healPartitionsAct = (cluster: ClusterConfig): Act => {
  const all = [...hostsOf(cluster), ...instancesOf(cluster), CONTROL_PLANE_ID, OBJECT_STORE_ID];
  return { op: 'partition', from: all, to: all, on: false };
};

/** The object store is out of reach of some hosts. */
export const cutStore: Fault = (rng, cluster) => {
  const hosts = hostsOf(cluster);
  const from = rng.some(hosts, rng.between(1, hosts.length));
  return [{ op: 'partition', from, to: [OBJECT_STORE_ID], on: on(rng) }];
};

/** A replica hears nothing of the writer, though the writer may hear it. */
export const deafReplica: Fault = (rng, cluster) => {
  const target = rng.pick(replicasOf(cluster));
  return target === undefined
    ? []
    : [{ op: 'partition', from: [INITIAL_WRITER_ID], to: [target], on: on(rng) }];
};

export const control: Fault = (rng) => [{ op: 'control', on: rng.permille(400) }];
export const promote: Fault = (rng, cluster) => [
  { op: 'promote', target: rng.permille(500) ? null : (rng.pick(replicasOf(cluster)) ?? null) },
];
export const replace: Fault = (rng, cluster) => {
  const target = rng.permille(700) ? anySegment(rng, cluster) : rng.pick(hostsOf(cluster));
  const reason = rng.pick(['suspected', 'hot'] as const);
  return target === undefined ? [] : [{ op: 'replace', target, reason }];
};
export const patch: Fault = (rng, cluster) => {
  const target = rng.pick([...hostsOf(cluster), ...AZS]);
  return target === undefined ? [] : [{ op: 'patch', target }];
};
export const extendedLoss: Fault = (rng) => [
  { op: 'extended-loss', az: rng.pick(AZS) ?? 'C', on: rng.permille(700) },
];
export const grow: Fault = () => [{ op: 'grow' }];
export const restoreVolume: Fault = (rng) => [
  { op: 'restore-volume', toUs: millis(rng.below(100)) },
];
export const corrupt: Fault = (rng, cluster) => [
  {
    op: 'corrupt',
    target: anySegment(rng, cluster),
    page: rng.below(cluster.groups * cluster.pagesPerGroup),
  },
];
