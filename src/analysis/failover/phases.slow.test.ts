import { describe, expect, it } from 'vitest';
import { createComparedTimeline } from '../../scenario/compare/fair-faults.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../../sim/aurora/settings/deployment.ts';
import { promotionTimeUs } from '../../sim/aurora/settings/promotion.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { presetWith, type TimedActs } from '../account/clients/record-clients.testkit.ts';
import { computeAccount } from '../account/compute-account.ts';
import { mysqlAccountOf } from '../account/mysql/mysql-account.ts';
import { MysqlRecording } from '../account/mysql/mysql-recording.ts';
import { kill, restart } from '../account/without/without.testkit.ts';
import { describePhase, type Phase } from './phases.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const KILL: TimedActs = [100, kill('W')];
const SECOND_REPLICA: TimedActs = [10, { op: 'add-instance', az: 'C', launchUs: millis(20) }];
const isolate = (on: boolean): Act => ({ op: 'isolate', target: 'W', on });

/** Detection is ten times as fast as usual, and so are a restart and a creation. */
function runOf(script: readonly TimedActs[], config: Partial<ClusterConfig> = {}) {
  const { detection } = presetWith('one-row', []).scenario.config;
  const fast = { ...detection, heartbeatUs: millis(100), instanceUs: millis(500) };
  return presetWith('one-row', script, { detection: fast, ...config });
}

const kindsOf = (phases: readonly Phase[] = []): string =>
  phases.map(({ kind, instance }) => `${kind} ${instance}`).join(', ');
const words = (phases: readonly Phase[] = []) =>
  phases.map((each) => describePhase(each).replace(/\s/g, ' '));

describe('Aurora’s phases', () => {
  const spec = (az: 'A' | 'B') => ({ az, tier: 1, size: 'r6g.large' });
  const deployment = {
    ...DEFAULT_DEPLOYMENT_TUNING,
    promotionUs: millis(700),
    instances: [spec('A'), spec('B')],
  };

  it.each<[string, TimedActs[], number, string, Partial<ClusterConfig>?]>([
    ['a crash', [KILL], 2_500, 'noticing W, restarting R1, recovery R1'],
    ['a crash on engine 12', [KILL], 1_500, 'noticing W, recovery R1', { engine: 12 }],
    ['a deployment', [KILL], 2_500, 'noticing W, restarting R1, recovery R1', { deployment }],
    ['a request', [[100, { op: 'promote', target: 'R1' }]], 2_000, 'restarting R1, recovery R1'],
    ['a partition', [[100, isolate(true)]], 2_500, 'noticing W, restarting R1, recovery R1'],
    [
      'a brief partition',
      [
        [100, isolate(true)],
        [400, isolate(false)],
      ],
      1_000,
      'noticing W',
    ],
    [
      'a writer that returns',
      [KILL, [200, restart('W')]],
      900,
      'noticing W, restarting W, recovery W',
    ],
    ['no replica', [[50, kill('R1')], KILL], 13_500, 'noticing W, creating W2, recovery W2'],
    [
      'a target that is killed while it restarts',
      [SECOND_REPLICA, KILL, [1_200, kill('R1')]],
      3_500,
      'noticing W, restarting R1, noticing R1, restarting R2, recovery R2',
    ],
    [
      'a target that is killed and restarted',
      [KILL, [900, kill('R1')], [950, restart('R1')]],
      3_000,
      'noticing W, restarting R1, noticing R1, restarting R1, recovery R1',
    ],
    [
      'a target whose creation is nearly over',
      [[50, kill('R1'), { op: 'add-instance', az: 'C', launchUs: millis(1_000) }], KILL],
      3_000,
      'noticing W, creating R2, restarting R2, recovery R2',
    ],
    [
      'a stuck recovery',
      [SECOND_REPLICA, [90, { op: 'partition', from: ['R1'], to: NODES, on: true }], KILL],
      6_000,
      'noticing W, restarting R1, recovery R1, restarting R2, recovery R2',
    ],
    [
      'a control plane that is down',
      [[50, { op: 'control', on: false }], KILL, [600, { op: 'control', on: true }]],
      3_000,
      'waiting W, noticing W, restarting R1, recovery R1',
    ],
  ])('follow %s, and end when a writer opens', (_, script, ms, expected, config) => {
    const { failovers } = computeAccount(runOf(script, config), endOfInstant(millis(ms)));
    expect(failovers.map(({ phases }) => kindsOf(phases))).toEqual([expected]);
    const [{ phases, fromUs, toUs, isOpen }] = failovers as [(typeof failovers)[number]];
    expect(isOpen).toBe(false);
    expect([...phases.map((each) => each.fromUs), toUs]).toEqual([
      fromUs,
      ...phases.map((each) => each.toUs),
    ]);
  });

  it('have their default lengths, and the last one is open while it runs', () => {
    const { writes } = computeAccount(
      presetWith('one-row', [[400, kill('W')]]),
      endOfInstant(millis(8_000)),
    );
    expect(words(writes.at(-1)?.phases)).toEqual(['noticing 6.6 s', 'restarting, 1.0 s so far']);
  });

  it('do not blame a stop on a restart during which the old writer committed', () => {
    const detection = { ...runOf([]).scenario.config.detection, on: false };
    const run = runOf([[100, { op: 'promote', target: 'R1' }]], { detection });
    const { writes, commits, failovers } = computeAccount(run, endOfInstant(millis(2_500)));
    const [restarting] = failovers[0]?.phases ?? [];
    const isDuring = ({ timeUs }: { timeUs: number }) =>
      timeUs > (restarting?.fromUs ?? 0) + millis(50) && timeUs < (restarting?.toUs ?? 0);
    const stop = writes.find(({ kind }) => kind === 'stopped');
    expect([restarting?.hasWriter, commits.slice(0).some(isDuring)]).toEqual([true, true]);
    // No write was sent during the few milliseconds of the recovery.
    expect(kindsOf(stop?.phases)).toBe('reconnecting R1');
  });

  it('do not call it reconnecting when storage fails right after a failover', () => {
    const { toUs = 0 } =
      computeAccount(runOf([KILL]), endOfInstant(millis(2_500))).failovers[0] ?? {};
    const run = runOf([KILL, [toUs / 1_000 + 1, ...NODES.slice(0, 3).map(kill)]]);
    const { writes } = computeAccount(run, endOfInstant(millis(3_000)));
    expect(kindsOf(writes.at(-1)?.phases)).toBe('noticing W, restarting R1, recovery R1');
  });
});

