import { formatCount } from '../../../text/format.ts';
import { type Database, sessionOf, withPhase, withSession } from '../database.ts';
import type { SessionId } from '../ids.ts';
import type { PageMiss } from '../reads/read-view.ts';
import type { Session, StatementPhase } from '../session.ts';
import type { ErrorCode, QueryResult } from '../statements/statement.ts';
import { waitForEarlierCommits } from './durability-wait.ts';
import { wakeSession } from './locks.ts';
import { continueStep, enterPhase, pageMissStep, type StatementStep } from './mini-transaction.ts';

/**
 * Moves a successful statement to its reply phase. In autocommit mode, the transaction commits
 * first. If a write or locking read has logged nothing in its transaction, it waits until the
 * commits that it may have seen are durable.
 */
export function finishStatement(
  db: Database,
  session: Session,
  result: QueryResult,
): StatementStep {
  const reply: StatementPhase = { kind: 'reply', result };
  const commits = session.txn !== null && !session.txn.explicit;
  const phase: StatementPhase = commits ? { kind: 'commit', nextPhase: reply } : reply;
  const next = withSession(db, withPhase(session, phase));
  const isSnapshotRead = session.work?.phase.kind === 'read';
  // A transaction gets its ID with its first redo record.
  const hasLogged = Boolean(session.txn?.id);
  const wait = isSnapshotRead || hasLogged ? null : waitForEarlierCommits(next, session.id);
  return wait ?? continueStep(next);
}

/**
 * Fails a statement and rolls back its changes. In autocommit mode, the whole transaction is rolled
 * back.
 */
export function failStatement(
  db: Database,
  session: Session,
  problem: string,
  code?: ErrorCode,
): StatementStep {
  const fail: StatementPhase = { kind: 'fail', problem, ...(code && { code }) };
  if (session.txn === null) return enterPhase(db, session, fail);
  const to = session.txn.explicit ? (session.work?.savepoint ?? null) : null;
  const undo: StatementPhase = {
    kind: 'undo',
    to,
    endsTransaction: !session.txn.explicit,
    nextPhase: fail,
  };
  return enterPhase(db, session, undo);
}

/** Requests the page that a step lacks, or fails the statement with the step's error. */
export const interruptStep = (
  db: Database,
  id: SessionId,
  cause: PageMiss | { readonly problem: string },
): StatementStep =>
  'page' in cause
    ? pageMissStep(db, cause.page)
    : failStatement(db, sessionOf(db, id), cause.problem);

/**
 * Makes a session roll back its whole transaction and then fail its statement with the error
 * `problem`.
 */
export function abortTransaction(db: Database, id: SessionId, problem: string): Database {
  const next = wakeSession(db, id);
  const fail: StatementPhase = { kind: 'fail', problem };
  const undo: StatementPhase = { kind: 'undo', to: null, endsTransaction: true, nextPhase: fail };
  return withSession(next, withPhase(sessionOf(next, id), undo));
}

export const READ_ONLY_TXN_ERROR =
  'Cannot write in a READ ONLY transaction: COMMIT or ROLLBACK first.';

/**
 * Returns a note about rows that an update matched but did not change, or an empty list if there
 * were none.
 */
export const describeUnchangedRows = (count: number): readonly string[] =>
  count > 0
    ? [`${formatCount(count, 'row')} already had these values and needed no redo records.`]
    : [];

export const describeAffectedRows = (count: number, verb: string): string =>
  `${formatCount(count, 'row')} ${verb}.`;

/** Returns a result that has a status message and no changed rows. */
export const messageResult = (says: string): QueryResult => ({ kind: 'done', changed: 0, says });

export const replyPhase = (message: string): StatementPhase => ({
  kind: 'reply',
  result: messageResult(message),
});
