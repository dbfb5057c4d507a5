/**
 * The registry of fault profiles. Each `FaultProfile` (see `profile.ts`) describes one class of
 * random schedules.
 *
 * `storage.ts`, `instances.ts` and `maintenance.ts` cover the fault matrix in docs/verification.md.
 * `rare.ts`, `targeted.ts` and `divergence.ts` script sequences that random faults rarely produce.
 * The `users` folder simulates SQL console sessions, and the remaining profiles each stress one
 * feature, such as write forwarding or patching.
 */

import { millis } from '../../../sim/engine/time.ts';
import type { ClusterOverrides } from '../cluster.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import { APPLICATION_PROFILE } from './application.ts';
import { DEPLOYMENT_PROFILE } from './deployment.ts';
import { FAILOVER_PROFILES } from './failovers.ts';
import { FORWARDING_PROFILE } from './forwarding.ts';
import { ENGINE_RESTARTS_PROFILE, FAULT_INJECTION_PROFILE } from './injection.ts';
import { INSTANCE_PROFILES } from './instances.ts';
import { MAINTENANCE_PROFILES } from './maintenance.ts';
import { MANY_REPLICAS_PROFILE } from './many-replicas.ts';
import { WRITER_PATCH_PROFILE } from './patch.ts';
import { NO_HEALING_PROFILE, PERMANENT_FAULT_PROFILES } from './permanent.ts';
import type { FaultProfile } from './profile.ts';
import { RARE_FAULT_PROFILES } from './rare.ts';
import { REPLICA_SESSIONS_PROFILE } from './replica-sessions.ts';
import { SCHEMA_CHANGE_PROFILE } from './schemas.ts';
import { SINGLE_FAULT_PROFILE } from './single-fault.ts';
import { STORAGE_PROFILES } from './storage.ts';
import { TABLE_DDL_PROFILE } from './tables.ts';
import { TARGETED_PROFILES } from './targeted.ts';
import { USER_SESSION_PROFILES } from './users/user-profiles.ts';

/** The profiles that each test one type of failure, in the order of the fault matrix. */
const FAULT_MATRIX_PROFILES: readonly FaultProfile[] = [
  ...STORAGE_PROFILES,
  ...INSTANCE_PROFILES,
  ...MAINTENANCE_PROFILES,
];

/** All faults from which the cluster can recover without data loss. */
const RECOVERABLE_FAULTS = [
  ...new Set(
    FAULT_MATRIX_PROFILES.filter(
      ({ ignoredInvariants }) => ignoredInvariants === undefined,
    ).flatMap(({ faults }) => faults),
  ),
].filter((fault) => fault !== f.destroyHost);

const SWARM_PROFILE: FaultProfile = {
  id: 'swarm',
  title: 'Swarm: a random mix of faults',
  says: 'Each seed picks a few kinds of recoverable faults at random, with random rates.',
  matrixRows: ['F1', 'F2', 'F4', 'F5', 'F8', 'F9', 'F10', 'F11', 'F12', 'F13', 'F15'],
  overrides: (rng) => ({
    lossPpm: rng.pick([0, 0, 10_000, 100_000]),
    duplicatePpm: rng.pick([0, 0, 50_000]),
    quorumModel: rng.pick(['4/6', '4/6', '4/6', 'full-tail']),
    pgclRule: rng.pick(['scl', 'scl', 'scl', 'perRecord']),
    hostsPerZone: rng.pick([2, 3, 4]),
  }),
  faults: RECOVERABLE_FAULTS,
  faultCount: [3, 14],
  failovers: 1,
};

const OVERLOAD_PROFILE: FaultProfile = {
  ...FORWARDING_PROFILE,
  id: 'overload',
  title: 'Overloaded instances',
  says: 'Statements queue for a single vCPU and redo batches queue to be sent, while instances fail and are patched.',
  overrides: (rng) => ({
    ...FORWARDING_PROFILE.overrides?.(rng),
    vcpus: 1,
    undoEntries: rng.pick([32, 64]),
    connections: 16,
    perSecond: 5_000,
    readPermille: rng.pick([100, 700]),
  }),
  faults: [...FORWARDING_PROFILE.faults, ...WRITER_PATCH_PROFILE.faults],
};

/**
 * The profiles that `all` assigns to seeds round-robin. Adding a profile here changes which
 * schedule each seed produces.
 */
export const ROUND_ROBIN_PROFILES: readonly FaultProfile[] = [
  ...FAULT_MATRIX_PROFILES,
  ...RARE_FAULT_PROFILES,
  SWARM_PROFILE,
];

/** Includes odd numbers of nodes, and zones without a spare. */
const scatteredOverrides = (rng: SeededRng): ClusterOverrides => ({
  placement: 'scattered',
  checksNodes: true,
  groups: rng.pick([3, 5, 8]),
  pagesPerGroup: 16,
  hostsPerZone: rng.pick([2, 3, 4, 5, 6]),
  repairRoundUs: millis(rng.pick([5, 20])),
});

const onScatteredVolume = (
  base: FaultProfile,
  text: Pick<FaultProfile, 'id' | 'title' | 'says'>,
): FaultProfile => ({
  ...base,
  ...text,
  overrides: (rng) => ({ ...base.overrides?.(rng), ...scatteredOverrides(rng) }),
  // A node is replaced after 15 or 40 ms of silence, and should often return during its repair.
  lengthMs: [40, 120],
});

/** All profiles that can be selected by ID. */
export const FAULT_PROFILES: readonly FaultProfile[] = [
  ...ROUND_ROBIN_PROFILES,
  TABLE_DDL_PROFILE,
  SCHEMA_CHANGE_PROFILE,
  WRITER_PATCH_PROFILE,
  ...TARGETED_PROFILES,
  FORWARDING_PROFILE,
  OVERLOAD_PROFILE,
  FAULT_INJECTION_PROFILE,
  ...PERMANENT_FAULT_PROFILES,
  ...USER_SESSION_PROFILES,
  ENGINE_RESTARTS_PROFILE,
  REPLICA_SESSIONS_PROFILE,
  SINGLE_FAULT_PROFILE,
  DEPLOYMENT_PROFILE,
  APPLICATION_PROFILE,
  ...FAILOVER_PROFILES,
  MANY_REPLICAS_PROFILE,
  onScatteredVolume(SWARM_PROFILE, {
    id: 'scattered',
    title: 'Scattered volume',
    says: 'Many protection groups are scattered over the storage nodes, which the control plane checks. Any recoverable fault can occur.',
  }),
  onScatteredVolume(NO_HEALING_PROFILE, {
    id: 'scattered-no-healing',
    title: 'Scattered volume with faults that never heal',
    says: 'Storage nodes, instances, or Availability Zones of a scattered volume fail for good. Writes must resume whenever enough of the cluster survives.',
  }),
];

export const findFaultProfile = (id: string): FaultProfile | undefined =>
  FAULT_PROFILES.find((profile) => profile.id === id);