function mysqlStops(run: Run, ms: number) {
  const until = endOfInstant(millis(ms));
  const timeline = createComparedTimeline(run);
  const recording = new MysqlRecording(timeline);
  timeline.seek(until);
  const aurora = computeAccount(run, endOfInstant(0));
  const { writes } = mysqlAccountOf(recording.clients, aurora, run, until.timeUs);
  return writes.filter(({ kind }) => kind === 'stopped');
}

it.each([
  [750, 760],
  [850, 900],
  [1_700, 1_750],
])(
  'a target that is killed at %i ms and restarted at %i ms lengthens both outages',
  (killMs, restartMs) => {
    const script: TimedActs[] = [KILL, [killMs, kill('R1')], [restartMs, restart('R1')]];
    const restartUs = promotionTimeUs(runOf([]).scenario.config);
    const { writes } = computeAccount(runOf(script), endOfInstant(millis(4_000)));
    for (const stop of [
      writes.find(({ kind }) => kind === 'stopped'),
      mysqlStops(runOf(script), 4_000)[0],
    ]) {
      expect(stop?.isOpen).toBe(false);
      expect(stop?.toUs).toBeGreaterThan(millis(restartMs) + restartUs);
    }
  },
);

describe('MySQL’s phases', () => {
  const stopsOf = (script: readonly TimedActs[], ms: number) =>
    mysqlStops(runOf(script), ms).map(({ phases }) => kindsOf(phases));

  it('keep the clients’ reconnection apart from the replay', () => {
    expect(stopsOf([KILL], 4_000)).toEqual([
      'noticing mysqlA, restarting mysqlB, recovery mysqlB, reconnecting mysqlB',
    ]);
  });

  it('do not include the wait for a dead standby', () => {
    expect(stopsOf([[100, kill('R1')]], 1_000).join('')).toBe('');
  });

  it('say that nothing can fail over without a standby', () => {
    const zones: TimedActs = [100, { op: 'crash-zone', az: 'B' }, { op: 'crash-zone', az: 'A' }];
    expect(stopsOf([zones], 1_000)).toEqual(['waiting mysqlA']);
  });

  it('do not take a standby that has missed commits for the successor', () => {
    const zoneB = (ms: number, op: 'crash-zone' | 'restore-zone'): TimedActs => [
      ms,
      { op, az: 'B' },
    ];
    const script = [
      zoneB(100, 'crash-zone'),
      [6_000, kill('W')] as const,
      zoneB(6_100, 'restore-zone'),
    ];
    expect(stopsOf(script, 7_000).at(-1)).toBe('waiting mysqlA');
  });
});
