import * as v from 'valibot';
import { assert, describe, expect, it } from 'vitest';
import { AvailabilityHistory } from '../../analysis/healing/availability-history.ts';
import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import { toMysqlAct } from '../../scenario/compare/counterpart.ts';
import { statementSchema } from '../../scenario/statements/statement-schema.ts';
import type { TestCluster } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import { testConfig } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { needsManualRecovery } from '../../status/cluster/storage-conditions.ts';
import { parseSql } from '../parse-sql.ts';
import { createScriptedCluster } from './cluster.testkit.ts';

const ADD = "INSERT INTO orders VALUES (7, 'tea')";
const READ = 'SELECT item FROM orders WHERE id = 7';
const LAG = `SELECT replica_lag_in_milliseconds FROM information_schema.replica_host_status WHERE server_id = 'R1'`;
const simulate = (fault: string, seconds = 1): string =>
  `ALTER SYSTEM SIMULATE ${fault} FOR INTERVAL ${seconds} SECOND`;
const viewAt = (cluster: TestCluster, ms: number) => {
  cluster.runTo(ms).kernel.advanceClock(endOfInstant(millis(ms)).timeUs);
  return buildClusterView(cluster.kernel);
};

it.each([
  'SELECT @@version, VERSION(), @@SESSION.autocommit AS a, @@GLOBAL.time_zone, NOW(), 1',
  'SHOW VARIABLES',
  'show global variables like "innodb%"',
  'SHOW VOLUME STATUS',
  'SELECT * FROM INFORMATION_SCHEMA.REPLICA_HOST_STATUS ORDER BY server_id',
  'alter system crash',
  'ALTER SYSTEM CRASH DISPATCHER',
  'ALTER SYSTEM SIMULATE 12.5 PERCENT READ REPLICA FAILURE\n  TO "R1"\n  FOR INTERVAL 2 MINUTE',
  simulate('100 PERCENT READ REPLICA FAILURE TO ALL'),
  simulate('50 PERCENT DISK FAILURE NODE 3'),
  simulate('50 PERCENT DISK CONGESTION BETWEEN 30 AND 100 MILLISECONDS IN DISK 0'),
])('%s is parsed, printed, and accepted by the file schema', async (text) => {
  const parsed = await parseSql(text);
  const [statement] = parsed.ok ? parsed.value : [];
  assert(statement?.kind === 'system');
  expect(await parseSql(printStatement(statement))).toEqual(parsed);
  expect(v.parse(statementSchema, statement)).toEqual(statement);
});

it.each([
  ['ALTER SYSTEM SET work_mem = 1', 'not an Aurora fault injection query'],
  ['ALTER SYSTEM SIMULATE 5 PERCENT DISK FAILURE', '<fault> FOR INTERVAL'],
  [simulate('101 PERCENT DISK FAILURE'), 'cannot exceed 100 PERCENT'],
  ['ALTER SYSTEM SIMULATE 1 PERCENT DISK FAILURE FOR INTERVAL 1 YEAR', 'to 1 DAY'],
  [simulate('1 PERCENT DISK CONGESTION BETWEEN 9 AND 2 MILLISECONDS'), 'shorter delay first'],
  ['SELECT * FROM information_schema.tables', 'use SHOW TABLES'],
])('rejects %s with an explanation', async (text, part) => {
  expect(await parseSql(text)).toEqual({ ok: false, problem: expect.stringContaining(part) });
});

it('system variables reflect the current instance and session', async () => {
  const query =
    'SELECT @@aurora_server_id, @@innodb_read_only, @@aurora_replica_read_consistency, @@tx_isolation';
  const { cluster, replies } = await createScriptedCluster([
    [1, `BEGIN; ${query}; ${ADD}; ROLLBACK; ${READ}`],
    [50, `SET aurora_replica_read_consistency = session; ${query}`, 102, 'R1'],
    [60, "SHOW VARIABLES LIKE 'max_conn%'"],
  ]);
  cluster.runTo(100);
  expect([replies[1], replies[4], replies[6], replies[7]]).toEqual([
    [['W', 0, '', 'REPEATABLE-READ']],
    [],
    [['R1', 1, 'SESSION', 'REPEATABLE-READ']],
    expect.stringContaining('Run SHOW VARIABLES to list'),
  ]);
});

it('replica_host_status reports the lag that each replica measured', async () => {
  const query =
    'SELECT server_id, replica_lag_in_milliseconds FROM information_schema.replica_host_status';
  const { cluster, replies } = await createScriptedCluster([
    [1, ADD],
    [500, query],
    [510, `${query} WHERE session_id != 'MASTER_SESSION_ID'`, 102, 'R2'],
  ]);
  cluster.runTo(600);
  const [first, second] = ['R1', 'R2'].map((id) => {
    const lagUs =
      cluster.notesOf('read-view').findLast(({ replica }) => replica === id)?.lagUs ?? 0;
    expect(lagUs).toBeGreaterThan(0);
    return [id, (lagUs / 1_000).toFixed(3)];
  });
  expect(replies.slice(1)).toEqual([[['W', '0.000'], first, second], [second]]);
});

