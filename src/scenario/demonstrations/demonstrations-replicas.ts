import { seconds } from '../../sim/engine/time.ts';
import {
  type DemonstrationScript,
  NO_FAILURE_DETECTION,
  steadyWorkload,
  type TimedActs,
} from './demonstration.ts';

/**
 * Partitions the writer and R1 from each other, or reconnects them. Both can still reach storage
 * and their clients.
 */
const partitionReplicaActs = (ms: number, on: boolean): TimedActs => [
  [ms, { op: 'partition', from: ['W'], to: ['R1'], on }],
  [ms, { op: 'partition', from: ['R1'], to: ['W'], on }],
];

/** Demonstrations of a replica that falls behind and recovers. */
export const REPLICA_DEMO_SCRIPTS: readonly DemonstrationScript[] = [
  {
    id: 'fallen-behind',
    title: 'A read replica falls behind',
    says: 'R1 is partitioned from the writer twice. After a 200 ms partition, R1 catches up on the redo records it missed. After a two-second partition, it is too far behind and must restart.',
    config: () => ({
      ...NO_FAILURE_DETECTION,
      workload: steadyWorkload(200),
      replicaBehindUs: seconds(1),
    }),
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
