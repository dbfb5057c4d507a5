/**
 * A black-box consistency checker in the style of Jepsen. Its only inputs are the scenario's
 * initial rows, the clients' requests and replies, and moves of the cluster endpoint. It imports
 * only types from the database and the protocol.
 *
 * A commit reply includes its LSN, much as MySQL's can include a GTID. The LSNs order the
 * acknowledged transactions, so each read is checked when it returns, without a search over all
 * possible orders.
 *
 * `rules.ts` lists the guarantees. `TableModel` and `RowHistory` hold the committed row versions,
 * `CommitTracker` holds the in-doubt transactions, and `check-read.ts` looks for a snapshot that
 * explains each read.
 *
 * A value that the checker cannot predict is unchecked until a statement sets it. Its limits are:
 * - It compares only integer, `VARCHAR` and `TEXT` values, excluding `AUTO_INCREMENT` keys and newly
 *   added columns.
 * - It follows a write only if it lists primary keys and changes all those rows. Otherwise, every
 *   row that could match becomes unknown.
 * - It predicts only literals, increments (`n = n + 1`) and `VALUES(c)`.
 * - In a table with another unique key, a REPLACE or an upsert makes every row unknown.
 * - It skips aggregates, locking reads and reads of a restored backup. It overlooks missing rows if
 *   a query has a LIMIT or filters on a non-key column.
 * - It skips a table after TRUNCATE, or once any database reuses its name.
 * - A failed statement may have been a deadlock, so it suspends H1, H6 and H7 for that transaction
 *   until a write succeeds.
 * - It accepts stale reads from an old writer that has not noticed its replacement, and from its
 *   replicas. However, H9 forbids that writer to serve a new connection to the cluster endpoint once
 *   cached addresses have expired.
 * - With write forwarding, an `eventual` read may miss its own transaction's writes. A `global` read
 *   may miss a commit made through another replica, until the next commit made directly on the writer.
 */

