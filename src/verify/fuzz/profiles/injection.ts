import type { Act } from '../../../sim/aurora/intervention.ts';
import { selectAllOrdersStatement, sqlAct } from '../../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { DiskFaultTarget, FaultInjection } from '../../../sim/database/statements/system.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile } from './profile.ts';

/**
 * Sends one statement to a random instance. It uses dedicated session IDs, because other sessions
 * may be blocked on a row lock.
 */
const statementActs = (
  rng: SeededRng,
  cluster: ClusterConfig,
  statement: Statement,
): readonly Act[] => [
  sqlAct(
    rng.between(130, 139),
    rng.pick([INITIAL_WRITER_ID, ...f.allInstanceIds(cluster)]),
    statement,
  ),
];

function randomDisks(rng: SeededRng, cluster: ClusterConfig): DiskFaultTarget {
  if (rng.chancePermille(400)) return null;
  return rng.chancePermille(500)
    ? { of: 'disk', index: rng.below(cluster.groups) }
    : { of: 'node', index: rng.below(f.storageHostIds(cluster).length) };
}

const simulateFailureQuery: f.FaultGenerator = (rng, cluster) => {
  const fromMs = rng.below(10);
  const fault = rng.pick<FaultInjection>([
    { is: 'replica-failure', replica: rng.pick([null, ...f.replicaIds(cluster)]) },
    { is: 'disk-failure', in: randomDisks(rng, cluster) },
    { is: 'disk-congestion', in: randomDisks(rng, cluster), fromMs, toMs: fromMs + rng.below(60) },
  ]);
  const ppm = rng.pick([100_000, 340_000, 500_000, 1_000_000]);
  return statementActs(rng, cluster, { kind: 'system', does: 'simulate', fault, ppm, seconds: 1 });
};

const crashQuery: f.FaultGenerator = (rng, cluster) => {
  const what = rng.pick(['instance', 'dispatcher', 'node'] as const);
  return statementActs(rng, cluster, { kind: 'system', does: 'crash', what });
};

export const REPLICA_STATUS_QUERY: Statement = {
  kind: 'system',
  does: 'select-replicas',
  select: {
    ...selectAllOrdersStatement(),
    table: { database: 'information_schema', table: 'replica_host_status' },
  },
};

export const FAULT_INJECTION_PROFILE: FaultProfile = {
  id: 'injection',
  title: 'Fault injection queries',
  says: 'ALTER SYSTEM queries crash instances and fail disks and read replicas for a second, during segment repairs and failovers.',
  overrides: (rng) => ({ source: 'sql', detectsFailures: rng.chancePermille(700) }),
  faults: [
    simulateFailureQuery,
    simulateFailureQuery,
    simulateFailureQuery,
    crashQuery,
    crashQuery,
    (rng, cluster) => statementActs(rng, cluster, REPLICA_STATUS_QUERY),
    f.crashHost,
    f.replaceSegment,
    f.promoteReplica,
  ],
  faultCount: [1, 6],
};

const crashEngine: f.FaultGenerator = (rng, cluster) =>
  statementActs(rng, cluster, { kind: 'system', does: 'crash', what: 'instance' });

export const ENGINE_RESTARTS_PROFILE: FaultProfile = {
  id: 'engine-restarts',
  title: 'Engines restart with their caches',
  says: 'Database engines crash under load and keep their buffer caches, while redo records are lost, read replicas are partitioned, and failovers happen.',
  overrides: (rng) => ({ source: 'sql', detectsFailures: rng.chancePermille(500), perSecond: 300 }),
  // Long enough to cover a restart, which takes 100 ms.
  lengthMs: [200, 500],
  faults: [
    ...[crashEngine, crashEngine, crashEngine, crashEngine, f.promoteReplica, f.setMessageLoss],
    ...[f.toggleIsolation(f.allInstanceIds), ...f.INSTANCE_RESTARTS],
  ],
  faultCount: [3, 9],
};
