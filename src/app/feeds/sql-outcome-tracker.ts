import {
  followSent,
  type LastSent,
  matchReply,
  nothingSent,
} from '../../analysis/events/reply-matcher.ts';
import type { RunningStatement } from '../../analysis/requests/cost/pages-used.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { isInTransactionAfter } from '../../sim/aurora/client/client-connection.ts';
import type { Act, SqlAct } from '../../sim/aurora/intervention.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { clientOfSession } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import type { ResultTable, SqlOutcome } from '../store/app-store.ts';
import type { ReplicaWait } from '../store/sql-sessions.ts';
import {
  describeSqlFailure,
  type OpenTransactionRoute,
  openTransactionAfterReply,
} from './sql-failure-text.ts';

interface Submission {
  readonly act: SqlAct;
  readonly replies: QueryReply[];
  readonly submittedUs: Micros;
  readonly waits: ReplicaWait[];
}

type FinalSqlOutcome = Exclude<SqlOutcome, { readonly kind: 'waiting' }>;

interface Connection {
  readonly queue: Submission[];
  lastSent: LastSent;
  inTransaction: boolean;
  /**
   * The open transaction, or null. Unlike `inTransaction`, this accounts for transactions ended by
   * a deadlock or a DDL statement.
   */
  openTxn: OpenTransactionRoute | null;
}

/**
 * Collects the replies to the SQL submitted on console connections. A connection runs statements in
 * order, gets one final reply per statement, and abandons a submission at its first error.
 */
export class SqlOutcomeTracker {
  readonly #connections = new Map<ActorId, Connection>();
  readonly #outcomes = new Map<Act, FinalSqlOutcome>();

  read(event: AuroraEvent): void {
    const { envelope, notes, timeUs } = event;
    const { message, from, to, type } = envelope;
    if (type === 'INTERVENTION') this.#onSubmit(message.intervention.act, timeUs);
    const connection = this.#connections.get(to);
    if (connection) {
      const reply = matchReply(connection.lastSent, event);
      if (reply) this.#onReply(connection, from, reply, timeUs);
      connection.lastSent = followSent(connection.lastSent, event);
    }
    for (const note of notes) {
      this.#onDeadlock(note);
      this.#onReplicaWait(note);
    }
  }

  /** Returns the statement that each busy connection is running, and the act that contains it. */
  running(): readonly (RunningStatement & { readonly act: SqlAct })[] {
    return [...this.#connections.values()].flatMap(({ queue: [first] }) => {
      const statement = first?.act.statements[first.replies.length];
      return first && statement ? [{ act: first.act, session: first.act.session, statement }] : [];
    });
  }

  outcome(act: Act): FinalSqlOutcome | null {
    return this.#outcomes.get(act) ?? null;
  }

  #onSubmit(act: Act, submittedUs: Micros): void {
    if (act.op !== 'sql') return;
    const client = clientOfSession(act.session);
    const existing = this.#connections.get(client);
    const connection: Connection = existing ?? {
      queue: [],
      lastSent: nothingSent(act.session),
      inTransaction: false,
      openTxn: null,
    };
    connection.queue.push({ act, replies: [], submittedUs, waits: [] });
    this.#connections.set(client, connection);
  }

  /**
   * Clears the deadlock victim's open transaction. Before engine 7, the reply to the victim does
   * not have `endsTransaction`.
   */
  #onDeadlock(note: AuroraNote): void {
    if (note.type !== 'deadlock') return;
    const connection = this.#connections.get(clientOfSession(note.victim));
    if (connection) connection.openTxn = null;
  }

  #onReplicaWait(note: AuroraNote): void {
    if (note.type !== 'forward-answered' && note.type !== 'read-admitted') return;
    const submission = this.#connections.get(clientOfSession(note.session))?.queue[0];
    const statement = submission?.act.statements[submission.replies.length];
    if (statement) submission.waits.push({ ...note, kind: statement.kind });
  }

  #onReply(connection: Connection, from: ActorId, reply: QueryReply, timeUs: Micros): void {
    const [submission] = connection.queue;
    if (!submission) return;
    const { act, replies, submittedUs, waits } = submission;
    const { inTransaction } = connection;
    const statement = act.statements[replies.length];
    const current = statement ? { statement } : null;
    connection.inTransaction = isInTransactionAfter({ current, inTransaction }, reply);
    const { openTxn } = connection;
    connection.openTxn = openTransactionAfterReply(openTxn, statement, reply, {
      endpoint: act.endpoint,
      instance: from,
    });
    replies.push(inTransaction ? reply : explainNoOpCommit(statement, reply));
    if (replies.length < act.statements.length && reply.problem === null) return;
    const txn = reply.commit?.txn ?? null;
    const response = {
      from,
      latencyUs: timeUs - submittedUs,
      txn,
      ...(waits.length > 0 && { waits }),
    };
    const failure = { act, replies, from, before: openTxn, after: connection.openTxn };
    this.#outcomes.set(
      act,
      reply.problem === null
        ? { kind: 'result', tables: resultTables(act, replies), response, pages: [] }
        : {
            kind: 'problem',
            message: describeSqlFailure(failure),
            canForward: reply.canForward,
            ...(reply.code && { code: reply.code }),
          },
    );
    connection.queue.shift();
  }
}

/**
 * Rewords the reply to a COMMIT outside a transaction. MySQL accepts such a COMMIT, but reporting
 * "committed" would mislead a user who retries after a lost connection.
 */
function explainNoOpCommit(statement: Statement | undefined, reply: QueryReply): QueryReply {
  if (statement?.kind !== 'commit' || reply.result?.kind !== 'done' || reply.commit !== null)
    return reply;
  return {
    ...reply,
    result: { ...reply.result, says: 'No transaction is open, so nothing was committed.' },
  };
}

const resultTables = (
  { statements }: SqlAct,
  replies: readonly QueryReply[],
): readonly ResultTable[] =>
  replies.flatMap(({ result }, i): ResultTable | [] => {
    if (!result) return [];
    const isExplain = statements[i]?.kind === 'explain';
    if (result.kind === 'done')
      return { columns: [], rows: [], message: result.says, warnings: result.warnings, isExplain };
    const { columns, rows } = result;
    return { columns, rows, message: formatCount(rows.length, 'row'), isExplain };
  });
