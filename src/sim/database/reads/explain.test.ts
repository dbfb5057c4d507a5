import { describe, expect, it } from 'vitest';
import { DatabaseHarness, insert, remove } from '../database-harness.testkit.ts';
import type { Page } from '../pages/page.ts';
import type { WhereCondition } from '../statements/select.ts';
import { parseExplainRows, type VisitedPage } from './explain.ts';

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
  it('leads down the tree to the page that has the row, and says who wrote it last', () => {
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

  it('fetches the pages it lacks, and says which', () => {
    const harness = new DatabaseHarness().open(1);
    expect(
      explain(harness, whereId('=', 1010)).every(({ readFrom }) => readFrom === 'storage'),
    ).toBe(true);
    expect(explain(harness, whereId('=', 1010)).every(({ readFrom }) => readFrom === 'cache')).toBe(
      true,
    );
  });

  it('names the page where a row would be that is not there', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, insert([1001, 'a pen']));
    const page = leafPageOf(harness, 1001);
    harness.runOk(1, remove(1001));
    const expected = { page, kind: 'leaf', rows: 0, transaction: null };
    expect(explain(harness, whereId('=', 1001)).at(-1)).toMatchObject(expected);
  });

  it('names each page of a range once, in the order of the keys, through a cache that is too small', () => {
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

  it('goes to each key of a list, and names a page once that has several', () => {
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

  it('is refused for what is not there', () => {
    const harness = new DatabaseHarness().open(1);
    const of = { kind: 'delete', table: { database: null, table: 'parcels' }, where: [] } as const;
    expect(harness.runFailing(1, { kind: 'explain', of })).toContain(
      'Table parcels does not exist',
    );
  });
});
