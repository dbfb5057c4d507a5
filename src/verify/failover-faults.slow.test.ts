/** The faults that engine version 8 fixed. Each is also shown to exist, and be reported, in version 7. */
import { describe, expect, it } from 'vitest';
import { endingsOf } from '../sim/aurora/application/application.testkit.ts';
import { instanceOf, spec, targetsOf } from '../sim/aurora/deployment/deployment.testkit.ts';
import { begin, put, selectOrders } from '../sim/aurora/integration/faults.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  sqlAct,
  TestCluster,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../sim/aurora/intervention.ts';
import { DEFAULT_APPLICATION } from '../sim/aurora/settings/application-config.ts';
import { DEFAULT_CLUSTER_TUNING } from '../sim/aurora/settings/config.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../sim/aurora/settings/deployment.ts';
import { buildClusterView } from '../sim/aurora/view/cluster-view.ts';
import { seconds } from '../sim/engine/time.ts';
import { InvariantChecker } from './checker.ts';
import { scheduleForSeed } from './fuzz/batch.ts';
import { runSchedule } from './fuzz/run-schedule.ts';

const { detection } = DEFAULT_CLUSTER_TUNING;
const at = (s: number, act: Act) => actAt(s * 1_000, act);
const kill = (s: number, target: string) => at(s, { op: 'crash', target });
const restart = (s: number, target: string) => at(s, { op: 'restore', target });
const isolate = (s: number, target: string, on = true) => at(s, { op: 'isolate', target, on });
const promote = (s: number, target: string | null) => at(s, { op: 'promote', target });
const cut = (s: number, id: string, on = true) =>
  at(s, { op: 'partition', from: [id], to: ['A1', 'A2', 'C1'], on });
const read = (s: number, session: number, endpoint = 'cluster') =>
  at(s, sqlAct(session, [selectOrders(1_000)], endpoint));

const deployment = {
  ...DEFAULT_DEPLOYMENT_TUNING,
  instances: [spec('A', 2), spec('B', 0), spec('C', 1)],
  promotionUs: 500_000,
  demotionUs: 700_000,
};

