import type { Act } from '../../../sim/aurora/intervention.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { seconds } from '../../../sim/engine/time.ts';
import type { SeededRng } from '../dice.ts';
import * as f from '../faults.ts';
import type { Profile } from './profile.ts';

const table = { database: 'shop', table: 'orders' } as const;

/** Few rows, so that sessions meet, and below those that others keep locked for ever. */
const KEYS = [-3, -1] as const;

const READ_ROWS: Statement = {
  kind: 'select',
  table,
  columns: 'all',
  where: [{ column: 'id', is: '<', value: 0 }],
  limit: null,
};

function change(rng: SeededRng): Statement {
  const key = rng.between(...KEYS);
  if (rng.permille(200))
    return { kind: 'delete', table, where: [{ column: 'id', is: '=', value: key }] };
  const rows = [[key, `knot ${rng.below(1_000)}`]];
  return {
    kind: 'insert',
    table,
    columns: null,
    rows,
    onDuplicate: rng.permille(100) ? [] : 'replace',
  };
}

/** A session writes through its replica and reads at once; after a failure it rolls back. */
function session(rng: SeededRng, replicas: number): readonly Act[] {
  const number = rng.below(6);
  const level = rng.pick(['eventual', 'session', 'global'] as const);
  const work = Array.from({ length: rng.between(1, 3) }, () =>
    rng.permille(800) ? [change(rng), READ_ROWS] : [READ_ROWS],
  ).flat();
  const begin: Statement = rng.permille(200)
    ? { kind: 'begin', snapshot: true }
    : { kind: 'begin' };
  const end: Statement = { kind: rng.pick(['commit', 'commit', 'rollback', 'begin'] as const) };
  const sqlAct = (...statements: Statement[]): Act => ({
    op: 'sql',
    session: 120 + number,
    endpoint: `R${1 + (number % replicas)}`,
    statements,
    text: '',
  });
  return [
    sqlAct(
      { kind: 'set-consistency', level },
      ...(rng.permille(500) ? work : [begin, ...work, end, READ_ROWS]),
    ),
    sqlAct({ kind: 'rollback' }),
  ];
}

const dropAtInstance: f.Fault = (rng, cluster) =>
  rng.some(f.instancesOf(cluster), 1).map((target) => ({ op: 'drop-next', target }));

export const FORWARDING: Profile = {
  id: 'forwarding',
  title: 'Write forwarding',
  says: 'Sessions write through read replicas and read back immediately, at every consistency level, while instances crash, are partitioned, and fail over.',
  rows: [],
  changes: (rng) => ({ source: 'sql', replicas: rng.between(1, 3), detects: rng.permille(300) }),
  always: (rng, { replicas }) =>
    Array.from({ length: 10 }, () => {
      const atPermille = rng.below(1_000);
      return session(rng, replicas).map((act) => ({ atPermille, act }));
    }).flat(),
  faults: [
    dropAtInstance,
    dropAtInstance,
    f.crashInstance,
    f.restoreInstance,
    f.promote,
    f.deafReplica,
    f.isolate(f.instancesOf),
    f.partitionWriter,
    f.healPartitions,
    f.crashHost,
    f.slow,
  ],
  count: [1, 6],
  // Each of the ten may take a minute to time out, one after the other.
  recoveryTimeoutUs: seconds(630),
};
