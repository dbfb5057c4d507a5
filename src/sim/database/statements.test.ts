import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { begin, commit, DatabaseHarness, rollback } from './database-harness.testkit.ts';
import type { Value } from './ids.ts';
import type { Select, WhereCondition } from './statements/select.ts';
import type { Assignment, Statement } from './statements/statement.ts';

const stock = { database: null, table: 'stock' };

const createStock = {
  kind: 'create-table' as const,
  name: stock,
  columns: [
    { name: 'id', type: { kind: 'int' }, notNull: true },
    { name: 'name', type: { kind: 'varchar', length: 5 }, notNull: true, default: 'none' },
    { name: 'n', type: { kind: 'int' }, notNull: false },
  ],
  primaryKey: 'id',
  ifMissing: false,
} satisfies Statement;

const insert = (...rows: readonly (readonly Value[])[]): Statement => ({
  kind: 'insert',
  table: stock,
  columns: null,
  rows,
  onDuplicate: [],
});

const selectAll = (where: readonly WhereCondition[] = []) => ({
  kind: 'select' as const,
  table: stock,
  columns: 'all' as const,
  where,
  limit: null,
});

const update = (set: readonly Assignment[], where: readonly WhereCondition[]): Statement => ({
  kind: 'update',
  table: stock,
  set,
  where,
});

const withStock = (): DatabaseHarness => {
  const harness = new DatabaseHarness({ cache: 20 }).open(1);
  harness.runOk(1, createStock);
  return harness;
};

