import type { Act } from '../../../sim/aurora/intervention.ts';
import { AZS } from '../../../sim/aurora/volume/topology.ts';
import { millis } from '../../../sim/engine/time.ts';
import type { ClusterOverrides } from '../cluster.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile } from './profile.ts';

/** Shortens the repair rounds to keep the runs short, because most of them end with a repair. */
const fastRepairOverrides = (rng: SeededRng): ClusterOverrides => ({
  source: 'sql',
  hostsPerZone: rng.pick([2, 3, 4, 4]),
  repairRoundUs: millis(rng.pick([5, 20])),
  perSecond: rng.pick([100, 400]),
});

const failNode: f.FaultGenerator = (rng, cluster) => {
  const target = rng.pick(f.storageHostIds(cluster)) ?? 'A1';
  return [
    rng.pick<Act>([
      { op: 'crash', target },
      { op: 'lose', target },
      { op: 'isolate', target, on: true },
    ]),
  ];
};

export const failInstance: f.FaultGenerator = (rng, cluster) => {
  const target = rng.pick(f.allInstanceIds(cluster)) ?? 'W';
  return [rng.chancePermille(700) ? { op: 'crash', target } : { op: 'isolate', target, on: true }];
};

/** Crashes or partitions one zone. Half of the time it is zone A, where the initial writer runs. */
export const failZone: f.FaultGenerator = (rng) => {
  const az = rng.chancePermille(250) ? 'A' : (rng.pick(AZS) ?? 'A');
  return [
    rng.chancePermille(800) ? { op: 'crash-zone', az } : { op: 'isolate-zone', az, on: true },
  ];
};

export const addInstance: f.FaultGenerator = (rng) => [
  { op: 'add-instance', az: rng.pick(AZS) ?? 'B' },
];

const TRANSIENT_FAULTS: readonly f.FaultGenerator[] = [
  f.crashHost,
  f.crashRandomInstance,
  f.promoteReplica,
  f.replaceSegment,
  f.toggleControlPlane,
  f.growVolume,
  f.setMessageLoss,
  f.setMessageDuplication,
  f.dropNextMessage,
  f.toggleSlowNode,
  f.partitionNetwork,
  addInstance,
];

export const NO_HEALING_PROFILE: FaultProfile = {
  id: 'no-healing',
  title: 'Faults that never heal',
  says: 'Up to four failures of storage nodes, instances, or Availability Zones are permanent, while others heal. Writes must resume whenever enough of the cluster survives.',
  matrixRows: ['F3', 'F5', 'F9'],
  overrides: (rng) => ({
    ...fastRepairOverrides(rng),
    quorumModel: rng.pick(['4/6', '4/6', '4/6', 'full-tail']),
  }),
  permanentFaults: (rng, cluster) =>
    Array.from({ length: rng.between(1, 4) }, () =>
      rng.pick([failNode, failNode, failNode, failInstance, failInstance, failZone])(rng, cluster),
    ).flat(),
  faults: TRANSIENT_FAULTS,
  faultCount: [0, 6],
};

/**
 * Profiles that test liveness without healing, as in TigerBeetle's simulator. Some faults are
 * permanent, and liveness property L6 requires progress despite them.
 */
export const PERMANENT_FAULT_PROFILES: readonly FaultProfile[] = [
  {
    id: 'az-plus-one',
    title: 'Permanent AZ+1 failure',
    says: 'An Availability Zone and one more storage node fail and never return. Repair has to restore the write quorum.',
    matrixRows: ['F4', 'F5'],
    overrides: fastRepairOverrides,
    permanentFaults: (rng, cluster) => [failZone, failNode].flatMap((fail) => fail(rng, cluster)),
    faults: TRANSIENT_FAULTS,
    faultCount: [0, 3],
  },
  NO_HEALING_PROFILE,
];
