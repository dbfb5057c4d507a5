import { describe, expect, it } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import { sessionOf } from '../../database/database.ts';
import type { Statement } from '../../database/statements/statement.ts';
import {
  begin,
  commit,
  insert,
  rollback,
  selectOrders,
  update,
} from '../integration/faults.testkit.ts';
import { actAt, idleConfig, sqlAct, TestCluster } from '../integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../intervention.ts';
import type { QueryReply } from '../messages/messages.ts';
import { DEFAULT_CLUSTER_TUNING } from '../settings/config.ts';
import { getClient } from '../view/view-actors.ts';
import { CLUSTER_ENDPOINT } from '../volume/topology.ts';
import { startLocalStatement } from '../writer/writer-sessions.ts';

const FAST_DETECTION = {
  ...DEFAULT_CLUSTER_TUNING.detection,
  heartbeatUs: 10_000,
  instanceUs: 50_000,
  endpointUs: 50_000,
};

const sqlAt = (
  ms: number,
  statements: readonly Statement[],
  endpoint = CLUSTER_ENDPOINT,
  session = 101,
) => actAt(ms, sqlAct(session, statements, endpoint));

/**
 * Runs the interventions and returns the last reply that session 101 had received at each of the
 * given times, in milliseconds.
 */
function repliesAt(times: readonly number[], interventions: readonly Intervention[]) {
  const cluster = new TestCluster(idleConfig({ detection: FAST_DETECTION }), interventions);
  attachChecker(cluster);
  let last: (QueryReply & { from: string }) | undefined;
  cluster.watch(({ envelope }) => {
    if (envelope.type === 'REPLY' && envelope.to === 'you1')
      last = { ...envelope.message, from: envelope.from };
  });
  return times.map((ms) => {
    cluster.runTo(ms);
    expect(getClient(cluster.kernel, 'you1').context.current).toBeNull();
    return last;
  });
}

const promote = (target: string): Act => ({ op: 'promote', target });
const crash = (target: string): Act => ({ op: 'crash', target });
const restore = (target: string): Act => ({ op: 'restore', target });
const NO_ROWS = { result: { kind: 'rows', rows: [] } };
const LOST = { result: null, lost: true };

const WRITER_REPLACEMENTS: readonly (readonly [string, readonly Intervention[]])[] = [
  ['a manual failover', [actAt(50, promote('R1'))]],
  ['a failover and back', [actAt(50, promote('R1')), actAt(500, promote('W'))]],
  ['a crash', [actAt(50, crash('W'))]],
  [
    'a crash, with the old writer back as a replica',
    [actAt(50, crash('W')), actAt(400, restore('W'))],
  ],
  ['a restart in place', [actAt(50, crash('W')), actAt(51, restore('W'))]],
  [
    'an AZ outage that has ended',
    [actAt(50, { op: 'crash-zone', az: 'A' }), actAt(400, { op: 'restore-zone', az: 'A' })],
  ],
  ['a partition', [actAt(50, { op: 'isolate', target: 'W', on: true })]],
  [
    'a partition that has healed',
    [
      actAt(50, { op: 'isolate', target: 'W', on: true }),
      actAt(400, { op: 'isolate', target: 'W', on: false }),
    ],
  ],
];

describe.each(WRITER_REPLACEMENTS)('after %s', (name, faults) => {
  // A client that connects directly to a partitioned instance has no timeout, so it would wait
  // until the partition heals.
  const endpoints = name === 'a partition' ? [CLUSTER_ENDPOINT] : [CLUSTER_ENDPOINT, 'W'];

  it.each(endpoints)(
    'COMMIT on %s reports a lost connection, and the row is not committed',
    (endpoint) => {
      const replies = repliesAt(
        [1_900, 3_000],
        [
          sqlAt(1, [begin, insert([7, 'tea'])], endpoint),
          ...faults,
          sqlAt(1_000, [commit], endpoint),
          sqlAt(2_000, [selectOrders(7)]),
        ],
      );
      expect(replies).toMatchObject([LOST, NO_ROWS]);
    },
  );

  it('a forwarded transaction is not reported as committed', () => {
    const forward: Statement = { kind: 'set-consistency', level: 'session' };
    const replies = repliesAt(
      [1_900, 3_000],
      [
        sqlAt(1, [forward, begin, insert([7, 'tea'])], 'R1'),
        ...faults,
        sqlAt(1_000, [commit], 'R1'),
        sqlAt(2_000, [selectOrders(7)], 'R2'),
      ],
    );
    expect(replies).toMatchObject([LOST, NO_ROWS]);
  });
});

