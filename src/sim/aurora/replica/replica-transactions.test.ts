import fc from 'fast-check';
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
const level = (of: IsolationLevel): Statement => ({ kind: 'set-isolation', level: of });

/** What a console session was answered, in order: an item, a number of rows, or a sentence. */
function answersTo(trial: TestCluster, client: string): readonly unknown[] {
  const answers: unknown[] = [];
  trial.watch(({ envelope }) => {
    if (envelope.type !== 'REPLY' || envelope.to !== client) return;
    const { result, problem } = envelope.message;
    if (problem !== null) answers.push(problem);
    else if (result?.kind === 'rows') answers.push(result.rows[0]?.[1]);
    else if (result !== null) answers.push(result.says);
  });
  return answers;
}

/** A row that the writer changes twice while session 101 reads it on a replica. */
function reading(first: readonly Statement[]): readonly Intervention[] {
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
  it('sees one moment at REPEATABLE READ, the default, until it ends', () => {
    const trial = new TestCluster(idleConfig(), reading([begin]));
    const answers = answersTo(trial, 'you1');
    trial.runTo(400);
    expect(answers).toEqual([
      'Read-only transaction started.',
      'one',
      'one',
      'one',
      'Transaction committed.',
      'three',
    ]);
  });

  it('sees each statement’s own moment at READ COMMITTED', () => {
    const trial = new TestCluster(
      idleConfig(),
      reading([allowReadCommitted, level('read-committed'), begin]),
    );
    const answers = answersTo(trial, 'you1');
    trial.runTo(400);
    expect(answers.slice(3)).toEqual(['one', 'two', 'three', 'Transaction committed.', 'three']);
  });

  it('is refused writes with a sentence, and goes on', () => {
    const trial = new TestCluster(idleConfig(), [
      actAt(0, sqlAct(102, [put(5, 'one')])),
      actAt(50, sqlAct(101, [begin, selectOrders(5)], 'R1')),
      actAt(70, sqlAct(101, [update(5, 'two')], 'R1')),
      actAt(100, sqlAct(102, [update(5, 'three')])),
      actAt(150, sqlAct(101, [selectOrders(5), rollback], 'R1')),
    ]);
    const answers = answersTo(trial, 'you1');
    trial.runTo(300);
    expect(answers.slice(1)).toEqual([
      'one',
      "This is a read replica: send writes to the writer endpoint. To forward writes from this replica, run SET aurora_replica_read_consistency = 'session'.",
      'one',
      'Transaction rolled back.',
    ]);
    expect(trial.notesOf('mtr-closed').every(({ session }) => session !== 101)).toBe(true);
  });

  it('that a crash cut off says so once, and the session starts anew', () => {
    const trial = new TestCluster(idleConfig(), [
      actAt(0, sqlAct(102, [put(5, 'one')])),
      actAt(50, sqlAct(101, [begin, selectOrders(5)], 'R1')),
      actAt(100, { op: 'crash', target: 'R1' }),
      actAt(200, { op: 'restore', target: 'R1' }),
      actAt(400, sqlAct(101, [selectOrders(5)], 'R1')),
      actAt(500, sqlAct(101, [selectOrders(5)], 'R1')),
    ]);
    const answers = answersTo(trial, 'you1');
    trial.runTo(700);
    expect(answers.slice(2)).toEqual([
      'The replica restarted and lost this transaction’s snapshot. Start the transaction again.',
      'one',
    ]);
  });
});

