import type { Lsn, SessionId } from '../../database/ids.ts';
import type { ReadConsistency } from '../../database/statements/statement.ts';
import type { Delivery } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { ForwardedTransaction, ForwardRequest } from '../messages/messages-forwarding.ts';

/**
 * A statement that is waiting for the writer's response to `request` or, if `request` is null, for
 * the replica's VDL to reach `requiredLsn`.
 */
export interface HeldStatement {
  readonly query: Delivery<QueryMessage>;
  readonly request: ForwardRequest | null;
  readonly requiredLsn: Lsn;
  /**
   * The time at which the statement arrived, or at which the writer last responded to its request.
   */
  readonly lastProgressUs: Micros;
}

/**
 * A replica session that has enabled write forwarding by setting `aurora_replica_read_consistency`.
 * The level survives a restart of the replica, as if the client set it again when reconnecting
 * (protocol choice).
 */
export interface ForwardingSession {
  readonly id: SessionId;
  readonly level: ReadConsistency;
  /** The LSN of the session's last acknowledged commit, or 0 if there is none. */
  readonly lastCommitLsn: Lsn;
  /**
   * The LSN at which the rollback of a failed statement in the open transaction ended. Even
   * `eventual` reads wait for the replica to reach it.
   */
  readonly rollbackLsn?: Lsn;
  readonly lastId: number;
  /** True if the session's last BEGIN specified READ ONLY. */
  readonly readOnly: boolean;
  readonly openTxn: ForwardedTransaction | null;
  readonly pending: HeldStatement | null;
}
