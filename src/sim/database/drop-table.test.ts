import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { submitStatement } from './database.ts';
import {
  begin,
  commit,
  DatabaseHarness,
  describeProgress,
  insert,
  rollback,
  select,
  update,
} from './database-harness.testkit.ts';
import type { PageNo } from './ids.ts';
import { CATALOG_PAGE, pageIndexesInBitmap } from './pages/layout.ts';
import { catalogBodyOf, emptyPage, type Page } from './pages/page.ts';
import type { Statement } from './statements/statement.ts';

const tableName = (table: string) => ({ database: 'shop', table });
const drop = (...names: readonly string[]): Statement => ({
  kind: 'drop-table',
  names: names.map(tableName),
  ifThere: false,
});
const truncate = (name: string): Statement => ({ kind: 'truncate-table', name: tableName(name) });
const create = (name: string): Statement => ({
  kind: 'create-table',
  name: tableName(name),
  columns: [{ name: 'id', type: { kind: 'int' }, notNull: true }],
  primaryKey: 'id',
  ifMissing: true,
});
const fill = (name: string, from: number, count: number): Statement => ({
  kind: 'insert',
  table: tableName(name),
  columns: null,
  rows: Array.from({ length: count }, (_, i) => [from + i]),
  onDuplicate: 'ignore',
});
const countOf = (name: string): Statement => ({
  kind: 'select',
  table: tableName(name),
  columns: 'count',
  where: [],
  limit: null,
});

const allOf = (name: string) =>
  ({ kind: 'select', table: tableName(name), columns: 'all', where: [], limit: null }) as const;

/** Returns the pages that the space maps mark as allocated, excluding the fixed system pages. */
function allocatedPages(harness: DatabaseHarness): readonly PageNo[] {
  const pages = [...harness.rebuildAllPages().values()];
  return pages
    .flatMap(({ no, body }) =>
      body.kind === 'space' ? pageIndexesInBitmap(body.used).map((index) => no + index) : [],
    )
    .filter((no) => no % 16 > 3 && no !== CATALOG_PAGE)
    .sort((a, b) => a - b);
}

/**
 * Returns the pages of every tree in the catalog, including dropped trees. A page that is reachable
 * twice is listed twice.
 */
function pagesInTrees(harness: DatabaseHarness): readonly PageNo[] {
  const pages = harness.rebuildAllPages();
  const catalog = catalogBodyOf(pages.get(CATALOG_PAGE) ?? emptyPage(CATALOG_PAGE));
  const tables = catalog.databases.flatMap((database) => database.tables);
  return [...tables, ...(catalog.dropped ?? [])]
    .flatMap(({ root }) => subtreePages(pages, root))
    .sort((a, b) => a - b);
}

function subtreePages(pages: ReadonlyMap<PageNo, Page>, no: PageNo): readonly PageNo[] {
  const body = pages.get(no)?.body;
  const children = body?.kind === 'branch' ? body.children : [];
  return [no, ...children.flatMap(({ page }) => subtreePages(pages, page))];
}

