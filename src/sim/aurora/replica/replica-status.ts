import type { Lsn } from '../../database/ids.ts';
import type { Micros } from '../../engine/time.ts';
import type { Replica } from './replica.ts';
import { oldestReplicaReadPoint } from './replica-stream.ts';
import { streamKibPerSecondAt } from './stream-rate.ts';

/** A replica's status. Each field corresponds to a column of Aurora's replica status function. */
export interface ReplicaStatus {
  /** The column durable_lsn: the latest VDL received from the writer. */
  readonly durableLsn: Lsn;
  /** The column highest_lsn_rcvd: the highest LSN received from the writer. */
  readonly highestReceivedLsn: Lsn;
  /** The column current_read_lsn: the LSN at which new read views are taken. */
  readonly currentReadLsn: Lsn;
  /**
   * The column oldest_read_view_lsn: the oldest LSN that a statement or transaction still needs.
   */
  readonly oldestReadViewLsn: Lsn;
  /** The column replica_lag_in_msec, but in microseconds. */
  readonly lagUs: Micros;
  /**
   * The column cur_replay_latency_in_usec: the time from a record's arrival until it is applied.
   */
  readonly replayUs: Micros;
  /** The column log_stream_speed_in_kib_per_second, measured over the last full second. */
  readonly streamKibPerSecond: number;
  /** The column pending_read_ios: the number of page reads in flight. */
  readonly pendingReads: number;
  /** The column active_txns: the number of open transactions on this replica. */
  readonly activeTransactions: number;
}

export const replicaStatusOf = (replica: Replica, nowUs: Micros): ReplicaStatus => ({
  durableLsn: replica.writerVdl,
  highestReceivedLsn: replica.highestLsn,
  currentReadLsn: replica.vdl,
  oldestReadViewLsn: oldestReplicaReadPoint(replica),
  lagUs: replica.lagUs,
  replayUs: replica.replayUs,
  streamKibPerSecond: streamKibPerSecondAt(replica.streamRate, nowUs),
  pendingReads: replica.reads.length,
  activeTransactions: replica.sessions.filter(({ txn }) => txn !== null).length,
});
