import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import type { IsolationLevel, Statement } from '../../database/statements/statement.ts';
import {
  arbitraryUserRequest,
  begin,
  commit,
  put,
  rollback,
  selectOrders,
  update,
} from '../integration/faults.testkit.ts';
import { SnapshotReadChecker } from '../integration/snapshots.testkit.ts';
import {
  actAt,
  idleConfig,
  sqlAct,
  TestCluster,
  testConfig,
} from '../integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../intervention.ts';
import { minReadPoint } from '../writer/min-read-point.ts';

vi.setConfig({ testTimeout: 60_000 });

const allowReadCommitted: Statement = { kind: 'set-read-committed', on: true };
const setIsolation = (of: IsolationLevel): Statement => ({ kind: 'set-isolation', level: of });

/**
 * Collects a client's replies in order. Each entry is the item in the first row, a status message
 * or an error message.
 */
function collectReplies(cluster: TestCluster, client: string): readonly unknown[] {
  const replies: unknown[] = [];
  cluster.watch(({ envelope }) => {
    if (envelope.type !== 'REPLY' || envelope.to !== client) return;
    const { result, problem } = envelope.message;
    if (problem !== null) replies.push(problem);
    else if (result?.kind === 'rows') replies.push(result.rows[0]?.[1]);
    else if (result !== null) replies.push(result.says);
  });
  return replies;
}

/**
 * Returns a scenario in which the writer updates a row twice while session 101 reads it on a
 * replica. The session starts with the statements in `first`.
 */
function readDuringUpdates(first: readonly Statement[]): readonly Intervention[] {
  return [
    actAt(0, sqlAct(102, [put(5, 'one')])),
    actAt(50, sqlAct(101, [...first, selectOrders(5)], 'R1')),
    actAt(100, sqlAct(102, [update(5, 'two')])),
    actAt(150, sqlAct(101, [selectOrders(5)], 'R1')),
    actAt(200, sqlAct(102, [update(5, 'three')])),
    actAt(250, sqlAct(101, [selectOrders(5), commit, selectOrders(5)], 'R1')),
  ];
}

describe('a transaction on a replica', () => {
  it('sees a single snapshot until it ends at REPEATABLE READ, the default', () => {
    const cluster = new TestCluster(idleConfig(), readDuringUpdates([begin]));
    const replies = collectReplies(cluster, 'you1');
    cluster.runTo(400);
    expect(replies).toEqual([
      'Read-only transaction started.',
      'one',
      'one',
      'one',
      'Transaction committed.',
      'three',
    ]);
  });

  it('sees a new snapshot for each statement at READ COMMITTED', () => {
    const cluster = new TestCluster(
      idleConfig(),
      readDuringUpdates([allowReadCommitted, setIsolation('read-committed'), begin]),
    );
    const replies = collectReplies(cluster, 'you1');
    cluster.runTo(400);
    expect(replies.slice(3)).toEqual(['one', 'two', 'three', 'Transaction committed.', 'three']);
  });

  it('stays open after a write is rejected', () => {
    const cluster = new TestCluster(idleConfig(), [
      actAt(0, sqlAct(102, [put(5, 'one')])),
      actAt(50, sqlAct(101, [begin, selectOrders(5)], 'R1')),
      actAt(70, sqlAct(101, [update(5, 'two')], 'R1')),
      actAt(100, sqlAct(102, [update(5, 'three')])),
      actAt(150, sqlAct(101, [selectOrders(5), rollback], 'R1')),
    ]);
    const replies = collectReplies(cluster, 'you1');
    cluster.runTo(300);
    expect(replies.slice(1)).toEqual([
      'one',
      "This is a read replica: send writes to the writer endpoint. To forward writes from this replica, run SET aurora_replica_read_consistency = 'session'.",
      'one',
      'Transaction rolled back.',
    ]);
    expect(cluster.notesOf('mtr-closed').every(({ session }) => session !== 101)).toBe(true);
  });

  it('reports an error once after a crash, and the session then continues', () => {
    const cluster = new TestCluster(idleConfig(), [
      actAt(0, sqlAct(102, [put(5, 'one')])),
      actAt(50, sqlAct(101, [begin, selectOrders(5)], 'R1')),
      actAt(100, { op: 'crash', target: 'R1' }),
      actAt(200, { op: 'restore', target: 'R1' }),
      actAt(400, sqlAct(101, [selectOrders(5)], 'R1')),
      actAt(500, sqlAct(101, [selectOrders(5)], 'R1')),
    ]);
    const replies = collectReplies(cluster, 'you1');
    cluster.runTo(700);
    expect(replies.slice(2)).toEqual([
      'The replica restarted and lost this transaction’s snapshot. Start the transaction again.',
      'one',
    ]);
  });
});

