/** The messages by which the workload's driver learns where it can send reads. */
import type { Statement } from '../../database/statements/statement.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';

/** Sent by a replica that has attached to the writer, and so serves reads. */
export interface ReplicaOpenMessage {
  readonly type: 'REPLICA_OPEN';
}

/** Sent by a connection whose read got no result. */
export interface ReadFailedMessage {
  readonly type: 'READ_FAILED';
  readonly instance: ActorId;
  readonly cause: 'refused' | 'timeout' | 'disconnected';
  /** When the instance sent its error, or the connection gave up. */
  readonly failedUs: Micros;
  /** The statement that failed, and the rest of its batch. */
  readonly statements: readonly Statement[];
}

/** Sent by a connection that has received the late reply to a statement that it gave up on. */
export interface InstanceRespondsMessage {
  readonly type: 'INSTANCE_RESPONDS';
  readonly instance: ActorId;
}

/** Lists all instances that are now partitioned. */
export interface PartitionedInstancesMessage {
  readonly type: 'PARTITIONED';
  readonly instances: readonly ActorId[];
}

export interface RetryReadTimer {
  readonly type: 'RETRY_READ';
  readonly failedAt: ActorId;
  readonly statements: readonly Statement[];
}
