import { describe, expect, it } from 'vitest';
import {
  findTransactionFootprint,
  transactionMessageIds,
} from '../../scenario/sequence/transaction-messages.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  sqlAct,
  TestCluster,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import { attachChecker } from '../../verify/attach-checker.testkit.ts';
import { parseSql } from '../parse-sql.ts';

type Step = readonly [ms: number, sqlOrAct: string | Act, endpoint?: string, session?: number];

const set = (level: string): string => `SET aurora_replica_read_consistency = '${level}'`;
const ADD = "INSERT INTO orders VALUES (7, 'tea')";
const READ = 'SELECT item FROM orders WHERE id = 7';
const ADDED = '1 row inserted.';
const partition = (from: string, to: string, on = true): Act => ({
  op: 'partition',
  from: [from],
  to: [to],
  on,
});
const DROP: Act = { op: 'drop-next', target: 'R1' };

/**
 * Runs the steps after session 101 on R1 has done one read and set its consistency level. Returns
 * the client replies, without those two setup replies.
 */
async function runSteps(
  level: string,
  steps: readonly Step[],
  untilMs = 1_000,
  overrides: ConfigOverrides = {},
) {
  const all: readonly Step[] = [[0, `${READ}; ${set(level)}`], ...steps];
  const acts = all.map(async ([ms, sqlOrAct, endpoint = 'R1', session = 101]) => {
    if (typeof sqlOrAct !== 'string') return actAt(ms, sqlOrAct);
    const parsed = await parseSql(sqlOrAct);
    if (!parsed.ok) throw new Error(parsed.problem);
    return actAt(ms, sqlAct(session, parsed.value, endpoint));
  });
  const cluster = new TestCluster(idleConfig(overrides), await Promise.all(acts));
  const checker = attachChecker(cluster);
  const replies: unknown[] = [];
  cluster.watch(({ envelope: { type, message } }) => {
    if (type !== 'REPLY') return;
    const { result, problem } = message;
    replies.push(result?.kind === 'rows' ? result.rows.flat() : (result?.says ?? problem));
  });
  cluster.runTo(untilMs);
  return { cluster, checker, replies: replies.slice(2), last: replies.at(-1) };
}

describe('SET aurora_replica_read_consistency', () => {
  it.each([
    ["SET SESSION aurora_replica_read_consistency='GLOBAL'", 'global'],
    ['set @@session.aurora_replica_read_consistency := eventual;', 'eventual'],
    ['SET @@aurora_replica_read_consistency = DEFAULT', ''],
  ] as const)('parses %s', async (text, level) => {
    const statement = { kind: 'set-consistency', level } as const;
    for (const each of [text, printStatement(statement)])
      expect(await parseSql(each)).toEqual({ ok: true, value: [statement] });
  });

  it('lists the valid levels when given an invalid one', async () => {
    expect(await parseSql(set('strong'))).toMatchObject({
      problem: expect.stringContaining("'session'"),
    });
  });

  it('is rejected by older engine versions', async () => {
    const { replies } = await runSteps(
      '',
      [
        [20, set('session')],
        [30, ADD],
      ],
      50,
      { engine: 4 },
    );
    expect(replies).toEqual([
      expect.stringContaining('has no write forwarding'),
      expect.stringMatching(/writer endpoint\.$/),
    ]);
  });
});

describe('a read after a write', () => {
  const OWN = [
    ['eventual', []],
    ['session', ['tea']],
    ['global', ['tea']],
  ] as const;
  const ownCommit: readonly Step[] = [
    [20, DROP],
    [20, `${ADD}; ${READ}`],
  ];
  const othersCommit: readonly Step[] = [
    [20, DROP],
    [20, ADD, 'W', 102],
    [26, READ],
  ];

  it.each(OWN)(
    'in the same transaction, at level %s, returns %j while other sessions see nothing',
    async (level, rows) => {
      const { replies } = await runSteps(level, [
        [20, `BEGIN; ${ADD}; ${READ}`],
        [40, READ],
        [50, READ, 'R1', 102],
      ]);
      expect(replies.slice(1)).toEqual([ADDED, rows, ['tea'], []]);
    },
  );

  it.each(OWN)('at level %s returns %j when the redo stream is delayed', async (level, rows) => {
    expect((await runSteps(level, ownCommit)).replies).toEqual([ADDED, rows]);
  });

  it.each([
    ['session', []],
    ['global', ['tea']],
  ])('by another session, at level %s, returns %j', async (level, rows) => {
    expect((await runSteps(level, othersCommit)).replies).toEqual([ADDED, rows]);
  });

  it('waits from its arrival until the commit is visible on the replica', async () => {
    const { cluster } = await runSteps('session', ownCommit);
    const waitedUs =
      cluster.notesOf('commit-noticed').find(({ replica }) => replica === 'R1')!.atUs -
      cluster.notesOf('statement').at(-1)!.atUs;
    expect(cluster.notesOf('read-admitted')).toMatchObject([{ waitedUs }]);
  });

  it.each([
    ['session', ownCommit],
    ['global', othersCommit],
  ])(
    'is reported by the invariant checker if the replica skips the wait that level %s requires',
    async (level, steps) => {
      const { cluster } = await runSteps(level, steps, 19);
      // Corrupt the replica's state, so that it forgets the level that the client chose.
      Object.assign(cluster.replica('R1').forwardingSessions[0]!, { level: 'eventual' });
      expect(() => cluster.runTo(1_000)).toThrow('I37');
    },
  );
});

