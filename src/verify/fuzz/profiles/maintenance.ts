import { millis } from '../../../sim/engine/time.ts';
import * as f from '../faults.ts';
import type { FaultProfile } from './profile.ts';
import { actsAtPermille } from './profile-helpers.ts';

/**
 * Profiles for faults during volume maintenance: page corruption, garbage collection, control plane
 * outages and membership changes.
 */
export const MAINTENANCE_PROFILES: readonly FaultProfile[] = [
  {
    id: 'corruption',
    title: 'Corrupt pages',
    says: 'Pages are corrupted on disk. They must be detected by checksum, never served, and repaired from peers.',
    matrixRows: ['F13'],
    overrides: (rng) => ({ cachePages: 16, readPermille: rng.pick([300, 600]) }),
    faults: [
      f.corruptRandomPage,
      f.corruptRandomPage,
      f.corruptRandomPage,
      ...f.HOST_RESTARTS,
      f.restoreVolume,
    ],
    faultCount: [3, 12],
  },
  {
    id: 'housekeeping',
    title: 'Garbage collection, backup, and purge',
    says: 'Redo records are garbage collected during long reads, replica lag, and outages of the backup store.',
    matrixRows: ['F12', 'F2'],
    overrides: (rng) => ({
      replicas: rng.between(1, 3),
      perSecond: rng.pick([20, 40]),
      replicaBehindUs: millis(5_000),
      latencyPermille: rng.pick([1_000, 10_000]),
    }),
    lengthMs: [800, 1_600],
    faults: [
      f.partitionObjectStore,
      f.partitionReplicaFromWriter,
      f.partitionReplicaFromWriter,
      ...f.HOST_RESTARTS,
      f.toggleSlowNode,
      f.healPartitions,
    ],
    faultCount: [2, 8],
  },
  {
    id: 'control-down',
    title: 'The control plane is down',
    says: 'An open volume keeps working, but crash recovery, membership changes, and volume growth must wait.',
    matrixRows: ['F15'],
    failovers: 1,
    script: (rng) => [{ atPermille: rng.between(50, 500), act: { op: 'control', on: false } }],
    faults: [
      f.toggleControlPlane,
      f.toggleControlPlane,
      ...f.INSTANCE_RESTARTS,
      f.promoteBesideWriter,
      f.replaceSegment,
      f.growVolume,
    ],
    faultCount: [2, 8],
  },
  {
    id: 'membership',
    title: 'Membership changes',
    says: 'Unresponsive segments are replaced. During the change, the old segment may return, or other segments may fail.',
    matrixRows: ['F3', 'F9'],
    overrides: (rng) => ({ hostsPerZone: rng.pick([3, 4]), replicas: rng.between(0, 2) }),
    script: (rng, cluster) => actsAtPermille(rng.between(100, 400), f.replaceSegment(rng, cluster)),
    faults: [
      f.replaceSegment,
      f.replaceSegment,
      ...f.HOST_RESTARTS,
      ...f.INSTANCE_RESTARTS,
      f.dropNextMessage,
      f.setMessageLoss,
      f.destroyHost,
    ],
    faultCount: [2, 8],
  },
  {
    id: 'operations',
    title: 'Patching, growth, and a long AZ outage',
    says: 'While storage nodes fail, operators patch them, add a protection group, and switch to a 3 of 4 write quorum.',
    matrixRows: ['F4', 'F9'],
    overrides: (rng) => ({ hostsPerZone: rng.pick([3, 4]) }),
    failovers: 1,
    faults: [
      f.patchHostOrZone,
      f.growVolume,
      f.toggleExtendedZoneLoss,
      f.crashZone,
      f.restoreZone,
      ...f.INSTANCE_RESTARTS,
      f.promoteBesideWriter,
      f.dropNextMessage,
      f.restoreVolume,
    ],
    faultCount: [2, 8],
  },
  {
    id: 'full-tail',
    title: 'Full and tail segments',
    says: 'Three segments store pages and three store only redo records, as in the 2018 paper, while storage nodes restart and the writer crashes.',
    matrixRows: ['F2', 'F9'],
    overrides: () => ({ quorumModel: 'full-tail' }),
    faults: [
      ...f.HOST_RESTARTS,
      ...f.INSTANCE_RESTARTS,
      f.dropNextMessage,
      f.setMessageLoss,
      f.toggleSlowNode,
      f.crashNonWriterZone,
      f.restoreZone,
    ],
    faultCount: [3, 10],
  },
];
