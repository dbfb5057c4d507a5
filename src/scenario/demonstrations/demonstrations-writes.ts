import type { Act } from '../../sim/aurora/intervention.ts';
import { insertOrdersStatement, SIX_NODE_VOLUME } from '../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { DEFAULT_KEYS } from '../../sim/database/volume.ts';
import {
  BEGIN,
  COMMIT,
  type DemonstrationScript,
  dropNextActs,
  insertOrderStatement,
  NO_FAILURE_DETECTION,
  sqlAct,
  steadyWorkload,
  type TimedActs,
  userSessionId,
} from './demonstration.ts';

/**
 * One character for each of a protection group's six segments, in slot order: "x" if the segment
 * receives a record, "." if the record is dropped.
 */
type DeliveryPattern = string;

/**
 * Returns the acts that write one record to a protection group, and drop it for the segments marked
 * "." in `pattern`.
 */
export function recordActs(ms: number, group: number, pattern: DeliveryPattern): TimedActs {
  const lost = [...'abcdef'].filter((_, i) => pattern[i] === '.');
  return [...dropNextActs(ms, group, lost), [ms, { op: 'records', groups: [group] }]];
}

/**
 * A cluster that writes only raw redo records, with no background activity and enough protection
 * groups for the papers' figures.
 */
export const RAW_RECORDS_CONFIG: Partial<ClusterConfig> = {
  ...NO_FAILURE_DETECTION,
  source: 'records',
  groups: 3,
  hostsPerZone: 4,
  replicas: 0,
  backupEveryUs: 0,
  scrubEveryUs: 0,
};

/**
 * Reproduces Figure 3 of the 2018 paper cell by cell. Even LSNs go to group 2, and odd LSNs to
 * group 1.
 */
const FIGURE_3 = [
  ...recordActs(1, 2, 'xxxxxx'),
  ...recordActs(4, 1, 'xxxxxx'),
  ...recordActs(7, 2, 'x.x.xx'),
  ...recordActs(10, 1, '.xxxx.'),
  ...recordActs(13, 2, 'xx.x.x'),
  ...recordActs(16, 1, 'xxx...'),
  ...recordActs(19, 2, 'xx...x'),
  ...recordActs(22, 1, '..xxxx'),
];

/**
 * Rounds in which several sessions write at once. The rounds are far enough apart for both Aurora
 * and MySQL to become idle between them.
 */
export const MULTI_PAGE_WORKLOAD = { rounds: 6, everyMs: 120, sessions: 4, rows: 4 } as const;

/**
 * Returns one statement that updates rows spread across the table, so that rows in the same round
 * rarely share a page.
 */
export function multiPageWriteAct(round: number, session: number, item = 'tea'): Act {
  const { count, first, step } = DEFAULT_KEYS;
  const rows = Array.from({ length: MULTI_PAGE_WORKLOAD.rows }, (_, i) => {
    const fraction =
      (i * MULTI_PAGE_WORKLOAD.sessions + session) /
      (MULTI_PAGE_WORKLOAD.rows * MULTI_PAGE_WORKLOAD.sessions);
    return [first + step * ((Math.floor(fraction * count) + round) % count), item];
  });
  const onDuplicate = [{ column: 'item', value: item }];
  const statement = insertOrdersStatement(rows, onDuplicate);
  return sqlAct(userSessionId(session + 1), 'cluster', statement);
}

const multiPageWrites = Array.from(
  { length: MULTI_PAGE_WORKLOAD.rounds * MULTI_PAGE_WORKLOAD.sessions },
  (_, i) => {
    const round = Math.floor(i / MULTI_PAGE_WORKLOAD.sessions);
    return [
      1 + round * MULTI_PAGE_WORKLOAD.everyMs,
      multiPageWriteAct(round, i % MULTI_PAGE_WORKLOAD.sessions),
    ] as const;
  },
);

const isolateHalfActs = (ms: number, on: boolean): TimedActs =>
  ['A1', 'B1', 'C1'].map((target) => [ms, { op: 'isolate', target, on }]);

