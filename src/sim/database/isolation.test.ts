import { describe, expect, it } from 'vitest';
import { begin, commit, DatabaseHarness, put, select, update } from './database-harness.testkit.ts';
import { oldestReadPoint } from './purge.ts';
import type { IsolationLevel, Statement } from './statements/statement.ts';

const level = (of: IsolationLevel): Statement => ({ kind: 'set-isolation', level: of });

const itemOf = (world: DatabaseHarness, id: number, key: number): unknown => {
  const result = world.runOk(id, select(key, key));
  return result.kind === 'rows' ? result.rows[0]?.[1] : result;
};

/** Two sessions: the first reads at a level, the second writes. */
function reading(of: IsolationLevel | null): DatabaseHarness {
  const world = new DatabaseHarness().open(1, 2);
  world.runOk(2, put(5, 'first'));
  if (of !== null) world.runOk(1, level(of));
  world.runOk(1, begin);
  expect(itemOf(world, 1, 5)).toBe('first');
  world.runOk(2, update(5, 'second'));
  return world;
}

describe('a transaction that reads the same row twice', () => {
  it('sees the same at REPEATABLE READ, which is what a session begins with', () => {
    for (const of of [null, 'repeatable-read'] as const) {
      const world = reading(of);
      expect(itemOf(world, 1, 5)).toBe('first');
      world.runOk(1, commit);
      expect(itemOf(world, 1, 5)).toBe('second');
    }
  });

  it('sees what was committed meanwhile at READ COMMITTED', () => {
    const world = reading('read-committed');
    expect(itemOf(world, 1, 5)).toBe('second');
    world.runOk(2, update(5, 'third'));
    expect(itemOf(world, 1, 5)).toBe('third');
  });

  it('holds no read view between its statements at READ COMMITTED', () => {
    expect(oldestReadPoint(reading('read-committed').db)).toBeNull();
    expect(oldestReadPoint(reading('repeatable-read').db)).not.toBeNull();
  });
});

it('a level holds from the next transaction on, for its own session', () => {
  const world = reading(null);
  expect(world.runOk(1, level('read-committed'))).toMatchObject({
    says: 'Isolation level set to READ COMMITTED, starting with the next transaction.',
  });
  expect(itemOf(world, 1, 5)).toBe('first');
  world.runOk(1, commit);
  world.runOk(1, begin);
  expect(itemOf(world, 1, 5)).toBe('second');
  world.runOk(2, update(5, 'third'));
  expect(itemOf(world, 1, 5)).toBe('third');
  world.runOk(2, begin);
  expect(itemOf(world, 2, 5)).toBe('third');
});

it('at READ COMMITTED nobody sees what is not committed', () => {
  const world = new DatabaseHarness().open(1, 2);
  world.runOk(2, put(5, 'first'));
  world.runOk(1, level('read-committed'));
  world.runOk(1, begin);
  world.runOk(2, begin);
  world.runOk(2, update(5, 'second'));
  expect(itemOf(world, 1, 5)).toBe('first');
  world.runOk(2, commit);
  expect(itemOf(world, 1, 5)).toBe('second');
});