describe('a session with write forwarding', () => {
  it.each([
    ['DROP TABLE orders', 'DDL'],
    ['ALTER TABLE orders ADD COLUMN n INT', 'DDL'],
    ['BEGIN; SAVEPOINT a', 'Savepoints'],
    ['SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', 'REPEATABLE READ'],
    [`START TRANSACTION READ ONLY; ${ADD}`, 'READ ONLY'],
    [`BEGIN; ${set('global')}`, 'inside a transaction'],
    [`${set('')}; ${ADD}`, 'SET aurora_replica_read_consistency'],
  ])('rejects %s', async (text, cause) => {
    const { last, cluster } = await runSteps('session', [[20, text]]);
    expect(last).toContain(cause);
    expect(cluster.notesOf('forwarded')).toEqual([]);
  });

  it('writes to its current database and receives the generated LAST_INSERT_ID', async () => {
    const { last } = await runSteps('session', [
      [
        20,
        'CREATE DATABASE b; CREATE TABLE b.t (id INT AUTO_INCREMENT PRIMARY KEY, n INT)',
        'W',
        102,
      ],
      [200, 'USE b; INSERT INTO t (n) VALUES (5); SELECT LAST_INSERT_ID()'],
    ]);
    expect(last).toEqual([1]);
  });

  it('includes the forwarded request and its reply in the transaction diagram', async () => {
    const { cluster } = await runSteps('session', [[20, ADD]], 19);
    const events: AuroraEvent[] = [];
    cluster.watch((each) => events.push(each)).runTo(30);
    const owned = transactionMessageIds(
      findTransactionFootprint(cluster.notesOf('commit-returned')[0]!.txn, events)!,
      events,
    );
    const types = events.flatMap(({ envelope }) =>
      owned.has(envelope.order) ? [envelope.type] : [],
    );
    expect(types).toEqual(expect.arrayContaining(['QUERY', 'FORWARD', 'FORWARDED', 'REPLY']));
  });

  it('commits implicitly on a second BEGIN', async () => {
    expect(
      (await runSteps('session', [[20, `BEGIN; ${ADD}; BEGIN; ROLLBACK; ${READ}`]])).last,
    ).toEqual(['tea']);
  });

  it('waits for a row lock for as long as another session holds it', async () => {
    const { replies } = await runSteps(
      'session',
      [
        [20, `BEGIN; ${ADD}`, 'W', 102],
        [30, `${READ} FOR UPDATE`],
        [8_000, 'COMMIT', 'W', 102],
      ],
      9_000,
    );
    expect(replies).toContainEqual(['tea']);
  });

  it.each([
    ['R1', 'W'],
    ['W', 'R1'],
  ])('writes exactly once when messages from %s to %s are temporarily lost', async (from, to) => {
    const { replies, cluster } = await runSteps('session', [
      [20, partition(from, to)],
      [20, ADD],
      [500, partition(from, to, false)],
    ]);
    expect(replies).toEqual([ADDED]);
    expect(cluster.notesOf('commit-returned')).toHaveLength(1);
  });

  it('times out in engine 6 when waiting for undo space that its own read view holds', async () => {
    const change = "UPDATE orders SET item = 'tea' WHERE id = 1010";
    const others = Array.from(
      { length: 50 },
      (_, i): Step => [30, change.replace('tea', `${i}`), 'W', 102],
    );
    const { replies, cluster } = await runSteps(
      'session',
      [[20, `BEGIN; ${READ}`], ...others, [500, change]],
      52_000,
      { undoEntries: 8, engine: 6 },
    );
    expect(replies).toContainEqual(expect.stringContaining('50 s'));
    expect(cluster.notesOf('commit-returned')).toHaveLength(others.length);
  });

  it('reports an unknown outcome when the writer never replies', async () => {
    expect(
      (
        await runSteps(
          'session',
          [
            [20, partition('W', 'R1')],
            [20, ADD],
          ],
          6_000,
        )
      ).last,
    ).toContain('may have committed');
  });

  it('times out a read when the replica cannot catch up', async () => {
    const zones = (['B', 'C'] as const).flatMap((az) =>
      [1, 2, 3, 4].map((n): Step => [15, { op: 'crash', target: `${az}${n}` }]),
    );
    expect(
      (await runSteps('session', [...zones, [20, `BEGIN; ${ADD}; ${READ}`]], 6_000)).last,
    ).toContain('waiting for the replica to catch up');
  });

  it('cannot continue its transaction on another instance', async () => {
    expect(
      (
        await runSteps('session', [
          [20, `BEGIN; ${ADD}`],
          [30, 'COMMIT', 'W'],
        ])
      ).last,
    ).toContain('open transaction on R1');
  });

  const restart = (target: string): Step[] => [
    [40, { op: 'crash', target }],
    [50, { op: 'restore', target }],
  ];
  it.each<[string, Step[], number]>([
    ['the replica restarts', restart('R1'), 3_000],
    ['the writer restarts', restart('W'), 3_000],
    ['another replica is promoted', [[40, { op: 'promote', target: 'R2' }]], 20_000],
    ['its replica is promoted', [[40, { op: 'promote', target: 'R1' }]], 20_000],
    ['it is idle', [], 61_000],
    [
      'the replica restarts while partitioned from the writer',
      [[35, partition('R1', 'W')], ...restart('R1'), [60, partition('R1', 'W', false)]],
      61_000,
    ],
  ])('loses its transaction and its locks when %s', async (_, faults, ms) => {
    const { replies, checker } = await runSteps(
      'session',
      [[20, `BEGIN; ${ADD}`], ...faults, [ms, ADD, 'cluster', 102], [ms + 1_000, 'COMMIT']],
      ms + 2_000,
    );
    expect(replies.slice(-2)).toEqual([ADDED, expect.stringContaining('Start it again')]);
    expect(checker.unmetLiveness()).toEqual([]);
  });
});