describe('an idle transaction on a replica', () => {
  it('holds back PGMRPL, collection and purge of the whole volume until it ends', () => {
    const busy = { perSecond: 200, readPermille: 0, skewPermille: 900 };
    const trial = new TestCluster(testConfig({ replicas: 1, workload: busy }), [
      actAt(100, sqlAct(101, [begin, selectOrders(1_000)], 'R1')),
      actAt(2_000, sqlAct(101, [selectOrders(1_000), commit], 'R1')),
    ]);
    attachChecker(trial);
    trial.runTo(150);
    const view = trial.replica('R1').sessions.find(({ id }) => id === 101)?.txn?.view ?? 0;
    expect(view).toBeGreaterThan(0);
    const floor = (): number =>
      Math.max(...([0, 1, 2, 3] as const).map((group) => trial.segment(`${group}/a`).floor));
    const purged = (): number => trial.notesOf('purged').length;
    trial.runTo(600);
    const before = purged();
    trial.runTo(1_990);
    expect(minReadPoint(trial.writer)).toBeLessThanOrEqual(view);
    expect(trial.replica('R1').vdl).toBeGreaterThan(view + 100);
    expect(floor()).toBeLessThanOrEqual(view);
    expect(purged()).toBe(before);
    trial.runTo(3_000);
    expect(minReadPoint(trial.writer)).toBeGreaterThan(view);
    expect(floor()).toBeGreaterThan(view);
    expect(purged()).toBeGreaterThan(before);
  });

  it.each(['R1', 'W'])(
    'that filled all undo in engine 6 lets writers go on when it ends: on %s',
    (endpoint) => {
      const trial = new TestCluster(
        testConfig({ engine: 6, replicas: 1, workload: { perSecond: 400 } }),
        [
          actAt(100, sqlAct(101, [begin, selectOrders(1_000)], endpoint)),
          actAt(3_000, sqlAct(101, [commit], endpoint)),
        ],
      );
      trial.runTo(2_990);
      const stalledAt = trial.writer.volume.vdl;
      expect(trial.writer.db.waiting.length).toBeGreaterThan(0);
      trial.runTo(4_000);
      expect(trial.writer.volume.vdl).toBeGreaterThan(stalledAt + 100);
    },
  );

  it('is given up with its replica, so that a dead one does not stop the writer for ever', () => {
    const trial = new TestCluster(testConfig({ replicas: 1, workload: { perSecond: 400 } }), [
      actAt(100, sqlAct(101, [begin, selectOrders(1_000)], 'R1')),
      actAt(3_000, { op: 'crash', target: 'R1' }),
    ]);
    trial.runTo(4_000);
    const stalledAt = trial.writer.volume.vdl;
    trial.runTo(9_000);
    expect(trial.writer.volume.vdl).toBeGreaterThan(stalledAt + 100);
  });

  it('holds nothing at READ COMMITTED', () => {
    const trial = new TestCluster(testConfig({ replicas: 1, workload: { perSecond: 200 } }), [
      actAt(
        100,
        sqlAct(
          101,
          [allowReadCommitted, level('read-committed'), begin, selectOrders(1_000)],
          'R1',
        ),
      ),
    ]);
    trial.runTo(1_000);
    const { vdl } = trial.writer.volume;
    expect(vdl - minReadPoint(trial.writer)).toBeLessThan(200);
  });
});

/** Sessions 105 to 108 stay at one reader each and read in transactions of either level. */
const reads: fc.Arbitrary<Act> = fc
  .tuple(
    fc.integer({ min: 105, max: 108 }),
    fc.oneof(
      { weight: 2, arbitrary: fc.constantFrom([begin], [begin], [commit], [rollback]) },
      {
        weight: 1,
        arbitrary: fc
          .constantFrom<IsolationLevel>('read-committed', 'repeatable-read')
          .map((of) => [allowReadCommitted, level(of)]),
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

const changes = {
  replicas: 2,
  cachePages: 16,
  workload: { perSecond: 500, readPermille: 100, skewPermille: 900 },
};
const LENGTH_MS = 250;
const timed = (act: fc.Arbitrary<Act>): fc.Arbitrary<Intervention> =>
  fc.tuple(fc.nat(LENGTH_MS * 20), act).map(([n, each]) => actAt(n / 20, each));

describe('a SELECT in a transaction, at the writer or a replica', () => {
  it('sees exactly the transactions committed at its read view', () => {
    let held = 0;
    const run = fc.record({
      seed: fc.nat(0xffff_ffff),
      reading: fc.array(timed(reads), { minLength: 30, maxLength: 80 }),
      writing: fc.array(timed(arbitraryUserRequest(testConfig(changes))), { maxLength: 15 }),
      cut: fc.option(fc.nat(LENGTH_MS)),
    });
    fc.assert(
      fc.property(run, ({ seed, reading: some, writing, cut }) => {
        const faults =
          cut === null
            ? []
            : [
                actAt(cut, { op: 'isolate', target: 'R1', on: true }),
                actAt(cut + 20, { op: 'isolate', target: 'R1', on: false }),
              ];
        const trial = new TestCluster(testConfig(changes), [...some, ...writing, ...faults], {
          seed,
        });
        const snapshots = new SnapshotReadChecker(trial);
        trial.runTo(LENGTH_MS + 50);
        held += snapshots.checkedInReusedView;
      }),
      { numRuns: 20, endOnFailure: true },
    );
    expect(held).toBeGreaterThan(50);
  }, 60_000);
});
