/** The puzzles about where redo records go: to replicas, through recovery, and between segments. */
import { NETWORK_ACTS } from '../../scenario/acts/network.ts';
import {
  insertOrderStatement,
  NO_FAILURE_DETECTION,
  sqlAct,
  steadyWorkload,
  userSessionId,
} from '../../scenario/demonstrations/demonstration.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { SLOTS } from '../../sim/aurora/volume/topology.ts';
import { insertOrder } from '../chapters/setup/lesson-acts.ts';
import {
  openingWithTimedActs,
  SINGLE_GROUP_CONFIG,
  scheduleAt,
} from '../chapters/setup/openings.ts';
import {
  crashActs,
  dropNextMessageTo,
  partitionActs,
  restartActs,
  slowDownActs,
} from '../fault-acts.ts';
import { explainGossip, explainReplicaLag, explainTruncation } from './explanations.ts';
import { forbid, type Puzzle } from './puzzle.ts';

const NETWORK_OPS = Object.keys(NETWORK_ACTS) as readonly Act['op'][];

export const LAGGING_REPLICA: Puzzle = {
  id: 'late-replica',
  title: 'A lagging replica',
  goal: 'Push R1’s replica lag above 100 ms without touching any replica. All latencies in this puzzle are 20 times higher than usual.',
  headline: 'Push R1’s replica lag above 100 ms.',
  subject: {
    parts: ['machine:R1'],
    label: 'make it lag, without touching it',
    phrase: 'above 100 ms',
  },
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
    forbid(
      'no-replica',
      'Leave the replica and its network links alone.',
      { ops: ['crash', 'restore', 'slow', ...NETWORK_OPS], targetKind: 'replica' },
      { ops: ['replica-failure'] },
    ),
    forbid('zones-connected', 'Do not partition an Availability Zone.', { ops: ['isolate-zone'] }),
    forbid('one-writer', 'Do not start a failover.', { ops: ['promote'] }),
  ],
  tools: ['power', 'slow', 'drop'],
  hints: [
    'A replica shows a change once it learns that the change is durable. From where?',
    'A replica learns what is durable from the writer’s redo stream, not from storage.',
    'Slow down the writer. Its redo stream then reaches R1 late.',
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

export const TRUNCATE_THREE_RECORDS: Puzzle = {
  id: 'three-records',
  title: 'Exactly three records',
  goal: 'Kill and restart the writer so that crash recovery truncates exactly three redo records.',
  headline: 'Make recovery truncate exactly three records.',
  detail: 'Kill the writer once, and restart it. Every storage node must stay up.',
  opening: openingWithTimedActs(SINGLE_GROUP_CONFIG, [], 5),
  solvedWhen: { noted: { type: 'recovery-points', annulled: 3 } },
  rules: [
    forbid(
      'nodes-stay',
      'Every storage node must stay up and in the quorum.',
      { ops: ['crash', 'lose'], targetKind: 'node' },
      { ops: ['crash-zone', 'extended-loss', 'disk-failure'] },
    ),
    forbid('no-patch', 'Do not patch anything.', { ops: ['patch'] }),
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
    'Drop a message to all six nodes, write two rows, then kill and restart the writer.',
  ],
  explain: explainTruncation,
  solution: [
    ...scheduleAt(10, dropNextMessageTo(...SLOTS.map((slot) => `0/${slot}`))),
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

const NODES_OUTSIDE_ZONE_C = ['A1', 'A2', 'B1', 'B2'];

export const CATCH_UP_WITHOUT_WRITER: Puzzle = {
  id: 'without-the-writer',
  title: 'Catch up without a writer',
  goal: 'The writer is down. Node C1 missed two rows and cannot reach any node outside its Availability Zone. Bring its segment up to date anyway.',
  headline: 'Bring C1 up to date without a writer.',
  subject: { parts: ['machine:C1'], label: 'the node that fell behind', phrase: 'Bring C1' },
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
    forbid('no-other-writer', 'Do not start a failover.', { ops: ['promote'] }),
    forbid('network-stays', 'Do not change the network.', { ops: NETWORK_OPS }),
  ],
  tools: ['power', 'slow', 'replace'],
  hints: [
    'Where does a segment get missing records: from the writer, or from its peers?',
    'Segments fill gaps by gossip. C1 can reach only one peer, which needs the rows first.',
    'Restart C2 and then C1. The rows then reach C1 through C2.',
  ],
  explain: explainGossip,
  solution: scheduleAt(60, restartActs(['C2', 'C1'])),
  nearMisses: [
    { acts: scheduleAt(60, restartActs(['C1'])), violates: null },
    { acts: scheduleAt(60, restartActs(['W'])), violates: 'writer-off' },
    {
      acts: scheduleAt(60, partitionActs(['C1'], NODES_OUTSIDE_ZONE_C, false)),
      violates: 'network-stays',
    },
  ],
};
