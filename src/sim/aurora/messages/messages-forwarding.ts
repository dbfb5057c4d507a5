import type { Lsn, SessionId, TxnId } from '../../database/ids.ts';
import type { Statement } from '../../database/statements/statement.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryReply } from './messages.ts';

/**
 * Sent by a replica to the writer on behalf of a session that uses write forwarding. The replica
 * retries until it receives a response.
 */
export interface ForwardRequest {
  readonly type: 'FORWARD';
  readonly session: SessionId;
  /** The volume epoch of the intended writer. */
  readonly epoch: number;
  /**
   * When the request was first sent. A session has only one request outstanding, so this also
   * identifies the request.
   */
  readonly askedUs: Micros;
  /** The `askedUs` of the first request in the transaction, or null outside a transaction. */
  readonly begunUs: Micros | null;
  /**
   * A statement to run, `'vdl'` to request the writer's VDL, or `'end'` to roll back uncommitted
   * changes.
   */
  readonly wants: Statement | 'vdl' | 'end';
  readonly text: string;
}

/** A transaction that is open on the writer on behalf of a replica's session. */
export interface ForwardedTransaction {
  readonly begunUs: Micros;
  /** Null until the transaction makes its first change. */
  readonly txn: TxnId | null;
  /** An upper bound on the LSNs of the transaction's changes so far. */
  readonly lsn: Lsn;
  /** The time after which the writer may roll the transaction back for being idle. */
  readonly expiresUs: Micros;
}

export interface ForwardedStatementResult {
  readonly kind: 'ran';
  readonly reply: QueryReply;
  readonly open: ForwardedTransaction | null;
  /** The session's `LAST_INSERT_ID()` on the writer. */
  readonly lastId: number;
}

/**
 * The writer's response to a `ForwardRequest`. An answer of kind `'working'` means that the request
 * is still running.
 */
export interface ForwardResponse {
  readonly type: 'FORWARDED';
  readonly session: SessionId;
  readonly askedUs: Micros;
  readonly answer:
    | ForwardedStatementResult
    | { readonly kind: 'vdl'; readonly vdl: Lsn }
    | { readonly kind: 'working' }
    /**
     * The transaction has ended. With `'refused'` the statement did not run; with `'lost'` its
     * outcome is unknown.
     */
    | { readonly kind: 'refused' | 'lost'; readonly problem: string };
}

/**
 * The timer of a session that uses write forwarding. A replica uses it to check the session's
 * pending request, and the writer uses it to check whether the session is idle.
 */
export interface ForwardTimerMessage {
  readonly type: 'FORWARD_DUE';
  readonly session: SessionId;
}