describe.each([
  ['without a deployment', {}],
  ['with a deployment', { deployment }],
])('%s', (_, base: ConfigOverrides) => {
  /** What each restart of a target adds to the times below. The deployment's restart is short. */
  const restartS = base.deployment ? 0 : 11;

  function run(untilS: number, acts: readonly Intervention[], overrides: ConfigOverrides = {}) {
    const layout = { groups: 1, pagesPerGroup: 31, hostsPerZone: 2, detection };
    const cluster = new TestCluster(idleConfig({ ...layout, ...base, ...overrides }), acts);
    const checker = new InvariantChecker(cluster.kernel);
    let reply = '';
    cluster.watch((event) => {
      checker.observe(event, cluster.kernel);
      const { type, from, message } = event.envelope;
      if (type === 'REPLY') reply = `${from}: ${message.problem ?? JSON.stringify(message.result)}`;
    });
    const { endpoint } = buildClusterView(cluster.runTo(untilS * 1_000).kernel);
    const violated = checker.violations.map(({ invariant }) => invariant);
    if (overrides.engine === undefined) expect(checker.violations).toEqual([]);
    const writer = endpoint.moving ? null : endpoint.writer;
    return { cluster, reply, writer, violated, targets: targetsOf(cluster) };
  }

  describe('a new connection', () => {
    const failover = [
      read(0.1, 101),
      read(0.1, 104, 'W'),
      isolate(1, 'W'),
      at(23, sqlAct(102, [put(1_000, 'fresh')], 'R1')),
    ];

    it.each([
      ['of a new session', [read(31, 103)]],
      ['while the control plane is down', [at(30, { op: 'control', on: false }), read(31, 103)]],
      ['after a read from a replica', [read(30, 101, 'R2'), read(31, 101)]],
      ['of a session that had named the old writer', [read(31, 104)]],
    ])('%s reaches the new writer', (_, acts) => {
      expect(run(32, [...failover, ...acts]).reply).toMatch(/^R1: .*fresh/);
    });

    it('of the workload reaches the new writer', () => {
      expect(run(32, [...failover, at(31, { op: 'write', count: 1 })]).reply).toMatch(
        /^R1: .*done/,
      );
    });

    it('does not replace one that is open', () => {
      expect(run(32, [...failover, read(31, 101)]).reply).toMatch(/^W: .*rows/);
    });

    it('violates H9 in engine 7', () => {
      expect(run(32, [...failover, read(31, 103)], { engine: 7 })).toMatchObject({
        violated: ['H9'],
      });
    });
  });

  it('a writer is recreated in its own zone, and fails with that zone', () => {
    const acts = [
      at(1, { op: 'crash-zone', az: 'A' }),
      kill(20, 'R1'),
      at(151, { op: 'crash-zone', az: 'B' }),
    ];
    const { cluster, writer } = run(150, acts, { replicas: 1 });
    expect(writer).toBe('W3');
    expect(instanceOf(cluster.runTo(152_000), 'W3')).toMatchObject({ az: 'B', state: 'down' });
  });

  it('an added replica can inject a fault into itself', () => {
    const statement = {
      kind: 'system',
      does: 'simulate',
      fault: { is: 'replica-failure', replica: 'R3' },
      ppm: 1,
      seconds: 1,
    } as const;
    const acts = [at(1, { op: 'add-instance', az: 'A' }), at(125, sqlAct(101, [statement], 'R3'))];
    expect(run(126, acts).reply).toMatch(/^R3: .*done/);
    expect(run(126, acts, { engine: 7 }).reply).toContain('does not exist');
  });

  describe('while a writer is being created', () => {
    it.each([
      ['the writer restarts', 0, [kill(1, 'W'), restart(20, 'W')], 'W'],
      [
        'a promoted replica restarts',
        1,
        [isolate(1, 'W'), kill(10 + restartS, 'R1'), restart(20 + restartS, 'R1')],
        'R1',
      ],
      ['a replica restarts', 1, [kill(0, 'R1'), kill(1, 'W'), restart(20, 'R1')], 'R1'],
      [
        'a replica is reconnected',
        1,
        [isolate(0, 'R1'), kill(1, 'W'), isolate(20, 'R1', false)],
        'R1',
      ],
    ])('%s and is promoted', (_, replicas, acts, id) => {
      const { writer, cluster } = run(24 + 2 * restartS, acts, { replicas });
      expect(writer).toBe(id);
      const { replaced = '' } = cluster.notesOf('failover').find(({ reason }) => reason) ?? {};
      expect(cluster.runTo(160_000).stateOf(replaced)).toBe('following');
    });

    it('a target that had died restarts and is promoted', () => {
      const acts = [isolate(1, 'W'), kill(5, 'R1'), restart(20, 'R1')];
      expect(run(24 + restartS, acts, { replicas: 1 })).toMatchObject({
        writer: 'R1',
        targets: [
          'promoting R1',
          ...(base.deployment ? ['promoting W'] : []),
          'launching W2',
          'promoting R1',
        ],
      });
    });

    it('the writer is reconnected and stays, and a waiting replica attaches to it', () => {
      const acts = [kill(0, 'R1'), isolate(1, 'W'), restart(20.5, 'R1'), isolate(20.7, 'W', false)];
      const { writer, cluster } = run(130, acts, { replicas: 1 });
      expect([writer, cluster.stateOf('R1'), cluster.stateOf('W2')]).toEqual([
        'W',
        'following',
        'following',
      ]);
    });

    it.each(['W', null])('a manual promotion of %s works', (target) => {
      const acts = [kill(1, 'W'), promote(2, null), restart(3, 'W'), promote(4, target)];
      expect(
        run(6 + restartS, acts, { replicas: 0, detection: { ...detection, on: false } }).writer,
      ).toBe('W');
    });

    it('a planned failover to an added instance waits for it', () => {
      const acts = [at(1, { op: 'add-instance', az: 'A' }), promote(2, 'R3')];
      expect(run(125, acts)).toMatchObject({ writer: 'R3', targets: ['launching R3'] });
    });
  });

  describe('an instance that cannot reach storage', () => {
    it.each([
      ['a failover', [cut(0, 'R1'), kill(1, 'W')], 2, 'R1', 'R2'],
      ['a restart', [cut(0, 'W'), kill(1, 'W'), restart(1.1, 'W')], 2, 'W', 'R1'],
      ['a patch', [cut(0, 'W'), at(1, { op: 'patch', target: 'W' })], 2, 'W', 'R1'],
      ['a planned failover', [cut(0, 'R1'), promote(1, 'R1')], 1, 'R1', 'W'],
    ])('after %s is replaced and becomes a replica', (_, acts, replicas, stuck, next) => {
      const { writer, cluster } = run(20 + 2 * restartS, acts, { replicas });
      expect([writer, cluster.stateOf(stuck)]).toEqual([next, 'following']);
      expect(run(20, acts, { replicas, engine: 7 })).toMatchObject({
        writer: null,
      });
    });

    it('is replaced by a new one if it is the last, unless it recovers first', () => {
      const acts = [cut(0, 'R1'), isolate(1, 'W')];
      expect(run(140 + restartS, acts, { replicas: 1 }).writer).toBe('W2');
      expect(run(31, [...acts, cut(30, 'R1', false)], { replicas: 1 }).writer).toBe('R1');
    });

    it('can be replaced by the user', () => {
      const acts = [cut(0, 'R1'), promote(1, 'R1'), promote(8 + restartS, 'R2')];
      expect(run(10 + 2 * restartS, acts, { detection: { ...detection, on: false } }).writer).toBe(
        'R2',
      );
    });

    it('stays the target while storage itself has no write quorum', () => {
      const acts = [...['W', 'A1', 'A2', 'C1'].map((id) => kill(1, id)), restart(30, 'C1')];
      expect(run(40, acts)).toMatchObject({ writer: 'R1', targets: ['promoting R1'] });
    });
  });

  it.each([
    ['its only reader crashes', 1, [kill(1, 'R1')], 'W'],
    ['its only reader is partitioned', 1, [isolate(1, 'R1')], 'W'],
    ['both readers crash', 2, [kill(1, 'R1'), kill(1, 'R2')], 'W'],
    ['one of two readers crashes', 2, [kill(1, 'R1')], 'R2'],
  ])('a topology-aware driver keeps reading if %s', (_, replicas, acts, server) => {
    const application = {
      ...DEFAULT_APPLICATION,
      ...({ driver: 'topology-aware', request: 'read', readEndpoint: 'reader' } as const),
      ...{ requestsPerSecond: 4, poolSize: 2, readTimeoutUs: 1_000_000 },
    };
    expect(endingsOf(run(15, acts, { replicas, application }).cluster, 10)).toEqual([
      `succeeded on ${server}`,
    ]);
  });

  it.each([
    ['The cluster failed over', [promote(1, 'R1')]],
    ['The writer restarted', [at(1, { op: 'patch', target: 'W' })]],
    [
      'The replica lost contact',
      [
        isolate(1, 'R2'),
        at(1.1, { op: 'write', count: 4 }),
        isolate(6, 'R2', false),
        at(7, { op: 'write', count: 4 }),
      ],
    ],
    ['The replica restarted', [kill(1, 'R2'), restart(2, 'R2')]],
  ])('a lost snapshot is explained with "%s"', (cause, faults) => {
    const acts = [
      at(0.1, sqlAct(101, [begin, selectOrders(1_000)], 'R2')),
      ...faults,
      read(13, 101, 'R2'),
    ];
    expect(run(14, acts).reply).toContain(cause);
  });
});

