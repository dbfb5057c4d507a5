import * as f from '../faults.ts';
import { AIMED_PROFILES } from './aimed.ts';
import { FORWARDING } from './forwarding.ts';
import { INJECTION } from './injection.ts';
import { INSTANCE_PROFILES } from './instances.ts';
import { WRITER_PATCH } from './patch.ts';
import { PERMANENT_PROFILES } from './permanent.ts';
import type { Profile } from './profile.ts';
import { RARE_PROFILES } from './rare.ts';
import { REPLICA_SESSIONS } from './replica-sessions.ts';
import { ENGINE_RESTARTS } from './restarts.ts';
import { SCHEMAS } from './schemas.ts';
import { SINGLE_FAULT } from './single-fault.ts';
import { STORAGE_PROFILES } from './storage.ts';
import { TABLES } from './tables.ts';
import { UPKEEP_PROFILES } from './upkeep.ts';
import { USER_PROFILES } from './users/user-profiles.ts';

/** Every kind of trouble by itself, in the order of the fault matrix. */
const KINDS: readonly Profile[] = [...STORAGE_PROFILES, ...INSTANCE_PROFILES, ...UPKEEP_PROFILES];

/** All that can go wrong and come back. */
const EVERYTHING = [
  ...new Set(KINDS.filter(({ excused }) => excused === undefined).flatMap(({ faults }) => faults)),
].filter((fault) => fault !== f.loseHost);

const SWARM: Profile = {
  id: 'swarm',
  title: 'Swarm: a random mix of faults',
  says: 'Each seed picks a few kinds of recoverable faults at random, with random rates.',
  rows: ['F1', 'F2', 'F4', 'F5', 'F8', 'F9', 'F10', 'F11', 'F12', 'F13', 'F15'],
  changes: (rng) => ({
    lossPpm: rng.pick([0, 0, 10_000, 100_000]),
    duplicatePpm: rng.pick([0, 0, 50_000]),
    quorumModel: rng.pick(['4/6', '4/6', '4/6', 'full-tail']),
    pgclRule: rng.pick(['scl', 'scl', 'scl', 'perRecord']),
    hostsPerZone: rng.pick([2, 3, 4]),
  }),
  faults: EVERYTHING,
  count: [3, 14],
};

const OVERLOAD: Profile = {
  ...FORWARDING,
  id: 'overload',
  title: 'Overloaded instances',
  says: 'Statements queue for a single vCPU and redo batches queue to be sent, while instances fail and are patched.',
  changes: (rng) => ({
    ...FORWARDING.changes(rng),
    vcpus: 1,
    undoEntries: rng.pick([32, 64]),
    connections: 16,
    perSecond: 5_000,
    readPermille: rng.pick([100, 700]),
  }),
  faults: [...FORWARDING.faults, ...WRITER_PATCH.faults],
};

/** Those that seeds play by turns: another one here would give every seed another schedule. */
export const BY_TURNS: readonly Profile[] = [...KINDS, ...RARE_PROFILES, SWARM];

/** Every profile that has a name. */
export const PROFILES: readonly Profile[] = [
  ...BY_TURNS,
  TABLES,
  SCHEMAS,
  WRITER_PATCH,
  ...AIMED_PROFILES,
  FORWARDING,
  OVERLOAD,
  INJECTION,
  ...PERMANENT_PROFILES,
  ...USER_PROFILES,
  ENGINE_RESTARTS,
  REPLICA_SESSIONS,
  SINGLE_FAULT,
];

export const profileOf = (id: string): Profile | undefined =>
  PROFILES.find((profile) => profile.id === id);
