import type { Lsn, SessionId, TxnId } from '../../database/ids.ts';
import type { Statement } from '../../database/statements/statement.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryReply } from './messages.ts';

/** What a replica asks of the writer for one of its sessions; repeated until it is answered. */
export interface ForwardRequest {
  readonly type: 'FORWARD';
  readonly session: SessionId;
  /** The volume epoch of the writer that is meant. */
  readonly epoch: number;
  /** When it was first asked: a session asks one thing at a time, so this names the request. */
  readonly askedUs: Micros;
  /** The first request of its transaction; null outside of one. */
  readonly begunUs: Micros | null;
  /** To run a statement, to tell the VDL, or to take back what is not committed. */
  readonly wants: Statement | 'vdl' | 'end';
  readonly text: string;
}

/** A transaction that is open at the writer for a session of a replica. */
export interface ForwardedTransaction {
  readonly begunUs: Micros;
  /** Null before its first change. */
  readonly txn: TxnId | null;
  /** All its changes so far lie at or below this. */
  readonly lsn: Lsn;
  /** From when on the writer may take it back for being idle. */
  readonly expiresUs: Micros;
}

/** What came of a statement at the writer. */
export interface ForwardedStatementResult {
  readonly kind: 'ran';
  readonly reply: QueryReply;
  readonly open: ForwardedTransaction | null;
  /** LAST_INSERT_ID() there. */
  readonly lastId: number;
}

/** The writer's answer to a request, or word that it is still at it. */
export interface ForwardResponse {
  readonly type: 'FORWARDED';
  readonly session: SessionId;
  readonly askedUs: Micros;
  readonly answer:
    | ForwardedStatementResult
    | { readonly kind: 'vdl'; readonly vdl: Lsn }
    | { readonly kind: 'working' }
    /** The transaction is over. What is refused was not run; of what is lost, nobody knows. */
    | { readonly kind: 'refused' | 'lost'; readonly problem: string };
}

/** Time to look at a session that forwards: at what it waits for on a replica, at its silence on the writer. */
export interface ForwardTimerMessage {
  readonly type: 'FORWARD_DUE';
  readonly session: SessionId;
}