describe('a statement', () => {
  it('uses defaults for the columns that an INSERT omits', () => {
    const harness = withStock();
    harness.runOk(1, insert([1, 'pen', 5], [2]));
    harness.runOk(1, {
      kind: 'insert',
      table: stock,
      columns: ['N', 'id'],
      rows: [[7, 3]],
      onDuplicate: [],
    });
    expect(harness.runOk(1, selectAll())).toEqual({
      kind: 'rows',
      columns: ['id', 'name', 'n'],
      rows: [
        [1, 'pen', 5],
        [2, 'none', null],
        [3, 'none', 7],
      ],
    });
  });

  it('distinguishes SET to NULL from SET to DEFAULT', () => {
    const harness = withStock();
    harness.runOk(1, {
      ...createStock,
      name: { database: null, table: 'shelf' },
      columns: [
        { name: 'id', type: { kind: 'int' }, notNull: true },
        { name: 'n', type: { kind: 'int' }, notNull: false, default: 5 },
      ],
    });
    const shelf = { database: null, table: 'shelf' };
    const set = (value: null | { readonly is: 'default' }): Statement => ({
      kind: 'update',
      table: shelf,
      set: [{ column: 'n', value }],
      where: [],
    });
    harness.runOk(1, { ...insert([1, 7]), table: shelf } as Statement);
    harness.runOk(1, set(null));
    expect(harness.runOk(1, { ...selectAll(), table: shelf })).toMatchObject({ rows: [[1, null]] });
    harness.runOk(1, set({ is: 'default' }));
    expect(harness.runOk(1, { ...selectAll(), table: shelf })).toMatchObject({ rows: [[1, 5]] });
  });

  it('supports COUNT, LIMIT and column lists', () => {
    const harness = withStock();
    harness.runOk(1, insert([1, 'a', 5], [2, 'b', 6], [3, 'c', 7]));
    const query = selectAll([{ column: 'n', is: '>', value: 5 }]);
    expect(harness.runOk(1, { ...query, columns: 'count' })).toMatchObject({ rows: [[2]] });
    expect(harness.runOk(1, { ...query, columns: ['name'], limit: 1 })).toMatchObject({
      columns: ['name'],
      rows: [['b']],
    });
  });

  it('supports ORDER BY, aliases, OFFSET, DISTINCT and aggregates', () => {
    const harness = withStock();
    harness.runOk(1, insert([1, 'b', 5], [2, 'a', null], [3, 'b', -7], [4, 'a', 5]));
    const runSelect = (parts: Partial<Select>) => harness.runOk(1, { ...selectAll(), ...parts });
    const order = [
      { by: 'name', descending: false },
      { by: 'n', descending: true },
    ];
    expect(runSelect({ columns: [{ column: 'id', as: 'number' }, 'n'], order })).toEqual({
      kind: 'rows',
      columns: ['number', 'n'],
      rows: [
        [4, 5],
        [2, null],
        [1, 5],
        [3, -7],
      ],
    });
    expect(runSelect({ columns: ['id'], order, offset: 1, limit: 2 })).toMatchObject({
      rows: [[2], [1]],
    });
    expect(runSelect({ columns: ['name'], distinct: true })).toMatchObject({
      rows: [['b'], ['a']],
    });
    const totals = (['count', 'min', 'max', 'sum', 'avg'] as const).map((of) => ({
      of,
      column: 'n',
    }));
    expect(runSelect({ columns: [{ of: 'count', column: null, as: 'all' }, ...totals] })).toEqual({
      kind: 'rows',
      columns: ['all', 'count(n)', 'min(n)', 'max(n)', 'sum(n)', 'avg(n)'],
      rows: [[4, 3, -7, 5, 3, '1.0000']],
    });
    expect(harness.runFailing(1, { ...selectAll(), columns: ['id', ...totals] })).toContain(
      'together with an aggregate',
    );
    expect(
      harness.runFailing(1, { ...selectAll(), columns: [{ of: 'sum', column: 'name' }] }),
    ).toBe(
      'SUM needs a numeric column in Redoscope, but name is VARCHAR(5): load its values into one, with NULL for any text.',
    );
  });

  it('reads and writes several databases in one volume', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, { kind: 'create-database', name: 'bank', ifMissing: false });
    harness.runOk(1, { kind: 'use', database: 'bank' });
    harness.runOk(1, createStock);
    harness.runOk(1, insert([1]));
    expect(harness.runOk(1, { kind: 'show-tables' })).toMatchObject({ rows: [['stock']] });
    expect(harness.runOk(1, { kind: 'show-databases' })).toMatchObject({
      rows: [['shop'], ['bank']],
    });
    const other = { kind: 'use', database: 'shop' } as const;
    harness.runOk(1, other);
    expect(harness.runFailing(1, selectAll())).toContain(
      'Table stock does not exist in database shop. It is in another database: run USE `bank` first.',
    );
    expect(
      harness.runOk(1, { ...selectAll(), table: { database: 'bank', table: 'stock' } }),
    ).toMatchObject({
      rows: [[1, 'none', null]],
    });
  });

  it('creates a table in a single mini-transaction', () => {
    const harness = new DatabaseHarness().open(1);
    const done = harness.run(1, createStock);
    expect(harness.log.map(({ kind }) => kind)).toEqual(['data', 'data', 'commit']);
    expect(harness.cpls).toHaveLength(1);
    expect(done).toMatchObject({ kind: 'done', commit: { lsn: harness.lsn } });
  });

  it.each<[string, Statement, string]>([
    [
      'an unknown table',
      { kind: 'delete', table: { database: null, table: 'stok' }, where: [] },
      'Table stok does not exist in database shop. Available tables: orders, stock.',
    ],
    [
      'an unknown database',
      { kind: 'use', database: 'bank' },
      'Database bank does not exist. Available databases: shop.',
    ],
    [
      'an unknown column',
      selectAll([{ column: 'm', is: '=', value: 1 }]),
      'Table stock has no column m. Available columns: id, name, n.',
    ],
    ['text for a number', insert([1, 'a', 'b']), 'Column n is INT: give it a whole number from'],
    [
      'a string that is too long',
      insert([1, 'abcdef']),
      'Column name holds at most 5 characters, but this value has 6.',
    ],
    [
      'an out-of-range number',
      insert([2 ** 31]),
      'Column id is INT: give it a whole number from -2147483648 to 2147483647.',
    ],
    [
      'an out-of-range sum',
      update([{ column: 'n', of: 'n', plus: 2_147_483_647 }], []),
      'Column n is INT: give it a whole number',
    ],
    [
      'NULL in a NOT NULL column',
      insert([1, null]),
      'Column name cannot be NULL: give it a value.',
    ],
    [
      'a missing key',
      { kind: 'insert', table: stock, columns: ['n'], rows: [[1]], onDuplicate: [] },
      'Column id of stock has no default: give it a value.',
    ],
    ['too many values', insert([1, 'a', 2, 3]), '4 values for 3 columns of stock'],
    [
      'a column named twice',
      { kind: 'insert', table: stock, columns: ['id', 'ID'], rows: [[1, 2]], onDuplicate: [] },
      'Column ID is listed twice',
    ],
    [
      'a change to the primary key',
      update([{ column: 'id', value: 5 }], []),
      'The primary key cannot be changed',
    ],
    [
      'arithmetic on a text column',
      update([{ column: 'name', of: 'n', plus: 1 }], []),
      'Only numbers can be added',
    ],
    [
      'a comparison of text with a number',
      selectAll([{ column: 'name', is: '=', value: 5 }]),
      'Column name is VARCHAR(5): Redoscope compares it only with text in quotes.',
    ],
    ['a table that exists', createStock, 'Table stock already exists'],
    [
      'a database that exists',
      { kind: 'create-database', name: 'SHOP', ifMissing: false },
      'Database SHOP already exists',
    ],
    [
      'an unknown primary key column',
      { ...createStock, name: { database: null, table: 't' }, primaryKey: 'no' },
      'Primary key column no does not exist',
    ],
  ])('is rejected for %s', (_, statement, problem) => {
    const harness = withStock();
    harness.runOk(1, insert([100, 'x', 1]));
    const before = harness.log.length;
    expect(harness.runFailing(1, statement)).toContain(problem);
    const changes = harness.log.slice(before).filter(({ kind }) => kind === 'data').length;
    expect(changes).toBe(0);
    expect(harness.runOk(1, selectAll())).toMatchObject({ rows: [[100, 'x', 1]] });
  });

  it('reports that no tables are available in an empty database', () => {
    const harness = new DatabaseHarness();
    harness.open(1);
    harness.runOk(1, { kind: 'create-database', name: 'empty', ifMissing: true });
    harness.runOk(1, { kind: 'use', database: 'empty' });
    expect(harness.runFailing(1, selectAll())).toContain('Available tables: none');
  });
});