describe('dropping or truncating a table', () => {
  it('frees its pages for reuse', () => {
    const harness = new DatabaseHarness().open(1);
    const before = allocatedPages(harness);
    for (let i = 0; i < 6; i++) {
      harness.runOk(1, create('t'));
      harness.runOk(1, fill('t', 0, 60));
      harness.runOk(1, drop('t'));
      harness.purgeAll();
      expect(allocatedPages(harness)).toEqual(before);
    }
    expect(catalogBodyOf(harness.rebuildPage(CATALOG_PAGE)).dropped).toEqual([]);
  });

  it('waits for transactions that changed its rows, and fails an UPDATE queued behind the DROP', () => {
    const harness = new DatabaseHarness().open(1, 2, 3);
    harness.runOk(1, begin);
    harness.runOk(1, update(1000, 'x'));
    expect(harness.run(2, drop('orders')).kind).toBe('wait');
    expect(harness.run(3, update(1000, 'y')).kind).toBe('wait');
    harness.runOk(1, commit);
    expect(harness.runnableSessions()).toEqual([2]);
    expect(describeProgress(harness.run(2))).toContain('Table orders dropped.');
    expect(harness.runnableSessions()).toEqual([3]);
    expect(describeProgress(harness.run(3))).toContain(
      'Table orders was dropped while this statement was in progress',
    );
    expect(harness.runFailing(3, select())).toContain('Table orders does not exist');
    expect(harness.db.locks).toBeNull();
  });

  it.each<[what: string, statement: Statement]>([
    ['a locking SELECT', { ...allOf('orders'), lock: 'update' }],
    ['a DELETE with LIMIT', { kind: 'delete', table: tableName('orders'), where: [], limit: 1 }],
  ])('fails %s that is queued behind the DROP', (_, statement) => {
    const harness = new DatabaseHarness().open(1, 2, 3);
    harness.runOk(1, begin);
    harness.runOk(1, update(1000, 'x'));
    expect(harness.run(2, drop('orders')).kind).toBe('wait');
    expect(harness.run(3, statement).kind).toBe('wait');
    harness.runOk(1, commit);
    expect(describeProgress(harness.run(2))).toContain('Table orders dropped.');
    expect(describeProgress(harness.run(3))).toContain(
      'was dropped while this statement was in progress',
    );
    expect(harness.db.locks).toBeNull();
  });

  it('lets a SELECT that is already running finish', () => {
    const harness = new DatabaseHarness({ cache: 16 }).open(1, 2);
    harness.set(submitStatement(harness.db, 1, select()));
    while (harness.step(1).kind !== 'miss' || harness.misses < 5);
    harness.runOk(2, drop('orders'));
    harness.runOk(2, create('other'));
    harness.runOk(2, fill('other', 0, 60));
    harness.purgeAll();
    const progress = harness.run(1);
    expect(progress.kind === 'done' && progress.result).toMatchObject({ rows: { length: 120 } });
    harness.purgeAll();
    expect(catalogBodyOf(harness.rebuildPage(CATALOG_PAGE)).dropped).toEqual([]);
  });

  it.each<[string, readonly Statement[]]>([
    ['truncated', [truncate('orders')]],
    ['recreated', [drop('orders'), create('orders')]],
  ])(
    'gives an older read view an error, not an empty result, when the table was %s',
    (_, changes) => {
      const harness = new DatabaseHarness().open(1, 2);
      harness.runOk(1, begin);
      harness.runOk(1, select());
      for (const change of changes) harness.runOk(2, change);
      expect(harness.runFailing(1, countOf('orders'))).toContain(
        'was created, altered or truncated after',
      );
      harness.runOk(1, commit);
      expect(harness.runOk(1, countOf('orders'))).toMatchObject({ rows: [[0]] });
    },
  );

  it('implicitly commits the open transaction, as CREATE does', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, begin);
    harness.runOk(1, insert([5, 'x']));
    harness.runOk(1, truncate('orders'));
    harness.runOk(1, rollback);
    expect(harness.sessionOf(1).txn).toBeNull();
    expect(harness.runOk(1, countOf('orders'))).toMatchObject({ rows: [[0]] });
  });
});

const NAMES = ['a', 'b', 'c'] as const;
const name = fc.constantFrom(...NAMES);
type Operation = Statement | 'purge' | 'crash';
const operation: fc.Arbitrary<Operation> = fc.oneof(
  { weight: 3, arbitrary: name.map(create) },
  {
    weight: 4,
    arbitrary: fc
      .tuple(name, fc.nat(50), fc.integer({ min: 1, max: 40 }))
      .map(([table, from, count]) => fill(table, from, count)),
  },
  { weight: 2, arbitrary: name.map((each) => drop(each)) },
  { weight: 1, arbitrary: name.map(truncate) },
  { weight: 4, arbitrary: fc.constant('purge' as const) },
  { weight: 1, arbitrary: fc.constant('crash' as const) },
);

it('every page is free or belongs to exactly one tree after any sequence of DDL, purges and crashes', {
  timeout: 60_000,
}, async () => {
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 40, size: 'max' }), (operations) => {
      const harness = new DatabaseHarness({ groups: 3, frozen: false }).open(1);
      const rows = runOperations(harness, operations);
      expect(pagesInTrees(harness)).toEqual(allocatedPages(harness));
      for (const [table, keys] of rows)
        expect(harness.runOk(1, countOf(table))).toMatchObject({ rows: [[keys.size]] });
      harness.purgeAll();
      expect(pagesInTrees(harness)).toEqual(allocatedPages(harness));
      expect(catalogBodyOf(harness.rebuildPage(CATALOG_PAGE)).dropped ?? []).toEqual([]);
    }),
    { numRuns: 60 },
  );
});

/** Runs the operations and returns the keys that each table should then contain. */
function runOperations(
  harness: DatabaseHarness,
  operations: readonly Operation[],
): ReadonlyMap<string, ReadonlySet<number>> {
  const rows = new Map<string, Set<number>>();
  for (const each of operations) {
    if (each === 'purge') {
      // The purge records are not made durable, so a following crash can lose them.
      harness.purge();
      continue;
    }
    if (each === 'crash') {
      harness.crash();
      harness.open(1);
    } else if (harness.run(1, each).kind === 'done') applyToModel(rows, each);
    harness.makeDurable();
  }
  return rows;
}

/** Applies a successful statement to the expected keys of each table. */
function applyToModel(tables: Map<string, Set<number>>, statement: Statement): void {
  if (statement.kind === 'create-table' && !tables.has(statement.name.table))
    tables.set(statement.name.table, new Set());
  if (statement.kind === 'insert')
    for (const [id] of statement.rows) tables.get(statement.table.table)?.add(Number(id));
  if (statement.kind === 'truncate-table') tables.get(statement.name.table)?.clear();
  if (statement.kind === 'drop-table')
    for (const { table } of statement.names) tables.delete(table);
}
