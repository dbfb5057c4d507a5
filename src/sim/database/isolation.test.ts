import { describe, expect, it } from 'vitest';
import { begin, commit, DatabaseHarness, put, select, update } from './database-harness.testkit.ts';
import { oldestReadPoint } from './purge.ts';
import type { IsolationLevel, Statement } from './statements/statement.ts';

const setIsolation = (isolation: IsolationLevel): Statement => ({
  kind: 'set-isolation',
  level: isolation,
});

const itemOf = (harness: DatabaseHarness, id: number, key: number): unknown => {
  const result = harness.runOk(id, select(key, key));
  return result.kind === 'rows' ? result.rows[0]?.[1] : result;
};

/**
 * Returns a database in which session 1 has read a row in an open transaction, and session 2 has
 * then updated that row.
 */
function harnessAfterConcurrentUpdate(isolation: IsolationLevel | null): DatabaseHarness {
  const harness = new DatabaseHarness().open(1, 2);
  harness.runOk(2, put(5, 'first'));
  if (isolation !== null) harness.runOk(1, setIsolation(isolation));
  harness.runOk(1, begin);
  expect(itemOf(harness, 1, 5)).toBe('first');
  harness.runOk(2, update(5, 'second'));
  return harness;
}

describe('a transaction that reads the same row twice', () => {
  it('sees the same value at REPEATABLE READ, which is the default', () => {
    for (const isolation of [null, 'repeatable-read'] as const) {
      const harness = harnessAfterConcurrentUpdate(isolation);
      expect(itemOf(harness, 1, 5)).toBe('first');
      harness.runOk(1, commit);
      expect(itemOf(harness, 1, 5)).toBe('second');
    }
  });

  it('sees newly committed values at READ COMMITTED', () => {
    const harness = harnessAfterConcurrentUpdate('read-committed');
    expect(itemOf(harness, 1, 5)).toBe('second');
    harness.runOk(2, update(5, 'third'));
    expect(itemOf(harness, 1, 5)).toBe('third');
  });

  it('holds no read view between its statements at READ COMMITTED', () => {
    expect(oldestReadPoint(harnessAfterConcurrentUpdate('read-committed').db)).toBeNull();
    expect(oldestReadPoint(harnessAfterConcurrentUpdate('repeatable-read').db)).not.toBeNull();
  });
});

it('a new isolation level applies to the session’s next transaction', () => {
  const harness = harnessAfterConcurrentUpdate(null);
  expect(harness.runOk(1, setIsolation('read-committed'))).toMatchObject({
    says: 'Isolation level set to READ COMMITTED, starting with the next transaction.',
  });
  expect(itemOf(harness, 1, 5)).toBe('first');
  harness.runOk(1, commit);
  harness.runOk(1, begin);
  expect(itemOf(harness, 1, 5)).toBe('second');
  harness.runOk(2, update(5, 'third'));
  expect(itemOf(harness, 1, 5)).toBe('third');
  harness.runOk(2, begin);
  expect(itemOf(harness, 2, 5)).toBe('third');
});

it('READ COMMITTED does not show uncommitted changes', () => {
  const harness = new DatabaseHarness().open(1, 2);
  harness.runOk(2, put(5, 'first'));
  harness.runOk(1, setIsolation('read-committed'));
  harness.runOk(1, begin);
  harness.runOk(2, begin);
  harness.runOk(2, update(5, 'second'));
  expect(itemOf(harness, 1, 5)).toBe('first');
  harness.runOk(2, commit);
  expect(itemOf(harness, 1, 5)).toBe('second');
});