/** Demonstrations of the write path: how redo becomes durable, and which faults it tolerates. */
export const WRITE_DEMO_SCRIPTS: readonly DemonstrationScript[] = [
  {
    id: 'two-groups',
    title: 'One transaction, two protection groups',
    says: 'A transaction changes pages in two protection groups. Its commit waits for a write quorum (4 of 6) in both.',
    config: NO_FAILURE_DETECTION,
    acts: [
      [
        1,
        sqlAct(
          userSessionId(1),
          'cluster',
          BEGIN,
          insertOrderStatement(1005, 'tea'),
          insertOrderStatement(2195, 'pot'),
          COMMIT,
        ),
      ],
    ],
    openAtMs: 1,
  },
  {
    id: 'lost-packet',
    title: 'A lost packet',
    says: 'One segment misses a redo record. The other segments still form a write quorum, so the commit is not delayed, and gossip fills the gap later.',
    config: NO_FAILURE_DETECTION,
    acts: [
      [1, { op: 'drop-next', target: '1/c' }],
      [1, sqlAct(userSessionId(1), 'cluster', insertOrderStatement(5, 'tea'))],
      [20, sqlAct(userSessionId(1), 'cluster', insertOrderStatement(6, 'pot'))],
    ],
    openAtMs: 1,
  },
  {
    id: 'figure-3',
    title: 'Figure 3 of the 2018 paper',
    says: 'Eight redo records reach the segments with the gaps shown in the figure. As in the paper’s text, a segment counts toward a quorum only up to its first gap, at its segment complete LSN (SCL).',
    config: RAW_RECORDS_CONFIG,
    acts: FIGURE_3,
    openAtMs: 30,
    opensAtResult: true,
  },
  {
    id: 'figure-3-counted',
    title: 'Figure 3, counted per record',
    says: 'The same gaps as in Figure 3 of the 2018 paper, counted as the figure shows: any redo record with four acks counts, even past a gap. The volume complete LSN (VCL) ends up one higher.',
    config: { ...RAW_RECORDS_CONFIG, pgclRule: 'perRecord' },
    acts: FIGURE_3,
    openAtMs: 30,
    opensAtResult: true,
  },
  {
    id: 'complete-not-durable',
    title: 'Complete to LSN 1007, durable to 1000',
    says: 'Only the first seven redo records of a mini-transaction reach a write quorum. The volume complete LSN (VCL) advances to 1007, but the durable LSN (VDL) stays at 1000.',
    config: RAW_RECORDS_CONFIG,
    // The VDL starts at 1000 and the mini-transaction ends at 1100, as in the example in the 2017
    // paper.
    acts: [
      ...dropNextActs(10, 1, [...'abc']),
      [10, { op: 'records', groups: [...Array<number>(7).fill(0), ...Array<number>(93).fill(1)] }],
    ],
    openAtMs: 20,
    opensAtResult: true,
  },
  {
    id: 'slow-node',
    title: 'A slow storage node',
    says: 'Storage node B2 becomes ten times slower. Commit latency barely changes, because a write quorum needs only the fastest 4 of 6 acks.',
    config: { ...NO_FAILURE_DETECTION, workload: steadyWorkload(400) },
    acts: [[100, { op: 'slow', target: 'B2', on: true }]],
    openAtMs: 100,
  },
  {
    id: 'allocation-limit',
    title: 'Back-pressure stalls the writer',
    says: 'Three storage nodes are partitioned, so the durable LSN (VDL) stops advancing. The writer may run only 20 LSNs ahead of the VDL, so it soon stalls. It resumes when the nodes reconnect.',
    config: {
      ...NO_FAILURE_DETECTION,
      allocationLimit: 20,
      connections: 16,
      ...SIX_NODE_VOLUME,
    },
    acts: [
      ...isolateHalfActs(10, true),
      [10, { op: 'workload', workload: steadyWorkload(400) }],
      ...isolateHalfActs(400, false),
    ],
    openAtMs: 10,
  },
  {
    id: 'many-pages',
    title: 'Many pages per transaction',
    says: 'Four concurrent transactions change four pages each. Open Compare to see Aurora send only redo records, while MySQL writes both its log and the pages.',
    config: {
      ...NO_FAILURE_DETECTION,
      ...SIX_NODE_VOLUME,
      cachePages: 31,
    },
    acts: multiPageWrites,
    openAtMs: 1 + (MULTI_PAGE_WORKLOAD.rounds - 1) * MULTI_PAGE_WORKLOAD.everyMs,
    opensAtResult: true,
  },
];
