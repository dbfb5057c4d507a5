import { describe, expect, it } from 'vitest';
import {
  begin,
  commit,
  DatabaseHarness,
  remove,
  rollback,
  select,
  update,
} from '../database-harness.testkit.ts';
import { applyDelta, type PageDelta } from '../pages/delta.ts';
import { emptyPage, type Page, type UndoEntry, undoBodyOf } from '../pages/page.ts';
import { nextUndoSlot, undoChainPages, undoEntryAt } from '../pages/undo-chain.ts';
import { MAX_UNDO_ENTRIES, UNDO_LIMIT_ERROR } from './undo-space.ts';

const createHarness = (undoLimit = MAX_UNDO_ENTRIES): DatabaseHarness =>
  new DatabaseHarness({ undoLimit }).open(1, 2);

function updateRow(harness: DatabaseHarness, times: number): void {
  for (let i = 0; i < times; i++) harness.runOk(1, update(1000, `v${i}`));
}

/** Opens a read view in session 2 and returns the rows visible in it. */
function openReadView(harness: DatabaseHarness) {
  harness.runOk(2, begin);
  return harness.runOk(2, select());
}

const keysInLeaves = (harness: DatabaseHarness) =>
  harness.leaves().flatMap(({ body }) => (body.kind === 'leaf' ? body.rows.map((r) => r.key) : []));

describe('undo that is allowed to grow', () => {
  it('keeps every version for an open read view, and is purged when the view ends', () => {
    const harness = createHarness();
    const snapshot = openReadView(harness);
    updateRow(harness, 150);
    harness.runOk(1, remove(1010));
    updateRow(harness, 350);
    harness.purgeAll();
    expect(harness.db.undoOverflow).toBe(13 * 32);
    expect(harness.runOk(2, select())).toEqual(snapshot);
    expect(keysInLeaves(harness)).toContain(1010);
    harness.runOk(2, commit);
    harness.purgeAll();
    expect(harness.db.undoOverflow).toBe(0);
    expect(harness.db.fullUndo).toEqual([]);
    expect(keysInLeaves(harness)).not.toContain(1010);
  });

  it('is purged only as far as the oldest read view allows', () => {
    const harness = createHarness().open(3);
    openReadView(harness);
    updateRow(harness, 320);
    harness.runOk(3, begin);
    const snapshot = harness.runOk(3, select());
    updateRow(harness, 320);
    harness.runOk(2, commit);
    harness.purgeAll();
    expect(harness.db.undoOverflow).toBe(320 - 32);
    expect(harness.runOk(3, select())).toEqual(snapshot);
  });

  it('lets a large transaction roll back', () => {
    const harness = createHarness();
    const before = harness.runOk(2, select());
    harness.runOk(1, begin);
    updateRow(harness, 300);
    harness.runOk(1, rollback);
    harness.purgeAll();
    expect(harness.runOk(2, select())).toEqual(before);
    expect(harness.db.undoOverflow).toBe(0);
  });

  it('is recovered after a crash: only the open transaction is rolled back', () => {
    const harness = createHarness();
    openReadView(harness);
    updateRow(harness, 200);
    // This transaction's first undo entry and its end mark land on different pages of one chain.
    harness.runOk(1, begin);
    updateRow(harness, 70);
    harness.runOk(1, commit);
    const committed = harness.runOk(1, select());
    harness.runOk(1, begin);
    updateRow(harness, 100);
    const { undoOverflow } = harness.db;
    const sessions = harness.crash();
    expect(sessions).toEqual([-1]);
    expect(harness.db.undoOverflow).toBe(undoOverflow);
    expect(harness.run(-1).kind).toBe('done');
    harness.makeDurable();
    harness.purgeAll();
    expect(harness.open(1).runOk(1, select())).toEqual(committed);
    expect(harness.db.undoOverflow).toBe(0);
  });

  it('fails writes at its limit until purge has freed space, and loses no version', () => {
    const harness = createHarness(64);
    const snapshot = openReadView(harness);
    updateRow(harness, 3 * 32 + 64);
    expect(harness.runFailing(1, update(1000, 'more'))).toBe(UNDO_LIMIT_ERROR);
    expect(harness.runOk(2, select())).toEqual(snapshot);
    harness.runOk(2, commit);
    harness.purgeAll();
    expect(harness.runOk(1, update(1000, 'more'))).toMatchObject({ changed: 1 });
  });
});

it('an undo chain finds every slot that is not purged, across chunks', () => {
  const entry = (key: number): UndoEntry => ({
    ...{ txn: 1, root: 5, key, before: null, deletes: false },
    ...{ nth: key, previous: null, home: 1 },
  });
  let page: Page = emptyPage(1);
  const apply = (delta: PageDelta): void => {
    page = applyDelta(page, 1, page.lsn + 1, delta);
  };
  // Start a new page after every two entries.
  for (let slot = 0; slot < 800; slot++)
    apply({
      kind: 'append-undo',
      entry: entry(slot),
      ...(slot > 0 && slot % 2 === 0 && { newPage: true }),
    });
  const slots = Array.from({ length: 801 }, (_, slot) => slot);
  for (let purged = 0; purged < 800; purged += 2) {
    const body = undoBodyOf(page);
    const expected = slots.map((slot) => (slot >= purged && slot < 800 ? slot : undefined));
    expect(slots.map((slot) => undoEntryAt(body, slot)?.key).join()).toBe(expected.join());
    expect(undoChainPages(body).every((each) => each.entries[0]?.key === each.firstSlot)).toBe(
      true,
    );
    apply({ kind: 'reset-undo' });
  }
  expect(nextUndoSlot(undoBodyOf(page))).toBe(0);
});
