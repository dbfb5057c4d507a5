import type { Act } from '../../../sim/aurora/intervention.ts';
import { partitionAct } from '../../../sim/aurora/script-builders.ts';
import {
  AZS,
  INITIAL_WRITER_ID,
  MAX_REPLICAS,
  REPLICA_IDS,
} from '../../../sim/aurora/volume/topology.ts';
import { millis } from '../../../sim/engine/time.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile } from './profile.ts';

/** Any instance that the run may come to have. The first few are the most likely to exist. */
const pickInstance = (rng: SeededRng): string =>
  rng.pick([INITIAL_WRITER_ID, ...REPLICA_IDS.slice(0, rng.pick([1, 3, MAX_REPLICAS]))]) ?? 'R1';

const disturbInstance: f.FaultGenerator = (rng) => {
  const [target, on] = [pickInstance(rng), rng.chancePermille(600)];
  const acts: readonly [Act, ...Act[]] = [
    { op: 'crash', target },
    { op: 'crash', target },
    { op: 'restore', target },
    { op: 'isolate', target, on },
    { op: 'slow', target, on },
  ];
  return [rng.pick(acts)];
};

/** The instances keep their heartbeats and the redo stream, but their page reads hang. */
const cutFromStorage: f.FaultGenerator = (rng, cluster) => {
  const from = rng.sample([INITIAL_WRITER_ID, ...REPLICA_IDS], rng.between(1, MAX_REPLICAS));
  return [{ op: 'partition', from, to: f.storageHostIds(cluster), on: true }];
};

const stopWrites: f.FaultGenerator = (rng, cluster) =>
  rng.sample(f.storageHostIds(cluster), 3).map((target) => ({ op: 'crash', target }));

const addReplica = (rng: SeededRng): Act => ({
  op: 'add-instance',
  az: rng.pick(AZS) ?? 'C',
  launchUs: millis(rng.pick([0, 20, 300])),
});

/** Its runs are long and lightly loaded, because L10 allows the reads two seconds to resume. */
export const MANY_REPLICAS_PROFILE: FaultProfile = {
  id: 'many-replicas',
  title: 'Reads on up to 15 replicas',
  says: 'Replicas are added, fail, return and are promoted, and writes stop. Reads must resume while some instance can read.',
  matrixRows: ['F4', 'F9', 'F12'],
  overrides: (rng) => ({
    source: 'sql',
    replicas: rng.pick([0, 1, 1, 2, 4, MAX_REPLICAS]),
    hostsPerZone: 2,
    connections: rng.pick([1, 1, 4]),
    cachePages: 16,
    replicaEvictsAfterUs: rng.pick([0, millis(150)]),
    backupEveryUs: millis(1_000),
    scrubEveryUs: 0,
    detection: {
      on: true,
      heartbeatUs: millis(100),
      instanceUs: millis(500),
      segmentUs: millis(1_000),
      endpointUs: millis(500),
    },
    steadyLoad: true,
    perSecond: 30,
    readPermille: rng.pick([600, 800, 1_000]),
  }),
  script: (rng, cluster) => [
    ...Array.from({ length: rng.pick([1, 2, 5, 20]) }, () => ({
      atPermille: rng.below(500),
      act: addReplica(rng),
    })),
    // The usual healing covers only the instances that the run starts with.
    { atPermille: 1_000, act: partitionAct(REPLICA_IDS, f.storageHostIds(cluster), false) },
  ],
  faults: [
    ...[disturbInstance, disturbInstance, disturbInstance, disturbInstance, f.promoteReplica],
    ...[f.crashZone, f.restoreZone, stopWrites, cutFromStorage, f.partitionNetwork],
  ],
  faultCount: [1, 10],
  lengthMs: [4_000, 6_000],
};
