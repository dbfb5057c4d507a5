import { describe, expect, it, vi } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import type { Value } from '../../database/ids.ts';
import type { Statement } from '../../database/statements/statement.ts';
import type { Intervention } from '../intervention.ts';
import {
  begin,
  commit,
  insert,
  put,
  remove,
  rollback,
  selectOrders,
  update,
} from './faults.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  sqlAct,
  TestCluster,
} from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

type SqlRequest = readonly [
  ms: number,
  session: number,
  statements: readonly Statement[],
  endpoint?: string,
];

/**
 * Runs SQL requests on a cluster and records each session's replies in order. A reply is a set of
 * rows, a status message or an error message.
 */
class SessionReplies {
  readonly cluster: TestCluster;
  readonly #answers = new Map<number, (readonly (readonly Value[])[] | string)[]>();

  constructor(
    sqlRequests: readonly SqlRequest[],
    acts: readonly Intervention[] = [],
    overrides: ConfigOverrides = {},
  ) {
    const requests = sqlRequests.map(([ms, session, statements, endpoint]) =>
      actAt(ms, sqlAct(session, statements, endpoint)),
    );
    this.cluster = new TestCluster(idleConfig(overrides), [...requests, ...acts]);
    attachChecker(this.cluster);
    this.cluster.watch(({ envelope, accepted }) => {
      if (envelope.type !== 'REPLY' || !accepted) return;
      const { session, result, problem } = envelope.message;
      if (session === null) return;
      const reply = result?.kind === 'rows' ? result.rows : (problem ?? result?.says ?? '');
      this.#answers.set(session, [...this.repliesOf(session), reply]);
    });
  }

  repliesOf(session: number) {
    return this.#answers.get(session) ?? [];
  }

  /** Runs the cluster until `ms` and returns the replies that the session has received. */
  repliesAt(ms: number, session: number) {
    this.cluster.runTo(ms);
    return this.repliesOf(session);
  }
}

const runSessions = (
  sqlRequests: readonly SqlRequest[],
  acts?: readonly Intervention[],
  overrides?: ConfigOverrides,
) => new SessionReplies(sqlRequests, acts, overrides);

describe('console sessions', () => {
  it('insert a row with a default value and read it back', () => {
    const orders = insert([123]);
    const replies = runSessions([[1, 101, [orders, selectOrders(123)]]]).repliesAt(50, 101);
    expect(replies).toEqual(['1 row inserted.', [[123, null]]]);
  });

  it('reject a duplicate key with an error message', () => {
    const run = runSessions([
      [1, 101, [insert([7, 'bell'])]],
      [20, 102, [insert([7, 'drum'])]],
      [40, 102, [selectOrders(7)]],
    ]);
    expect(run.repliesAt(60, 101)).toEqual(['1 row inserted.']);
    expect(run.repliesOf(102)).toEqual([expect.stringMatching(/7.*\.$/), [[7, 'bell']]]);
  });

  it('create and use their own database and table', () => {
    const table = { database: null, table: 'pets' };
    const make: readonly Statement[] = [
      { kind: 'create-database', name: 'zoo', ifMissing: false },
      { kind: 'use', database: 'zoo' },
      {
        kind: 'create-table',
        name: table,
        columns: [
          { name: 'id', type: { kind: 'bigint' }, notNull: true },
          { name: 'name', type: { kind: 'varchar', length: 20 }, notNull: false },
        ],
        primaryKey: 'id',
        ifMissing: false,
      },
      {
        kind: 'insert',
        table,
        columns: null,
        rows: [
          [2, 'owl'],
          [1, 'ape'],
        ],
        onDuplicate: [],
      },
      { kind: 'select', table, columns: 'all', where: [], limit: null },
      { kind: 'show-databases' },
    ];
    const replies = runSessions([[1, 101, make]]).repliesAt(80, 101);
    expect(replies.length).toBe(6);
    expect(replies.slice(4)).toEqual([
      [
        [1, 'ape'],
        [2, 'owl'],
      ],
      [['shop'], ['zoo']],
    ]);
  });

  it('see no changes from a rolled-back transaction', () => {
    const body = [
      begin,
      put(5, 'comb'),
      update(1_000, 'anvil'),
      remove(1_010),
      selectOrders(5),
      rollback,
    ];
    const run = runSessions([
      [1, 101, body],
      [60, 102, [selectOrders(1, 1_010)]],
    ]);
    expect(run.repliesAt(90, 101).slice(4)).toEqual([[[5, 'comb']], 'Transaction rolled back.']);
    expect(run.repliesOf(102)).toEqual([
      [
        [1_000, 'book'],
        [1_010, 'rug'],
      ],
    ]);
    expect(run.cluster.notesOf('rolled-back').length).toBe(1);
  });
});