import type { QueryMessage, QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { VolumeSpec } from '../../sim/database/volume.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { insert } from '../oracle/maps.ts';
import type { ClientSnapshot } from './check-read.ts';
import { CommitTracker, confirmCommitted, type InDoubtTransaction } from './commit-tracker.ts';
import { ConnectionState } from './connection-state.ts';
import type { LogicalTime } from './row-history.ts';
import type { HistoryAnomaly } from './rules.ts';
import { checkSelect, snapshotForStatement } from './session-reads.ts';
import { TableRegistry } from './table-model.ts';
import { type DmlStatement, isDml, type ModeledWrite, modelWrites } from './writes.ts';

/** A statement that has been sent and has no reply yet. */
interface PendingRequest {
  readonly connection: ConnectionState;
  readonly query: QueryMessage;
  readonly sentAt: LogicalTime;
  /** The transaction that the statement may commit, or null if it cannot commit any writes. */
  readonly inDoubt: InDoubtTransaction | null;
  /** The snapshot that the statement may read from or create, or null if it uses none. */
  readonly snapshot: ClientSnapshot | null;
}

/** Statements that commit an open transaction. BEGIN and DDL do so implicitly. */
const COMMITTING_STATEMENTS: ReadonlySet<Statement['kind']> = new Set([
  ...(['commit', 'begin', 'create-database', 'create-table', 'alter-table'] as const),
  ...(['drop-database', 'drop-table', 'truncate-table'] as const),
]);

export class ClientHistory {
  readonly #tables: TableRegistry;
  readonly #commits: CommitTracker;
  readonly #connections = new Map<ActorId, Map<ActorId, ConnectionState>>();
  readonly #requests = new Map<ActorId, PendingRequest>();
  #now: LogicalTime = 0;

  constructor(volume: VolumeSpec, firstWriter: ActorId, collatesKeys = true) {
    this.#tables = new TableRegistry(volume, collatesKeys);
    this.#commits = new CommitTracker(firstWriter);
  }

  onEndpointMoved(writer: ActorId): void {
    this.#commits.moveEndpoint(writer, ++this.#now);
  }

  onRequest(client: ActorId, instance: ActorId, query: QueryMessage): void {
    const sentAt = ++this.#now;
    const { statement } = query;
    const connection = this.#connectionFor(client, instance);
    if (query.begins) connection.reconnect();
    connection.onSent(statement);
    if (statement.kind === 'create-database' && statement.collation)
      this.#tables.hasDatabaseCollation = true;
    if (statement.kind === 'create-table') this.#tables.onCreateSent(statement);
    if (statement.kind === 'alter-table') this.#tables.onAlterSent(statement);
    if (statement.kind === 'truncate-table') this.#tables.stopTracking(statement.name);
    const writes = this.#committableWrites(connection, statement);
    const inDoubt = writes && this.#commits.addInDoubt(writes, sentAt);
    const snapshot = snapshotForStatement(this.#commits, connection, statement, sentAt);
    this.#requests.set(client, { connection, query, sentAt, inDoubt, snapshot });
  }

  /**
   * Records a reply and returns the anomaly that it reveals, if any. A client that abandons a
   * statement sends itself an error reply, so `from` can be the client. Late replies from other
   * instances are ignored.
   */
  onReply(client: ActorId, from: ActorId, reply: QueryReply): HistoryAnomaly | null {
    const request = this.#requests.get(client);
    if (!request || (from !== client && from !== request.connection.instance)) return null;
    this.#requests.delete(client);
    this.#now++;
    const anomaly = reply.result
      ? this.#onSuccess(request, reply)
      : this.#onFailure(request, reply);
    if (anomaly === null) return null;
    const sessionLabel = `Session ${request.query.session} on ${request.connection.instance}`;
    return { rule: anomaly.rule, says: `${sessionLabel} ${anomaly.says}` };
  }

  /** Forgets a client that has closed its connection. An unanswered write stays in doubt. */
  onClosed(client: ActorId): void {
    this.#requests.delete(client);
    this.#connections.delete(client);
  }

  #connectionFor(client: ActorId, instance: ActorId): ConnectionState {
    const open = this.#connections.get(client) ?? insert(this.#connections, client, new Map());
    return open.get(instance) ?? insert(open, instance, new ConnectionState(instance));
  }

  #committableWrites(
    { transaction }: ConnectionState,
    statement: Statement,
  ): readonly ModeledWrite[] | null {
    if (!isDml(statement))
      return transaction && COMMITTING_STATEMENTS.has(statement.kind)
        ? transaction.statements.flat()
        : null;
    const mayAutocommit = transaction === null || transaction.mayHaveEnded;
    return mayAutocommit ? modelWrites(this.#tables, statement, null) : null;
  }

  #onFailure(
    { connection, query: { statement }, inDoubt }: PendingRequest,
    reply: QueryReply,
  ): HistoryAnomaly | null {
    const wasRun = reply.refused === null;
    if (reply.lost) {
      connection.transaction = null;
      connection.reconnect();
    } else if (wasRun && connection.transaction) connection.transaction.mayHaveEnded = true;
    if (wasRun && reply.lost) return null;
    if (statement.kind === 'create-table') this.#tables.onCreateFailed(statement);
    // A failed DDL statement may already have committed the open transaction, so that transaction
    // stays in doubt.
    return wasRun && !isDml(statement) ? null : this.#recordNotCommitted(inDoubt);
  }

  #onSuccess(request: PendingRequest, { result, commit }: QueryReply): HistoryAnomaly | null {
    const { connection, query, snapshot } = request;
    const { statement } = query;
    const lsn = commit?.lsn ?? null;
    if (lsn !== null) {
      this.#commits.acknowledge(connection.instance, lsn, connection.mayForward);
      connection.lastCommitLsn = lsn;
    }
    if (isDml(statement) && result?.kind === 'done')
      return this.#onDmlSuccess(request, statement, result.written ?? result.changed, lsn);
    if (snapshot && statement.kind === 'select' && result?.kind === 'rows') {
      snapshot.takenAt = Math.min(snapshot.takenAt, this.#now);
      const read = { select: statement, rows: result.rows, snapshot, now: this.#now };
      return checkSelect(this.#tables, this.#commits, connection, read);
    }
    const anomaly = COMMITTING_STATEMENTS.has(statement.kind)
      ? this.#onTransactionEnd(request, lsn)
      : null;
    connection.onSuccess(statement, result);
    // START TRANSACTION WITH CONSISTENT SNAPSHOT has taken its snapshot by now.
    if (snapshot && connection.transaction)
      connection.transaction.snapshot = { ...snapshot, takenAt: this.#now };
    return anomaly;
  }

  #onDmlSuccess(
    request: PendingRequest,
    statement: DmlStatement,
    affectedRows: number,
    lsn: number | null,
  ): HistoryAnomaly | null {
    const { connection, inDoubt } = request;
    const { transaction } = connection;
    if (affectedRows === 0) return this.#recordNotCommitted(inDoubt);
    const writes = modelWrites(this.#tables, statement, affectedRows);
    if (lsn !== null) {
      this.#recordCommit(request, writes, lsn);
      connection.transaction = null;
      if (transaction === null || transaction.mayHaveEnded) return null;
      return {
        rule: 'H1',
        says: 'had a statement autocommitted in the middle of a transaction.',
      };
    }
    if (transaction === null) {
      this.#recordCommitWithoutLsn(request);
      return { rule: 'H1', says: 'changed rows in autocommit mode, but nothing was committed.' };
    }
    transaction.statements.push(writes);
    transaction.mayHaveEnded = false;
    return this.#recordNotCommitted(inDoubt);
  }

  /**
   * Handles a successful COMMIT, BEGIN or DDL statement, each of which commits the open
   * transaction.
   */
  #onTransactionEnd(request: PendingRequest, lsn: number | null): HistoryAnomaly | null {
    const { connection, query, inDoubt } = request;
    const { transaction } = connection;
    const { kind } = query.statement;
    connection.transaction = null;
    if (!transaction || !inDoubt || transaction.statements.length === 0) return null;
    // The LSN in a DDL reply belongs to the DDL itself, and a forwarding replica replies to BEGIN
    // locally. Neither reply carries the commit LSN of the transaction.
    const expectsLsn = kind === 'commit' || (kind === 'begin' && !connection.mayForward);
    if (expectsLsn && lsn !== null) {
      this.#recordCommit(request, inDoubt.writes, lsn);
      return null;
    }
    if (transaction.mayHaveEnded) return expectsLsn ? this.#recordNotCommitted(inDoubt) : null;
    this.#recordCommitWithoutLsn(request);
    if (!expectsLsn) return null;
    const says = `got a success reply to ${kind.toUpperCase()}, but its changes were not committed.`;
    return { rule: 'H1', says };
  }

  #recordCommit(
    { inDoubt, sentAt }: PendingRequest,
    writes: readonly ModeledWrite[],
    lsn: number,
  ): void {
    if (inDoubt) this.#commits.inDoubt.delete(inDoubt);
    for (const { table, keys, change } of writes) table.commit(keys, { lsn, sentAt, change });
  }

  #recordCommitWithoutLsn({ connection, inDoubt }: PendingRequest): void {
    if (!inDoubt) return;
    inDoubt.isAcknowledged = true;
    confirmCommitted(inDoubt, connection.mayForward ? null : connection.instance, this.#now);
  }

  #recordNotCommitted(inDoubt: InDoubtTransaction | null): HistoryAnomaly | null {
    if (!inDoubt || !this.#commits.inDoubt.delete(inDoubt) || inDoubt.visibleSince.size === 0)
      return null;
    return {
      rule: 'H3',
      says: 'made changes that another session read, but they were never committed.',
    };
  }
}
