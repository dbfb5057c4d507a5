import { describe, expect, it } from 'vitest';
import { DatabaseHarness, insert, remove } from '../database-harness.testkit.ts';
import type { Page } from '../pages/page.ts';
import type { WhereCondition } from '../statements/select.ts';
import { parseExplainRows, type VisitedPage } from './explain.ts';

const at = (is: '=' | '>=' | '<', value: number): WhereCondition => ({ column: 'id', is, value });

function asked(
  world: DatabaseHarness,
  ...where: readonly WhereCondition[]
): readonly VisitedPage[] {
  const table = { database: null, table: 'orders' };
  const answer = world.runOk(1, { kind: 'explain', of: { kind: 'delete', table, where } });
  return parseExplainRows(answer.kind === 'rows' ? answer.rows : []);
}

const rowsOf = ({ body }: Page) => (body.kind === 'leaf' ? body.rows : []);
const pageWith = (world: DatabaseHarness, key: number): number | undefined =>
  world.leaves().find((leaf) => rowsOf(leaf).some((row) => row.key === key))?.no;

describe('EXPLAIN', () => {
  it('leads down the tree to the page that has the row, and says who wrote it last', () => {
    const world = new DatabaseHarness().open(1);
    world.runOk(1, insert([1001, 'a pen']));
    const way = asked(world, at('=', 1001));
    expect(way.slice(0, -1).map(({ kind }) => kind)).toContain('branch');
    expect(way.at(-1)).toEqual({
      page: pageWith(world, 1001),
      kind: 'leaf',
      rows: 1,
      transaction: world.db.nextTxn - 1,
      readFrom: 'cache',
    });
  });

  it('fetches the pages it lacks, and says which', () => {
    const world = new DatabaseHarness().open(1);
    expect(asked(world, at('=', 1010)).every(({ readFrom }) => readFrom === 'storage')).toBe(true);
    expect(asked(world, at('=', 1010)).every(({ readFrom }) => readFrom === 'cache')).toBe(true);
  });

  it('names the page where a row would be that is not there', () => {
    const world = new DatabaseHarness().open(1);
    world.runOk(1, insert([1001, 'a pen']));
    const page = pageWith(world, 1001);
    world.runOk(1, remove(1001));
    const gone = { page, kind: 'leaf', rows: 0, transaction: null };
    expect(asked(world, at('=', 1001)).at(-1)).toMatchObject(gone);
  });

  it('names each page of a range once, in the order of the keys, through a cache that is too small', () => {
    const world = new DatabaseHarness({ cache: 16 }).open(1);
    const leaves = world.leaves();
    const all = asked(world);
    expect(all.filter(({ kind }) => kind === 'leaf').map(({ page }) => page)).toEqual(
      leaves.map(({ no }) => no),
    );
    expect(new Set(all.map(({ page }) => page)).size).toBe(all.length);
    const counted = all.reduce((sum, { rows }) => sum + (rows ?? 0), 0);
    expect(counted).toBe(leaves.flatMap(rowsOf).length);
    const some = asked(world, at('>=', 1010), at('<', 1200)).filter(({ kind }) => kind === 'leaf');
    expect(some.length).toBeLessThan(leaves.length);
  });

  it('goes to each key of a list, and names a page once that has several', () => {
    const world = new DatabaseHarness().open(1);
    const [first, , third] = world.leaves();
    const keys = [...rowsOf(first!).slice(0, 2), ...rowsOf(third!).slice(0, 1)].map(
      ({ key }) => key,
    );
    const any = keys.map((key): readonly WhereCondition[] => [at('=', Number(key))]);
    const way = asked(world, { is: 'any', of: any }).filter(({ kind }) => kind === 'leaf');
    expect(way).toMatchObject([
      { page: first!.no, rows: 2 },
      { page: third!.no, rows: 1 },
    ]);
  });

  it('is refused for what is not there', () => {
    const world = new DatabaseHarness().open(1);
    const of = { kind: 'delete', table: { database: null, table: 'parcels' }, where: [] } as const;
    expect(world.runFailing(1, { kind: 'explain', of })).toContain('Table parcels does not exist');
  });
});
