import { describe, expect, it } from 'vitest';
import { advanceStatement } from './advance.ts';
import { admitToCache } from './apply-mtr.ts';
import { submitStatement } from './database.ts';
import {
  begin,
  commit,
  DatabaseHarness,
  insert,
  remove,
  rollback,
  select,
  update,
} from './database-harness.testkit.ts';
import { CATALOG_PAGE } from './pages/layout.ts';
import { emptyPage, MAX_LEAF_ROWS } from './pages/page.ts';
import {
  cachedPages,
  emptyCache,
  evictToFit,
  findEvictionVictim,
  peekPage,
  putPage,
  touchPages,
} from './pages/page-cache.ts';
import { EMPTY_COMMIT_HISTORY } from './reads/commit-history.ts';
import { advanceRead, startReplicaRead } from './reads/read.ts';
import type { Statement } from './statements/statement.ts';
import { bootstrapVolume, DEFAULT_LAYOUT, DEFAULT_VOLUME } from './volume.ts';

/** The evaluation context for statements that use neither NOW() nor LAST_INSERT_ID(). */
const EVAL_CONTEXT = { atUs: 0, lastId: 0 };

const keysOf = (harness: DatabaseHarness): readonly (readonly unknown[])[] =>
  harness.leaves().map(({ body }) => (body.kind === 'leaf' ? body.rows.map(({ key }) => key) : []));

describe('the default volume', () => {
  const { pages, nextLsn, nextTxn } = bootstrapVolume(DEFAULT_VOLUME);

  it('starts at LSN 1001 with empty undo pages', () => {
    expect(nextLsn).toBe(1001);
    expect(nextTxn).toBeLessThan(1001);
    expect(pages.every(({ lsn }) => lsn === 1000)).toBe(true);
    for (const { body } of pages) {
      if (body.kind === 'undo') expect(body).toEqual({ kind: 'undo', entries: [], ends: [] });
    }
  });

  it('has 120 orders, six per leaf, in four protection groups', () => {
    const leaves = pages.filter(({ body }) => body.kind === 'leaf');
    expect(leaves.map(({ body }) => body.kind === 'leaf' && body.rows.length)).toEqual(
      Array.from({ length: 20 }, () => 6),
    );
    expect(new Set(leaves.map(({ no }) => Math.floor(no / 16)))).toEqual(new Set([0, 1, 2, 3]));
  });

  it.each([DEFAULT_LAYOUT, { groups: 1, pagesPerGroup: 31 }])(
    'matches the volume built from its statements with $groups group(s)',
    (layout) => {
      // Cloning the specification bypasses the cache and the prebuilt pages, so the statements
      // actually run.
      const built = bootstrapVolume(structuredClone(DEFAULT_VOLUME), layout);
      expect(bootstrapVolume(DEFAULT_VOLUME, layout)).toStrictEqual(built);
    },
  );
});

it('a custom volume converts its initial values to the column types', () => {
  const volume = structuredClone(DEFAULT_VOLUME);
  const [table] = volume.databases[0]?.tables ?? [];
  if (table === undefined) throw new Error('the default volume has a table');
  const own = { databases: [{ name: 'shop', tables: [{ ...table, rows: [['1', 5]] }] }] };
  const rows = bootstrapVolume(own).pages.flatMap(({ body }) =>
    body.kind === 'leaf' ? body.rows.map(({ values }) => values) : [],
  );
  expect(rows).toEqual([[1, '5']]);
});

describe('a leaf', () => {
  it('splits in one mini-transaction when a ninth row is inserted', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, insert([1001], [1002]));
    const records = harness.log.length;
    const cpls = harness.cpls.length;
    harness.runOk(1, insert([1003]));
    expect(harness.log.slice(records).map(({ delta }) => delta.kind)).toEqual([
      'use-page',
      'format-leaf',
      'cut-from',
      'add-child',
      'append-undo',
      'put-row',
      'end',
    ]);
    expect(harness.cpls).toHaveLength(cpls + 3);
    expect(keysOf(harness).slice(0, 2)).toEqual([
      [1000, 1001, 1002, 1003, 1010],
      [1020, 1030, 1040, 1050],
    ]);
  });

  it('never holds more than eight rows, and keys stay in order', () => {
    const harness = new DatabaseHarness({ groups: 8 }).open(1);
    for (let i = 0; i < 150; i++) harness.runOk(1, insert([((i * 7919) % 997) + 1]));
    const keys = keysOf(harness);
    expect(Math.max(...keys.map(({ length }) => length))).toBeLessThanOrEqual(MAX_LEAF_ROWS);
    expect(keys.flat()).toEqual(keys.flat().toSorted((a, b) => Number(a) - Number(b)));
    expect(keys.flat()).toHaveLength(270);
  });

  it('that is the root splits without changing the root’s page number', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, createTable('t'));
    const rootOf = () => harness.db && tableOf(harness, 't')?.root;
    const root = rootOf();
    for (let i = 0; i < 40; i++) harness.runOk(1, insertInto('t', i));
    expect(rootOf()).toBe(root);
    expect(harness.leaves('t').length).toBeGreaterThan(4);
  });
});

