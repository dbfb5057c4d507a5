import { describe, expect, it } from 'vitest';
import { groupStatusText } from '../../analysis/wording/group-status.ts';
import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { millis } from '../../sim/engine/time.ts';
import { scheduleForSeed } from '../../verify/fuzz/batch.ts';
import {
  type DescribeStatus,
  findStatusViolations,
} from '../../verify/status-check/check-status.ts';
import { statusScheduleOf } from '../../verify/status-check/fuzz-status.ts';
import { StatusTestCluster } from './status-cluster.testkit.ts';

const base = SIX_COPIES_PRESET.config;
const config = {
  ...base,
  workload: { ...base.workload, on: true, perSecond: 200, skewPermille: 900 },
};
const ZONES_B_AND_C = ['B1', 'B2', 'C1', 'C2'];

const sql = (...statements: Statement[]): Act => ({
  op: 'sql',
  session: 102,
  endpoint: 'cluster',
  statements,
  text: '',
});
const LOCK_ROW = sql(
  { kind: 'begin' },
  {
    kind: 'update',
    table: { database: 'shop', table: 'orders' },
    set: [{ column: 'item', value: 'x' }],
    where: [{ column: 'id', is: '=', value: 1_000 }],
  },
);
const DROP_RECORDS: Act = { op: 'partition', from: ['W'], to: ZONES_B_AND_C, on: true };
const DROP_ACKS: Act = { op: 'partition', from: ZONES_B_AND_C, to: ['W'], on: true };
const DROP_GOSSIP: Act = { op: 'partition', from: ['A1', 'A2'], to: ZONES_B_AND_C, on: true };

function clusterAfter(ms: number, ...acts: Act[]): StatusTestCluster {
  const cluster = new StatusTestCluster(config, 1);
  cluster.advance(millis(10));
  cluster.act(acts);
  cluster.advance(millis(ms));
  return cluster;
}

it('names the lock that blocks the workload and its session, until the transaction ends', () => {
  const cluster = clusterAfter(2_000, LOCK_ROW);
  expect(cluster.status()).toMatchObject({
    headline: 'An open transaction has locked a row: writes wait.',
    detail: expect.stringMatching(/^SQL session 2 has locked row 1000 of .*orders\./),
    blocksWrites: true,
  });
  cluster.act([sql({ kind: 'rollback' })]);
  cluster.advance(millis(50));
  expect(cluster.status()).toBeNull();
});

it.each<[string, Act[], RegExp, string, string]>([
  ['records are dropped', [DROP_RECORDS], /needs gossip/, 'writes continue', 'write quorum intact'],
  [
    'acks are dropped',
    [DROP_ACKS],
    /cut: writes stop/,
    'writes wait',
    'writes blocked by a partition',
  ],
  [
    'gossip is dropped too',
    [DROP_RECORDS, DROP_GOSSIP],
    /cut: writes stop/,
    'writes wait',
    'writes blocked by a partition',
  ],
  [
    'the writer is down',
    [{ op: 'crash', target: 'W' }],
    /^The writer is down/,
    'writes wait',
    'write quorum intact, no writer',
  ],
])('describes the cluster and its group when %s', (_, acts, headline, health, text) => {
  const cluster = clusterAfter(50, ...acts);
  const view = buildClusterView(cluster.world);
  expect(cluster.status()?.headline).toMatch(headline);
  expect(view.groups.map((group) => [group.health, groupStatusText(view, group)])).toEqual([
    [health, text],
  ]);
});

describe('the fuzzer’s status check', () => {
  const check = (act: Act, status: DescribeStatus) => {
    const interventions = [{ at: { timeUs: millis(10), n: 0 }, act }];
    const schedule = {
      profile: '',
      config,
      seed: 1,
      interventions,
      healedUs: null,
      endUs: millis(3_000),
      ignoredInvariants: [],
    };
    return findStatusViolations(schedule, status).map(({ says }) => says);
  };

  it.each([LOCK_ROW, DROP_RECORDS, DROP_ACKS])('accepts the real status (%#)', (act) => {
    expect(check(act, describeClusterStatus)).toEqual([]);
  });

  it('catches a status that ignores locks', () => {
    const status: DescribeStatus = (view, network) =>
      describeClusterStatus(
        { ...view, instances: view.instances.map(({ blockingLock: _, ...rest }) => rest) },
        network,
      );
    expect(check(LOCK_ROW, status)).toEqual([expect.stringMatching(/^No write committed/)]);
  });

  it('catches a status that ignores gossip', () => {
    const status: DescribeStatus = (view, network) => {
      const groups = view.groups.map(({ viaGossip: _, ...rest }) => ({
        ...rest,
        health: 'writes wait' as const,
      }));
      return describeClusterStatus({ ...view, groups }, network);
    };
    expect(check(DROP_RECORDS, status)).toEqual([expect.stringMatching(/^A new write committed/)]);
  });
});

it.each([0, 1, 2, 3])('follows a writer whose successor reaches only %i nodes', (count) => {
  const to = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'].slice(count);
  const acts: readonly Act[] = [
    { op: 'partition', from: ['R1'], to, on: true },
    { op: 'promote', target: 'R1' },
  ];
  const schedule = {
    ...{ profile: '', config, seed: 1, healedUs: null, ignoredInvariants: [] },
    interventions: acts.map((act, k) => ({ at: { timeUs: millis(10 + k), n: 0 }, act })),
    endUs: millis(1_500),
  };
  expect(findStatusViolations(schedule, describeClusterStatus)).toEqual([]);
});

it('follows the writer that a second failover never fences', () => {
  const task = { faults: 'two-writers', mutations: [], engine: 12 } as const;
  const schedule = statusScheduleOf(scheduleForSeed(task, 937_002));
  expect(findStatusViolations(schedule, describeClusterStatus)).toEqual([]);
});

it.each([
  ['names the group that commits wait for, not a worse but idle one', 'membership', 910_987],
  ['reports blocked clients while the application has a problem too', 'application', 913_506],
  ['counts the acks that nodes sent before they were cut off', 'replica-sessions', 913_638],
])('%s', (_, faults, seed) => {
  const schedule = statusScheduleOf(scheduleForSeed({ faults, mutations: [] }, seed));
  expect(findStatusViolations(schedule, describeClusterStatus)).toEqual([]);
});
