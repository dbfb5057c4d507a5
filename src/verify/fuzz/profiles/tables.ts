import { sqlAct } from '../../../sim/aurora/script-builders.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import type { CreateTable } from '../../../sim/database/statements/definition.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile } from './profile.ts';

const shop = (table: string) => ({ database: 'shop', table });

const TABLE_NAMES = ['orders', 'left', 'right'] as const;

/**
 * Uses the columns of the workload's table, so that the workload can continue after `orders` is
 * recreated.
 */
const createTable = (table: string): Statement => ({
  kind: 'create-table',
  name: shop(table),
  columns: [
    { name: 'id', type: { kind: 'bigint' }, notNull: true },
    { name: 'item', type: { kind: 'varchar', length: 40 }, notNull: false },
  ],
  primaryKey: 'id',
  ifMissing: true,
});

function randomStatement(rng: SeededRng): Statement {
  const name = shop(rng.pick(TABLE_NAMES));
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

const intColumn = (name: string) => ({ name, type: { kind: 'int' }, notNull: false }) as const;
const uniqueKey = (name: string, ...columns: readonly string[]) =>
  ({ kind: 'unique', name, sql: `UNIQUE (${columns})`, columns }) as const;

/** A table that was declared without a primary key of one column, as the parser adapts it. */
const withRowId = (table: string, fields: Pick<CreateTable, 'constraints'>): CreateTable => ({
  kind: 'create-table',
  name: shop(table),
  columns: [
    intColumn('a'),
    intColumn('b'),
    { name: 'row_id', type: { kind: 'bigint' }, notNull: true, counts: true, invisible: true },
  ],
  primaryKey: 'row_id',
  ifMissing: true,
  ...fields,
});

const CONSTRAINED_TABLES: readonly [CreateTable, ...CreateTable[]] = [
  {
    kind: 'create-table',
    name: shop('parents'),
    columns: [intColumn('a'), intColumn('b')],
    primaryKey: 'a',
    ifMissing: true,
    constraints: [uniqueKey('b', 'b')],
  },
  withRowId('keyless', {}),
  withRowId('children', {
    constraints: [
      uniqueKey('pair', 'a', 'b'),
      {
        kind: 'check',
        name: 'positive',
        sql: 'CHECK (b > 0)',
        columns: ['b'],
        violatedIf: [{ column: 'b', is: '<=', value: 0 }],
      },
      {
        kind: 'foreign-key',
        name: 'parent',
        sql: 'FOREIGN KEY (a) REFERENCES parents (a)',
        columns: ['a'],
        parent: shop('parents'),
        parentColumns: ['a'],
      },
    ],
  }),
];

/** Returns a write with so few distinct values that it often meets a constraint. */
function randomWrite(rng: SeededRng, table: CreateTable['name']): Statement {
  const value = () => rng.below(6);
  const where = [{ column: 'a', is: '=', value: value() }] as const;
  const set = [{ column: 'b', value: value() }];
  const onDuplicate = rng.pick([[], 'ignore', 'replace', set] as const);
  const rows = Array.from({ length: rng.between(1, 3) }, () => [value(), value()]);
  const insert = { kind: 'insert', table, columns: null, rows, onDuplicate } as const;
  return rng.pick<Statement>([
    insert,
    insert,
    { kind: 'update', table, set, where },
    { kind: 'delete', table, where },
  ]);
}

/**
 * Generates sessions that write to tables with constraints or without a primary key, and read them.
 * A failed statement ends its script, so each write has its own.
 */
const writeUnderConstraints: f.FaultGenerator = (rng) => [
  sqlAct(108, INITIAL_WRITER_ID, ...CONSTRAINED_TABLES),
  ...Array.from({ length: rng.between(3, 6) }, () => {
    const { name: table } = rng.pick(CONSTRAINED_TABLES);
    const select: Statement = { kind: 'select', table, columns: 'all', where: [], limit: null };
    return sqlAct(rng.between(108, 110), INITIAL_WRITER_ID, randomWrite(rng, table), select);
  }),
];

export const TABLE_DDL_PROFILE: FaultProfile = {
  id: 'tables',
  title: 'Tables are dropped and recreated',
  says: 'Tables are dropped, truncated, and recreated under load, with writer crashes in between.',
  overrides: (rng) => ({ source: 'sql', cachePages: rng.between(16, 60) }),
  faults: [
    churnTables,
    churnTables,
    churnTables,
    writeUnderConstraints,
    writeUnderConstraints,
    f.crashWriter,
    f.restoreWriter,
    f.crashHost,
    f.dropNextMessage,
    f.toggleSlowNode,
  ],
  faultCount: [6, 16],
};