const createTable = (table: string): Statement => ({
  kind: 'create-table',
  name: { database: null, table },
  columns: [{ name: 'id', type: { kind: 'int' }, notNull: true }],
  primaryKey: 'id',
  ifMissing: false,
});

const insertInto = (table: string, id: number): Statement => ({
  kind: 'insert',
  table: { database: null, table },
  columns: null,
  rows: [[id]],
  onDuplicate: [],
});

function tableOf(harness: DatabaseHarness, table: string) {
  const { body } = harness.rebuildPage(CATALOG_PAGE);
  const databases = body.kind === 'catalogue' ? body.databases : [];
  return databases.flatMap(({ tables }) => tables).find(({ name }) => name === table);
}

/**
 * Inserts keys from both ends of a range, twenty per transaction, until an INSERT fails. Returns
 * the error message.
 */
function fill(harness: DatabaseHarness): string {
  for (let n = 0; n < 1_000; n++) {
    if (n % 20 === 0) {
      harness.runOk(1, begin);
      harness.purgeAll();
    }
    const progress = harness.run(1, insert([n % 2 ? n : 100_000 - n]));
    if (progress.kind === 'failed') return progress.problem;
  }
  return 'never full';
}

describe('a full volume', () => {
  it('rejects the INSERT with a clear error, and the transaction can roll back', () => {
    const harness = new DatabaseHarness({ groups: 3 }).open(1);
    const before = harness.runOk(1, select(1000, 2190));
    expect(fill(harness)).toMatchInlineSnapshot(
      `"The volume is full: it has reached its limit of 3 protection groups and has no free pages. Start a run with a higher limit."`,
    );
    harness.runOk(1, rollback);
    expect(harness.runOk(1, select(1000, 2190))).toEqual(before);
    const rows = keysOf(harness).flat().length;
    expect(harness.runOk(1, count)).toMatchObject({ rows: [[rows]] });
  });
});

const count: Statement = {
  kind: 'select',
  table: { database: null, table: 'orders' },
  columns: 'count',
  where: [],
  limit: null,
};

describe('undo space', () => {
  const updateRepeatedly = (harness: DatabaseHarness, id: number, times: number): void => {
    for (let i = 0; i < times; i++) harness.runOk(id, update(1000, `v${i}`));
  };

  it('is purged, along with delete-marked rows, once no read view needs it', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, remove(1010));
    const present = () => keysOf(harness).flat().includes(1010);
    expect(present()).toBe(true);
    updateRepeatedly(harness, 1, 31);
    harness.purgeAll();
    expect(present()).toBe(false);
    expect(harness.log.some(({ delta }) => delta.kind === 'reset-undo')).toBe(true);
  });

  it('is kept while an open read view needs it', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(2, begin);
    const before = harness.runOk(2, select(1000, 1000));
    updateRepeatedly(harness, 1, 60);
    harness.purgeAll();
    expect(harness.log.some(({ delta }) => delta.kind === 'reset-undo')).toBe(false);
    expect(harness.runOk(2, select(1000, 1000))).toEqual(before);
  });

  it('blocks a statement when it is full, until purge frees a page', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(2, begin);
    harness.runOk(2, select(1000, 1000));
    updateRepeatedly(harness, 1, 96);
    expect(harness.run(1, update(1000, 'more'))).toMatchObject({ reason: 'undo-full' });
    harness.runOk(2, commit);
    expect(harness.runnableSessions()).toEqual([]);
    harness.purgeAll();
    expect(harness.runnableSessions()).toEqual([1]);
    expect(harness.run(1).kind).toBe('done');
  });

  it('fails only the current statement when one transaction has filled it', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, begin);
    for (let i = 0; i < 96; i++) harness.runOk(1, update(1000, `v${i}`));
    expect(harness.runFailing(1, update(1000, 'more'))).toMatchInlineSnapshot(
      `"This transaction changed too many rows and ran out of undo space: commit more often."`,
    );
    harness.runOk(1, rollback);
    expect(harness.runOk(1, select(1000, 1000))).toMatchObject({ rows: [[1000, 'book']] });
  });
});

