import { expect } from 'vitest';
import { actAt } from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { Slot } from '../sim/aurora/volume/topology.ts';
import {
  actOnTargetsAt,
  FAULT_END_MS,
  FAULT_START_MS,
  type FaultCase,
  type FaultCaseRun,
  filterByTimeRange,
  hostsOfSlots,
  partitionAct,
  STORAGE_HOSTS,
  setIsolatedAt,
} from './fault-matrix.testkit.ts';

/**
 * Failure detection settings that notice unresponsive segments and destroyed nodes quickly.
 * `segmentUs` is the timeout for a segment.
 */
const detectionWithTimeout = (segmentUs: number) => ({
  on: true,
  heartbeatUs: 10_000,
  instanceUs: 10_000_000,
  segmentUs,
  endpointUs: 10_000,
});

/** Slow disks, so that many writes are in flight at any time. */
const slowDisks = { tailPpm: 300_000, tailUs: 3_000 };
const falseSclConfig = { lossPpm: 100_000, mutations: ['scl-over-holes'] } as const;

/**
 * Crashes and restarts the writer during the fault. The writer must then recover the volume from
 * storage, which also fences readers from the previous epoch.
 */
const writerRestart = [
  actAt(FAULT_START_MS + 5, { op: 'crash', target: 'W' }),
  actAt(FAULT_START_MS + 10, { op: 'restore', target: 'W' }),
] as const;

/** Asserts that no surviving segment has the last acknowledged commit. */
function expectLastCommitLost({ cluster, commits }: FaultCaseRun, survivingSlots: string): void {
  const scls = [...survivingSlots].map((slot) => cluster.segment(`0/${slot as Slot}`).scl);
  expect(commits.at(-1)?.lsn).toBeGreaterThan(Math.max(...scls));
}

