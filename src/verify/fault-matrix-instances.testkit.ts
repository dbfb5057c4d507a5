import { expect } from 'vitest';
import { begin, selectOrders } from '../sim/aurora/integration/faults.testkit.ts';
import {
  actAt,
  QUICK_PROMOTION,
  sqlAct,
  TestCluster,
  testConfig,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import {
  FAULT_END_MS,
  FAULT_START_MS,
  type FaultCase,
  type FaultCaseRun,
  filterByTimeRange,
  partitionAct,
  STORAGE_HOSTS,
} from './fault-matrix.testkit.ts';
import { checkCommitsIndependentOfReplicas } from './invariants/replica-independence.ts';

/** Returns the time, in milliseconds, at which the volume was first reopened with a new epoch. */
const reopenedAtMs = ({ cluster }: FaultCaseRun): number =>
  (cluster.notesOf('volume-opened')[0]?.atUs ?? 0) / 1_000;

/**
 * Asserts that the old writer commits nothing above the recovered VDL, and that commits continue
 * after R1 opens the volume.
 */
function expectOnlyNewestEpochCommits(run: FaultCaseRun): void {
  const [points] = run.cluster.notesOf('recovery-points');
  const late = run.commits.filter(({ writer, lsn }) => writer === 'W' && lsn > (points?.vdl ?? 0));
  expect(points?.instance).toBe('R1');
  expect(late).toEqual([]);
  expect(run.commitsBetween(reopenedAtMs(run), 800).length).toBeGreaterThan(20);
}

/**
 * Returns a segment's garbage collection floor before and after the replica is partitioned from the
 * writer. If `hasLongRead` is true, the replica holds a transaction open.
 */
function measureGcFloors(hasLongRead: boolean): readonly number[] {
  const open = sqlAct(101, [begin, selectOrders(1_000)], 'R1');
  const cluster = new TestCluster(
    testConfig({
      groups: 1,
      pagesPerGroup: 31,
      replicas: 1,
      backupEveryUs: 50_000,
      workload: { perSecond: 50, readPermille: 0 },
    }),
    [
      ...(hasLongRead ? [actAt(100, open)] : []),
      actAt(3_000, partitionAct(['R1'], ['W'])),
      actAt(3_000, partitionAct(['W'], ['R1'])),
    ],
  );
  const floor = (): number => cluster.segment('0/a').floor;
  return [cluster.runTo(2_900) && floor(), cluster.runTo(8_000) && floor()];
}

/** Fault cases F9 to F12 and F15: failures of instances and of the metadata service. */
export const INSTANCE_FAULT_CASES: readonly FaultCase[] = [
  {
    id: 'F9',
    fault: 'the writer crashes, and crashes again during recovery',
    interventions: (seed) => [
      actAt(FAULT_START_MS, { op: 'crash', target: 'W' }),
      actAt(250, { op: 'restore', target: 'W' }),
      actAt(251 + (seed % 3) * 50, { op: 'crash', target: 'W' }),
      actAt(380, { op: 'restore', target: 'W' }),
    ],
    writes: 'wait',
    reads: 'continue',
    readInstances: ['R1'],
    untilMs: 250,
    assertions: {
      'replicas keep serving reads at their last VDL': ({ cluster }) => {
        const views = filterByTimeRange(cluster.notesOf('read-view'), FAULT_START_MS + 20, 250);
        expect(views).toEqual([]);
      },
      'each recovery finds every acknowledged commit': ({ cluster, commits }) => {
        const found = cluster.notesOf('recovery-points');
        expect(found.length).toBeGreaterThan(0);
        for (const { atUs, vdl } of found)
          for (const commit of commits.filter((each) => each.atUs < atUs))
            expect(commit.lsn).toBeLessThanOrEqual(vdl);
      },
    },
  },
  {
    id: 'F10',
    fault: 'the writer is partitioned from storage but keeps running',
    overrides: { detection: QUICK_PROMOTION },
    interventions: () => [
      actAt(FAULT_START_MS, partitionAct(['W'], STORAGE_HOSTS)),
      actAt(FAULT_START_MS, partitionAct(STORAGE_HOSTS, ['W'])),
      actAt(300, { op: 'promote', target: 'R1' }),
      actAt(FAULT_END_MS, partitionAct(['W'], STORAGE_HOSTS, false)),
      actAt(FAULT_END_MS, partitionAct(STORAGE_HOSTS, ['W'], false)),
    ],
    writes: 'wait',
    reads: 'from caches',
    readInstances: ['W'],
    untilMs: 300,
    assertions: {
      'the old writer is fenced after the failover and commits nothing more': (run) => {
        expect(run.cluster.notesOf('fenced').map(({ instance }) => instance)).toEqual(['W']);
        expectOnlyNewestEpochCommits(run);
      },
    },
  },
  {
    id: 'F11',
    fault: 'one-way partitions leave two instances acting as the writer',
    overrides: {
      connections: 24,
      detection: { ...QUICK_PROMOTION, endpointUs: 100_000 },
    },
    interventions: (seed) => {
      // Storage still receives the writer's messages, but the writer gets replies from no zone, one
      // zone or two zones, depending on the seed.
      const silent = STORAGE_HOSTS.filter(
        (host) => !['', 'B', 'BC'][seed % 3]?.includes(host[0] ?? ''),
      );
      return [
        actAt(FAULT_START_MS, partitionAct([...silent, 'R1', 'control'], ['W'])),
        actAt(FAULT_START_MS + 2, { op: 'promote', target: 'R1' }),
        actAt(FAULT_END_MS, partitionAct([...silent, 'R1', 'control'], ['W'], false)),
      ];
    },
    readInstances: ['R1'],
    reads: 'continue',
    assertions: {
      'only the newest epoch commits, and the old writer is fenced': (run) => {
        expectOnlyNewestEpochCommits(run);
        expect(run.cluster.notesOf('fenced').map(({ instance }) => instance)).toEqual(['W']);
      },
      'storage rejects the writes of an old writer that receives no replies': (
        { cluster },
        seed,
      ) => {
        if (seed % 3 !== 0) return;
        expect(cluster.notesOf('refused').some(({ sender }) => sender === 'W')).toBe(true);
      },
    },
  },
  {
    id: 'F12',
    fault: 'one replica is slow and another dead',
    // Use extra undo pages. With too few, writes would wait for the replicas to release old row
    // versions.
    overrides: { replicas: 2, groups: 4, pagesPerGroup: 16, workload: { perSecond: 100 } },
    interventions: () => [
      actAt(FAULT_START_MS, { op: 'slow', target: 'R1', on: true }),
      actAt(FAULT_START_MS, { op: 'crash', target: 'R2' }),
      actAt(FAULT_END_MS, { op: 'slow', target: 'R1', on: false }),
      actAt(FAULT_END_MS, { op: 'restore', target: 'R2' }),
    ],
    writes: 'continue',
    reads: 'continue',
    readInstances: ['W'],
    assertions: {
      'no commit waits for the replicas (I24)': ({ cluster }, seed) =>
        expect(checkCommitsIndependentOfReplicas(cluster.config, seed, 60_000)).toBeNull(),
    },
  },
  {
    id: 'F12',
    fault: 'a replica with a long-running read becomes unreachable',
    interventions: () => [],
    isPermanent: true,
    assertions: {
      'the replica holds back garbage collection until it is detached': (_, seed) => {
        if (seed > 1) return;
        const [free = 0] = measureGcFloors(false);
        const [held = 0, after = 0] = measureGcFloors(true);
        expect(held).toBeLessThan(free - 100);
        expect(after).toBeGreaterThan(free);
      },
    },
  },
  {
    id: 'F15',
    fault: 'the metadata service is down',
    interventions: () => [
      actAt(FAULT_START_MS, { op: 'control', on: false }),
      actAt(150, { op: 'replace', target: '0/f', reason: 'hot' }),
      actAt(160, { op: 'grow' }),
      actAt(FAULT_END_MS, { op: 'control', on: true }),
    ],
    writes: 'continue',
    reads: 'continue',
    assertions: {
      'no membership change or volume growth happens during the outage': ({ cluster }) => {
        expect(filterByTimeRange(cluster.notesOf('membership'), 0, FAULT_END_MS)).toEqual([]);
        expect(filterByTimeRange(cluster.notesOf('group-founded'), 0, FAULT_END_MS)).toEqual([]);
      },
    },
  },
  {
    id: 'F15',
    fault: 'the metadata service is down, and the writer crashes',
    interventions: () => [
      actAt(FAULT_START_MS, { op: 'control', on: false }),
      actAt(FAULT_START_MS, { op: 'crash', target: 'W' }),
      actAt(150, { op: 'restore', target: 'W' }),
      actAt(FAULT_END_MS, { op: 'control', on: true }),
    ],
    writes: 'wait',
    reads: 'continue',
    readInstances: ['R1'],
    assertions: {
      'no instance opens the volume until the service restarts': (run) =>
        expect(reopenedAtMs(run)).toBeGreaterThan(FAULT_END_MS),
    },
  },
];
