import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { isInTransactionAfter } from '../../sim/aurora/client/client-connection.ts';
import {
  isStaleConnection,
  shouldRetryOnNewWriter,
} from '../../sim/aurora/client/client-reconnect.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { clientOfSession } from '../../sim/database/statements/connections.ts';
import type { QueryResult, Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import type { ResultTable, SqlOutcome, SqlResponseInfo } from '../store/app-store.ts';
import type { ReplicaWait } from '../store/sql-sessions.ts';
import {
  describeSqlFailure,
  type OpenTransaction,
  openTransactionAfterReply,
} from './sql-failure-text.ts';

type SqlAct = Extract<Act, { readonly op: 'sql' }>;

interface Submission {
  readonly act: SqlAct;
  readonly replies: QueryReply[];
  readonly submittedUs: Micros;
  readonly waits: ReplicaWait[];
}

/** One connection as its client knows it. */
interface Connection {
  readonly queue: Submission[];
  /** The instance that the last statement went to. */
  targetInstance: ActorId | null;
  inTransaction: boolean;
  /** Where its transaction is open. The client does not know of those that a deadlock or a definition has ended. */
  openTxn: OpenTransaction | null;
  /** Its last answer had to wait for a page. */
  fetched: boolean;
}

/**
 * Finds the answers to what was submitted on console connections. A connection works in order, one
 * answer for each statement, and gives a submission up at its first failure: so counting tells
 * whose an answer is. What makes the client ask again, as a writer that is down, is no answer.
 */
export class SqlOutcomeTracker {
  readonly #connections = new Map<ActorId, Connection>();
  readonly #outcomes = new Map<Act, SqlOutcome>();

  read({ accepted, envelope, notes, sent, timeUs }: AuroraEvent): void {
    const { message, from, to, type } = envelope;
    if (type === 'INTERVENTION') this.#onSubmit(message.intervention.act, timeUs);
    if (type === 'REPLY' && accepted) this.#onReply(to, from, message, timeUs);
    for (const note of notes) {
      this.#onDeadlock(note);
      this.#onReplicaWait(note);
    }
    for (const each of sent) {
      const sender = this.#connections.get(each.from);
      if (sender && each.type === 'QUERY') sender.targetInstance = each.to;
      const receiver = this.#connections.get(each.to);
      if (receiver && each.type === 'REPLY') receiver.fetched = type === 'PAGE';
    }
  }

  /** What came of a submission; null while it waits. */
  outcome(act: Act): SqlOutcome | null {
    return this.#outcomes.get(act) ?? null;
  }

  #onSubmit(act: Act, submittedUs: Micros): void {
    if (act.op !== 'sql') return;
    const client = clientOfSession(act.session);
    const existing = this.#connections.get(client);
    const connection = existing ?? {
      queue: [],
      targetInstance: null,
      inTransaction: false,
      openTxn: null,
      fetched: false,
    };
    connection.queue.push({ act, replies: [], submittedUs, waits: [] });
    this.#connections.set(client, connection);
  }

  /** Before engine 7, the reply to a deadlock victim does not have `endsTransaction`. */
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

  #onReply(client: ActorId, from: ActorId, reply: QueryReply, timeUs: Micros): void {
    const connection = this.#connections.get(client);
    const submission = connection?.queue[0];
    // Somebody who was given up may answer late.
    if (!submission || (from !== connection.targetInstance && from !== client)) return;
    const { act, replies, submittedUs, waits } = submission;
    const { inTransaction, fetched: fetchedPage } = connection;
    const statement = act.statements[replies.length];
    const current = statement ? { statement, endpoint: act.endpoint } : null;
    const conversation = { current, inTransaction };
    if (isStaleConnection(conversation, reply) || shouldRetryOnNewWriter(conversation, reply))
      return;
    connection.inTransaction = isInTransactionAfter(conversation, reply);
    const { openTxn } = connection;
    connection.openTxn = openTransactionAfterReply(openTxn, statement, reply, {
      endpoint: act.endpoint,
      instance: from,
    });
    replies.push(inTransaction ? reply : explainNoOpCommit(statement, reply));
    if (replies.length < act.statements.length && reply.problem === null) return;
    const txn = reply.commit?.txn ?? null;
    const replyInfo = {
      from,
      latencyUs: timeUs - submittedUs,
      fetchedPage,
      txn,
      ...(waits.length > 0 && { waits }),
    };
    const failure = { act, replies, from, before: openTxn, after: connection.openTxn };
    this.#outcomes.set(
      act,
      reply.problem === null
        ? successOutcome(act, replies, replyInfo)
        : {
            kind: 'problem',
            message: describeSqlFailure(failure),
            canForward: reply.canForward,
          },
    );
    connection.queue.shift();
  }
}

/** MySQL accepts a COMMIT outside a transaction. Calling it committed would mislead a user who retries after a lost connection. */
function explainNoOpCommit(statement: Statement | undefined, reply: QueryReply): QueryReply {
  if (statement?.kind !== 'commit' || reply.result?.kind !== 'done' || reply.commit !== null)
    return reply;
  return {
    ...reply,
    result: { ...reply.result, says: 'No transaction is open, so nothing was committed.' },
  };
}

function successOutcome(
  { statements }: SqlAct,
  replies: readonly QueryReply[],
  response: SqlResponseInfo,
): SqlOutcome {
  const tables = replies.flatMap(({ result }, i) =>
    result ? [toResultTable(result, statements[i]?.kind === 'explain')] : [],
  );
  return { kind: 'result', tables, response, pages: [] };
}

/** An answer as a table, with a sentence that says how much of it there is. */
function toResultTable(result: QueryResult, isExplain: boolean): ResultTable {
  if (result.kind === 'done') return { columns: [], rows: [], message: result.says, isExplain };
  const { columns, rows } = result;
  const message = formatCount(rows.length, 'row');
  return { columns, rows, message, isExplain };
}
