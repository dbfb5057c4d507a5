import type { Act } from '../../../sim/aurora/intervention.ts';
import {
  insertOrdersStatement,
  selectAllOrdersStatement,
  sqlAct,
  ORDERS_TABLE as table,
} from '../../../sim/aurora/script-builders.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { seconds } from '../../../sim/engine/time.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile } from './profile.ts';
import { actsAtPermille } from './profile-helpers.ts';

/**
 * The range of keys that the sessions write. It is small so that the sessions conflict. The keys
 * are negative to avoid rows that other sessions may lock indefinitely.
 */
const KEY_RANGE = [-3, -1] as const;

const READ_ROWS: Statement = {
  ...selectAllOrdersStatement(),
  where: [{ column: 'id', is: '<', value: 0 }],
};

function randomWrite(rng: SeededRng): Statement {
  const key = rng.between(...KEY_RANGE);
  if (rng.chancePermille(200))
    return { kind: 'delete', table, where: [{ column: 'id', is: '=', value: key }] };
  const rows = [[key, `knot ${rng.below(1_000)}`]];
  return insertOrdersStatement(rows, rng.chancePermille(100) ? [] : 'replace');
}

/**
 * Generates a session that writes through a replica and immediately reads back. A final ROLLBACK
 * ends any transaction that an error left open.
 */
function forwardingSessionActs(rng: SeededRng, replicas: number): readonly Act[] {
  const sessionIndex = rng.below(6);
  const level = rng.pick(['eventual', 'session', 'global'] as const);
  const work = Array.from({ length: rng.between(1, 3) }, () =>
    rng.chancePermille(800) ? [randomWrite(rng), READ_ROWS] : [READ_ROWS],
  ).flat();
  const begin: Statement = rng.chancePermille(200)
    ? { kind: 'begin', snapshot: true }
    : { kind: 'begin' };
  const end: Statement = { kind: rng.pick(['commit', 'commit', 'rollback', 'begin'] as const) };
  const submit = (...statements: Statement[]): Act =>
    sqlAct(120 + sessionIndex, `R${1 + (sessionIndex % replicas)}`, ...statements);
  return [
    submit(
      { kind: 'set-consistency', level },
      ...(rng.chancePermille(500) ? work : [begin, ...work, end, READ_ROWS]),
    ),
    submit({ kind: 'rollback' }),
  ];
}

const dropAtInstance: f.FaultGenerator = (rng, cluster) =>
  rng.sample(f.allInstanceIds(cluster), 1).map((target) => ({ op: 'drop-next', target }));

export const FORWARDING_PROFILE: FaultProfile = {
  id: 'forwarding',
  title: 'Write forwarding',
  says: 'Sessions write through read replicas and read back immediately, at every consistency level, while instances crash, are partitioned, and fail over.',
  overrides: (rng) => ({
    source: 'sql',
    replicas: rng.between(1, 3),
    detectsFailures: rng.chancePermille(300),
  }),
  script: (rng, { replicas }) =>
    Array.from({ length: 10 }, () =>
      actsAtPermille(rng.below(1_000), forwardingSessionActs(rng, replicas)),
    ).flat(),
  faults: [
    dropAtInstance,
    dropAtInstance,
    ...f.INSTANCE_RESTARTS,
    f.promoteReplica,
    f.partitionReplicaFromWriter,
    f.toggleIsolation(f.allInstanceIds),
    f.partitionWriter,
    f.healPartitions,
    f.crashHost,
    f.toggleSlowNode,
  ],
  faultCount: [1, 6],
  // Each of the ten session scripts may take a minute to time out, and they can wait for each
  // other.
  recoveryTimeoutUs: seconds(630),
};
