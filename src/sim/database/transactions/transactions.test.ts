import { describe, expect, it } from 'vitest';
import { submitStatement } from '../database.ts';
import {
  begin,
  commit,
  DatabaseHarness,
  describeProgress,
  insert,
  put,
  remove,
  rollback,
  select,
  update,
} from '../database-harness.testkit.ts';
import type { Statement } from '../statements/statement.ts';

const rowsOf = (harness: DatabaseHarness, id: number, from: number, to: number): unknown => {
  const result = harness.runOk(id, select(from, to));
  return result.kind === 'rows' ? result.rows : result;
};

const submit = (harness: DatabaseHarness, id: number, statement: Statement): void =>
  harness.set(submitStatement(harness.db, id, statement));

describe('a transaction', () => {
  it('writes three records to one protection group for a single row: undo, data, commit', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, insert([1234, 'book']));
    expect(harness.log.map(({ kind }) => kind)).toEqual(['undo', 'data', 'commit']);
    expect(new Set(harness.log.map(({ page }) => Math.floor(page / 16))).size).toBe(1);
    expect(harness.cpls).toEqual([1002, 1003]);
  });

  it('reports the LSN of its commit record as its commit LSN', () => {
    const harness = new DatabaseHarness().open(1);
    const done = harness.run(1, insert([123]));
    const record = harness.log.at(-1);
    expect(record?.kind).toBe('commit');
    expect(done).toMatchObject({ kind: 'done', commit: { txn: record?.txn, lsn: record?.lsn } });
  });

  it('writes no commit record if it only reads', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, begin);
    harness.runOk(1, select(1000, 1020));
    expect(harness.run(1, commit)).toMatchObject({ kind: 'done', commit: null });
    expect(harness.log).toEqual([]);
  });

  it('sees its own changes, which other sessions see only after it commits', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    harness.runOk(1, insert([5, 'mine']));
    expect(rowsOf(harness, 1, 5, 5)).toEqual([[5, 'mine']]);
    expect(rowsOf(harness, 2, 5, 5)).toEqual([]);
    harness.runOk(1, commit);
    expect(rowsOf(harness, 2, 5, 5)).toEqual([[5, 'mine']]);
  });

  it('is invisible to a SELECT until its commit is durable', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(2, select(5, 5));
    submit(harness, 1, insert([5, 'soon']));
    while (harness.step(1).kind !== 'done');
    submit(harness, 2, select(5, 5));
    expect(harness.step(2)).toMatchObject({ kind: 'done', result: { rows: [] } });
    harness.makeDurable();
    expect(rowsOf(harness, 2, 5, 5)).toEqual([[5, 'soon']]);
  });

  it('keeps the read view of its first SELECT', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    expect(rowsOf(harness, 1, 5, 5)).toEqual([]);
    harness.runOk(2, insert([5, 'late']));
    expect(rowsOf(harness, 1, 5, 5)).toEqual([]);
    harness.runOk(1, commit);
    expect(rowsOf(harness, 1, 5, 5)).toEqual([[5, 'late']]);
  });

  it('leaves the table unchanged when it is rolled back', () => {
    const harness = new DatabaseHarness().open(1);
    const before = harness.runOk(1, select());
    harness.runOk(1, begin);
    for (let id = 1; id < 30; id++) harness.runOk(1, insert([id, 'gone']));
    harness.runOk(1, remove(1000));
    harness.runOk(1, update(1010, 'other'));
    harness.runOk(1, update(1010, 'another'));
    harness.runOk(1, rollback);
    expect(harness.runOk(1, select())).toEqual(before);
    expect(harness.log.at(-1)).toMatchObject({ kind: 'clr', delta: { kind: 'end' } });
  });

  it('is committed implicitly by another BEGIN', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    harness.runOk(1, insert([5, 'kept']));
    expect(harness.run(1, begin)).toMatchObject({ kind: 'done', commit: { lsn: harness.lsn } });
    harness.makeDurable();
    expect(rowsOf(harness, 2, 5, 5)).toEqual([[5, 'kept']]);
  });

  it('is rolled back when its connection closes', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    harness.runOk(1, insert([5, 'lost']));
    harness.close(1);
    expect(harness.run(1)).toMatchObject({ kind: 'done' });
    expect(harness.db.locks).toBeNull();
    expect(rowsOf(harness, 2, 5, 5)).toEqual([]);
  });
});

