import type { Act } from '../../../sim/aurora/intervention.ts';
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
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { millis } from '../../../sim/engine/time.ts';
import type { SeededRng } from '../dice.ts';
import * as f from '../faults.ts';
import { request } from '../requests.ts';
import { APART_PROFILES, calm, cutWriter, LENGTH_MS, ONLY } from './apart.ts';
import type { Profile } from './profile.ts';
import { allAt, type TimedActs } from './profile-parts.ts';

/** Some copies miss the next message, whatever it is; nobody has to mend that. */
function lostOnce(rng: SeededRng): TimedActs {
  const missed = rng.some(SLOTS, rng.below(7));
  const lost = missed.map((slot): Act => ({ op: 'drop-next', target: segmentId(0, slot) }));
  return [
    ...allAt(5, lost),
    ...allAt(rng.between(6, 20), [{ op: 'write', count: rng.between(1, 2) }]),
  ];
}

function writtenTo(rng: SeededRng): TimedActs {
  const writes = Array.from({ length: rng.between(2, 6) }, () =>
    allAt(rng.between(60, 320), [{ op: 'write', count: rng.between(1, 3) }]),
  );
  return [
    ...allAt(rng.between(5, 20), [
      { op: 'partition', from: [INITIAL_WRITER_ID], to: [CONTROL_PLANE_ID], on: true },
    ]),
    ...writes.flat(),
  ];
}

function blackout(rng: SeededRng): TimedActs {
  const atPermille = rng.between(10, 60);
  return AZS.flatMap(
    (az): TimedActs => [
      { atPermille, act: { op: 'crash-zone', az } },
      { atPermille: atPermille + 5, act: { op: 'restore-zone', az } },
    ],
  );
}

const OPEN_READ_STATEMENTS: readonly Statement[] = [
  { kind: 'begin' },
  {
    kind: 'select',
    table: { database: 'shop', table: 'orders' },
    columns: 'all',
    where: [],
    limit: null,
  },
];

/** Somebody looks once and leaves the transaction open, or the object store hears nothing. */
function oldLog(rng: SeededRng, cluster: ClusterConfig): TimedActs {
  const deaf: Act = { op: 'partition', from: f.hostsOf(cluster), to: [OBJECT_STORE_ID], on: true };
  const endpoint = replicaId(0);
  const open: Act = {
    op: 'sql',
    session: 105,
    endpoint,
    statements: OPEN_READ_STATEMENTS,
    text: '',
  };
  return [deaf, open].flatMap((act) =>
    rng.permille(500) ? allAt(rng.between(20, 600), [act]) : [],
  );
}

const missing: f.Fault = (rng, cluster) =>
  cutWriter(rng.some(f.hostsOf(cluster), rng.between(1, 2)), rng.permille(700));
const clientRequest: f.Fault = (rng, cluster) => [request(rng, cluster)];

/**
 * Trouble in an order that random schedules seldom come to; who, when and how many is drawn. Runs are short, so that
 * many can be tried and the ones that fail can be told.
 */
export const AIMED_PROFILES: readonly Profile[] = [
  ...APART_PROFILES,
  {
    ...ONLY,
    id: 'lost-once',
    title: 'A few lost messages',
    says: 'Some segments miss one message each, and the cluster has two seconds to catch up.',
    changes: (rng) => ({ ...calm(rng), groups: rng.between(1, 2), detects: false }),
    lengthMs: LENGTH_MS,
    recoveryTimeoutUs: millis(2_000),
    heals: true,
    always: lostOnce,
  },
  {
    ...ONLY,
    id: 'old-writer',
    title: 'Clients keep using an old writer',
    says: 'The control plane loses contact with the writer and fails over, while clients keep writing to the old one.',
    changes: calm,
    lengthMs: LENGTH_MS,
    always: writtenTo,
  },
  {
    ...ONLY,
    id: 'blackout',
    title: 'Total power failure',
    says: 'All three Availability Zones fail at once during writes, then restart.',
    changes: (rng) => ({ ...calm(rng), steady: true, perSecond: 1_200, readPermille: 0 }),
    lengthMs: LENGTH_MS,
    always: blackout,
  },
  {
    ...ONLY,
    id: 'reading',
    title: 'Reads while segments diverge',
    says: 'Clients update rows and read them, also from a read replica, while segments miss writes and pages are corrupted.',
    changes: (rng) => ({
      ...calm(rng),
      cachePages: 16,
      steady: rng.permille(500),
      perSecond: 400,
    }),
    lengthMs: [20, 60],
    faults: [
      clientRequest,
      clientRequest,
      clientRequest,
      clientRequest,
      missing,
      f.corrupt,
      f.slow,
      f.dropNext,
    ],
    count: [6, 20],
  },
  {
    ...ONLY,
    id: 'damage-read',
    title: 'Reads of corrupt pages',
    says: 'Pages are corrupted on disk, and clients then query their rows.',
    changes: (rng) => ({ ...calm(rng), cachePages: 16 }),
    lengthMs: [20, 40],
    faults: [clientRequest, f.corrupt, f.corrupt, f.corrupt],
    count: [6, 30],
  },
  {
    ...ONLY,
    id: 'old-log',
    title: 'Old redo records are garbage collected',
    says: 'Writes run long enough for garbage collection to start, while a long read is open or the backup store is unreachable.',
    changes: (rng) => ({
      ...calm(rng),
      detects: false,
      steady: true,
      perSecond: 40,
      readPermille: 0,
      backupEveryUs: millis(50),
      quorumModel: rng.pick(['4/6', 'full-tail']),
    }),
    lengthMs: [1_100, 1_500],
    always: oldLog,
  },
];
