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

const growing = (undoLimit = MAX_UNDO_ENTRIES): DatabaseHarness =>
  new DatabaseHarness({ undoLimit }).open(1, 2);

function updateRow(world: DatabaseHarness, times: number): void {
  for (let i = 0; i < times; i++) world.runOk(1, update(1000, `v${i}`));
}

/** Opens a read view in session 2 and returns what it sees. */
function openReadView(world: DatabaseHarness) {
  world.runOk(2, begin);
  return world.runOk(2, select());
}

const keysInLeaves = (world: DatabaseHarness) =>
  world.leaves().flatMap(({ body }) => (body.kind === 'leaf' ? body.rows.map((r) => r.key) : []));

describe('undo that is allowed to grow', () => {
  it('keeps every version for an open read view, and is purged when the view ends', () => {
    const world = growing();
    const snapshot = openReadView(world);
    updateRow(world, 150);
    world.runOk(1, remove(1010));
    updateRow(world, 350);
    world.purgeAll();
    expect(world.db.undoOverflow).toBe(13 * 32);
    expect(world.runOk(2, select())).toEqual(snapshot);
    expect(keysInLeaves(world)).toContain(1010);
    world.runOk(2, commit);
    world.purgeAll();
    expect(world.db.undoOverflow).toBe(0);
    expect(world.db.fullUndo).toEqual([]);
    expect(keysInLeaves(world)).not.toContain(1010);
  });

  it('is purged only as far as the oldest read view allows', () => {
    const world = growing().open(3);
    openReadView(world);
    updateRow(world, 320);
    world.runOk(3, begin);
    const snapshot = world.runOk(3, select());
    updateRow(world, 320);
    world.runOk(2, commit);
    world.purgeAll();
    expect(world.db.undoOverflow).toBe(320 - 32);
    expect(world.runOk(3, select())).toEqual(snapshot);
  });

  it('lets a large transaction roll back', () => {
    const world = growing();
    const before = world.runOk(2, select());
    world.runOk(1, begin);
    updateRow(world, 300);
    world.runOk(1, rollback);
    world.purgeAll();
    expect(world.runOk(2, select())).toEqual(before);
    expect(world.db.undoOverflow).toBe(0);
  });

  it('is recovered after a crash: only the open transaction is rolled back', () => {
    const world = growing();
    openReadView(world);
    updateRow(world, 200);
    // Its first entry and its end mark are on different pages of one chain.
    world.runOk(1, begin);
    updateRow(world, 70);
    world.runOk(1, commit);
    const committed = world.runOk(1, select());
    world.runOk(1, begin);
    updateRow(world, 100);
    const { undoOverflow } = world.db;
    const sessions = world.crash();
    expect(sessions).toEqual([-1]);
    expect(world.db.undoOverflow).toBe(undoOverflow);
    expect(world.run(-1).kind).toBe('done');
    world.makeDurable();
    world.purgeAll();
    expect(world.open(1).runOk(1, select())).toEqual(committed);
    expect(world.db.undoOverflow).toBe(0);
  });

  it('fails writes at its limit until purge has freed space, and loses no version', () => {
    const world = growing(64);
    const snapshot = openReadView(world);
    updateRow(world, 3 * 32 + 64);
    expect(world.runFailing(1, update(1000, 'more'))).toBe(UNDO_LIMIT_ERROR);
    expect(world.runOk(2, select())).toEqual(snapshot);
    world.runOk(2, commit);
    world.purgeAll();
    expect(world.runOk(1, update(1000, 'more'))).toMatchObject({ changed: 1 });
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
  // Two entries per page.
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
