import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { seconds } from '../../sim/engine/time.ts';
import {
  type DemonstrationScript,
  FAST_FAILURE_DETECTION,
  insertOrderStatement,
  NO_FAILURE_DETECTION,
  selectAllOrdersStatement,
  sqlAct,
  steadyWorkload,
  userSessionId,
} from './demonstration.ts';

/**
 * One protection group that uses two of the three nodes in each Availability Zone, which leaves a
 * spare node for a replacement segment.
 */
const ONE_GROUP: Partial<ClusterConfig> = {
  groups: 1,
  pagesPerGroup: 31,
  hostsPerZone: 3,
  maxGroups: 1,
  replicas: 1,
  workload: steadyWorkload(200),
};

/**
 * Speeds up repair so that it can be watched: a 10 GB segment is copied in 0.8 s, and failures are
 * detected ten times faster.
 */
const FAST_REPAIR: Partial<ClusterConfig> = {
  ...ONE_GROUP,
  ...FAST_FAILURE_DETECTION,
  copyMbps: 100_000,
};

export const SEGMENT_DEMO_SCRIPTS: readonly DemonstrationScript[] = [
  {
    id: 'zone-lost',
    title: 'An Availability Zone fails',
    says: 'Availability Zone C goes down, taking two of the six segments. Writes continue, but each now needs an ack from all four remaining segments.',
    config: { ...ONE_GROUP, ...NO_FAILURE_DETECTION },
    acts: [
      [500, { op: 'crash-zone', az: 'C' }],
      [1_500, { op: 'restore-zone', az: 'C' }],
    ],
    openAtMs: 500,
    lengthUs: seconds(2),
  },
  {
    id: 'zone-and-one',
    title: 'AZ+1: an AZ and one more node fail',
    says: 'Availability Zone C and node B1 fail, leaving 3 of 6 segments. Writes stop and reads continue. Watch repair build a fourth segment, which lets writes resume.',
    config: FAST_REPAIR,
    acts: [
      [200, { op: 'crash-zone', az: 'C' }],
      [400, { op: 'lose', target: 'B1' }],
    ],
    openAtMs: 400,
    lengthUs: seconds(5),
  },
  {
    id: 'suspect-returns',
    title: 'An unresponsive segment returns',
    says: 'C2 is partitioned, so a membership change starts to replace its segment. C2 reconnects before the new segment is complete, so the membership change is rolled back.',
    config: FAST_REPAIR,
    acts: [
      [200, { op: 'isolate', target: 'C2', on: true }],
      [700, { op: 'isolate', target: 'C2', on: false }],
    ],
    openAtMs: 200,
    lengthUs: seconds(3),
  },
  {
    id: 'suspect-replaced',
    title: 'A lost segment is replaced',
    says: 'C2 is destroyed, and a new segment copies its data from peers. Writes continue during this membership change, and need a quorum of both the old and the new members.',
    config: FAST_REPAIR,
    acts: [[200, { op: 'lose', target: 'C2' }]],
    openAtMs: 200,
    lengthUs: seconds(3),
  },
  {
    id: 'second-failure',
    title: 'A second failure during repair',
    says: 'C1 is destroyed while the segment on C2 is still being replaced. Each write must now reach a quorum in four overlapping sets of segments, and writes still continue.',
    config: { ...FAST_REPAIR, hostsPerZone: 4 },
    acts: [
      [200, { op: 'lose', target: 'C2' }],
      [700, { op: 'lose', target: 'C1' }],
    ],
    openAtMs: 200,
    lengthUs: seconds(4),
  },
  {
    id: 'hot-disk',
    title: 'A segment moves off a hot disk',
    says: 'B2 is overloaded, so its segment moves to a less busy storage node. The move uses the same membership change as a repair, and writes continue.',
    config: { ...FAST_REPAIR, ...NO_FAILURE_DETECTION },
    acts: [
      [100, { op: 'slow', target: 'B2', on: true }],
      [300, { op: 'replace', target: '0/d', reason: 'hot' }],
    ],
    openAtMs: 300,
    lengthUs: seconds(3),
  },
  {
    id: 'patched-zone',
    title: 'Patching an Availability Zone',
    says: 'The storage nodes in Availability Zone B restart one at a time. A protection group never has two segments down at once, so commits do not wait.',
    config: { ...ONE_GROUP, ...NO_FAILURE_DETECTION },
    acts: [[200, { op: 'patch', target: 'B' }]],
    openAtMs: 200,
    lengthUs: seconds(3),
  },
  {
    id: 'full-and-tail',
    title: 'Full and tail segments',
    says: 'Three full segments store pages and redo records; three tail segments store only redo records. This needs about half the storage, and writes still survive the loss of Availability Zone C.',
    config: { ...ONE_GROUP, ...NO_FAILURE_DETECTION, quorumModel: 'full-tail' },
    acts: [[300, { op: 'crash-zone', az: 'C' }]],
    openAtMs: 1,
  },
  {
    id: 'full-copies-lost',
    title: 'All three full segments are down',
    says: 'The three full segments go down, leaving three tail segments, which store no pages. Writes stop, and so does any read that misses the buffer cache.',
    config: {
      ...ONE_GROUP,
      ...NO_FAILURE_DETECTION,
      quorumModel: 'full-tail',
      cachePages: 16,
      workload: steadyWorkload(200, { on: false }),
    },
    acts: [
      [100, { op: 'crash', target: 'A1' }],
      [100, { op: 'crash', target: 'B1' }],
      [100, { op: 'crash', target: 'C1' }],
      [200, sqlAct(userSessionId(1), 'cluster', insertOrderStatement(5, 'tea'))],
      [300, sqlAct(userSessionId(2), 'cluster', selectAllOrdersStatement())],
    ],
    openAtMs: 100,
  },
  {
    id: 'zone-given-up',
    title: 'A long Availability Zone outage',
    says: 'Availability Zone C stays down. Once the four remaining segments are up to date, the write quorum changes to 3 of 4, so writes continue when B1 fails too.',
    config: { ...FAST_REPAIR, ...NO_FAILURE_DETECTION },
    acts: [
      [200, { op: 'crash-zone', az: 'C' }],
      [600, { op: 'extended-loss', az: 'C', on: true }],
      [1_500, { op: 'crash', target: 'B1' }],
      [2_000, { op: 'restore', target: 'B1' }],
    ],
    openAtMs: 600,
    lengthUs: seconds(3),
  },
];