describe('a statement that fails', () => {
  it('is rolled back while its transaction stays open', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, begin);
    harness.runOk(1, insert([5, 'kept']));
    expect(harness.runFailing(1, insert([6, 'a'], [7, 'b'], [5, 'c']))).toMatchInlineSnapshot(
      `"Duplicate entry '5' for key 'orders.PRIMARY' (error 1062)."`,
    );
    harness.runOk(1, commit);
    expect(rowsOf(harness, 1, 5, 7)).toEqual([[5, 'kept']]);
  });

  it('rolls back its whole transaction in autocommit mode', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runFailing(1, insert([6, 'a'], [1000, 'c']));
    expect(harness.log.map(({ kind }) => kind)).toEqual(['undo', 'data', 'clr', 'clr']);
    expect(harness.sessionOf(1).txn).toBeNull();
    expect(rowsOf(harness, 1, 6, 6)).toEqual([]);
  });
});

describe('a row lock', () => {
  it('blocks other writers until its transaction ends, then is granted in FIFO order', () => {
    const harness = new DatabaseHarness().open(1, 2, 3);
    harness.runOk(1, begin);
    harness.runOk(1, update(1000, 'one'));
    expect(harness.run(2, update(1000, 'two'))).toMatchObject({
      kind: 'wait',
      reason: 'row-lock',
      on: { table: 'orders', key: 1000, holder: 1 },
    });
    expect(describeProgress(harness.run(3, update(1000, 'three')))).toContain('"holder":1');
    expect(harness.runnableSessions()).toEqual([]);
    harness.runOk(1, commit);
    expect(harness.runnableSessions()).toEqual([2]);
    expect(harness.run(2)).toMatchObject({ kind: 'done' });
    expect(harness.runnableSessions()).toEqual([3]);
    expect(harness.run(3)).toMatchObject({ kind: 'done' });
    expect(harness.db.locks).toBeNull();
    expect(rowsOf(harness, 1, 1000, 1000)).toEqual([[1000, 'three']]);
  });

  it('on a new key blocks a second INSERT, which then fails as a duplicate', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    harness.runOk(1, insert([5, 'first']));
    expect(harness.run(2, insert([5, 'second'])).kind).toBe('wait');
    harness.runOk(1, commit);
    expect(describeProgress(harness.run(2))).toContain("Duplicate entry '5'");
  });

  it('lets a waiting INSERT succeed when the first INSERT is rolled back', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    harness.runOk(1, insert([5, 'first']));
    harness.run(2, insert([5, 'second']));
    harness.runOk(1, rollback);
    expect(harness.run(2).kind).toBe('done');
    harness.makeDurable();
    expect(rowsOf(harness, 1, 5, 5)).toEqual([[5, 'second']]);
  });

  it('never blocks a plain SELECT', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    harness.runOk(1, update(1000, 'hidden'));
    expect(harness.run(2, select(1000, 1000))).toMatchObject({ kind: 'done' });
  });
});

describe('a deadlock', () => {
  const twoLockHolders = (): DatabaseHarness => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    harness.runOk(2, begin);
    harness.runOk(1, update(1000, 'a'));
    harness.runOk(2, update(1010, 'b'));
    return harness;
  };

  it('rolls back the younger transaction with an error message', () => {
    const harness = twoLockHolders();
    expect(harness.run(2, update(1000, 'b')).kind).toBe('wait');
    const found = harness.run(1, update(1010, 'a'));
    expect(found).toMatchObject({ kind: 'deadlock', victim: 2 });
    expect(describeProgress(found)).toMatchInlineSnapshot(
      `"deadlock: Deadlock: application connection 1 is waiting for row 1010 of orders and application connection 2 is waiting for row 1000 of orders. The newest transaction, in application connection 2, was rolled back. Run it again."`,
    );
    expect(describeProgress(harness.run(2))).toContain('failed: Deadlock');
    expect(harness.sessionOf(2).txn).toBeNull();
    expect(harness.runnableSessions()).toEqual([1]);
    expect(harness.run(1).kind).toBe('done');
    harness.runOk(1, commit);
    expect(rowsOf(harness, 2, 1000, 1010)).toEqual([
      [1000, 'a'],
      [1010, 'a'],
    ]);
  });

  it('can have the session that detects it as its victim', () => {
    const harness = twoLockHolders();
    expect(harness.run(1, update(1010, 'a')).kind).toBe('wait');
    expect(harness.run(2, update(1000, 'b'))).toMatchObject({ kind: 'deadlock', victim: 2 });
    expect(harness.run(2).kind).toBe('failed');
    expect(harness.runnableSessions()).toEqual([1]);
  });

  it('is detected in a cycle of three sessions', () => {
    const harness = new DatabaseHarness().open(1, 2, 3);
    for (const id of [3, 1, 2]) harness.runOk(id, begin);
    for (const id of [1, 2, 3]) harness.runOk(id, put(id, 'own'));
    expect(harness.run(1, put(2, 'x')).kind).toBe('wait');
    expect(harness.run(2, put(3, 'x')).kind).toBe('wait');
    expect(harness.run(3, put(1, 'x'))).toMatchObject({ kind: 'deadlock', victim: 2 });
  });
});

