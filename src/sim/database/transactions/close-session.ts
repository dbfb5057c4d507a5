import { type Database, databaseWith, sessionOf, withSession } from '../database.ts';
import type { SessionId } from '../ids.ts';
import type { Session } from '../session.ts';
import { type ActiveStatement, type StatementPhase, sessionWith } from '../session.ts';
import { remove } from '../sorted-map.ts';
import { releaseLocks, wakeSession } from './locks.ts';
import { replyPhase } from './outcome.ts';

/**
 * Closes a session. If its transaction has made changes, this starts a rollback. The caller must
 * then call `advanceStatement` while `hasActiveStatement` is true, and the session is removed when
 * the rollback finishes.
 */
export function closeSession(db: Database, id: SessionId): Database {
  const next = wakeSession(db, id);
  const session = sessionOf(next, id);
  if (session.txn === null || session.txn.home === null) {
    const unlocked = releaseLocks(next, id);
    return databaseWith(unlocked, { sessions: remove(unlocked.sessions, id) });
  }
  return closeAfterRollback(next, session, 'Connection closed.');
}

/** Starts rolling back the session's transaction, after which the session is removed. */
export function closeAfterRollback(db: Database, session: Session, message: string): Database {
  const nextPhase = replyPhase(message);
  const phase: StatementPhase = { kind: 'undo', to: null, endsTransaction: true, nextPhase };
  const work: ActiveStatement = {
    statement: { kind: 'rollback' },
    phase,
    savepoint: null,
    commit: null,
  };
  return withSession(db, sessionWith(session, { work, closing: true }));
}
