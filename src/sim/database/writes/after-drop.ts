import { type Database, databaseWith, withSession } from '../database.ts';
import type { PageNo } from '../ids.ts';
import type { PageDelta } from '../pages/delta.ts';
import { type Session, type StatementPhase, sessionWith } from '../session.ts';
import { forEachEntry } from '../sorted-map.ts';
import { failStatement } from '../transactions/outcome.ts';

/**
 * Handles a catalog change made by DROP or TRUNCATE: queues the old B+tree for purge and fails the
 * statements still running on it. Also dequeues a tree once its pages are freed.
 */
export function onDropOrTruncate(db: Database, delta: PageDelta): Database {
  if (delta.kind === 'forget-tree') {
    return databaseWith(db, { dropped: db.dropped.filter(({ root }) => root !== delta.root) });
  }
  if (delta.kind !== 'drop-table' && delta.kind !== 'truncate-table') return db;
  const { root, txn, name } = delta;
  const verb = delta.kind === 'drop-table' ? 'dropped' : 'truncated';
  const problem = `Table ${name} was ${verb} while this statement was in progress: run the statement again.`;
  let next = databaseWith(db, { dropped: [...db.dropped, { root, txn }] });
  forEachEntry(db.sessions, (_, session) => {
    if (targetRootOf(session.work?.phase) === root)
      next = interruptStatement(next, session, problem);
  });
  return next;
}

/**
 * Returns the root page of the table whose rows the statement is changing or locking, or null if
 * there is none.
 */
function targetRootOf(phase: StatementPhase | undefined): PageNo | null {
  if (phase === undefined) return null;
  if (phase.kind === 'collect') return phase.nextPhase.table.root;
  return 'table' in phase ? phase.table.root : null;
}

/**
 * Wakes and fails a statement whose table was dropped or truncated. The statement cannot have
 * changed any of the table's rows, because its row locks would have blocked the DDL.
 */
function interruptStatement(db: Database, session: Session, problem: string): Database {
  const { waiting } = session;
  const woken = sessionWith(session, { waiting: waiting && { ...waiting, over: true } });
  return failStatement(withSession(db, woken), woken, problem).db;
}