describe('the buffer cache', () => {
  const page = (no: number, lsn: number) => ({ ...emptyPage(no), lsn });

  it('evicts the least recently used page', () => {
    const cache = [1, 2, 3].reduce((all, no) => putPage(all, page(no, 0)), emptyCache(3));
    expect(findEvictionVictim(touchPages(cache, [1]), 0, [])?.no).toBe(2);
  });

  it('evicts only pages whose LSN is at or below the VDL', () => {
    const cache = [page(1, 7), page(2, 5), page(3, 6)].reduce(putPage, emptyCache(3));
    expect(findEvictionVictim(cache, 4, [])).toBeNull();
    expect(findEvictionVictim(cache, 5, [])?.no).toBe(2);
    expect(findEvictionVictim(cache, 7, [])?.no).toBe(1);
    expect(evictToFit(cache, 2, 5, [])).toBeNull();
  });

  it('makes a statement wait for the VDL when no page can be evicted', () => {
    const harness = new DatabaseHarness({ cache: 16 }).open(1);
    harness.runOk(1, begin);
    harness.set(submitStatement(harness.db, 1, { ...deleteAll }));
    let progress = harness.step(1);
    while (progress.kind === 'mtr' || progress.kind === 'miss') progress = harness.step(1);
    expect(progress).toMatchObject({ kind: 'wait', reason: 'cache-full' });
    const clean = cachedPages(harness.db.cache).filter(({ lsn }) => lsn <= harness.vdl);
    expect(clean.map(({ body }) => body.kind)).not.toContain('leaf');
    expect(harness.runnableSessions()).toEqual([]);
    harness.makeDurable();
    expect(harness.runnableSessions()).toEqual([1]);
    expect(harness.run(1).kind).toBe('done');
  });

  it('supports a full scan of a table that is larger than the cache', () => {
    const harness = new DatabaseHarness({ cache: 16 }).open(1);
    const result = harness.runOk(1, select());
    expect(result.kind === 'rows' && result.rows.length).toBe(120);
    expect(harness.misses).toBeGreaterThan(20);
  });

  it('keeps the cached page when an older copy arrives from storage', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, update(1000, 'new'));
    const [own] = cachedPages(harness.db.cache).filter(({ lsn }) => lsn > 1000);
    const late = admitToCache(harness.db, harness.rebuildPage(own!.no, 1000), harness.vdl);
    expect(peekPage(late.cache, own!.no)).toBe(own);
  });
});

const deleteAll: Statement = {
  kind: 'delete',
  table: { database: null, table: 'orders' },
  where: [],
};

describe('a mini-transaction that is not assigned LSNs', () => {
  it('changes nothing and is produced again on retry', () => {
    const harness = new DatabaseHarness().open(1);
    harness.set(submitStatement(harness.db, 1, insert([5, 'x'])));
    let progress = advanceStatement(harness.db, 1, { vdl: harness.vdl });
    while (progress.kind === 'miss') {
      harness.set(progress.db);
      harness.fetch(progress.page);
      progress = advanceStatement(harness.db, 1, { vdl: harness.vdl });
    }
    const before = harness.db;
    expect(progress.kind).toBe('mtr');
    expect(advanceStatement(harness.db, 1, { vdl: harness.vdl })).toEqual(progress);
    expect(harness.db).toBe(before);
    expect(
      peekPage(harness.db.cache, progress.kind === 'mtr' ? progress.drafts[1]!.page : 0)?.lsn,
    ).toBe(1000);
  });
});

describe('a replica', () => {
  it('reads at its VDL using only pages and a commit history', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, update(1000, 'first'));
    const vdl = harness.vdl;
    harness.runOk(1, update(1000, 'second'));
    const started = startReplicaRead(select(1000, 1010), 'shop', EVAL_CONTEXT);
    if (!started.ok) throw new Error(started.problem);
    const history = { outcomes: null, ends: null, commits: 0 };
    const read = advanceRead(started.value, (no) => harness.rebuildPage(no, vdl), {
      lsn: vdl,
      ownTxn: null,
      history,
    });
    expect(read).toMatchObject({
      result: {
        rows: [
          [1000, 'first'],
          [1010, 'rug'],
        ],
      },
    });
  });

  it('that attaches late does not see changes that were rolled back above its VDL', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, begin);
    harness.runOk(1, update(1000, 'never'));
    const { vdl } = harness;
    harness.runOk(1, rollback);
    const started = startReplicaRead(select(1000, 1000), 'shop', EVAL_CONTEXT);
    if (!started.ok) throw new Error(started.problem);
    const view = { lsn: vdl, ownTxn: null, history: harness.db.history };
    const read = advanceRead(started.value, (no) => harness.rebuildPage(no, vdl), view);
    expect(read).toMatchObject({ result: { rows: [[1000, 'book']] } });
  });

  it('requests every page that it lacks', () => {
    const harness = new DatabaseHarness();
    const started = startReplicaRead(select(1000, 1000), 'shop', EVAL_CONTEXT);
    if (!started.ok) throw new Error(started.problem);
    const fetched = new Map<number, ReturnType<DatabaseHarness['rebuildPage']>>();
    const view = { lsn: 1000, ownTxn: null, history: EMPTY_COMMIT_HISTORY };
    let read = advanceRead(started.value, (no) => fetched.get(no), view);
    const requested: number[] = [];
    while (read.kind === 'miss') {
      requested.push(read.page);
      fetched.set(read.page, harness.rebuildPage(read.page));
      read = advanceRead(read.work, (no) => fetched.get(no), view);
    }
    expect(requested[0]).toBe(CATALOG_PAGE);
    expect(requested).toHaveLength(4);
    expect(read.kind).toBe('done');
  });

  it('rejects writes and points to the writer endpoint', () => {
    expect(startReplicaRead(insert([1]), 'shop', EVAL_CONTEXT)).toEqual({
      ok: false,
      problem: 'This is a read replica: send writes to the writer endpoint.',
    });
  });
});
