import { sqlAct } from '../../../sim/aurora/script-builders.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile } from './profile.ts';

const TABLE_NAMES = ['orders', 'left', 'right'] as const;

/**
 * Uses the columns of the workload's table, so that the workload can continue after `orders` is
 * recreated.
 */
const createTable = (table: string): Statement => ({
  kind: 'create-table',
  name: { database: 'shop', table },
  columns: [
    { name: 'id', type: { kind: 'bigint' }, notNull: true },
    { name: 'item', type: { kind: 'varchar', length: 40 }, notNull: false },
  ],
  primaryKey: 'id',
  ifMissing: true,
});

function randomStatement(rng: SeededRng): Statement {
  const name = { database: 'shop', table: rng.pick(TABLE_NAMES) };
  switch (rng.below(6)) {
    case 0:
      return { kind: 'drop-table', names: [name], ifThere: true };
    case 1:
      return { kind: 'truncate-table', name };
    case 2:
      return { kind: 'select', table: name, columns: 'all', where: [], limit: null };
    case 3:
      return createTable(name.table);
    default: {
      const from = 1_000 + rng.below(1_000);
      const rows = Array.from({ length: rng.between(1, 30) }, (_, i) => [from + i * 7, 'knot']);
      return { kind: 'insert', table: name, columns: null, rows, onDuplicate: 'replace' };
    }
  }
}

/**
 * Generates one session that creates, fills, truncates and drops tables, and another that reads
 * them in a transaction.
 */
const churnTables: f.FaultGenerator = (rng, cluster) => {
  const statements = Array.from({ length: rng.between(2, 5) }, () => randomStatement(rng));
  const readEndpoint = rng.pick([INITIAL_WRITER_ID, ...f.replicaIds(cluster)]) ?? INITIAL_WRITER_ID;
  const selects = statements.filter(({ kind }) => kind === 'select');
  const begin: Statement = { kind: 'begin' };
  return [
    sqlAct(
      rng.between(108, 110),
      INITIAL_WRITER_ID,
      ...TABLE_NAMES.map(createTable),
      ...statements,
    ),
    sqlAct(rng.between(111, 112), readEndpoint, begin, ...selects, ...selects),
  ];
};

export const TABLE_DDL_PROFILE: FaultProfile = {
  id: 'tables',
  title: 'Tables are dropped and recreated',
  says: 'Tables are dropped, truncated, and recreated under load, with writer crashes in between.',
  overrides: (rng) => ({ source: 'sql', cachePages: rng.between(16, 60) }),
  faults: [
    churnTables,
    churnTables,
    churnTables,
    f.crashWriter,
    f.restoreWriter,
    f.crashHost,
    f.dropNextMessage,
    f.toggleSlowNode,
  ],
  faultCount: [6, 16],
};