it('replica lag grows while a replica is unresponsive, and returns to zero when it catches up', async () => {
  const { cluster, replies } = await createScriptedCluster([
    [1, `${simulate('100 PERCENT READ REPLICA FAILURE TO R1', 10)}; ${ADD}`],
    [9_000, LAG],
    [60_000, LAG],
  ]);
  cluster.runTo(60_100);
  expect(replies.slice(2).map((rows) => Math.round(Number(rows) / 1_000))).toEqual([9, 0]);
});

it('replica lag is available before the replica has sent its own report', async () => {
  const { cluster, replies, replyTimesMs } = await createScriptedCluster([
    [1, ADD],
    [20, LAG],
  ]);
  const { lagUs } = cluster.runTo(50).replica('R1');
  expect(lagUs).toBeGreaterThan(0);
  expect(replies[1]).toEqual([[(lagUs / 1_000).toFixed(3)]]);
  expect(replyTimesMs[1]).toBeLessThan(25);
});

it('a replica with an old read view reports lag after missing the end of the redo stream, then catches up', async () => {
  const { cluster, replies } = await createScriptedCluster([
    [1, `BEGIN; ${READ}`, 102, 'R1'],
    [20, ADD],
    [
      40,
      `${simulate('100 PERCENT READ REPLICA FAILURE TO R1', 2)}; DELETE FROM orders WHERE id = 7`,
    ],
    [1_500, LAG],
  ]);
  cluster.runTo(10_000);
  expect(cluster.replica('R1').vdl).toBe(cluster.writer.volume.vdl);
  expect(Number(replies.at(-1))).toBeGreaterThan(1_000);
});

it('a restored volume rejects a query for variables and says where to run it', async () => {
  const { cluster, replies } = await createScriptedCluster(
    [
      [200, { op: 'restore-volume', toUs: millis(100) }],
      [300, 'SELECT @@version', 101, 'restored'],
    ],
    { segmentBytes: 1_000_000, backupEveryUs: 50_000 },
  );
  cluster.runTo(400);
  expect(replies).toEqual(['This statement runs only on the writer or a read replica.']);
});

describe('ALTER SYSTEM CRASH', () => {
  const detection = { ...testConfig().detection, on: true };

  it('ends connections and open transactions, and the writer restarts without a failover', async () => {
    const { cluster, replies } = await createScriptedCluster(
      [
        [1, `${ADD}; BEGIN; DELETE FROM orders WHERE id = 7; ALTER SYSTEM CRASH INSTANCE; COMMIT`],
        [1_000, `SELECT @@aurora_server_id; ${READ}`],
      ],
      { detection },
    );
    cluster.runTo(20_000);
    expect(replies.slice(3)).toEqual([
      expect.stringContaining('W crashed as requested'),
      [['W']],
      [['tea']],
    ]);
    expect(cluster.notesOf('volume-opened')).toMatchObject([{ instance: 'W' }]);
    expect(cluster.notesOf('failover')).toEqual([]);
  });

  it('crashes the replica that receives it, and rejects DISPATCHER on a replica', async () => {
    const { cluster, replies } = await createScriptedCluster([
      [1, 'ALTER SYSTEM CRASH DISPATCHER', 101, 'R1'],
      [10, 'ALTER SYSTEM CRASH NODE', 101, 'R1'],
    ]);
    expect(
      cluster
        .runTo(500)
        .notesOf('instance')
        .map(({ instance, state }) => `${instance} ${state}`),
    ).toEqual(['R1 down', 'R1 restarting', 'R1 up']);
    expect(replies[0]).toContain('Only the writer has a dispatcher');
  });
});

