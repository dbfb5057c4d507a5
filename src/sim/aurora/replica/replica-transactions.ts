import { DEFAULT_ISOLATION } from '../../database/database.ts';
import type { Lsn } from '../../database/ids.ts';
import type { Statement } from '../../database/statements/statement.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { cloneReplicaSession, type Replica, type ReplicaSession } from './replica.ts';
import type { TransactionControlResult } from './replica-variables.ts';

/** SET statements. They are loaded lazily because the built-in workload sends none. */
export const lazyReplicaVariables = new Lazy<typeof import('./replica-variables.ts')>();

/** Returns a new session with default settings and no transaction. */
export const newReplicaSession = (
  id: number,
  database: string | null,
  vdl: Lsn,
): ReplicaSession => ({
  id,
  database,
  isolation: DEFAULT_ISOLATION,
  allowsReadCommitted: false,
  txn: null,
  txnLost: false,
  work: null,
  view: vdl,
  statementUs: 0,
});

/**
 * Executes BEGIN, COMMIT, ROLLBACK or SET on a replica, none of which writes anything. Returns the
 * updated session and the reply text, or null for any other statement.
 */
export function executeTransactionControl(
  session: ReplicaSession,
  statement: Statement,
  { vdl, settings }: Pick<Replica, 'vdl' | 'settings'>,
): TransactionControlResult | null {
  switch (statement.kind) {
    case 'begin': {
      const { isolation, statementUs: startedUs } = session;
      const takesSnapshot = statement.snapshot && isolation === 'repeatable-read';
      const txn = { isolation, view: takesSnapshot ? vdl : null, tables: [], startedUs };
      return { session: { ...session, txn }, says: 'Read-only transaction started.' };
    }
    case 'commit':
    case 'rollback': {
      const outcome = statement.kind === 'commit' ? 'committed' : 'rolled back';
      return { session: { ...session, txn: null }, says: `Transaction ${outcome}.` };
    }
    case 'set-isolation':
    case 'set-read-committed':
    case 'set-lock-wait':
      return lazyReplicaVariables.module.setVariable(session, statement, settings.engine);
    default:
      return null;
  }
}

/**
 * Assigns the read view for the session's next statement: the transaction's view if it has one,
 * otherwise the replica's VDL (SIGMOD'18 §3.4). At REPEATABLE READ, the first SELECT fixes the view
 * for the whole transaction.
 */
export function assignReadView(
  session: ReplicaSession,
  statement: Statement,
  vdl: Lsn,
): Mutable<ReplicaSession> {
  const { txn } = session;
  const view = txn?.view ?? vdl;
  const retainsView = statement.kind === 'select' && txn?.isolation === 'repeatable-read';
  const next = cloneReplicaSession(session);
  next.view = view;
  if (retainsView) next.txn = { ...txn, view };
  return next;
}

/**
 * Returns the read views that the session still needs, for its running statement and for its
 * transaction.
 */
export function activeReadViews({ work, view, txn }: ReplicaSession): readonly Lsn[] {
  const txnView = txn?.view ?? null;
  const views = work === null ? [] : [view];
  return txnView === null ? views : [...views, txnView];
}

/**
 * Aborts the session's transaction, if it has one. The next statement then fails once with an
 * error.
 */
export const abortSessionTransaction = (session: ReplicaSession): ReplicaSession => ({
  ...session,
  work: null,
  txn: null,
  txnLost: session.txnLost || session.txn !== null,
});

export const LOST_TRANSACTION_ERROR =
  'The replica restarted and lost this transaction’s snapshot. Start the transaction again.';