describe('an idle transaction on a replica', () => {
  it('holds back the PGMRPL, garbage collection and purge for the whole volume until it ends', () => {
    const busy = { perSecond: 200, readPermille: 0, skewPermille: 900 };
    const cluster = new TestCluster(testConfig({ replicas: 1, workload: busy }), [
      actAt(100, sqlAct(101, [begin, selectOrders(1_000)], 'R1')),
      actAt(2_000, sqlAct(101, [selectOrders(1_000), commit], 'R1')),
    ]);
    attachChecker(cluster);
    cluster.runTo(150);
    const view = cluster.replica('R1').sessions.find(({ id }) => id === 101)?.txn?.view ?? 0;
    expect(view).toBeGreaterThan(0);
    const floor = (): number =>
      Math.max(...([0, 1, 2, 3] as const).map((group) => cluster.segment(`${group}/a`).floor));
    const purged = (): number => cluster.notesOf('purged').length;
    cluster.runTo(600);
    const before = purged();
    cluster.runTo(1_990);
    expect(minReadPoint(cluster.writer)).toBeLessThanOrEqual(view);
    expect(cluster.replica('R1').vdl).toBeGreaterThan(view + 100);
    expect(floor()).toBeLessThanOrEqual(view);
    expect(purged()).toBe(before);
    cluster.runTo(3_000);
    expect(minReadPoint(cluster.writer)).toBeGreaterThan(view);
    expect(floor()).toBeGreaterThan(view);
    expect(purged()).toBeGreaterThan(before);
  });

  it.each(['R1', 'W'])(
    'unblocks writers when it ends after filling the undo space in engine 6 (on %s)',
    (endpoint) => {
      const cluster = new TestCluster(
        testConfig({ engine: 6, replicas: 1, workload: { perSecond: 400 } }),
        [
          actAt(100, sqlAct(101, [begin, selectOrders(1_000)], endpoint)),
          actAt(3_000, sqlAct(101, [commit], endpoint)),
        ],
      );
      cluster.runTo(2_990);
      const stalledAt = cluster.writer.volume.vdl;
      expect(cluster.writer.db.waiting.length).toBeGreaterThan(0);
      cluster.runTo(4_000);
      expect(cluster.writer.volume.vdl).toBeGreaterThan(stalledAt + 100);
    },
  );

  it('is released when its replica crashes, so it cannot block the writer forever', () => {
    const cluster = new TestCluster(testConfig({ replicas: 1, workload: { perSecond: 400 } }), [
      actAt(100, sqlAct(101, [begin, selectOrders(1_000)], 'R1')),
      actAt(3_000, { op: 'crash', target: 'R1' }),
    ]);
    cluster.runTo(4_000);
    const stalledAt = cluster.writer.volume.vdl;
    cluster.runTo(9_000);
    expect(cluster.writer.volume.vdl).toBeGreaterThan(stalledAt + 100);
  });

  it('does not hold back the PGMRPL at READ COMMITTED', () => {
    const cluster = new TestCluster(testConfig({ replicas: 1, workload: { perSecond: 200 } }), [
      actAt(
        100,
        sqlAct(
          101,
          [allowReadCommitted, setIsolation('read-committed'), begin, selectOrders(1_000)],
          'R1',
        ),
      ),
    ]);
    cluster.runTo(1_000);
    const { vdl } = cluster.writer.volume;
    expect(vdl - minReadPoint(cluster.writer)).toBeLessThan(200);
  });
});

/**
 * Generates reads from sessions 105 to 108. Each session stays on one instance and uses
 * transactions at either isolation level.
 */
const arbitraryRead: fc.Arbitrary<Act> = fc
  .tuple(
    fc.integer({ min: 105, max: 108 }),
    fc.oneof(
      { weight: 2, arbitrary: fc.constantFrom([begin], [begin], [commit], [rollback]) },
      {
        weight: 1,
        arbitrary: fc
          .constantFrom<IsolationLevel>('read-committed', 'repeatable-read')
          .map((of) => [allowReadCommitted, setIsolation(of)]),
      },
      {
        weight: 5,
        arbitrary: fc.integer({ min: 1_000, max: 2_000 }).map((id) => [selectOrders(id, id + 400)]),
      },
    ),
  )
  .map(([session, statements]) =>
    sqlAct(session, statements, session === 108 ? 'W' : `R${(session % 2) + 1}`),
  );

const overrides = {
  replicas: 2,
  cachePages: 16,
  workload: { perSecond: 500, readPermille: 100, skewPermille: 900 },
};
const LENGTH_MS = 250;
const timed = (act: fc.Arbitrary<Act>): fc.Arbitrary<Intervention> =>
  fc.tuple(fc.nat(LENGTH_MS * 20), act).map(([n, each]) => actAt(n / 20, each));

describe('a SELECT inside a transaction on the writer or a replica', () => {
  it('sees exactly the transactions committed at its read view', async () => {
    let reusedViewCount = 0;
    const run = fc.record({
      seed: fc.nat(0xffff_ffff),
      reading: fc.array(timed(arbitraryRead), { minLength: 30, maxLength: 80 }),
      writing: fc.array(timed(arbitraryUserRequest(testConfig(overrides))), { maxLength: 15 }),
      cut: fc.option(fc.nat(LENGTH_MS)),
    });
    await fc.assert(
      fc.property(run, ({ seed, reading: readActs, writing, cut }) => {
        const faults =
          cut === null
            ? []
            : [
                actAt(cut, { op: 'isolate', target: 'R1', on: true }),
                actAt(cut + 20, { op: 'isolate', target: 'R1', on: false }),
              ];
        const cluster = new TestCluster(
          testConfig(overrides),
          [...readActs, ...writing, ...faults],
          {
            seed,
          },
        );
        const snapshots = new SnapshotReadChecker(cluster);
        cluster.runTo(LENGTH_MS + 50);
        reusedViewCount += snapshots.checkedInReusedView;
      }),
      { numRuns: 20, endOnFailure: true },
    );
    expect(reusedViewCount).toBeGreaterThan(50);
  }, 60_000);
});