type Rows = ReadonlyMap<number, readonly [number, string, number | null]>;

/** A reference model that executes the same statements on a `Map`, for a single session. */
class ReferenceModel {
  rows: Rows = new Map();
  #saved: Rows | null = null;

  run(statement: Statement): number | 'refused' {
    switch (statement.kind) {
      case 'begin':
        this.#saved = this.rows;
        return 0;
      case 'commit':
        this.#saved = null;
        return 0;
      case 'rollback':
        this.rows = this.#saved ?? this.rows;
        this.#saved = null;
        return 0;
      case 'insert':
        return this.#insert(statement.rows as readonly (readonly Value[])[]);
      case 'update':
        return this.#change(statement.where, (row) => withSet(row, statement.set));
      case 'delete':
        return this.#change(statement.where, () => null);
      default:
        return 0;
    }
  }

  #insert(rows: readonly (readonly Value[])[]): number | 'refused' {
    const next = new Map(this.rows);
    for (const [id, name = 'none', n = null] of rows) {
      if (next.has(Number(id))) return 'refused';
      next.set(Number(id), [Number(id), String(name), n === null ? null : Number(n)]);
    }
    this.rows = next;
    return rows.length;
  }

  #change(where: readonly WhereCondition[], change: (row: Row) => Row | null): number {
    const hit = [...this.rows.values()].filter((row) => where.every((each) => matches(row, each)));
    const next = new Map(this.rows);
    for (const row of hit) {
      const changed = change(row);
      if (changed === null) next.delete(row[0]);
      else next.set(row[0], changed);
    }
    this.rows = next;
    return hit.length;
  }

  selected(where: readonly WhereCondition[]): readonly Row[] {
    const rows = [...this.rows.values()].sort((a, b) => a[0] - b[0]);
    return rows.filter((row) => where.every((each) => matches(row, each)));
  }
}

type Row = readonly [number, string, number | null];
const COLUMNS = ['id', 'name', 'n'];

