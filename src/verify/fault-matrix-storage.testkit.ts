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
 * Restarts the writer. Its recovery must query storage first, and fences readers from the previous
 * epoch.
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
    fault: 'messages are lost, arrive twice, late and out of order',
    overrides: { tailPpm: 50_000, tailUs: 5_000 },
    interventions: () => [
      actAt(FAULT_START_MS, { op: 'loss', ppm: 30_000 }),
      actAt(FAULT_START_MS, { op: 'duplicate', ppm: 100_000 }),
      actAt(FAULT_START_MS, { op: 'slow', target: 'B1', on: true }),
      actAt(FAULT_END_MS, { op: 'loss', ppm: 0 }),
      actAt(FAULT_END_MS, { op: 'duplicate', ppm: 0 }),
      actAt(FAULT_END_MS, { op: 'slow', target: 'B1', on: false }),
    ],
    writes: 'go on',
    reads: 'go on',
    assertions: {
      'gossip fills the holes': ({ cluster }) => {
        expect(cluster.notesOf('gap-found').length).toBeGreaterThan(5);
        expect(cluster.notesOf('gossip-filled').length).toBeGreaterThan(5);
      },
    },
  },
  {
    id: 'F2',
    fault: 'segments crash and restart, a write quorum is left',
    interventions: (seed) => {
      const targets = hostsOfSlots(['ac', 'be', 'df'][seed % 3] ?? 'ac');
      return [
        ...actOnTargetsAt(FAULT_START_MS, 'crash', targets),
        ...actOnTargetsAt(FAULT_END_MS, 'restore', targets),
      ];
    },
    writes: 'go on',
    reads: 'go on',
    assertions: {
      'what was acknowledged is on disk when they are back': ({ cluster }, seed) => {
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
    fault: 'segments crash and restart, and no write quorum is left',
    interventions: (seed) => {
      const targets = hostsOfSlots(['ace', 'bdf', 'abc'][seed % 3] ?? 'ace');
      return [
        ...actOnTargetsAt(FAULT_START_MS, 'crash', targets),
        ...actOnTargetsAt(FAULT_END_MS, 'restore', targets),
      ];
    },
    writes: 'wait',
    reads: 'go on',
  },
  {
    id: 'F3',
    fault: 'one or two copies are lost for good',
    overrides: { detection: detectionWithTimeout(40_000) },
    interventions: (seed) =>
      actOnTargetsAt(FAULT_START_MS, 'lose', hostsOfSlots(['c', 'cf', 'ab'][seed % 3] ?? 'c')),
    writes: 'go on',
    reads: 'go on',
    assertions: {
      'each is replaced by a filled one': ({ cluster }, seed) => {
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
    fault: 'one zone is out',
    interventions: () => [
      actAt(FAULT_START_MS, { op: 'crash-zone', az: 'C' }),
      actAt(FAULT_END_MS, { op: 'restore-zone', az: 'C' }),
    ],
    writes: 'go on',
    reads: 'go on',
    assertions: {
      'each commit has the acknowledgement of all four that are left': (run) => {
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
    fault: 'a zone and one more',
    overrides: { detection: detectionWithTimeout(150_000) },
    interventions: () => [
      actAt(FAULT_START_MS, { op: 'crash-zone', az: 'C' }),
      ...actOnTargetsAt(FAULT_START_MS, 'crash', hostsOfSlots('a')),
      actAt(2_000, { op: 'restore-zone', az: 'C' }),
      ...actOnTargetsAt(2_000, 'restore', hostsOfSlots('a')),
    ],
    writes: 'wait',
    reads: 'go on',
    loadStopMs: 2_200,
    assertions: {
      'repair brings writes back before anything else does': (run) => {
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
    fault: 'all three full copies are lost for good, with writes that only they have',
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
      'commits that were answered are lost': (run) => expectLastCommitLost(run, 'bdf'),
      'nobody pretends to have them': ({ cluster }) => {
        expect(cluster.stateOf('W')).toBe('recovering › polling');
        expect(cluster.notesOf('volume-opened')).toEqual([]);
      },
    },
  },
  {
    id: 'F7',
    fault: 'four copies of one group are lost for good, with writes that only they have',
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
      'commits that were answered are lost': (run) => expectLastCommitLost(run, 'ef'),
      'nobody pretends to have them': ({ cluster }) => {
        expect(cluster.stateOf('W')).toBe('recovering › polling');
        expect(cluster.notesOf('volume-opened')).toEqual([]);
      },
      'the backup has the volume as of a moment before': ({ cluster, commits, checker }) => {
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
    fault: 'four copies or five are out of reach for a while, and the writer crashes',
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
      'nobody can recover until they are back': ({ cluster }) => {
        const [opened] = cluster.notesOf('volume-opened');
        expect(opened?.atUs).toBeGreaterThan(FAULT_END_MS * 1_000);
      },
    },
  },
  {
    id: 'F8',
    fault: 'all copies are out of reach for a while',
    interventions: () => [
      ...setIsolatedAt(FAULT_START_MS, STORAGE_HOSTS, true),
      ...setIsolatedAt(FAULT_END_MS, STORAGE_HOSTS, false),
    ],
    writes: 'wait',
    reads: 'from caches',
  },
  {
    id: 'F13',
    fault: 'stored pages are damaged',
    overrides: { scrubEveryUs: 100_000 },
    interventions: (seed) =>
      Array.from({ length: 31 }, (_, page) =>
        actAt(FAULT_START_MS + page, {
          op: 'corrupt',
          target: `0/${'abcdef'[(page + seed) % 6]}`,
          page,
        }),
      ),
    writes: 'go on',
    reads: 'go on',
    assertions: {
      'each is found by its sum and made good from a peer': ({ cluster }) => {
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
    fault: 'segments lie about what they have: not claimed',
    overrides: falseSclConfig,
    interventions: () => [],
    allowedViolations: 'all',
    isPermanent: true,
    assertions: {
      'they are believed: the checker sees it, the protocol does not': (run) => {
        expect(run.violatedInvariants).toContain('I5');
        expect(run.commitsBetween().length).toBeGreaterThan(30);
      },
    },
  },
  {
    id: 'F16',
    fault: 'a disk forgets what it acknowledged',
    overrides: { ...slowDisks, mutations: ['ack-before-persist'] },
    interventions: () => [
      ...actOnTargetsAt(FAULT_START_MS, 'crash', hostsOfSlots('abcd')),
      ...actOnTargetsAt(FAULT_START_MS + 50, 'restore', hostsOfSlots('abcd')),
    ],
    allowedViolations: ['I6', 'I7', 'I12', 'I13', 'I15'],
    isPermanent: true,
    assertions: {
      'what counted as durable is gone: an acknowledgement has to mean that it is on disk': (run) =>
        expect(run.violatedInvariants).toContain('I12'),
    },
  },
  {
    id: 'F16',
    fault: 'power fails in the same way, and disks keep what they acknowledged',
    overrides: slowDisks,
    interventions: () => [
      ...actOnTargetsAt(FAULT_START_MS, 'crash', hostsOfSlots('abcd')),
      ...actOnTargetsAt(FAULT_START_MS + 50, 'restore', hostsOfSlots('abcd')),
    ],
    writes: 'wait',
    untilMs: FAULT_START_MS + 50,
  },
];