describe('row locks', () => {
  it('block a second transaction until the first commits', () => {
    const run = runSessions([
      [1, 101, [begin, update(1_000, 'anvil')]],
      [20, 102, [update(1_000, 'bell')]],
      [100, 101, [commit]],
      [150, 103, [selectOrders(1_000)]],
    ]);
    expect(run.repliesAt(99, 102)).toEqual([]);
    const [wait] = run.cluster.notesOf('lock-wait');
    expect(wait).toMatchObject({ session: 102, what: 'row 1000 of orders' });
    expect(run.repliesAt(200, 102)).toEqual(['1 row updated.']);
    expect(run.repliesOf(103)).toEqual([[[1_000, 'bell']]]);
    const [first, second] = run.cluster.notesOf('commit-returned').map(({ session }) => session);
    expect([first, second]).toEqual([101, 102]);
  });

  it('resolve a deadlock by rolling back one transaction with an error', () => {
    const run = runSessions([
      [1, 101, [begin, update(1_000, 'anvil')]],
      [10, 102, [begin, update(1_010, 'bell')]],
      [30, 101, [update(1_010, 'comb')]],
      [50, 102, [update(1_000, 'drum')]],
      [100, 101, [commit]],
      [150, 103, [selectOrders(1_000, 1_010)]],
    ]);
    run.cluster.runTo(200);
    expect(run.cluster.notesOf('deadlock').map(({ victim }) => victim)).toEqual([102]);
    expect(run.repliesOf(102)[2]).toMatch(/deadlock.*\.$/i);
    expect(run.repliesOf(101)).toEqual([
      'Transaction started.',
      '1 row updated.',
      '1 row updated.',
      'Transaction committed.',
    ]);
    expect(run.repliesOf(103)).toEqual([
      [
        [1_000, 'anvil'],
        [1_010, 'comb'],
      ],
    ]);
  });
});

describe('a writer that crashes', () => {
  const sqlRequests: readonly SqlRequest[] = [
    [1, 101, [begin, update(1_000, 'anvil')]],
    [20, 102, [update(1_000, 'bell')]],
    [40, 103, [put(3, 'comb')]],
    [60, 101, [commit]],
    [70, 104, [selectOrders(1_000)], 'R1'],
  ];
  // At this time, the commit of session 103 is in the log, but no ack can have arrived yet.
  const acts = [actAt(40.9, { op: 'crash', target: 'W' })];

  it('fails pending and later statements with an error, and writes nothing more', () => {
    const run = runSessions(sqlRequests, acts);
    run.cluster.runTo(40.8);
    expect([...run.cluster.writer.commits].map(({ session }) => session)).toEqual([103]);
    run.cluster.runTo(55);
    const lost = expect.stringMatching(
      /^The connection to the writer was lost\. .*outcome is unknown\.$/,
    );
    expect(run.repliesOf(102)).toEqual([lost]);
    expect(run.repliesOf(103)).toEqual([lost]);
    const { vdl } = run.cluster.writer.volume;
    const issued = run.cluster.notesOf('mtr-closed').length;
    run.cluster.runTo(500);
    expect(run.repliesOf(101)[2]).toMatch(/^The writer is unavailable\./);
    expect(run.repliesOf(104)).toEqual([[[1_000, 'book']]]);
    expect(run.cluster.writer.volume.vdl).toBe(vdl);
    expect(run.cluster.notesOf('mtr-closed').length).toBe(issued);
    expect(run.cluster.notesOf('commit-returned')).toEqual([]);
    expect(run.cluster.stateOf('W')).toBe('down');
  });
});

