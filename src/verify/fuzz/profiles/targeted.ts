import type { Act } from '../../../sim/aurora/intervention.ts';
import {
  partitionAct,
  selectAllOrdersStatement,
  sqlAct,
} from '../../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import {
  AZS,
  CONTROL_PLANE_ID,
  INITIAL_WRITER_ID,
  OBJECT_STORE_ID,
  replicaId,
  SLOTS,
  segmentId,
} from '../../../sim/aurora/volume/topology.ts';
import { millis } from '../../../sim/engine/time.ts';
import * as f from '../faults.ts';
import { randomRequest } from '../requests.ts';
import type { SeededRng } from '../seeded-rng.ts';
import {
  DIVERGENCE_PROFILES,
  idleClusterOverrides,
  SCRIPT_ONLY_DEFAULTS,
  writerPartitionActs,
} from './divergence.ts';
import type { FaultProfile, PermilleTimedActs, Script } from './profile.ts';
import { actsAtPermille } from './profile-helpers.ts';

/** Drops the next message to some segments, then writes. The fault needs no healing. */
function dropOneMessageScript(rng: SeededRng): PermilleTimedActs {
  const missed = rng.sample(SLOTS, rng.below(7));
  const lost = missed.map((slot): Act => ({ op: 'drop-next', target: segmentId(0, slot) }));
  return [
    ...actsAtPermille(5, lost),
    ...actsAtPermille(rng.between(6, 20), [{ op: 'write', count: rng.between(1, 2) }]),
  ];
}

const oldWriterScript: Script = (rng, _, restartPermille) => {
  const writes = Array.from({ length: rng.between(2, 6) }, () =>
    actsAtPermille(restartPermille + rng.between(60, 320), [
      { op: 'write', count: rng.between(1, 3) },
    ]),
  );
  return [
    ...actsAtPermille(rng.between(5, 20), [partitionAct([INITIAL_WRITER_ID], [CONTROL_PLANE_ID])]),
    ...writes.flat(),
  ];
};

function blackoutScript(rng: SeededRng): PermilleTimedActs {
  const atPermille = rng.between(10, 60);
  return AZS.flatMap((az) => [
    ...actsAtPermille(atPermille, [{ op: 'crash-zone', az }]),
    ...actsAtPermille(atPermille + 5, [{ op: 'restore-zone', az }]),
  ]);
}

/**
 * Generates up to two faults that delay garbage collection, each with a 50% chance: a read
 * transaction left open on a replica, and an unreachable object store.
 */
function delayGcScript(rng: SeededRng, cluster: ClusterConfig): PermilleTimedActs {
  const partitionStore = partitionAct(f.storageHostIds(cluster), [OBJECT_STORE_ID]);
  const openRead = sqlAct(105, replicaId(0), { kind: 'begin' }, selectAllOrdersStatement());
  return [partitionStore, openRead].flatMap((act) =>
    rng.chancePermille(500) ? actsAtPermille(rng.between(20, 600), [act]) : [],
  );
}

const partitionWriterFromHosts: f.FaultGenerator = (rng, cluster) =>
  writerPartitionActs(
    rng.sample(f.storageHostIds(cluster), rng.between(1, 2)),
    rng.chancePermille(700),
  );
const clientRequest: f.FaultGenerator = (rng, cluster) => [randomRequest(rng, cluster)];

/**
 * Profiles that script fault sequences that random schedules rarely produce. The targets, times and
 * counts are still random. Runs are short, so that many can be tried and failures are easy to
 * explain.
 */
export const TARGETED_PROFILES: readonly FaultProfile[] = [
  ...DIVERGENCE_PROFILES,
  {
    ...SCRIPT_ONLY_DEFAULTS,
    id: 'lost-once',
    title: 'A few lost messages',
    says: 'Some segments miss one message each, and the cluster has two seconds to catch up.',
    overrides: (rng) => ({
      ...idleClusterOverrides(rng),
      groups: rng.between(1, 2),
      detectsFailures: false,
    }),
    recoveryTimeoutUs: millis(2_000),
    heals: true,
    script: dropOneMessageScript,
  },
  {
    ...SCRIPT_ONLY_DEFAULTS,
    id: 'old-writer',
    title: 'Clients keep using an old writer',
    says: 'The control plane loses contact with the writer and fails over, while clients keep writing to the old one.',
    script: oldWriterScript,
  },
  {
    ...SCRIPT_ONLY_DEFAULTS,
    id: 'blackout',
    title: 'Total power failure',
    says: 'All three Availability Zones fail at once during writes, then restart.',
    overrides: (rng) => ({
      ...idleClusterOverrides(rng),
      steadyLoad: true,
      perSecond: 1_200,
      readPermille: 0,
    }),
    script: blackoutScript,
  },
  {
    ...SCRIPT_ONLY_DEFAULTS,
    id: 'reading',
    title: 'Reads while segments diverge',
    says: 'Clients update rows and read them, also from a read replica, while segments miss writes and pages are corrupted.',
    overrides: (rng) => ({
      ...idleClusterOverrides(rng),
      cachePages: 16,
      steadyLoad: rng.chancePermille(500),
      perSecond: 400,
    }),
    lengthMs: [20, 60],
    faults: [
      clientRequest,
      clientRequest,
      clientRequest,
      clientRequest,
      partitionWriterFromHosts,
      f.corruptRandomPage,
      f.toggleSlowNode,
      f.dropNextMessage,
    ],
    faultCount: [6, 20],
  },
  {
    ...SCRIPT_ONLY_DEFAULTS,
    id: 'damage-read',
    title: 'Reads of corrupt pages',
    says: 'Pages are corrupted on disk, and clients then query their rows.',
    overrides: (rng) => ({ ...idleClusterOverrides(rng), cachePages: 16 }),
    lengthMs: [20, 40],
    faults: [clientRequest, f.corruptRandomPage, f.corruptRandomPage, f.corruptRandomPage],
    faultCount: [6, 30],
  },
  {
    ...SCRIPT_ONLY_DEFAULTS,
    id: 'old-log',
    title: 'Old redo records are garbage collected',
    says: 'Writes run long enough for garbage collection to start, while a long read is open or the backup store is unreachable.',
    overrides: (rng) => ({
      ...idleClusterOverrides(rng),
      detectsFailures: false,
      steadyLoad: true,
      perSecond: 40,
      readPermille: 0,
      backupEveryUs: millis(50),
      quorumModel: rng.pick(['4/6', 'full-tail']),
    }),
    lengthMs: [1_100, 1_500],
    script: delayGcScript,
  },
];
