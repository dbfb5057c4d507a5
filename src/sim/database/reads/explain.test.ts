import { describe, expect, it } from 'vitest';
import { DatabaseHarness, insert, remove } from '../database-harness.testkit.ts';
import type { Page } from '../pages/page.ts';
import type { WhereCondition } from '../statements/select.ts';
import type { VisitedPage } from './explain.ts';
import { parseExplainRows } from './parse-explain.ts';

const whereId = (is: '=' | '>=' | '<', value: number): WhereCondition => ({
  column: 'id',
  is,
  value,
});

function explain(
  harness: DatabaseHarness,
  ...where: readonly WhereCondition[]
): readonly VisitedPage[] {
  const table = { database: null, table: 'orders' };
  const result = harness.runOk(1, { kind: 'explain', of: { kind: 'delete', table, where } });
  return parseExplainRows(result.kind === 'rows' ? result.rows : []);
}

const rowsOf = ({ body }: Page) => (body.kind === 'leaf' ? body.rows : []);
const leafPageOf = (harness: DatabaseHarness, key: number): number | undefined =>
  harness.leaves().find((leaf) => rowsOf(leaf).some((row) => row.key === key))?.no;

describe('EXPLAIN', () => {
  it("lists the path from the root to the row's leaf, and the last transaction that wrote the row", () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, insert([1001, 'a pen']));
    const path = explain(harness, whereId('=', 1001));
    expect(path.slice(0, -1).map(({ kind }) => kind)).toContain('branch');
    expect(path.at(-1)).toEqual({
      page: leafPageOf(harness, 1001),
      kind: 'leaf',
      rows: 1,
      transaction: harness.db.nextTxn - 1,
      readFrom: 'cache',
    });
  });

  it('fetches uncached pages and reports them as read from storage', () => {
    const harness = new DatabaseHarness().open(1);
    expect(
      explain(harness, whereId('=', 1010)).every(({ readFrom }) => readFrom === 'storage'),
    ).toBe(true);
    expect(explain(harness, whereId('=', 1010)).every(({ readFrom }) => readFrom === 'cache')).toBe(
      true,
    );
  });

  it('lists the leaf that would hold a missing row', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, insert([1001, 'a pen']));
    const page = leafPageOf(harness, 1001);
    harness.runOk(1, remove(1001));
    const expected = { page, kind: 'leaf', rows: 0, transaction: null };
    expect(explain(harness, whereId('=', 1001)).at(-1)).toMatchObject(expected);
  });

  it('lists each page of a range once, in key order, even if the cache is too small', () => {
    const harness = new DatabaseHarness({ cache: 16 }).open(1);
    const leaves = harness.leaves();
    const all = explain(harness);
    expect(all.filter(({ kind }) => kind === 'leaf').map(({ page }) => page)).toEqual(
      leaves.map(({ no }) => no),
    );
    expect(new Set(all.map(({ page }) => page)).size).toBe(all.length);
    const rowCount = all.reduce((sum, { rows }) => sum + (rows ?? 0), 0);
    expect(rowCount).toBe(leaves.flatMap(rowsOf).length);
    const rangeLeaves = explain(harness, whereId('>=', 1010), whereId('<', 1200)).filter(
      ({ kind }) => kind === 'leaf',
    );
    expect(rangeLeaves.length).toBeLessThan(leaves.length);
  });

  it('visits each key of a list, and lists a leaf with several of the keys only once', () => {
    const harness = new DatabaseHarness().open(1);
    const [first, , third] = harness.leaves();
    const keys = [...rowsOf(first!).slice(0, 2), ...rowsOf(third!).slice(0, 1)].map(
      ({ key }) => key,
    );
    const any = keys.map((key): readonly WhereCondition[] => [whereId('=', Number(key))]);
    const path = explain(harness, { is: 'any', of: any }).filter(({ kind }) => kind === 'leaf');
    expect(path).toMatchObject([
      { page: first!.no, rows: 2 },
      { page: third!.no, rows: 1 },
    ]);
  });

  it('fails for a table that does not exist', () => {
    const harness = new DatabaseHarness().open(1);
    const of = { kind: 'delete', table: { database: null, table: 'parcels' }, where: [] } as const;
    expect(harness.runFailing(1, { kind: 'explain', of })).toContain(
      'Table parcels does not exist',
    );
  });
});