describe('the cluster endpoint', () => {
  it.each([
    ['an idle connection', [sqlAt(1, [selectOrders(7)])]],
    ['a new connection', []],
  ])('routes %s to the new writer, not to the demoted one', (_, before) => {
    const [reply] = repliesAt(
      [2_000],
      [...before, actAt(50, promote('R1')), sqlAt(1_000, [begin, insert([7, 'tea']), commit])],
    );
    expect(reply).toMatchObject({ from: 'R1', problem: null, commit: expect.any(Object) });
  });
});

it('a retried statement does not wait forever on a writer that was partitioned and replaced', () => {
  const [reply] = repliesAt(
    [3_000],
    [
      actAt(1, promote('R1')),
      sqlAt(400, [begin, update(1_000, 'a')], 'R1', 102),
      sqlAt(500, [update(1_000, 'b')]),
      actAt(1_000, { op: 'isolate', target: 'R1', on: true }),
    ],
  );
  expect(reply).toMatchObject({ ...LOST, problem: expect.stringContaining('outcome is unknown') });
});

describe('a transaction stays on the instance where it began', () => {
  it('so another instance cannot acknowledge its COMMIT', () => {
    const replies = repliesAt(
      [90, 190],
      [
        sqlAt(1, [selectOrders(7)], 'R1'),
        sqlAt(20, [begin, insert([7, 'tea'])]),
        sqlAt(50, [commit], 'R1'),
        sqlAt(100, [commit, selectOrders(7)]),
      ],
    );
    expect(replies).toMatchObject([
      { problem: expect.stringContaining('open transaction on W'), lost: false },
      { result: { rows: [[7, 'tea']] } },
    ]);
  });

  const createDatabase: Statement = { kind: 'create-database', name: 'zoo', ifMissing: false };
  const createExisting: Statement = { ...createDatabase, name: 'shop' };
  it.each([
    ['ROLLBACK', rollback],
    ['DDL', createDatabase],
    ['DDL that fails', createExisting],
  ])('until %s ends it', (_, ending) => {
    const [reply] = repliesAt(
      [200],
      [sqlAt(1, [begin, insert([7, 'tea']), ending]), sqlAt(100, [selectOrders(8)], 'R1')],
    );
    expect(reply).toMatchObject({ from: 'R1', ...NO_ROWS });
  });

  it('until a deadlock ends it', () => {
    const replies = repliesAt(
      [90, 200],
      [
        sqlAt(1, [begin, update(1_000, 'a')], CLUSTER_ENDPOINT, 102),
        sqlAt(20, [begin, update(1_010, 'b')]),
        sqlAt(40, [update(1_010, 'a')], CLUSTER_ENDPOINT, 102),
        sqlAt(60, [update(1_000, 'b')]),
        sqlAt(100, [selectOrders(8)], 'R1'),
      ],
    );
    expect(replies).toMatchObject([
      { problem: expect.stringContaining('Deadlock') },
      { from: 'R1', ...NO_ROWS },
    ]);
  });

  it('and ends with the connection when a replica restarts', () => {
    const replies = repliesAt(
      [900, 1_100],
      [
        sqlAt(1, [begin, selectOrders(7)], 'R1'),
        actAt(50, crash('R1')),
        actAt(60, restore('R1')),
        sqlAt(800, [commit], 'R1'),
        sqlAt(1_000, [selectOrders(7)]),
      ],
    );
    expect(replies).toMatchObject([LOST, NO_ROWS]);
  });
});

it('a new connection does not inherit the transaction of an abandoned connection', () => {
  const cluster = new TestCluster(idleConfig({ detection: FAST_DETECTION }), [
    sqlAt(1, [begin, insert([7, 'tea'])]),
  ]).runTo(50);
  const query = { type: 'QUERY', session: 101, begins: true, statement: commit, text: '' } as const;
  const delivery = {
    type: 'QUERY',
    message: query,
    from: 'you1',
    atUs: 50_000,
    sentUs: 0,
    random: 0,
  } as const;
  const [writer] = startLocalStatement(cluster.writer, delivery);
  expect(sessionOf(writer.db, 101).work?.phase).toMatchObject({
    kind: 'undo',
    endsTransaction: true,
  });
});
