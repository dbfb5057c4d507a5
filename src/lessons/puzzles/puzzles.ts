import { NETWORK_ACTS } from '../../scenario/acts/network.ts';
import {
  insertOrderStatement,
  NO_FAILURE_DETECTION,
  sqlAct,
  steadyWorkload,
  userSessionId,
} from '../../scenario/demonstrations/demonstration.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { formatList, plural } from '../../text/format.ts';
import type { StoryCondition } from '../conditions/condition.ts';
import { crashActs, insertOrder, partitionActs } from '../setup/lesson-acts.ts';
import { openingWithTimedActs, type TimedActs } from '../setup/openings.ts';
import {
  explainCommitLatency,
  explainGossip,
  explainReplicaLag,
  explainRestoredQuorum,
  explainStalledCommits,
  explainTruncation,
  slowNodesOf,
} from './explanations.ts';
import type { Puzzle } from './puzzle.ts';

/** The operations of all acts that affect the network. */
const NETWORK_OPS = Object.keys(NETWORK_ACTS) as readonly Act['op'][];

/** A small cluster with one protection group and no failure detection, backups, or scrubbing. */
const SINGLE_GROUP_CONFIG = {
  ...NO_FAILURE_DETECTION,
  replicas: 0,
  groups: 1,
  maxGroups: 1,
  pagesPerGroup: 31,
  hostsPerZone: 2,
  backupEveryUs: 0,
  scrubEveryUs: 0,
};

const scheduleAt = (ms: number, acts: readonly TimedActs[number][1][]): TimedActs =>
  acts.map((act) => [ms, act]);

const slowDownActs = (...targets: readonly string[]): readonly TimedActs[number][1][] =>
  targets.map((target) => ({ op: 'slow', target, on: true }));