it('a killed target skips its restart on engine 13, which violates I46 only by the rules of engine 14', () => {
  const acts = [kill(1, 'W'), kill(8.5, 'R1'), restart(9, 'R1')];
  const [cluster, later] = ([13, 14] as const).map(
    (engine) => new TestCluster(idleConfig({ engine, replicas: 1, detection }), acts),
  ) as [TestCluster, TestCluster];
  const checkers = [cluster, later].map(({ kernel }) => new InvariantChecker(kernel));
  cluster.watch((event) => {
    for (const checker of checkers) checker.observe(event, cluster.kernel);
  });
  expect(cluster.runTo(9_200).stateOf('R1')).toBe('open');
  expect(checkers.map(({ violations }) => violations.map(({ invariant }) => invariant))).toEqual([
    [],
    // The later checker also expects engine 14's catalog page, which other invariants compare.
    expect.arrayContaining(['I46']),
  ]);
});

it('L7 excuses a mostly empty pool’s timeouts, but not a pool that never connects', () => {
  const violated = ([7, 8] as const).map((engine) => {
    const schedule = scheduleForSeed({ faults: 'lost-readers', mutations: [], engine }, 948_947);
    return runSchedule({ ...schedule, endUs: seconds(15) }).violations.map(
      ({ invariant }) => invariant,
    );
  });
  expect(violated).toEqual([['L7'], []]);
});

it.each([
  ['failovers', 44, 'H9'],
  ['failovers', 13, 'L6'],
  ['failovers', 32, 'L6'],
  ['failovers', 2, 'L9'],
  ['lost-readers', 6, 'L7'],
])('the %s profile with seed %i violates %s only in engine 7', (faults, seed, rule) => {
  const violated = ([7, 8] as const).map((engine) =>
    runSchedule(scheduleForSeed({ faults, mutations: [], engine }, seed)).violations.map(
      ({ invariant }) => invariant,
    ),
  );
  expect(violated).toEqual([[rule], []]);
});
