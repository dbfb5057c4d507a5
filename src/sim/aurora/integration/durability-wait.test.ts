import { describe, expect, it } from 'vitest';
import type { Statement } from '../../database/statements/statement.ts';
import type { EngineVersion } from '../settings/engine-version.ts';
import { insert, put, remove, selectOrders, update } from './faults.testkit.ts';
import { actAt, idleConfig, sqlAct, TestCluster } from './test-cluster.testkit.ts';

/**
 * Runs `second` while the commit of `first` cannot reach storage, and returns the number of replies
 * to `second` before and after storage is reconnected.
 */
function countReplies(first: Statement, second: Statement, engine: EngineVersion = 7) {
  const cut = (ms: number, on: boolean) =>
    actAt(ms, { op: 'partition', from: ['W'], to: ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'], on });
  const cluster = new TestCluster(
    idleConfig({ engine, groups: 1, pagesPerGroup: 31, hostsPerZone: 2 }),
    [
      // Loads the pages that the statements need into the cache.
      actAt(0, sqlAct(101, [update(1_000, 'bell'), insert([1, 'bell'])])),
      cut(50, true),
      actAt(51, sqlAct(101, [first])),
      actAt(55, sqlAct(102, [second])),
      cut(60, false),
    ],
  );
  let count = 0;
  cluster.watch(({ envelope: { message } }) => {
    if (message.type === 'REPLY' && message.session === 102) count++;
  });
  return [59, 1_000].map((ms) => {
    cluster.runTo(ms);
    return count;
  });
}

const UPDATE = update(1_000, 'drum');
const INSERT = insert([2, 'drum']);

describe('while another session’s commit is not durable', () => {
  it.each([
    ['an UPDATE that changes nothing', UPDATE, UPDATE],
    ['an upsert that changes nothing', INSERT, put(2, 'drum')],
    ['a DELETE that finds nothing', remove(1_000), remove(1_000)],
    ['a duplicate key error', INSERT, INSERT],
    ['a locking read', UPDATE, { ...selectOrders(1_000), lock: 'update' } as Statement],
  ])('%s waits for it', (_, first, second) => {
    expect(countReplies(first, second)).toEqual([0, 1]);
    expect(countReplies(first, second, 6)).toEqual([1, 1]);
  });

  it.each([
    ['a snapshot read', selectOrders(1_000)],
    ['a duplicate key error on a durable row', insert([1, 'drum'])],
  ])('%s does not wait', (_, second) => {
    expect(countReplies(UPDATE, second)).toEqual([1, 1]);
  });
});
