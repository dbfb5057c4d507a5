/**
 * A transaction releases its locks before its commit is durable, so writes and locking reads can
 * see row versions that a crash would lose. That is safe for a transaction that logs a change,
 * because its own commit comes later in the log. A statement that logs nothing must wait instead.
 * Otherwise, a retry that finds its work already done would confirm a write that is not durable.
 *
 * The built-in workload does not wait, because it ignores the results of its statements.
 */
import type { Database } from '../database.ts';
import type { Lsn, SessionId, TxnId } from '../ids.ts';
import { commitLsnOf } from '../reads/commit-history.ts';
import type { SessionWait } from '../session.ts';
import { forEachEntry } from '../sorted-map.ts';
import { FIRST_CONSOLE_SESSION } from '../statements/connections.ts';
import { type StatementStep, waitStep } from './mini-transaction.ts';

const awaitsDurability = (db: Database, id: SessionId): boolean =>
  db.awaitsDurability && id >= FIRST_CONSOLE_SESSION;

const waitForLsn = (db: Database, id: SessionId, lsn: Lsn): StatementStep | null =>
  lsn > db.vdl ? waitStep(db, id, { reason: 'durability', lsn }) : null;

/** Suspends the session until the commit of `txn` is durable. Returns null if it need not wait. */
export const waitForCommitOf = (db: Database, id: SessionId, txn: TxnId): StatementStep | null =>
  awaitsDurability(db, id) ? waitForLsn(db, id, commitLsnOf(db.history, txn) ?? 0) : null;

/** Suspends the session until every commit so far is durable. Returns null if it need not wait. */
export function waitForEarlierCommits(db: Database, id: SessionId): StatementStep | null {
  if (!awaitsDurability(db, id)) return null;
  let latest = 0;
  forEachEntry(db.history.outcomes, (_, lsn) => {
    latest = Math.max(latest, lsn ?? 0);
  });
  return waitForLsn(db, id, latest);
}

export const isDurabilityWaitOver = (wait: SessionWait, vdl: Lsn): boolean =>
  wait.reason === 'durability' && wait.lsn <= vdl;