function matches(row: Row, condition: WhereCondition): boolean {
  if (condition.is === 'any') {
    return condition.of.some((alternative) => alternative.every((each) => matches(row, each)));
  }
  if (condition.is === 'compare') throw new Error('This model has no expressions.');
  const actual = row[COLUMNS.indexOf(condition.column)] ?? null;
  if (!('value' in condition)) return (actual === null) === (condition.is === 'null');
  if (actual === null) return false;
  const order = actual < condition.value ? '<' : actual > condition.value ? '>' : '=';
  return condition.is === '!=' ? order !== '=' : condition.is.includes(order);
}

const plus = (n: number | null, more: number): number | null => (n === null ? null : n + more);

function withSet([id, name, n]: Row, set: readonly Assignment[]): Row {
  const next: [number, string, number | null] = [id, name, n];
  for (const assignment of set) {
    const value = 'value' in assignment ? assignment.value : null;
    if (assignment.column === 'name') next[1] = String(value);
    else next[2] = 'of' in assignment ? plus(n, Number(assignment.plus)) : Number(value);
  }
  return next;
}

const id = fc.integer({ min: 0, max: 60 });
const name = fc.constantFrom('a', 'b', 'c');
const simple: fc.Arbitrary<WhereCondition> = fc.oneof(
  fc.record({
    column: fc.constant('id'),
    is: fc.constantFrom(
      '=' as const,
      '!=' as const,
      '<' as const,
      '<=' as const,
      '>' as const,
      '>=' as const,
    ),
    value: id,
  }),
  fc.record({
    column: fc.constant('name'),
    is: fc.constantFrom('=' as const, '!=' as const),
    value: name,
  }),
  fc.record({
    column: fc.constant('n'),
    is: fc.constantFrom('>' as const, '<=' as const),
    value: fc.nat(9),
  }),
  fc.record({
    column: fc.constantFrom('n', 'id'),
    is: fc.constantFrom('null' as const, 'not-null' as const),
  }),
);
const anyOf = (inner: fc.Arbitrary<WhereCondition>): fc.Arbitrary<WhereCondition> =>
  fc.record({
    is: fc.constant('any' as const),
    of: fc.array(fc.array(inner, { maxLength: 3 }), { maxLength: 3 }),
  });
const condition = fc.oneof(
  { weight: 3, arbitrary: simple },
  anyOf(fc.oneof(simple, anyOf(simple))),
);
const where = fc.array(condition, { maxLength: 3 });
const row: fc.Arbitrary<readonly Value[]> = fc.oneof(
  id.map((key) => [key]),
  fc.tuple(id, name, fc.option(fc.nat(9))),
);
const set: fc.Arbitrary<readonly Assignment[]> = fc.oneof(
  name.map((value) => [{ column: 'name', value }]),
  fc.nat(9).map((value) => [{ column: 'n', value }]),
  fc.integer({ min: -3, max: 3 }).map((plus) => [{ column: 'n', of: 'n', plus }]),
);
const statement: fc.Arbitrary<Statement> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.array(row, { minLength: 1, maxLength: 4 }).map((rows) => insert(...rows)),
  },
  { weight: 3, arbitrary: fc.tuple(set, where).map(([s, w]) => update(s, w)) },
  {
    weight: 2,
    arbitrary: where.map((w): Statement => ({ kind: 'delete', table: stock, where: w })),
  },
  { weight: 3, arbitrary: where.map(selectAll) },
  { weight: 1, arbitrary: fc.constantFrom(begin, commit, rollback) },
);

it('a single session’s statements match the reference model', { timeout: 60_000 }, async () => {
  await fc.assert(
    fc.property(fc.array(statement, { maxLength: 40, size: 'max' }), (statements) => {
      const harness = withStock();
      const model = new ReferenceModel();
      for (const each of statements) {
        const expected = model.run(each);
        const progress = harness.run(1, each);
        harness.makeDurable();
        if (expected === 'refused') expect(progress.kind).toBe('failed');
        else expect(progress).toMatchObject({ kind: 'done' });
        if (progress.kind !== 'done' || expected === 'refused') continue;
        if (each.kind === 'select') {
          expect(progress.result).toMatchObject({ rows: model.selected(each.where) });
        } else expect(progress.result).toMatchObject({ changed: expected });
      }
      expect(harness.runOk(1, selectAll())).toMatchObject({ rows: model.selected([]) });
    }),
    { numRuns: 40 },
  );
});
