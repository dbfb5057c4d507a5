import type { SessionId } from '../../database/ids.ts';
import type { Micros } from '../../engine/time.ts';

/** A query of `replica_host_status` that waits for other instances to answer a probe. */
export interface ReplicaStatusQuery {
  readonly session: SessionId;
  readonly probedAtUs: Micros;
  /** The first part of the stream after the query arrived. A replica that has it is in contact with the writer. */
  readonly sequence: number;
}

/** The timer that runs the query again. */
export const statusQueryTimerName = (session: SessionId): string => `status ${session}`;
