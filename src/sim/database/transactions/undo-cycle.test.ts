import { expect, it } from 'vitest';
import type { Row } from '../ids.ts';
import { EMPTY_UNDO_BODY, type Page, type UndoEntry } from '../pages/page.ts';
import { EMPTY_COMMIT_HISTORY, withActiveTxn } from '../reads/commit-history.ts';
import { visibleVersion } from '../reads/read-view.ts';
import { rememberTable } from '../statements/stored-types.ts';
import type { Table } from '../statements/table.ts';

const PRICES: Table = {
  name: 'prices',
  root: 9,
  key: 0,
  columns: [
    {
      name: 'k',
      type: { kind: 'decimal', digits: 6, scale: 2 },
      nullable: false,
      default: null,
      required: true,
    },
  ],
};

it('reports a circular or purged undo chain as corruption', () => {
  const values = rememberTable([7], PRICES);
  const row: Row = { key: 7, values, txn: 5, undo: { page: 2, slot: 0 }, deleted: false };
  const entry: UndoEntry = {
    ...{ txn: 5, root: 9, key: 7, deletes: false, nth: 0, previous: null, home: 2 },
    before: row,
  };
  const page: Page = { no: 2, lsn: 1, body: { ...EMPTY_UNDO_BODY, entries: [entry] } };
  const view = { lsn: 1, ownTxn: null, history: withActiveTxn(EMPTY_COMMIT_HISTORY, 5) };
  expect(visibleVersion(view, row, () => page)).toEqual({
    kind: 'corruption',
    problem: 'The undo records of row 0.07 form a cycle.',
  });
  expect(visibleVersion(view, row, () => ({ ...page, body: EMPTY_UNDO_BODY }))).toMatchObject({
    problem: expect.stringContaining('The old version of row 0.07 has been purged'),
  });
});
