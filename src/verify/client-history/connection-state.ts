import type { Lsn } from '../../sim/database/ids.ts';
import type {
  IsolationLevel,
  QueryResult,
  ReadConsistency,
  Statement,
} from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { ClientSnapshot } from './check-read.ts';
import type { ModeledWrite } from './writes.ts';

/** A transaction that a client has begun. */
export interface OpenTransaction {
  readonly isolation: IsolationLevel | 'unknown';
  /** The writes of each statement that changed rows. */
  readonly statements: (readonly ModeledWrite[])[];
  /** How many of those statements came before each savepoint. */
  readonly savepoints: Map<string, number>;
  snapshot: ClientSnapshot | null;
  /** Some errors end the transaction (a deadlock) and some do not. Only a later reply settles which it was. */
  mayHaveEnded: boolean;
}

/** What a client can know about its connection to one instance. */
export class ConnectionState {
  readonly instance: ActorId;
  transaction: OpenTransaction | null = null;
  isolation: OpenTransaction['isolation'] = 'repeatable-read';
  /** The consistency level that is certainly in force. */
  consistency: ReadConsistency | '' = '';
  /** Whether the instance could be a replica that forwards this session's writes. */
  mayForward = false;
  /** The session's last commit at its present consistency level. */
  lastCommitLsn: Lsn = 0;

  constructor(instance: ActorId) {
    this.instance = instance;
  }

  /** After a reconnect, the session's settings and transaction may or may not still be there. */
  reconnect(): void {
    if (this.transaction) this.transaction.mayHaveEnded = true;
    this.#allowIsolationReset();
    this.consistency = '';
    this.lastCommitLsn = 0;
  }

  /** A setting can take effect even if its reply is lost. */
  onSent(statement: Statement): void {
    if (statement.kind === 'set-consistency' && statement.level !== '') this.mayForward = true;
    if (statement.kind === 'set-isolation' && statement.level !== this.isolation)
      this.isolation = 'unknown';
    // This resets the level on a replica, but not on the writer.
    if (statement.kind === 'set-read-committed' && !statement.on) this.#allowIsolationReset();
  }

  #allowIsolationReset(): void {
    if (this.isolation !== 'repeatable-read') this.isolation = 'unknown';
  }

  /** Applies a successful statement that neither reads nor writes. */
  onSuccess(statement: Statement, result: QueryResult | null): void {
    const { transaction, isolation } = this;
    switch (statement.kind) {
      case 'begin':
        this.transaction = {
          isolation,
          statements: [],
          savepoints: new Map(),
          snapshot: null,
          mayHaveEnded: false,
        };
        break;
      case 'rollback':
        this.transaction = null;
        break;
      case 'savepoint':
        transaction?.savepoints.set(statement.name.toLowerCase(), transaction.statements.length);
        break;
      case 'rollback-to':
        transaction?.statements.splice(
          transaction.savepoints.get(statement.name.toLowerCase()) ?? 0,
        );
        break;
      case 'set-isolation':
        // A replica that ignores the request promises to stay at REPEATABLE READ.
        this.isolation =
          result?.kind === 'done' && result.ignored ? 'repeatable-read' : statement.level;
        break;
      case 'set-consistency':
        this.consistency = statement.level;
        this.mayForward = statement.level !== '';
        if (statement.level === '') this.lastCommitLsn = 0;
    }
  }
}