describe('ALTER SYSTEM SIMULATE', () => {
  it('writes continue when a third of the disks fail', async () => {
    const { cluster, replies, replyTimesMs } = await createScriptedCluster(
      [[1, `${simulate('33 PERCENT DISK FAILURE IN DISK 0')}; ${ADD}`]],
      { groups: 1, pagesPerGroup: 31 },
    );
    const view = viewAt(cluster, 500);
    const failing = view.groups[0]?.segments.filter(({ simulated }) => simulated) ?? [];
    expect(replies[0]).toContain(
      `2 of 6 segments (${failing.map(({ id, host }) => `${id} on ${host}`).join(' and ')})`,
    );
    expect(replyTimesMs[1]).toBeLessThan(50);
    expect(failing.map(({ scl }) => scl < view.volume.vdl)).toEqual([true, true]);
    expect(describeClusterStatus(view, cluster.kernel.network)).toMatchObject({
      id: 'cluster.injected-fault',
      claim: { injectedFault: 'disk-failure' },
      detail: expect.stringMatching(/ 1 s/),
    });
    const after = viewAt(cluster, 4_000);
    expect(describeClusterStatus(after, cluster.kernel.network)).toBeNull();
    expect(new Set(after.groups[0]?.segments.map(({ scl }) => scl)).size).toBe(1);
  });

  it('a write waits until a total disk failure ends, even if a shorter failure overlaps it', async () => {
    const all = '100 PERCENT DISK FAILURE';
    const { cluster, replyTimesMs } = await createScriptedCluster([
      [1, `${simulate(all, 2)}; ${simulate(all)}; ${ADD}`],
    ]);
    const history = new AvailabilityHistory(cluster.kernel);
    cluster.watch((event) => history.observe(event));
    const availability = () => history.changes.at(-1)!;
    expect(describeClusterStatus(viewAt(cluster, 1_500), cluster.kernel.network)?.headline).toMatch(
      /disk failure: writes stop/,
    );
    expect(needsManualRecovery(viewAt(cluster, 1_500))).toBe(false);
    expect(availability().worst?.healthy).toBe(0);
    cluster.runTo(5_000);
    expect(replyTimesMs[2]).toBeGreaterThan(2_000);
    expect(availability()).toMatchObject({
      writes: 'available',
      worst: { healthy: 6 },
    });
  });

  it('disk congestion delays a commit by the requested time', async () => {
    const congestion = simulate('100 PERCENT DISK CONGESTION BETWEEN 30 AND 40 MILLISECONDS');
    const { cluster, replyTimesMs } = await createScriptedCluster([
      [1, `${READ}; ${congestion}`],
      [500, ADD],
      [1_500, 'DELETE FROM orders WHERE id = 7'],
    ]);
    cluster.runTo(2_000);
    const [slow, usual] = [(replyTimesMs[2] ?? 0) - 500, (replyTimesMs[3] ?? 0) - 1_500];
    expect(slow).toBeGreaterThan(30);
    expect(slow).toBeLessThan(40 + 10);
    expect(usual).toBeLessThan(10);
  });

  it('a failed replica serves stale rows, and catches up after the fault ends', async () => {
    const { cluster, replies } = await createScriptedCluster([
      [1, `${simulate("100 PERCENT READ REPLICA FAILURE TO 'r1'")}; ${ADD}`],
      [500, READ, 102, 'R1'],
      [510, READ, 103, 'R2'],
      [3_000, READ, 102, 'R1'],
    ]);
    cluster.runTo(3_100);
    expect(replies.slice(2)).toEqual([[], [['tea']], [['tea']]]);
  });

  it("a replica's simulated failure ends when it is promoted to writer", async () => {
    const { cluster, replies } = await createScriptedCluster([
      [1, simulate('100 PERCENT READ REPLICA FAILURE TO R1', 20)],
      [100, { op: 'promote', target: 'R1' }],
      [13_000, READ, 102, 'R2'],
    ]);
    expect(viewAt(cluster, 13_100).instances.filter(({ simulated }) => simulated)).toEqual([]);
    expect(replies.slice(1)).toEqual([[]]);
  });

  it.each([
    [simulate('100 PERCENT READ REPLICA FAILURE TO R1', 5)],
    [{ op: 'crash', target: 'R1' } as const],
  ])(
    'the status reports blocked writes in engine 6 while an unresponsive replica holds back purge: %j',
    async (fault) => {
      const small = { engine: 6, groups: 1, pagesPerGroup: 31 } as const;
      const workload = { ...testConfig().workload, on: true };
      const { cluster } = await createScriptedCluster(
        [
          [1, { op: 'workload', workload }],
          [100, fault],
        ],
        small,
      );
      const commitsAt = (ms: number) => viewAt(cluster, ms).counters.commits;
      expect(commitsAt(1_000)).toBe(commitsAt(1_500));
      expect(describeClusterStatus(viewAt(cluster, 1_500), cluster.kernel.network)).toMatchObject({
        id: 'cluster.undo-full',
        detail: expect.stringMatching(/^R1 is not responding/),
        blocksWrites: true,
      });
      expect(commitsAt(3_500)).toBeLessThan(commitsAt(4_000));
      expect(
        describeClusterStatus(viewAt(cluster, 4_000), cluster.kernel.network)?.blocksWrites,
      ).not.toBe(true);
    },
  );

  it.each([
    ['50 PERCENT DISK FAILURE IN DISK 99', 'There is no disk 99: the highest index is'],
    ['50 PERCENT DISK FAILURE IN NODE 99', 'There is no node 99: the highest index is'],
    ['50 PERCENT READ REPLICA FAILURE TO "reader"', 'Available replicas: R1, R2'],
    ['0 PERCENT DISK FAILURE', 'No fault was injected'],
  ])('%s injects no fault and explains why', async (fault, part) => {
    const { cluster, replies } = await createScriptedCluster([[1, simulate(fault)]]);
    expect(cluster.runTo(100).notesOf('simulated-fault')).toEqual([]);
    expect(replies).toEqual([expect.stringContaining(part)]);
  });

  it('is removed from the statements sent to mirrored MySQL', async () => {
    const parsed = await parseSql(`ALTER SYSTEM CRASH; ${ADD}`);
    const statements = parsed.ok ? parsed.value : [];
    const act = { op: 'sql', session: 101, endpoint: 'W', text: '' } as const;
    expect(toMysqlAct({ ...act, statements })).toMatchObject({
      statements: [{ kind: 'insert' }],
    });
    expect(toMysqlAct({ ...act, statements: statements.slice(0, 1) })).toBeNull();
  });
});
