import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { seconds } from '../../sim/engine/time.ts';
import {
  BEGIN,
  COMMIT,
  type DemonstrationScript,
  dropNextActs,
  FAST_FAILURE_DETECTION,
  insertOrderStatement,
  NO_FAILURE_DETECTION,
  selectAllOrdersStatement,
  sqlAct,
  steadyWorkload,
  type TimedActs,
  updateOrderStatement,
  userSessionId,
} from './demonstration.ts';

/** A steady workload, with failures detected ten times faster than the realistic defaults. */
const FAST_FAILOVER: Partial<ClusterConfig> = {
  ...FAST_FAILURE_DETECTION,
  workload: steadyWorkload(200),
};

/**
 * Partitions the writer and R1 from each other, or reconnects them. Both can still reach storage
 * and their clients.
 */
const partitionReplicaActs = (ms: number, on: boolean): TimedActs => [
  [ms, { op: 'partition', from: ['W'], to: ['R1'], on }],
  [ms, { op: 'partition', from: ['R1'], to: ['W'], on }],
];

/** Demonstrations of database instances: crash recovery, failover and reads on replicas. */
export const INSTANCE_DEMO_SCRIPTS: readonly DemonstrationScript[] = [
  {
    id: 'crash-recovery',
    title: 'The writer crashes',
    says: 'The writer crashes with a gap near the end of its log. Watch crash recovery find the durable LSN (VDL), truncate the redo records above it, and reopen the volume.',
    config: { ...NO_FAILURE_DETECTION, workload: steadyWorkload(200) },
    acts: [
      [
        50,
        sqlAct(
          userSessionId(1),
          'cluster',
          BEGIN,
          insertOrderStatement(5, 'never'),
          insertOrderStatement(6, 'never'),
        ),
      ],
      // Drop a batch for all six segments of group 1. The resulting gap keeps later records in
      // other groups from becoming durable.
      ...dropNextActs(96, 1, [...'abcdef']),
      [96, sqlAct(userSessionId(2), 'cluster', insertOrderStatement(7, 'lost'))],
      [96.5, sqlAct(userSessionId(3), 'cluster', updateOrderStatement(2190, 'annulled'))],
      [98.5, { op: 'crash', target: 'W' }],
      [150, { op: 'restore', target: 'W' }],
    ],
    openAtMs: 96,
    lengthUs: seconds(2),
  },
  {
    id: 'failover',
    title: 'Failover to a read replica',
    says: 'The writer crashes and read replica R1 is promoted. Watch R1 run crash recovery on the shared volume, then accept writes with a warm buffer cache.',
    config: FAST_FAILOVER,
    acts: [[200, { op: 'crash', target: 'W' }]],
    openAtMs: 199,
    lengthUs: seconds(3),
  },
  {
    id: 'failover-alone',
    title: 'Failover without a read replica',
    says: 'The writer crashes and there is no read replica to promote. Failover takes longer, because a new instance must start first, with an empty buffer cache.',
    config: { ...FAST_FAILOVER, replicas: 0 },
    acts: [[200, { op: 'crash', target: 'W' }]],
    openAtMs: 199,
    lengthUs: seconds(20),
  },
  {
    id: 'zombie',
    title: 'Fencing a zombie writer',
    says: 'The writer is partitioned from the control plane, which starts a failover. The old writer keeps running, but storage nodes reject its writes because its epoch is stale.',
    config: FAST_FAILOVER,
    acts: [
      [200, { op: 'partition', from: ['W'], to: ['control'], on: true }],
      [200, { op: 'partition', from: ['control', 'R1', 'R2'], to: ['W'], on: true }],
      [900, sqlAct(userSessionId(1), 'W', updateOrderStatement(1000, 'zombie'))],
    ],
    openAtMs: 200,
    lengthUs: seconds(3),
  },
  {
    id: 'replica-lag',
    title: 'Replica lag',
    says: 'R1 is slow, so it applies the redo stream late. Compare the same query on R1 and R2: R1 reads an older snapshot, but never half of a mini-transaction.',
    config: { ...NO_FAILURE_DETECTION, workload: steadyWorkload(400) },
    acts: [
      [100, { op: 'slow', target: 'R1', on: true }],
      [200, sqlAct(userSessionId(1), 'R1', selectAllOrdersStatement())],
      [200, sqlAct(userSessionId(2), 'R2', selectAllOrdersStatement())],
    ],
    openAtMs: 100,
  },
  {
    id: 'long-query',
    title: 'A long query on a read replica',
    says: 'A transaction on R1 keeps its snapshot open for five seconds. Redo records and old page versions pile up in storage, because they cannot be garbage collected until it ends.',
    config: { ...NO_FAILURE_DETECTION, workload: steadyWorkload(400) },
    acts: [
      [100, sqlAct(userSessionId(1), 'R1', BEGIN, selectAllOrdersStatement())],
      [5_000, sqlAct(userSessionId(1), 'R1', COMMIT)],
    ],
    openAtMs: 100,
    lengthUs: seconds(8),
  },
  {
    id: 'unread-own-write',
    title: 'A stale read on a read replica',
    says: 'An INSERT commits on the writer while R1 is partitioned from it. A later SELECT on R1 misses the row, because read replicas are updated asynchronously.',
    config: NO_FAILURE_DETECTION,
    acts: [
      [100, { op: 'partition', from: ['W'], to: ['R1'], on: true }],
      [101, sqlAct(userSessionId(1), 'cluster', insertOrderStatement(5, 'tea'))],
      [103.2, sqlAct(userSessionId(2), 'R1', selectAllOrdersStatement())],
      [150, { op: 'partition', from: ['W'], to: ['R1'], on: false }],
    ],
    openAtMs: 101,
  },
  {
    id: 'fallen-behind',
    title: 'A read replica falls behind',
    says: 'R1 is partitioned from the writer twice. After a 200 ms partition, R1 catches up on the redo records it missed. After a two-second partition, it is too far behind and must restart.',
    config: {
      ...NO_FAILURE_DETECTION,
      workload: steadyWorkload(200),
      replicaBehindUs: seconds(1),
    },
    acts: [
      ...partitionReplicaActs(100, true),
      ...partitionReplicaActs(300, false),
      ...partitionReplicaActs(2_500, true),
      ...partitionReplicaActs(4_600, false),
    ],
    openAtMs: 95,
    lengthUs: seconds(8),
  },
];
