import type { SessionId } from '../../database/ids.ts';
import type { Micros } from '../../engine/time.ts';

/** A query of `replica_host_status` that is waiting for other instances to respond to a probe. */
export interface ReplicaStatusQuery {
  readonly session: SessionId;
  readonly probedAtUs: Micros;
  /**
   * The sequence number of the first redo stream message sent after the query arrived. If a replica
   * has received that message, the replica is in contact with the writer.
   */
  readonly sequence: number;
}

export const statusQueryTimerName = (session: SessionId): string => `status ${session}`;
