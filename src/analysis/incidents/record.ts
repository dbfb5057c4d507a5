/**
 * What an operator can observe about a run: the application's requests, the RDS events and the
 * CloudWatch metrics. `recorder.ts` builds the record by simulating the run. Incidents and failover
 * drills compute all of their results from it.
 */
import type { SessionId } from '../../sim/database/ids.ts';
import type { QueryResult } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';

export interface RequestRecord {
  /** The request's number, which is also its index in `OperationsRecord.requests`. */
  readonly id: number;
  readonly startUs: Micros;
  /** Null if the request had not ended when the record did. */
  readonly endUs: Micros | null;
  /** A `stale` request committed its write, but then did not read it back. */
  readonly outcome: 'succeeded' | 'failed' | 'stale' | 'pending';
  /** The MySQL error number, or null if there was none, as when no connection became free. */
  readonly error: number | null;
  /** The instance that received the request's last statement, if any. */
  readonly instance: ActorId | null;
  readonly retries: number;
  /** The MySQL error number that caused the first retry. Absent if no such error did. */
  readonly retriedError?: number;
}

/** The source of the events and metrics that belong to the whole cluster. */
export const CLUSTER_SOURCE = 'cluster';

/** A line of `aws rds describe-events`. */
export interface RdsEvent {
  readonly atUs: Micros;
  /** For example `RDS-EVENT-0073`, or null if AWS lists no ID for the event. */
  readonly id: string | null;
  /** `cluster` or the ID of an instance. */
  readonly source: string;
  readonly message: string;
}

/** A CloudWatch metric of one instance, or of the cluster. */
export interface MetricSeries {
  readonly name: string;
  /** `cluster` or the ID of an instance. */
  readonly source: string;
  /** One value for each elapsed second. A value is null if the source reported none. */
  readonly values: readonly (number | null)[];
}

/** A failover, from the moment the control plane chose its target. */
export interface FailoverRecord {
  readonly from: ActorId;
  readonly to: ActorId;
  readonly startUs: Micros;
  /** When the target opened the volume for writing, or null if it has not. */
  readonly openedUs: Micros | null;
}

/** The reply to a statement that a console session sent. */
export interface ConsoleReply {
  readonly atUs: Micros;
  readonly session: SessionId;
  readonly result: QueryResult | null;
  readonly problem: string | null;
}

export interface OperationsRecord {
  /** The record covers the run from its start up to this time. */
  readonly untilUs: Micros;
  readonly requests: readonly RequestRecord[];
  readonly failovers: readonly FailoverRecord[];
  readonly consoleReplies: readonly ConsoleReply[];
  readonly rdsEvents: readonly RdsEvent[];
  readonly metrics: readonly MetricSeries[];
}