describe('a replica', () => {
  it('rejects writes with an error message', () => {
    const run = runSessions([[1, 101, [put(3, 'bell')], 'R1']]);
    expect(run.repliesAt(30, 101)).toEqual([
      "This is a read replica: send writes to the writer endpoint. To forward writes from this replica, run SET aurora_replica_read_consistency = 'session'.",
    ]);
  });

  it('shows a transaction atomically, shortly after it commits on the writer', () => {
    const both = [begin, put(3, 'bell'), put(2_185, 'comb'), commit];
    const reads = Array.from(
      { length: 40 },
      (_, i): SqlRequest => [2 + i / 4, 110 + i, [selectOrders(3, 3), selectOrders(2_185)], 'R1'],
    );
    const run = runSessions([[1, 101, both], ...reads]);
    run.cluster.runTo(60);
    const seen = reads.map(([, session]) => run.repliesOf(session).flat().length);
    expect(new Set(seen).has(0) && new Set(seen).has(2)).toBe(true);
    const views = run.cluster.notesOf('read-view');
    for (const { lagUs } of views) expect(lagUs).toBeGreaterThan(0);
  });

  it('returns an error while it is down, and serves reads again after it reattaches', () => {
    const run = runSessions(
      [
        [1, 101, [put(3, 'bell')]],
        [60, 102, [selectOrders(3)], 'R1'],
        [250, 102, [selectOrders(3)], 'R1'],
      ],
      [actAt(50, { op: 'crash', target: 'R1' }), actAt(100, { op: 'restore', target: 'R1' })],
    );
    expect(run.repliesAt(90, 102)).toEqual([
      expect.stringMatching(/^This replica is unavailable\. /),
    ]);
    expect(run.repliesAt(300, 102)[1]).toEqual([[3, 'bell']]);
    expect(run.cluster.stateOf('R1')).toBe('following');
  });
});

describe('raw log records mixed with SQL statements', () => {
  const everyMs = Array.from({ length: 100 }, (_, i) =>
    actAt(i / 2, { op: 'records', groups: [0] }),
  );

  it('send no reply to a session that is running SQL', () => {
    const sqlRequests: SqlRequest = [
      2,
      1,
      [begin, put(123, 'bell'), put(124, 'bell'), rollback, selectOrders(123)],
    ];
    const replies = runSessions([sqlRequests], everyMs).repliesAt(60, 1);
    expect(replies).toHaveLength(5);
    expect(replies.at(-1)).toEqual([]);
  });

  it('use transaction IDs that do not collide with those of SQL transactions', () => {
    // After a recovery, transaction IDs start from the next LSN.
    const restart = [
      actAt(1, { op: 'crash', target: 'W' }),
      actAt(5, { op: 'restore', target: 'W' }),
    ];
    const later = Array.from({ length: 100 }, (_, i) =>
      actAt(400 + i / 2, { op: 'records', groups: [0] }),
    );
    const puts = Array.from({ length: 30 }, (_, i) => put(123 + i, 'bell'));
    const { cluster } = runSessions([[401, 101, puts]], [...restart, ...later]);
    const txns = cluster
      .runTo(500)
      .notesOf('commit-returned')
      .map(({ txn }) => txn);
    expect(txns.length).toBeGreaterThan(60);
    expect(new Set(txns).size).toBe(txns.length);
  });

  it('preserve the old row versions that a rollback needs', () => {
    const changed: SqlRequest = [1, 101, [begin, put(123, 'bell'), put(125, 'comb')]];
    const rolledBack: SqlRequest = [30, 101, [rollback, selectOrders(123)]];
    const replies = runSessions([changed, rolledBack], everyMs, { groups: 1, pagesPerGroup: 31 });
    expect(replies.repliesAt(90, 101).at(-1)).toEqual([]);
  });
});
