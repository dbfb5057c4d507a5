import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Row } from '../ids.ts';
import type { Table } from '../statements/table.ts';
import { applyDelta, type PageDelta } from './delta.ts';
import { deltaBytes, describeDelta } from './describe-delta.ts';
import { EMPTY_UNDO_BODY, emptyPage, type Page, type UndoEntry } from './page.ts';

const row = (key: number, deleted = false): Row => ({
  key,
  values: [key, 'book'],
  txn: 7,
  undo: { page: 1, slot: 0 },
  deleted,
});
const entry: UndoEntry = {
  txn: 7,
  root: 5,
  key: 123,
  before: null,
  deletes: false,
  nth: 0,
  previous: null,
  home: 1,
};
const table: Table = { name: 'orders', columns: [], key: 0, root: 5 };

const deltas: readonly PageDelta[] = [
  { kind: 'format-leaf', rows: [row(1), row(2)] },
  { kind: 'format-branch', level: 1, children: [{ from: null, page: 6 }] },
  { kind: 'put-row', row: row(123) },
  { kind: 'put-row', row: row(123, true) },
  { kind: 'remove-row', key: 123 },
  { kind: 'cut-from', key: 500 },
  { kind: 'add-child', child: { from: 500, page: 22 } },
  { kind: 'format-space', used: 31 },
  { kind: 'use-page', index: 5 },
  { kind: 'append-undo', entry },
  { kind: 'append-undo', entry: { ...entry, before: row(123) } },
  { kind: 'end', txn: 7, outcome: 'committed' },
  { kind: 'end', txn: 7, outcome: 'rolled-back' },
  { kind: 'reset-undo' },
  { kind: 'open-group', group: 2 },
  { kind: 'add-database', name: 'shop' },
  { kind: 'add-table', database: 'shop', table },
];

const applyDeltas = (page: Page | undefined, ...changes: readonly PageDelta[]): Page =>
  changes.reduce<Page>(
    (image, delta, i) => applyDelta(image, 9, 100 + i, delta),
    page ?? emptyPage(9),
  );

describe('a page delta', () => {
  it('has a readable description', () => {
    expect(deltas.map((delta) => describeDelta(delta)).join('\n')).toMatchInlineSnapshot(`
      "new leaf page with 2 rows
      new branch page with 1 child
      row 123 written
      row 123 marked as deleted
      row 123 removed
      page split at key 500
      child page 22 linked at key 500
      new free-space map
      page 5 of the protection group allocated
      undo record for new row 123
      undo record with the old row 123
      transaction 7 committed
      transaction 7 rolled back
      undo page emptied
      protection group 2 added
      database shop created
      table shop.orders created"
    `);
  });

  it('is described in at most 60 characters, even with long names', () => {
    const name = 'n'.repeat(64);
    const long: PageDelta = { kind: 'add-table', database: name, table: { ...table, name } };
    expect(describeDelta(long).length).toBeLessThanOrEqual(60);
  });

  it('takes at least 50 bytes, and more for a larger payload', () => {
    for (const delta of deltas) expect(deltaBytes(delta)).toBeGreaterThanOrEqual(50);
    const wide = { ...row(1), values: [1, 'a long text about a book'] };
    expect(deltaBytes({ kind: 'put-row', row: wide })).toBeGreaterThan(
      deltaBytes({ kind: 'put-row', row: row(1) }),
    );
  });

  it('sets its LSN on the page and on a transaction end mark', () => {
    expect(applyDelta(undefined, 3, 1042, { kind: 'end', txn: 7, outcome: 'committed' })).toEqual({
      no: 3,
      lsn: 1042,
      body: { ...EMPTY_UNDO_BODY, ends: [{ txn: 7, lsn: 1042, outcome: 'committed' }] },
    });
  });

  it('keeps rows sorted by key, with one row per key', () => {
    const page = applyDeltas(
      undefined,
      { kind: 'put-row', row: row(3) },
      { kind: 'put-row', row: row(1) },
      { kind: 'put-row', row: row(2) },
      { kind: 'put-row', row: row(3, true) },
    );
    expect(page.body).toEqual({ kind: 'leaf', rows: [row(1), row(2), row(3, true)] });
  });

  it('removes the keys that a split moved out of a leaf or a branch', () => {
    const children = [
      { from: null, page: 1 },
      { from: 5, page: 2 },
      { from: 9, page: 3 },
    ];
    const leaf = applyDeltas(undefined, { kind: 'format-leaf', rows: [row(1), row(5)] });
    const branch = applyDeltas(undefined, { kind: 'format-branch', level: 1, children });
    const cut: PageDelta = { kind: 'cut-from', key: 5 };
    expect(applyDeltas(leaf, cut).body).toEqual({ kind: 'leaf', rows: [row(1)] });
    expect(applyDeltas(branch, cut).body).toMatchObject({ children: [{ from: null, page: 1 }] });
    const added = applyDeltas(branch, { kind: 'add-child', child: { from: 7, page: 4 } });
    expect(added.body).toMatchObject({ children: [{}, { page: 2 }, { page: 4 }, { page: 3 }] });
  });

  it('applies to any page deterministically and without throwing', async () => {
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...deltas), { maxLength: 30 }), (changes) => {
        expect(applyDeltas(undefined, ...changes)).toEqual(applyDeltas(undefined, ...changes));
      }),
    );
  });
});

it('applying one delta to two pages produces two distinct images', () => {
  const reset: PageDelta = { kind: 'reset-undo' };
  expect([1, 2].map((no) => applyDelta(undefined, no, 100, reset).no)).toEqual([1, 2]);
});
