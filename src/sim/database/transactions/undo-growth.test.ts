import { describe, expect, it } from 'vitest';
import { applyDelta, type Delta } from '../pages/delta.ts';
import { freePage, type Page, type UndoEntry, undoOf } from '../pages/page.ts';
import { chainPages, entryAt, nextSlot } from '../pages/undo-chain.ts';
import { begin, commit, remove, rollback, select, update, World } from '../world.testkit.ts';
import { UNDO_LIMIT, UNDO_LIMIT_REACHED } from './undo-space.ts';

const growing = (undoLimit = UNDO_LIMIT): World => new World({ undoLimit }).open(1, 2);

function updateRow(world: World, times: number): void {
  for (let i = 0; i < times; i++) world.ok(1, update(1000, `v${i}`));
}

/** Opens a read view in session 2 and returns what it sees. */
function openReadView(world: World) {
  world.ok(2, begin);
  return world.ok(2, select());
}

const keysInLeaves = (world: World) =>
  world.leaves().flatMap(({ body }) => (body.kind === 'leaf' ? body.rows.map((r) => r.key) : []));

describe('undo that is allowed to grow', () => {
  it('keeps every version for an open read view, and is purged when the view ends', () => {
    const world = growing();
    const snapshot = openReadView(world);
    updateRow(world, 150);
    world.ok(1, remove(1010));
    updateRow(world, 350);
    world.purgeAll();
    expect(world.db.undoOverflow).toBe(13 * 32);
    expect(world.ok(2, select())).toEqual(snapshot);
    expect(keysInLeaves(world)).toContain(1010);
    world.ok(2, commit);
    world.purgeAll();
    expect(world.db.undoOverflow).toBe(0);
    expect(world.db.fullUndo).toEqual([]);
    expect(keysInLeaves(world)).not.toContain(1010);
  });

  it('is purged only as far as the oldest read view allows', () => {
    const world = growing().open(3);
    openReadView(world);
    updateRow(world, 320);
    world.ok(3, begin);
    const snapshot = world.ok(3, select());
    updateRow(world, 320);
    world.ok(2, commit);
    world.purgeAll();
    expect(world.db.undoOverflow).toBe(320 - 32);
    expect(world.ok(3, select())).toEqual(snapshot);
  });

  it('lets a large transaction roll back', () => {
    const world = growing();
    const before = world.ok(2, select());
    world.ok(1, begin);
    updateRow(world, 300);
    world.ok(1, rollback);
    world.purgeAll();
    expect(world.ok(2, select())).toEqual(before);
    expect(world.db.undoOverflow).toBe(0);
  });

  it('is recovered after a crash: only the open transaction is rolled back', () => {
    const world = growing();
    openReadView(world);
    updateRow(world, 200);
    // Its first entry and its end mark are on different pages of one chain.
    world.ok(1, begin);
    updateRow(world, 70);
    world.ok(1, commit);
    const committed = world.ok(1, select());
    world.ok(1, begin);
    updateRow(world, 100);
    const { undoOverflow } = world.db;
    const sessions = world.crash();
    expect(sessions).toEqual([-1]);
    expect(world.db.undoOverflow).toBe(undoOverflow);
    expect(world.run(-1).kind).toBe('done');
    world.settle();
    world.purgeAll();
    expect(world.open(1).ok(1, select())).toEqual(committed);
    expect(world.db.undoOverflow).toBe(0);
  });

  it('fails writes at its limit until purge has freed space, and loses no version', () => {
    const world = growing(64);
    const snapshot = openReadView(world);
    updateRow(world, 3 * 32 + 64);
    expect(world.refused(1, update(1000, 'more'))).toBe(UNDO_LIMIT_REACHED);
    expect(world.ok(2, select())).toEqual(snapshot);
    world.ok(2, commit);
    world.purgeAll();
    expect(world.ok(1, update(1000, 'more'))).toMatchObject({ changed: 1 });
  });
});

it('an undo chain finds every slot that is not purged, across chunks', () => {
  const entry = (key: number): UndoEntry => ({
    ...{ txn: 1, root: 5, key, before: null, deletes: false },
    ...{ nth: key, previous: null, home: 1 },
  });
  let page: Page = freePage(1);
  const apply = (delta: Delta): void => {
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
    const body = undoOf(page);
    const expected = slots.map((slot) => (slot >= purged && slot < 800 ? slot : undefined));
    expect(slots.map((slot) => entryAt(body, slot)?.key).join()).toBe(expected.join());
    expect(chainPages(body).every((each) => each.entries[0]?.key === each.firstSlot)).toBe(true);
    apply({ kind: 'reset-undo' });
  }
  expect(nextSlot(undoOf(page))).toBe(0);
});
