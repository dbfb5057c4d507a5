/**
 * A black-box checker in the manner of Jepsen. Its inputs are the scenario's initial rows, the requests that clients
 * send, the replies that they receive, and the moves of the cluster endpoint. It imports only types from the database
 * and the protocol.
 *
 * The reply to a commit names its LSN, as MySQL's can name a GTID. That orders the acknowledged transactions, so each
 * read can be checked when it returns, without a search over all orders.
 */

import type { QueryMessage, QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { VolumeSpec } from '../../sim/database/volume.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { Commits, confirm, type InDoubt } from './commits.ts';
import { ConnectionState } from './connection-state.ts';
import type { Snapshot } from './judge-read.ts';
import type { Tick } from './rows.ts';
import type { Anomaly } from './rules.ts';
import { judgeSelect, snapshotFor, takeAtBegin } from './session-reads.ts';
import { Tables } from './tables.ts';
import { type Dml, isDml, type Write, writesOf } from './writes.ts';

/** A statement that waits for its reply. */
interface Request {
  readonly connection: ConnectionState;
  readonly query: QueryMessage;
  readonly sentAt: Tick;
  /** What it may commit. */
  readonly doubt: InDoubt | null;
  /** The snapshot that it may read or take. */
  readonly snapshot: Snapshot | null;
}

/** BEGIN and DDL commit an open transaction implicitly. */
const COMMITTING: ReadonlySet<Statement['kind']> = new Set([
  ...(['commit', 'begin', 'create-database', 'create-table', 'alter-table'] as const),
  ...(['drop-database', 'drop-table', 'truncate-table'] as const),
]);

export class ClientHistory {
  readonly #tables: Tables;
  readonly #commits: Commits;
  readonly #connections = new Map<ActorId, Map<ActorId, ConnectionState>>();
  readonly #requests = new Map<ActorId, Request>();
  #now: Tick = 0;

  constructor(volume: VolumeSpec, firstWriter: ActorId) {
    this.#tables = new Tables(volume);
    this.#commits = new Commits(firstWriter);
  }

  endpointMoved(writer: ActorId): void {
    this.#commits.moveEndpoint(writer, ++this.#now);
  }

  request(client: ActorId, instance: ActorId, query: QueryMessage): void {
    const sentAt = ++this.#now;
    const { statement } = query;
    const connection = this.#connection(client, instance);
    if (query.begins) connection.reconnect();
    connection.sent(statement);
    if (statement.kind === 'create-table') this.#tables.creating(statement);
    if (statement.kind === 'truncate-table') this.#tables.giveUp(statement.name);
    const writes = this.#mayCommit(connection, statement);
    const doubt = writes && this.#commits.propose(writes, sentAt);
    const snapshot = snapshotFor(this.#commits, connection, statement, sentAt);
    this.#requests.set(client, { connection, query, sentAt, doubt, snapshot });
  }

  /** A client that gives up on a statement sends the reply to itself. Late replies of other instances are ignored. */
  reply(client: ActorId, from: ActorId, reply: QueryReply): Anomaly | null {
    const request = this.#requests.get(client);
    if (!request || (from !== client && from !== request.connection.instance)) return null;
    this.#requests.delete(client);
    this.#now++;
    const found = reply.result ? this.#succeeded(request, reply) : this.#failed(request, reply);
    if (found === null) return null;
    const who = `Session ${request.query.session} on ${request.connection.instance}`;
    return { rule: found.rule, says: `${who} ${found.says}` };
  }

  #connection(client: ActorId, instance: ActorId): ConnectionState {
    const all = this.#connections.get(client) ?? new Map<ActorId, ConnectionState>();
    const connection = all.get(instance) ?? new ConnectionState(instance);
    this.#connections.set(client, all.set(instance, connection));
    return connection;
  }

  #mayCommit({ transaction }: ConnectionState, statement: Statement): readonly Write[] | null {
    if (!isDml(statement))
      return transaction && COMMITTING.has(statement.kind) ? transaction.statements.flat() : null;
    const mayAutocommit = transaction === null || transaction.mayHaveEnded;
    return mayAutocommit ? writesOf(this.#tables, statement, null) : null;
  }

  #failed({ connection, query: { statement }, doubt }: Request, reply: QueryReply): Anomaly | null {
    const wasRun = reply.refused === null;
    if (reply.lost) {
      connection.transaction = null;
      connection.reconnect();
    } else if (wasRun && connection.transaction) connection.transaction.mayHaveEnded = true;
    if (wasRun && reply.lost) return null;
    if (statement.kind === 'create-table') this.#tables.notCreated(statement);
    // DDL commits the open transaction before it fails.
    return wasRun && !isDml(statement) ? null : this.#notCommitted(doubt);
  }

  #succeeded(request: Request, { result, commit }: QueryReply): Anomaly | null {
    const { connection, query, snapshot } = request;
    const { statement } = query;
    const lsn = commit?.lsn ?? null;
    if (lsn !== null) {
      this.#commits.acknowledge(connection.instance, lsn, connection.mayForward);
      connection.lastCommit = lsn;
    }
    if (isDml(statement) && result?.kind === 'done')
      return this.#wrote(request, statement, result.changed, lsn);
    if (snapshot && statement.kind === 'select' && result?.kind === 'rows') {
      snapshot.takenAt = Math.min(snapshot.takenAt, this.#now);
      const read = { select: statement, rows: result.rows, snapshot, now: this.#now };
      return judgeSelect(this.#tables, this.#commits, connection, read);
    }
    const found = COMMITTING.has(statement.kind) ? this.#ended(request, lsn) : null;
    connection.succeeded(statement, result);
    if (snapshot) takeAtBegin(connection, snapshot, this.#now);
    return found;
  }

  #wrote(request: Request, statement: Dml, changed: number, lsn: number | null): Anomaly | null {
    const { connection, doubt } = request;
    const { transaction } = connection;
    if (changed === 0) return this.#notCommitted(doubt);
    const writes = writesOf(this.#tables, statement, changed);
    if (lsn !== null) {
      this.#committed(request, writes, lsn);
      connection.transaction = null;
      if (transaction === null || transaction.mayHaveEnded) return null;
      return {
        rule: 'H1',
        says: 'had a statement autocommitted in the middle of a transaction.',
      };
    }
    if (transaction === null) {
      this.#committedWithoutLsn(request);
      return { rule: 'H1', says: 'changed rows in autocommit mode, but nothing was committed.' };
    }
    transaction.statements.push(writes);
    transaction.mayHaveEnded = false;
    return this.#notCommitted(doubt);
  }

  /** COMMIT, BEGIN or DDL has succeeded. */
  #ended(request: Request, lsn: number | null): Anomaly | null {
    const { connection, query, doubt } = request;
    const { transaction } = connection;
    const { kind } = query.statement;
    connection.transaction = null;
    if (!transaction || !doubt || transaction.statements.length === 0) return null;
    // DDL names its own LSN, and a replica answers a forwarded BEGIN itself.
    const namesLsn = kind === 'commit' || (kind === 'begin' && !connection.mayForward);
    if (namesLsn && lsn !== null) {
      this.#committed(request, doubt.writes, lsn);
      return null;
    }
    if (transaction.mayHaveEnded) return namesLsn ? this.#notCommitted(doubt) : null;
    this.#committedWithoutLsn(request);
    if (!namesLsn) return null;
    const says = `got a success reply to ${kind.toUpperCase()}, but its changes were not committed.`;
    return { rule: 'H1', says };
  }

  #committed({ doubt, sentAt }: Request, writes: readonly Write[], lsn: number): void {
    if (doubt) this.#commits.inDoubt.delete(doubt);
    for (const { table, keys, change } of writes) table.commit(keys, { lsn, sentAt, change });
  }

  #committedWithoutLsn({ connection, doubt }: Request): void {
    if (!doubt) return;
    doubt.isAcknowledged = true;
    confirm(doubt, connection.mayForward ? null : connection.instance, this.#now);
  }

  #notCommitted(doubt: InDoubt | null): Anomaly | null {
    if (!doubt || !this.#commits.inDoubt.delete(doubt) || doubt.visibleAt.size === 0) return null;
    return {
      rule: 'H3',
      says: 'made changes that another session read, but they were never committed.',
    };
  }
}
