/** The puzzles about write quorums. */
import {
  NO_FAILURE_DETECTION,
  steadyWorkload,
} from '../../scenario/demonstrations/demonstration.ts';
import { formatList, plural } from '../../text/format.ts';
import type { StepCondition } from '../chapters/conditions/condition.ts';
import { insertOrder } from '../chapters/setup/lesson-acts.ts';
import {
  openingWithTimedActs,
  SINGLE_GROUP_CONFIG,
  scheduleAt,
} from '../chapters/setup/openings.ts';
import { crashActs, slowDownActs } from '../fault-acts.ts';
import {
  explainCommitLatency,
  explainRestoredQuorum,
  explainStalledCommits,
  slowNodesOf,
} from './explanations.ts';
import type { Puzzle } from './puzzle.ts';

export const STOP_COMMITS: Puzzle = {
  id: 'stop-commits',
  title: 'Stop all commits',
  goal: 'Stall all commits for at least half a second by killing as few storage nodes as you can.',
  headline: 'Stop all commits with as few kills as you can.',
  detail: 'Kill storage nodes, then Check. Commits must stall for half a second.',
  opening: openingWithTimedActs(
    { ...NO_FAILURE_DETECTION, workload: steadyWorkload(200, { readPermille: 0 }) },
    [],
    50,
  ),
  solvedWhen: { check: 'commit-waiting', atLeastUs: 500_000 },
  rules: [
    {
      id: 'nodes-only',
      message: 'You may only kill storage nodes, one at a time.',
      only: [{ ops: ['crash'], targetKind: 'node' }],
    },
    {
      id: 'three',
      message: 'Kill no more nodes than necessary.',
      atMost: 3,
      of: [{ ops: ['crash'] }],
    },
  ],
  tools: ['power'],
  isAboutPlacement: true,
  hints: [
    'A commit waits if its protection group (PG) has no write quorum (4 of 6).',
    'The numbers on a node are its protection groups. Kill three nodes that share one.',
    'Kill A1, B1, and C1. That leaves PG 0 and PG 2 with three segments each.',
  ],
  explain: explainStalledCommits,
  solution: scheduleAt(60, crashActs(['A1', 'B1', 'C1'])),
  nearMisses: [
    { acts: scheduleAt(60, crashActs(['A1', 'B2', 'C3'])), violates: null },
    { acts: scheduleAt(60, crashActs(['A1', 'B2', 'C3', 'C1'])), violates: 'three' },
    { acts: scheduleAt(60, crashActs(['W'])), violates: 'nodes-only' },
    { acts: [[60, { op: 'crash-zone', az: 'C' }]], violates: 'nodes-only' },
  ],
};

export const RECOVER_FROM_AZ_PLUS_ONE: Puzzle = {
  id: 'without-the-zone',
  title: 'An AZ and a node are down',
  goal: 'Availability Zone C is down, and node B1 has been destroyed. Commit a row without restarting AZ C.',
  subject: {
    parts: ['machine:C1', 'zone:C', 'machine:B1'],
    label: 'AZ C must stay down',
    phrase: 'without restarting',
  },
  headline: 'Commit a row without restarting AZ C.',
  detail: 'Availability Zone (AZ) C is down, and storage node B1 has been destroyed.',
  opening: openingWithTimedActs(
    { ...SINGLE_GROUP_CONFIG, hostsPerZone: 3, copyMbps: 1_000_000 },
    [
      [100, { op: 'crash-zone', az: 'C' }],
      [120, { op: 'lose', target: 'B1' }],
    ],
    150,
  ),
  solvedWhen: [
    { noted: { type: 'commit-returned' } },
    { check: 'writes', group: 0, are: 'possible' },
  ],
  rules: [
    {
      id: 'zone-stays-down',
      message: 'Every node in Availability Zone C must stay down.',
      never: { any: ['C1', 'C2', 'C3'].map((id) => ({ check: 'node', id, is: 'up' }) as const) },
      describe: ({ hosts }) => {
        const ids = hosts
          .filter(({ az, state }) => az === 'C' && state === 'up')
          .map(({ id }) => id);
        return `${formatList(ids)} ${plural(ids.length, 'is', 'are')} running`;
      },
    },
  ],
  tools: ['power', 'replace', 'slow'],
  offersWrite: true,
  hints: [
    'Three segments remain. That is no write quorum, but it is a read quorum.',
    'A lost segment can be rebuilt on another node in its AZ, and AZ B has a spare.',
    'Replace B1. When B3 has copied the segment, write a row.',
  ],
  explain: explainRestoredQuorum,
  solution: [
    [200, { op: 'replace', target: '0/c', reason: 'suspected' }],
    [300, insertOrder(7, 'tea')],
  ],
  nearMisses: [
    { acts: [[200, { op: 'restore-zone', az: 'C' }]], violates: 'zone-stays-down' },
    {
      acts: [
        [200, { op: 'restore', target: 'B1' }],
        [300, insertOrder(7, 'tea')],
      ],
      violates: null,
    },
  ],
};

/** C1 is down, so slowing it does not count. */
const FEWER_THAN_TWO_SLOW: StepCondition = {
  any: [
    { not: { check: 'slow-nodes', atLeast: 2 } },
    [{ check: 'node', id: 'C1', is: 'slow' }, { not: { check: 'slow-nodes', atLeast: 3 } }],
  ],
};

export const TWO_SLOW_NODES: Puzzle = {
  id: 'two-slow-nodes',
  title: 'Two slow nodes',
  goal: 'Node C1 is down. Slow down two other nodes at the same time, and keep p99 commit latency under 5 ms for 300 commits.',
  headline: 'Slow down two nodes, but keep commits fast.',
  detail: 'C1 is down. Slow down two others. The p99 of 300 commits must stay under 5 ms.',
  opening: openingWithTimedActs(
    { ...NO_FAILURE_DETECTION, replicas: 0, workload: steadyWorkload(400, { readPermille: 0 }) },
    scheduleAt(10, crashActs(['C1'])),
    50,
  ),
  solvedWhen: [
    { noted: { type: 'commit-returned' }, times: 300 },
    {
      subset: { type: 'commit-returned', waitedUs: { atLeast: 5_000 } },
      among: { type: 'commit-returned' },
      maxPermille: 10,
    },
  ],
  rules: [
    {
      id: 'slow-only',
      message: 'You may only slow down storage nodes.',
      only: [{ ops: ['slow'], targetKind: 'node' }],
    },
    {
      id: 'two-slow',
      message: 'Slow down two nodes within the first 50 ms, and keep them slow.',
      never: [{ check: 'clock', atLeastUs: 100_000 }, FEWER_THAN_TWO_SLOW],
      describe: (view) => {
        const [slow] = slowNodesOf(view);
        return slow ? `Only ${slow} is slow` : 'No running node is slow';
      },
    },
  ],
  tools: ['slow'],
  isAboutPlacement: true,
  hints: [
    'A commit waits for its fourth ack. The numbers on a node are its protection groups.',
    'A group that has lost C1 can tolerate one slow segment, but not two.',
    'Slow down A1 and A3. They share no group, so every group keeps four fast segments.',
  ],
  explain: explainCommitLatency,
  solution: scheduleAt(60, slowDownActs('A1', 'A3')),
  nearMisses: [
    { acts: scheduleAt(60, slowDownActs('A1', 'B1')), violates: null },
    { acts: [], violates: 'two-slow' },
    { acts: scheduleAt(60, [{ op: 'restore', target: 'C1' }]), violates: 'slow-only' },
  ],
};
