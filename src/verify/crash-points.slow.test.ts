import { describe, expect, it, vi } from 'vitest';
import {
  actAt,
  type ConfigOverrides,
  testConfig,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import { millis } from '../sim/engine/time.ts';
import {
  type CrashTestScenario,
  type FaultSchedule,
  findCrashPoints,
  runWithFaultsAt,
} from './crash-points.testkit.ts';

vi.setConfig({ testTimeout: 120_000 });

/** A small cluster with message loss, so that recovery finds segments at different LSNs. */
const smallConfig = (overrides: ConfigOverrides = {}) =>
  testConfig({
    groups: 1,
    pagesPerGroup: 31,
    hostsPerZone: 3,
    replicas: 0,
    connections: 2,
    cachePages: 20,
    allocationLimit: 60,
    lossPpm: 50_000,
    segmentBytes: 1_000_000,
    backupEveryUs: 0,
    scrubEveryUs: 0,
    ...overrides,
    workload: { perSecond: 500, ...overrides.workload },
  });

const fastDetection = {
  on: true,
  heartbeatUs: 5_000,
  instanceUs: 16_000,
  segmentUs: 60_000,
  endpointUs: 40_000,
};
const WORKLOAD_STOP_MS = 15;
const stopWorkload = actAt(WORKLOAD_STOP_MS, {
  op: 'workload',
  workload: { ...testConfig().workload, on: false },
});

/** A scenario in which the writer crashes and recovers without a failover. */
const recoveryScenario = (seed: number, replicas = 0): CrashTestScenario => ({
  config: smallConfig({ replicas, detection: { ...fastDetection, on: false } }),
  acts: [
    stopWorkload,
    actAt(WORKLOAD_STOP_MS, { op: 'crash', target: 'W' }),
    actAt(WORKLOAD_STOP_MS, { op: 'restore', target: 'W' }),
  ],
  seed,
  isStart: (note) => note.type === 'recovery' && note.phase === 'claiming',
  isEnd: (note) => note.type === 'volume-opened',
});

/**
 * A scenario in which a replica is promoted while the old writer is still running and receiving
 * writes.
 */
const failoverScenario = (seed: number): CrashTestScenario => ({
  config: smallConfig({ replicas: 2, detection: fastDetection }),
  acts: [
    actAt(WORKLOAD_STOP_MS, { op: 'promote', target: 'R1' }),
    { ...stopWorkload, at: { timeUs: millis(WORKLOAD_STOP_MS + 2), n: 0 } },
  ],
  seed,
  isStart: (note) => note.type === 'recovery' && note.phase === 'claiming',
  isEnd: (note) => note.type === 'volume-opened',
});

/**
 * A scenario that covers a complete segment replacement: choosing a host, hydrating the new
 * segment, recording the membership and erasing the old segment.
 */
const replacementScenario = (seed: number): CrashTestScenario => ({
  config: smallConfig({ replicas: 0, detection: fastDetection, workload: { perSecond: 200 } }),
  acts: [actAt(5, { op: 'replace', target: '0/f', reason: 'hot' }), stopWorkload],
  seed,
  isStart: (note) => note.type === 'host-chosen',
  isEnd: (note) => note.type === 'segment-state' && note.state === 'absent',
});

const down = (target: string, forUs: number): FaultSchedule => [
  [0, { op: 'crash', target }],
  [forUs, { op: 'restore', target }],
];
const controlDown: FaultSchedule = [
  [0, { op: 'control', on: false }],
  [20_000, { op: 'control', on: true }],
];
const HOSTS = ['A1', 'B2', 'C1', 'A2', 'B1', 'C2'];
const hostAt = (k: number): string => HOSTS[k % HOSTS.length] ?? 'A1';

/**
 * Reruns a scenario once for each of its crash points, injecting faults at that point, and returns
 * all the violations found.
 */
const findViolations = (
  scenario: CrashTestScenario,
  faultsAt: (k: number) => FaultSchedule,
): readonly string[] =>
  findCrashPoints(scenario).flatMap((point, k) =>
    runWithFaultsAt(scenario, point, faultsAt(k)).map(
      (violation) => `${JSON.stringify(point)} ${violation}`,
    ),
  );

describe('invariants hold with a fault injected after each event', () => {
  it('of a recovery: the recovering instance crashes', () => {
    expect(findViolations(recoveryScenario(1), () => down('W', 3_000))).toEqual([]);
  });

  it('of a recovery: a replica is promoted', () => {
    const promoted: FaultSchedule = [[0, { op: 'promote', target: 'R1' }]];
    expect(findViolations(recoveryScenario(2, 1), () => promoted)).toEqual([]);
  });

  it('of a recovery: two storage nodes crash', () => {
    const two = (k: number): FaultSchedule => [
      ...down(hostAt(k), 20_000),
      ...down(hostAt(k + 1), 30_000),
    ];
    expect(findViolations(recoveryScenario(1), two)).toEqual([]);
  });

  it('of a recovery: the metadata service and the recovering instance both crash', () => {
    expect(
      findViolations(recoveryScenario(2), () => [...controlDown, ...down('W', 10_000)]),
    ).toEqual([]);
  });

  it('of a failover: the promoted replica crashes while the old writer is still running', () => {
    expect(findViolations(failoverScenario(2), () => [[0, { op: 'crash', target: 'R1' }]])).toEqual(
      [],
    );
  });

  it('of a membership change: the control plane, a storage node or the writer crashes', () => {
    const targets = [...HOSTS, 'C3', 'W'];
    const faultsAt = (k: number): FaultSchedule =>
      k % 2 === 0 ? controlDown : down(targets[(k >> 1) % targets.length] ?? 'W', 25_000);
    expect(findViolations(replacementScenario(1), faultsAt)).toEqual([]);
  });
});
