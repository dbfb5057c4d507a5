import {
  insertOrdersStatement,
  selectAllOrdersStatement,
  sqlAct,
  ORDERS_TABLE as table,
} from '../../../sim/aurora/script-builders.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { seconds } from '../../../sim/engine/time.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import { REPLICA_STATUS_QUERY } from './injection.ts';
import type { FaultProfile } from './profile.ts';

const SCAN = selectAllOrdersStatement();

/**
 * Sends statements on one of three sessions. Each session always uses the same replica, so that its
 * transaction can span several faults.
 */
const inReplicaSession =
  (generate: (rng: SeededRng) => readonly Statement[]): f.FaultGenerator =>
  (rng, cluster) => {
    const statements = generate(rng);
    const replicas = f.replicaIds(cluster);
    const index = rng.below(3);
    const endpoint = replicas[index % replicas.length] ?? CLUSTER_ENDPOINT;
    return [sqlAct(140 + index, endpoint, ...statements)];
  };

const beginReading = inReplicaSession((rng) => [
  { kind: 'set-read-committed', on: rng.chancePermille(600) },
  { kind: 'set-isolation', level: rng.pick(['repeatable-read', 'read-committed'] as const) },
  { kind: 'begin' },
  SCAN,
]);

const beginForwarding = inReplicaSession((rng) => [
  { kind: 'set-consistency', level: 'session' },
  { kind: 'begin' },
  SCAN,
  insertOrdersStatement([[rng.below(9), 'knot']], 'replace'),
]);

const continueTransaction = inReplicaSession((rng) => [
  rng.pick<Statement>([SCAN, SCAN, REPLICA_STATUS_QUERY, { kind: 'commit' }]),
]);

const randomDdl: f.FaultGenerator = (rng) => {
  const column = { name: `c${rng.below(1_000)}`, type: { kind: 'int' }, notNull: false } as const;
  const statement: Statement = rng.chancePermille(800)
    ? { kind: 'alter-table', name: table, add: [column] }
    : { kind: 'truncate-table', name: table };
  return [sqlAct(143, CLUSTER_ENDPOINT, statement)];
};

export const REPLICA_SESSIONS_PROFILE: FaultProfile = {
  id: 'replica-sessions',
  title: 'Transactions on replicas',
  says: 'Transactions on replicas read at both isolation levels and forward writes, while the writer runs DDL and instances fail.',
  overrides: (rng) => ({ source: 'sql', detectsFailures: rng.chancePermille(300), perSecond: 100 }),
  lengthMs: [100, 300],
  faults: [
    ...[
      beginReading,
      beginReading,
      beginReading,
      beginForwarding,
      continueTransaction,
      continueTransaction,
      continueTransaction,
    ],
    ...[randomDdl, randomDdl, f.toggleIsolation(f.replicaIds), f.promoteReplica],
  ],
  faultCount: [8, 20],
  // The three sessions may leave forwarded transactions open, each of which times out after a minute.
  recoveryTimeoutUs: seconds(210),
};