describe('after a crash', () => {
  it('durable commits survive and interrupted transactions are rolled back', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    harness.runOk(1, update(1000, 'interrupted'));
    harness.runOk(1, insert([5, 'interrupted'], [1995, 'interrupted']));
    harness.runOk(2, insert([7, 'kept']));
    const sessions = harness.crash();
    expect(sessions).toEqual([-1]);
    harness.open(1, 2);
    expect(rowsOf(harness, 2, 5, 7)).toEqual([[7, 'kept']]);
    expect(harness.run(2, update(1000, 'mine'))).toMatchObject({
      kind: 'wait',
      on: { holder: -1 },
    });
    expect(harness.run(-1)).toMatchObject({ kind: 'done' });
    expect(harness.run(2).kind).toBe('done');
    harness.makeDurable();
    expect(rowsOf(harness, 1, 1000, 1000)).toEqual([[1000, 'mine']]);
    expect(harness.crash()).toEqual([]);
  });

  it('an interrupted rollback is completed', () => {
    const harness = new DatabaseHarness().open(1);
    harness.runOk(1, begin);
    harness.runOk(1, insert([5, 'x'], [6, 'x'], [7, 'x']));
    submit(harness, 1, rollback);
    while (harness.log.filter(({ kind }) => kind === 'clr').length < 2) harness.step(1);
    harness.makeDurable();
    const [session = 0] = harness.crash();
    harness.run(session);
    expect(harness.log.filter(({ delta }) => delta.kind === 'remove-row')).toHaveLength(3);
    harness.makeDurable();
    harness.open(1);
    expect(rowsOf(harness, 1, 5, 7)).toEqual([]);
  });
});

describe('SELECT … FOR UPDATE', () => {
  const lockingSelect = (
    from: number,
    to: number,
    lock: 'update' | 'share' = 'update',
  ): Statement => ({
    kind: 'select',
    table: { database: 'shop', table: 'orders' },
    columns: 'all',
    where: [
      { column: 'id', is: '>=', value: from },
      { column: 'id', is: '<=', value: to },
    ],
    limit: null,
    lock,
  });

  it('reads the newest versions instead of the read view, and holds its locks until commit', () => {
    const harness = new DatabaseHarness().open(1, 2, 3);
    harness.runOk(1, begin);
    expect(rowsOf(harness, 1, 1000, 1000)).toEqual([[1000, 'book']]);
    harness.runOk(2, update(1000, 'lamp'));
    expect(harness.runOk(1, lockingSelect(1000, 1000, 'share'))).toMatchObject({
      rows: [[1000, 'lamp']],
    });
    expect(rowsOf(harness, 1, 1000, 1000)).toEqual([[1000, 'book']]);
    submit(harness, 2, update(1000, 'clock'));
    expect(harness.run(2)).toMatchObject({ kind: 'wait', on: { reason: 'row-lock', key: 1000 } });
    expect(rowsOf(harness, 3, 1000, 1000)).toEqual([[1000, 'lamp']]);
    harness.runOk(1, commit);
    expect(harness.run(2)).toMatchObject({ kind: 'done' });
  });

  it('waits for a transaction that has changed a row in its range', () => {
    const harness = new DatabaseHarness().open(1, 2);
    harness.runOk(1, begin);
    harness.runOk(1, update(1010, 'lamp'));
    submit(harness, 2, lockingSelect(1000, 1020));
    expect(harness.run(2)).toMatchObject({ kind: 'wait', on: { key: 1010, holder: 1 } });
    harness.runOk(1, commit);
    expect(harness.run(2)).toMatchObject({
      result: {
        rows: [
          [1000, 'book'],
          [1010, 'lamp'],
          [1020, 'scarf'],
        ],
      },
    });
  });

  it('releases its locks at once and writes no records in autocommit mode', () => {
    const harness = new DatabaseHarness().open(1, 2);
    expect(harness.run(1, lockingSelect(1000, 1020))).toMatchObject({ kind: 'done', commit: null });
    expect(harness.log).toEqual([]);
    expect(harness.runOk(2, update(1010, 'lamp'))).toMatchObject({ changed: 1 });
  });
});