/** Fault cases F1 to F8, F13, F14 and F16: failures of messages, segments and disks. */
export const STORAGE_FAULT_CASES: readonly FaultCase[] = [
  {
    id: 'F1',
    fault: 'messages are lost, duplicated, delayed and reordered',
    overrides: { tailPpm: 50_000, tailUs: 5_000 },
    interventions: () => [
      actAt(FAULT_START_MS, { op: 'loss', ppm: 30_000 }),
      actAt(FAULT_START_MS, { op: 'duplicate', ppm: 100_000 }),
      actAt(FAULT_START_MS, { op: 'slow', target: 'B1', on: true }),
      actAt(FAULT_END_MS, { op: 'loss', ppm: 0 }),
      actAt(FAULT_END_MS, { op: 'duplicate', ppm: 0 }),
      actAt(FAULT_END_MS, { op: 'slow', target: 'B1', on: false }),
    ],
    writes: 'continue',
    reads: 'continue',
    assertions: {
      'gossip fills the gaps': ({ cluster }) => {
        expect(cluster.notesOf('gap-found').length).toBeGreaterThan(5);
        expect(cluster.notesOf('gossip-filled').length).toBeGreaterThan(5);
      },
    },
  },
  {
    id: 'F2',
    fault: 'segments crash and restart, and a write quorum remains',
    interventions: (seed) => {
      const targets = hostsOfSlots(['ac', 'be', 'df'][seed % 3] ?? 'ac');
      return [
        ...actOnTargetsAt(FAULT_START_MS, 'crash', targets),
        ...actOnTargetsAt(FAULT_END_MS, 'restore', targets),
      ];
    },
    writes: 'continue',
    reads: 'continue',
    assertions: {
      'acknowledged records are on disk after the restart': ({ cluster }, seed) => {
        const [slot = 'a'] = ['a', 'b', 'd'][seed % 3] ?? 'a';
        const acked = cluster.notesOf('acked').filter(({ segment }) => segment === `0/${slot}`);
        const ackedScl = filterByTimeRange(acked, 0, FAULT_END_MS).at(-1)?.scl ?? 0;
        const first = cluster
          .notesOf('persisted')
          .find(({ segment, atUs }) => segment === `0/${slot}` && atUs > FAULT_END_MS * 1_000);
        expect(ackedScl).toBeGreaterThan(1_000);
        expect(first?.sclFrom).toBeGreaterThanOrEqual(ackedScl);
      },
    },
  },
  {
    id: 'F2',
    fault: 'segments crash and restart, and the write quorum is lost',
    interventions: (seed) => {
      const targets = hostsOfSlots(['ace', 'bdf', 'abc'][seed % 3] ?? 'ace');
      return [
        ...actOnTargetsAt(FAULT_START_MS, 'crash', targets),
        ...actOnTargetsAt(FAULT_END_MS, 'restore', targets),
      ];
    },
    writes: 'wait',
    reads: 'continue',
  },
  {
    id: 'F3',
    fault: 'one or two segments are destroyed',
    overrides: { detection: detectionWithTimeout(40_000) },
    interventions: (seed) =>
      actOnTargetsAt(FAULT_START_MS, 'lose', hostsOfSlots(['c', 'cf', 'ab'][seed % 3] ?? 'c')),
    writes: 'continue',
    reads: 'continue',
    assertions: {
      'each is replaced by a hydrated segment': ({ cluster }, seed) => {
        const lost = [...(['c', 'cf', 'ab'][seed % 3] ?? 'c')].map((slot) => `0/${slot}`);
        const replacements = cluster.notesOf('membership').filter(({ step }) => step === 'forward');
        expect(replacements.map(({ instead }) => instead).toSorted()).toEqual(lost);
        expect(cluster.notesOf('hydrated')).toHaveLength(lost.length);
        const { members = [] } = cluster.writer.groups.at(0) ?? {};
        expect(members).toHaveLength(6);
        expect(members.filter((segment) => lost.includes(segment))).toEqual([]);
      },
    },
  },
  {
    id: 'F4',
    fault: 'one zone is down',
    interventions: () => [
      actAt(FAULT_START_MS, { op: 'crash-zone', az: 'C' }),
      actAt(FAULT_END_MS, { op: 'restore-zone', az: 'C' }),
    ],
    writes: 'continue',
    reads: 'continue',
    assertions: {
      'each commit is acknowledged by all four remaining segments': (run) => {
        const acked = run.cluster.notesOf('acked');
        for (const { lsn, atUs } of run.commitsBetween()) {
          const by = acked.filter((ack) => ack.scl >= lsn && ack.atUs <= atUs);
          expect([...new Set(by.map(({ segment }) => segment))].toSorted()).toEqual(
            [...'abcd'].map((slot) => `0/${slot}`),
          );
        }
      },
    },
  },
  {
    id: 'F5',
    fault: 'a zone and one more segment are down (AZ+1)',
    overrides: { detection: detectionWithTimeout(150_000) },
    interventions: () => [
      actAt(FAULT_START_MS, { op: 'crash-zone', az: 'C' }),
      ...actOnTargetsAt(FAULT_START_MS, 'crash', hostsOfSlots('a')),
      actAt(2_000, { op: 'restore-zone', az: 'C' }),
      ...actOnTargetsAt(2_000, 'restore', hostsOfSlots('a')),
    ],
    writes: 'wait',
    reads: 'continue',
    loadStopMs: 2_200,
    assertions: {
      'writes resume after a repair, before the failed nodes restart': (run) => {
        const [filled] = run.cluster.notesOf('hydrated');
        expect(filled?.segment).toMatch(/^0\/[g-z]@A/);
        const filledMs = (filled?.atUs ?? 0) / 1_000;
        expect(run.commitsBetween(FAULT_START_MS + 20, filledMs)).toEqual([]);
        expect(run.commitsBetween(filledMs, 2_000).length).toBeGreaterThan(100);
      },
    },
  },
  {
    id: 'F6',
    fault: 'all three full segments are destroyed while holding the only copies of some writes',
    overrides: { quorumModel: 'full-tail' },
    interventions: () => [
      actAt(FAULT_START_MS - 30, partitionAct(['W', ...hostsOfSlots('ace')], hostsOfSlots('bdf'))),
      ...actOnTargetsAt(FAULT_START_MS, 'lose', hostsOfSlots('ace')),
      ...writerRestart,
    ],
    writes: 'wait',
    reads: 'none',
    fromMs: 230,
    allowedViolations: ['I12', 'I13'],
    isPermanent: true,
    assertions: {
      'acknowledged commits are lost': (run) => expectLastCommitLost(run, 'bdf'),
      'recovery does not open the volume without the lost commits': ({ cluster }) => {
        expect(cluster.stateOf('W')).toBe('recovering › polling');
        expect(cluster.notesOf('volume-opened')).toEqual([]);
      },
    },
  },
  {
    id: 'F7',
    fault: 'four segments of a group are destroyed while holding the only copies of some writes',
    overrides: { backupEveryUs: 20_000 },
    interventions: () => [
      actAt(FAULT_START_MS - 30, partitionAct(['W', ...hostsOfSlots('abcd')], hostsOfSlots('ef'))),
      ...actOnTargetsAt(FAULT_START_MS, 'lose', hostsOfSlots('abcd')),
      ...writerRestart,
      actAt(300, { op: 'restore-volume', toUs: 300_000 }),
    ],
    writes: 'wait',
    reads: 'none',
    fromMs: 230,
    allowedViolations: ['I12', 'I13', 'I15'],
    isPermanent: true,
    assertions: {
      'acknowledged commits are lost': (run) => expectLastCommitLost(run, 'ef'),
      'recovery does not open the volume without the lost commits': ({ cluster }) => {
        expect(cluster.stateOf('W')).toBe('recovering › polling');
        expect(cluster.notesOf('volume-opened')).toEqual([]);
      },
      'the backup restores the volume to a point before the loss': ({
        cluster,
        commits,
        checker,
      }) => {
        cluster.runTo(2_000);
        const [restored] = cluster.notesOf('volume-restored');
        expect(restored?.lsn).toBeGreaterThan(1_020);
        expect(restored?.lsn).toBeLessThanOrEqual(commits.at(-1)?.lsn ?? 0);
        expect(checker.violations).toEqual([]);
      },
    },
  },
  {
    id: 'F8',
    fault: 'four or five segments are temporarily unreachable, and the writer crashes',
    interventions: (seed) => {
      const unreachable = hostsOfSlots(['abcd', 'bcdef', 'acef'][seed % 3] ?? 'abcd');
      return [
        ...setIsolatedAt(FAULT_START_MS, unreachable, true),
        ...writerRestart,
        ...setIsolatedAt(FAULT_END_MS, unreachable, false),
      ];
    },
    writes: 'wait',
    reads: 'none',
    fromMs: 230,
    assertions: {
      'recovery waits until the segments are reachable': ({ cluster }) => {
        const [opened] = cluster.notesOf('volume-opened');
        expect(opened?.atUs).toBeGreaterThan(FAULT_END_MS * 1_000);
      },
    },
  },
  {
    id: 'F8',
    fault: 'all segments are temporarily unreachable',
    interventions: () => [
      ...setIsolatedAt(FAULT_START_MS, STORAGE_HOSTS, true),
      ...setIsolatedAt(FAULT_END_MS, STORAGE_HOSTS, false),
    ],
    writes: 'wait',
    reads: 'from caches',
  },
  {
    id: 'F13',
    fault: 'stored pages are corrupted',
    overrides: { scrubEveryUs: 100_000 },
    interventions: (seed) =>
      Array.from({ length: 31 }, (_, page) =>
        actAt(FAULT_START_MS + page, {
          op: 'corrupt',
          target: `0/${'abcdef'[(page + seed) % 6]}`,
          page,
        }),
      ),
    writes: 'continue',
    reads: 'continue',
    assertions: {
      'corrupt pages are detected by checksum and repaired from a peer': ({ cluster }) => {
        const name = ({ segment, page }: { segment: string; page: number }) => `${segment} ${page}`;
        const damaged = cluster.notesOf('block-damaged').map(name);
        expect(damaged.length).toBeGreaterThan(10);
        const found = new Set(cluster.notesOf('block-bad').map(name));
        const repaired = new Set(cluster.notesOf('block-repaired').map(name));
        expect([...found].filter((each) => !repaired.has(each))).toEqual([]);
        expect(found.size).toBeGreaterThan(damaged.length / 2);
      },
    },
  },
  {
    id: 'F14',
    fault: 'segments report a false SCL (outside the fault model)',
    overrides: falseSclConfig,
    interventions: () => [],
    allowedViolations: 'all',
    isPermanent: true,
    assertions: {
      'the checker detects the false SCL, but the protocol does not': (run) => {
        expect(run.violatedInvariants).toContain('I5');
        expect(run.commitsBetween().length).toBeGreaterThan(30);
      },
    },
  },
  {
    id: 'F16',
    fault: 'a disk loses acknowledged writes',
    overrides: { ...slowDisks, mutations: ['ack-before-persist'] },
    interventions: () => [
      ...actOnTargetsAt(FAULT_START_MS, 'crash', hostsOfSlots('abcd')),
      ...actOnTargetsAt(FAULT_START_MS + 50, 'restore', hostsOfSlots('abcd')),
    ],
    allowedViolations: ['I6', 'I7', 'I12', 'I13', 'I15'],
    isPermanent: true,
    assertions: {
      'durability is violated when a segment acknowledges before persisting': (run) =>
        expect(run.violatedInvariants).toContain('I12'),
    },
  },
  {
    id: 'F16',
    fault: 'the same power failure occurs, but disks keep acknowledged writes',
    overrides: slowDisks,
    interventions: () => [
      ...actOnTargetsAt(FAULT_START_MS, 'crash', hostsOfSlots('abcd')),
      ...actOnTargetsAt(FAULT_START_MS + 50, 'restore', hostsOfSlots('abcd')),
    ],
    writes: 'wait',
    untilMs: FAULT_START_MS + 50,
  },
];
