import { describe, expect, it } from 'vitest';
import { advanceStatement } from './advance.ts';
import { begin, DatabaseHarness, insert, rollback, select } from './database-harness.testkit.ts';
import { groupOf } from './pages/layout.ts';
import type { Statement } from './statements/statement.ts';
import { DEFAULT_VOLUME, type VolumeSpec } from './volume.ts';
import { onVolumeGrown } from './writes/page-allocator.ts';

/**
 * Inserts ascending keys starting at `from` until a statement waits or fails. Returns the number of
 * rows inserted.
 */
function fillUp(harness: DatabaseHarness, from: number): number {
  for (let n = 0; n < 5_000; n++) {
    if (n % 20 === 0) harness.purgeAll();
    const progress = harness.run(1, insert([from + n]));
    if (progress.kind !== 'done') return n;
    harness.makeDurable();
  }
  throw new Error('never full');
}

describe('a full volume that may grow', () => {
  it('blocks the statement until a protection group is added', () => {
    const harness = new DatabaseHarness({ groups: 3, maxGroups: 4 }).open(1);
    const rows = fillUp(harness, 10_000);
    expect(harness.sessionOf(1).waiting?.wait).toEqual({ reason: 'volume-growth', groups: 3 });
    expect(harness.runnableSessions()).toEqual([]);
    expect(advanceStatement(harness.db, 1, { vdl: harness.vdl })).toMatchObject({ kind: 'wait' });
    harness.grow();
    expect(harness.runnableSessions()).toEqual([1]);
    expect(harness.run(1)).toMatchObject({ kind: 'done' });
    expect(harness.runOk(1, select(10_000, 10_000 + rows))).toMatchObject({
      rows: { length: rows + 1 },
    });
    expect(harness.log.some(({ page }) => groupOf(harness.db.layout, page) === 3)).toBe(true);
  });

  it('fails only at the group limit, and names the limit in the error', () => {
    const harness = new DatabaseHarness({ groups: 3, maxGroups: 4 }).open(1);
    fillUp(harness, 10_000);
    harness.grow();
    harness.run(1);
    fillUp(harness, 50_000);
    expect(harness.sessionOf(1).waiting).toBeNull();
    expect(harness.runFailing(1, insert([9_999_999], [0]))).toContain(
      'limit of 4 protection groups',
    );
  });

  it('keeps every page in its original group', () => {
    const harness = new DatabaseHarness({ groups: 3, maxGroups: 9 }).open(1);
    const before = [0, 15, 16, 31].map((page) => groupOf(harness.db.layout, page));
    harness.set(onVolumeGrown(harness.db, 9));
    expect([0, 15, 16, 31].map((page) => groupOf(harness.db.layout, page))).toEqual(before);
    expect(groupOf(harness.db.layout, 143)).toBe(8);
    expect(onVolumeGrown(harness.db, 5)).toBe(harness.db);
  });

  it('recovers the undo in an added group after a crash', () => {
    const harness = new DatabaseHarness({ groups: 3, maxGroups: 5, cache: 60 }).open(1);
    const rows = fillUp(harness, 10_000);
    harness.grow();
    harness.run(1);
    harness.makeDurable();
    fillUp(harness, 20_000);
    harness.grow();
    harness.run(1);
    harness.makeDurable();
    const before = harness.runOk(1, select(0, 99_999));
    harness.runOk(1, begin);
    harness.runOk(1, insert([30_000], [10_000 + rows + 1]));
    const rollbackSessions = harness.crash();
    expect(rollbackSessions).toHaveLength(1);
    for (const id of rollbackSessions) harness.run(id);
    harness.makeDurable();
    harness.open(1);
    expect(harness.runOk(1, select(0, 99_999))).toEqual(before);
    harness.runOk(1, insert([30_000]));
  });

  it('lets a blocked CREATE TABLE finish once a group is added', () => {
    const harness = new DatabaseHarness({ groups: 3, maxGroups: 4 }).open(1);
    fillUp(harness, 10_000);
    harness.close(1);
    while (harness.isBusy(1)) harness.step(1);
    harness.makeDurable();
    harness.open(2);
    expect(harness.run(2, createTable)).toMatchObject({ kind: 'wait', reason: 'volume-growth' });
    harness.grow();
    expect(harness.run(2)).toMatchObject({ kind: 'done' });
  });

  it('rolls back a transaction whose last statement could not allocate a page', () => {
    const harness = new DatabaseHarness({ groups: 3 }).open(1);
    fillUp(harness, 10_000);
    harness.runOk(1, begin);
    const before = harness.runOk(1, select(0, 99_999));
    for (let key = 0; key < 100; key++) if (harness.run(1, insert([key])).kind === 'failed') break;
    harness.runOk(1, rollback);
    expect(harness.runOk(1, select(0, 99_999))).toEqual(before);
  });
});

const createTable: Statement = {
  kind: 'create-table',
  name: { database: null, table: 'late' },
  columns: [{ name: 'id', type: { kind: 'int' }, notNull: true }],
  primaryKey: 'id',
  ifMissing: false,
};

const DATABASE_NAMES = ['shop', 'blog', 'bank'];

/** Three databases, each with the default table. */
const THREE_DATABASES: VolumeSpec = {
  databases: DATABASE_NAMES.map((name) => ({
    name,
    tables: (DEFAULT_VOLUME.databases[0]?.tables ?? []).map(({ create }) => ({ create, rows: [] })),
  })),
};

const insertInto = (database: string, id: number): Statement => ({
  kind: 'insert',
  table: { database, table: 'orders' },
  columns: null,
  rows: [[id, null]],
  onDuplicate: [],
});

/** Runs a statement, and grows the volume if the statement waits for space. */
function runAndGrowIfNeeded(harness: DatabaseHarness, statement: Statement): void {
  if (harness.run(1, statement).kind === 'wait') {
    harness.grow();
    harness.run(1);
  }
  harness.makeDurable();
}

describe('several databases', () => {
  it('share the pages of each protection group, including added groups', () => {
    const harness = new DatabaseHarness({
      groups: 1,
      maxGroups: 3,
      volume: THREE_DATABASES,
      cache: 60,
    }).open(1);
    for (let n = 0; n < 60; n++) {
      for (const database of DATABASE_NAMES) runAndGrowIfNeeded(harness, insertInto(database, n));
      harness.purgeAll();
    }
    expect(harness.db.layout.groups).toBeGreaterThan(1);
    const owners = DATABASE_NAMES.map((name) => harness.leavesOf(name));
    for (const group of [0, 1]) {
      const present = owners.filter((leaves) =>
        leaves.some(({ no }) => groupOf(harness.db.layout, no) === group),
      );
      expect(present).toHaveLength(3);
    }
  });
});
