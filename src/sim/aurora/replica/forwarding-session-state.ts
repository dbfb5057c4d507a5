import type { Lsn, SessionId } from '../../database/ids.ts';
import type { ReadConsistency } from '../../database/statements/statement.ts';
import type { Delivery } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { ForwardedTransaction, ForwardRequest } from '../messages/messages-forwarding.ts';

/** A statement that waits: for the writer's answer to a request, or else for the replica's VDL. */
export interface PendingStatement {
  readonly query: Delivery<QueryMessage>;
  readonly request: ForwardRequest | null;
  readonly requiredLsn: Lsn;
  /** When it came, or the writer last said something of it. */
  readonly lastProgressUs: Micros;
}

/**
 * A session of a replica that has set `aurora_replica_read_consistency`. The level outlives a restart of the
 * replica, as if the client set it again on connecting (protocol choice).
 */
export interface ForwardingSession {
  readonly id: SessionId;
  readonly level: ReadConsistency;
  /** Its last commit that was answered; 0 before the first. */
  readonly lastCommitLsn: Lsn;
  /** A failed statement of the open transaction was undone up to here. Even `eventual` reads wait for that. */
  readonly rollbackLsn?: Lsn;
  readonly lastId: number;
  /** Its last BEGIN said READ ONLY. */
  readonly readOnly: boolean;
  readonly openTxn: ForwardedTransaction | null;
  readonly pending: PendingStatement | null;
}