const STOP_COMMITS: Puzzle = {
  id: 'stop-commits',
  title: 'Stop all commits',
  goal: 'Stall all commits for at least half a second by killing as few storage nodes as you can.',
  headline: 'Stop all commits with as few kills as you can.',
  detail: 'Click a storage node to kill it, then Check. Commits must stall for half a second.',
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
    'Each node’s row lists its protection groups. Kill three nodes that share one.',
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

const RECOVER_FROM_AZ_PLUS_ONE: Puzzle = {
  id: 'without-the-zone',
  title: 'An AZ and a node are down',
  goal: 'Availability Zone C is down, and node B1 has been destroyed. Commit a row without restarting AZ C.',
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
  solvedWhen: {
    all: [{ noted: { type: 'commit-returned' } }, { check: 'writes', group: 0, are: 'possible' }],
  },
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
    'Choose Replace and click B1. When B3 has copied the segment, write a row.',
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

const LAGGING_REPLICA: Puzzle = {
  id: 'late-replica',
  title: 'A lagging replica',
  goal: 'Push R1’s replica lag above 100 ms without touching any replica. All latencies in this puzzle are 20 times higher than usual.',
  headline: 'Push R1’s replica lag above 100 ms.',
  detail: 'Do not touch the replica or its links. All latencies are 20 times higher than usual.',
  opening: openingWithTimedActs(
    {
      ...NO_FAILURE_DETECTION,
      replicas: 1,
      latencyPermille: 20_000,
      workload: steadyWorkload(100),
    },
    [],
    200,
  ),
  solvedWhen: { check: 'lag', instance: 'R1', atLeastUs: 100_000 },
  rules: [
    {
      id: 'no-replica',
      message: 'Leave the replica and its network links alone.',
      atMost: 0,
      of: [
        { ops: ['crash', 'restore', 'slow', ...NETWORK_OPS], targetKind: 'replica' },
        { ops: ['replica-failure'] },
      ],
    },
    {
      id: 'zones-connected',
      message: 'Do not partition an Availability Zone.',
      atMost: 0,
      of: [{ ops: ['isolate-zone'] }],
    },
    {
      id: 'one-writer',
      message: 'Do not start a failover.',
      atMost: 0,
      of: [{ ops: ['promote'] }],
    },
  ],
  tools: ['power', 'slow', 'drop'],
  hints: [
    'A replica shows a change once it learns that the change is durable. From where?',
    'A replica learns what is durable from the writer’s redo stream, not from storage.',
    'Choose Slow down and click the writer. Its redo stream then reaches R1 late.',
  ],
  explain: explainReplicaLag,
  solution: scheduleAt(250, slowDownActs('W')),
  nearMisses: [
    { acts: scheduleAt(250, crashActs(['A1', 'B1', 'C1'])), violates: null },
    { acts: scheduleAt(250, slowDownActs('A1', 'B1', 'C1')), violates: null },
    { acts: scheduleAt(250, slowDownActs('R1')), violates: 'no-replica' },
    { acts: scheduleAt(250, partitionActs(['W'], ['R1'])), violates: 'no-replica' },
  ],
};

const TRUNCATE_THREE_RECORDS: Puzzle = {
  id: 'three-records',
  title: 'Exactly three records',
  goal: 'Kill and restart the writer so that crash recovery truncates exactly three redo records.',
  headline: 'Make recovery truncate exactly three records.',
  detail: 'Kill the writer once, and restart it. Every storage node must stay up.',
  opening: openingWithTimedActs(SINGLE_GROUP_CONFIG, [], 5),
  solvedWhen: { noted: { type: 'recovery-points', annulled: 3 } },
  rules: [
    {
      id: 'nodes-stay',
      message: 'Every storage node must stay up and in the quorum.',
      atMost: 0,
      of: [
        { ops: ['crash', 'lose'], targetKind: 'node' },
        { ops: ['crash-zone', 'extended-loss', 'disk-failure'] },
      ],
    },
    { id: 'no-patch', message: 'Do not patch anything.', atMost: 0, of: [{ ops: ['patch'] }] },
    {
      id: 'one-crash',
      message: 'Kill the writer only once.',
      atMost: 1,
      of: [{ ops: ['crash'], targetKind: 'instance' }],
    },
  ],
  tools: ['power', 'slow', 'drop'],
  offersWrite: true,
  hints: [
    'A row takes three redo records. Recovery truncates every record after a gap.',
    'Leave a gap that no segment can fill: no node may receive the first row.',
    'Choose Drop message and click all six nodes. Write two rows. Then kill and restart the writer.',
  ],
  explain: explainTruncation,
  solution: [
    ...scheduleAt(
      10,
      [...'abcdef'].map((slot) => ({ op: 'drop-next', target: `0/${slot}` })),
    ),
    [10, insertOrder(7, 'tea')],
    [12, sqlAct(userSessionId(2), 'cluster', insertOrderStatement(8, 'pot'))],
    [15, { op: 'crash', target: 'W' }],
    [20, { op: 'restore', target: 'W' }],
  ],
  nearMisses: [
    {
      acts: [
        [10, insertOrder(7, 'tea')],
        [10.5, { op: 'crash', target: 'W' }],
        [20, { op: 'restore', target: 'W' }],
      ],
      violates: null,
    },
    { acts: scheduleAt(10, crashActs(['A1'])), violates: 'nodes-stay' },
  ],
};

/** C1 is down, so slowing it does not count. */
const FEWER_THAN_TWO_SLOW: StoryCondition = {
  any: [
    { not: { check: 'slow-nodes', atLeast: 2 } },
    {
      all: [{ check: 'node', id: 'C1', is: 'slow' }, { not: { check: 'slow-nodes', atLeast: 3 } }],
    },
  ],
};

const TWO_SLOW_NODES: Puzzle = {
  id: 'two-slow-nodes',
  title: 'Two slow nodes',
  goal: 'Node C1 is down. Slow down two other nodes at the same time, and keep p99 commit latency under 5 ms for 300 commits.',
  headline: 'Slow down two nodes, but keep commits fast.',
  detail: 'C1 is down. Click two other nodes. The p99 of 300 commits must stay under 5 ms.',
  opening: openingWithTimedActs(
    { ...NO_FAILURE_DETECTION, replicas: 0, workload: steadyWorkload(400, { readPermille: 0 }) },
    scheduleAt(10, crashActs(['C1'])),
    50,
  ),
  solvedWhen: {
    all: [
      { noted: { type: 'commit-returned' }, times: 300 },
      {
        subset: { type: 'commit-returned', waitedUs: { atLeast: 5_000 } },
        among: { type: 'commit-returned' },
        maxPermille: 10,
      },
    ],
  },
  rules: [
    {
      id: 'slow-only',
      message: 'You may only slow down storage nodes.',
      only: [{ ops: ['slow'], targetKind: 'node' }],
    },
    {
      id: 'two-slow',
      message: 'Slow down two nodes within the first 50 ms, and keep them slow.',
      never: {
        all: [{ check: 'clock', atLeastUs: 100_000 }, FEWER_THAN_TWO_SLOW],
      },
      describe: (view) => {
        const [slow] = slowNodesOf(view);
        return slow ? `Only ${slow} is slow` : 'No running node is slow';
      },
    },
  ],
  tools: ['slow'],
  isAboutPlacement: true,
  hints: [
    'A commit waits for its fourth ack. Count each protection group’s fast segments.',
    'A group that has lost C1 can tolerate one slow segment, but not two.',
    'Click A1 and A3. They share no group, so every group keeps four fast segments.',
  ],
  explain: explainCommitLatency,
  solution: scheduleAt(60, slowDownActs('A1', 'A3')),
  nearMisses: [
    { acts: scheduleAt(60, slowDownActs('A1', 'B1')), violates: null },
    { acts: [], violates: 'two-slow' },
    { acts: scheduleAt(60, [{ op: 'restore', target: 'C1' }]), violates: 'slow-only' },
  ],
};

const NODES_OUTSIDE_ZONE_C = ['A1', 'A2', 'B1', 'B2'];

const CATCH_UP_WITHOUT_WRITER: Puzzle = {
  id: 'without-the-writer',
  title: 'Catch up without a writer',
  goal: 'The writer is down. Node C1 missed two rows and cannot reach any node outside its Availability Zone. Bring its segment up to date anyway.',
  headline: 'Bring C1 up to date without a writer.',
  detail:
    'C1 missed two rows, and cannot reach other Availability Zones. Do not change the network.',
  opening: openingWithTimedActs(
    SINGLE_GROUP_CONFIG,
    [
      ...scheduleAt(1, partitionActs(['C1'], NODES_OUTSIDE_ZONE_C)),
      ...scheduleAt(5, crashActs(['C1', 'C2'])),
      [10, insertOrder(7, 'tea')],
      [12, sqlAct(userSessionId(2), 'cluster', insertOrderStatement(8, 'pot'))],
      [30, { op: 'crash', target: 'W' }],
    ],
    50,
  ),
  solvedWhen: { check: 'complete', segment: '0/e' },
  rules: [
    {
      id: 'writer-off',
      message: 'The writer must stay down.',
      never: { not: { check: 'instance', id: 'W', is: 'down' } },
      describe: () => 'The writer is no longer down',
    },
    {
      id: 'no-other-writer',
      message: 'Do not start a failover.',
      atMost: 0,
      of: [{ ops: ['promote'] }],
    },
    {
      id: 'network-stays',
      message: 'Do not change the network.',
      atMost: 0,
      of: [{ ops: NETWORK_OPS }],
    },
  ],
  tools: ['power', 'slow', 'replace'],
  hints: [
    'Where does a segment get missing records: from the writer, or from its peers?',
    'Segments fill gaps by gossip. C1 can reach only one peer, which needs the rows first.',
    'Choose Kill/restart, and click C2 and C1. The rows then reach C1 through C2.',
  ],
  explain: explainGossip,
  solution: scheduleAt(60, [
    { op: 'restore', target: 'C2' },
    { op: 'restore', target: 'C1' },
  ]),
  nearMisses: [
    { acts: scheduleAt(60, [{ op: 'restore', target: 'C1' }]), violates: null },
    { acts: scheduleAt(60, [{ op: 'restore', target: 'W' }]), violates: 'writer-off' },
    {
      acts: scheduleAt(60, partitionActs(['C1'], NODES_OUTSIDE_ZONE_C, false)),
      violates: 'network-stays',
    },
  ],
};

/** All puzzles, in display order. */
export const PUZZLES: readonly Puzzle[] = [
  STOP_COMMITS,
  RECOVER_FROM_AZ_PLUS_ONE,
  LAGGING_REPLICA,
  TRUNCATE_THREE_RECORDS,
  TWO_SLOW_NODES,
  CATCH_UP_WITHOUT_WRITER,
];
