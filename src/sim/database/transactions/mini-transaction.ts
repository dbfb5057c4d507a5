/**
 * Transactions on the writer. A statement runs in steps, and each `StatementProgress` specifies
 * what the caller must do next: assign LSNs to a mini-transaction (MTR, SIGMOD'17 §4.1), fetch a
 * page, wait, or reply to the client.
 *
 * A transaction holds row locks until it ends (`locks.ts`, `deadlock.ts`, `lock-wait.ts`)
 * and saves old row versions in undo pages (`undo-space.ts`). `end-transaction.ts` writes the
 * commit record or rolls the changes back, and `outcome.ts` selects the phase that follows a
 * successful or failed statement.
 */
import { cloneDatabase, type Database, sessionOf, withPhase, withSession } from '../database.ts';
import type { PageNo, SessionId } from '../ids.ts';
import type { DraftRecord } from '../pages/delta.ts';
import { evictToFit, peekPage } from '../pages/page-cache.ts';
import type { CommitRef, Session, SessionWait, StatementPhase } from '../session.ts';
import type { ErrorCode, QueryResult } from '../statements/statement.ts';
import { suspendSession } from './locks.ts';

/**
 * The outcome of advancing a statement. Every variant carries the new database state, which the
 * caller must adopt. Only an `mtr` outcome may be discarded, if LSNs cannot be allocated yet; the
 * caller then retries the session later.
 */
export type StatementProgress =
  /**
   * One mini-transaction (SIGMOD'17 §4.1). The caller must assign contiguous LSNs to the records in
   * order, mark the last as a CPL, and pass them to `applyMtr`. No page changes until then.
   */
  | { readonly kind: 'mtr'; readonly db: Database; readonly drafts: readonly DraftRecord[] }
  /**
   * A cache miss. The caller must fetch the newest version of the page, pass it to `admitToCache`
   * and resume, with at most one outstanding read per page.
   */
  | { readonly kind: 'miss'; readonly db: Database; readonly page: PageNo }
  /** The session is suspended until `runnableSessions` returns it. */
  | {
      readonly kind: 'wait';
      readonly db: Database;
      readonly reason: SessionWait['reason'];
      readonly on: SessionWait;
    }
  /**
   * A deadlock was detected. The caller must advance the victim session, which then rolls back its
   * transaction.
   */
  | {
      readonly kind: 'deadlock';
      readonly db: Database;
      readonly victim: SessionId;
      readonly sentence: string;
    }
  /**
   * The statement succeeded. If `commit` is set, the reply must wait until the VDL reaches the
   * commit LSN.
   */
  | {
      readonly kind: 'done';
      readonly db: Database;
      readonly result: QueryResult;
      readonly commit: CommitRef | null;
    }
  /**
   * The statement failed and was rolled back. A transaction opened with BEGIN stays open unless it
   * was a deadlock victim.
   */
  | {
      readonly kind: 'failed';
      readonly db: Database;
      readonly problem: string;
      readonly code?: ErrorCode;
      readonly commit: CommitRef | null;
    };

export type ProgressOf<K extends StatementProgress['kind']> = Extract<
  StatementProgress,
  { readonly kind: K }
>;

/**
 * The result of one execution step: `continue` if execution can continue at once, or an outcome
 * that the caller must handle.
 */
export type StatementStep =
  { readonly kind: 'continue'; readonly db: Database } | StatementProgress;

/** Returns a step that continues the statement without involving the caller. */
export const continueStep = (db: Database): StatementStep => ({ kind: 'continue', db });

export const enterPhase = (db: Database, session: Session, phase: StatementPhase): StatementStep =>
  continueStep(withSession(db, withPhase(session, phase)));

export const pageMissStep = (db: Database, page: PageNo): StatementStep => ({
  kind: 'miss',
  db,
  page,
});

/** Suspends the session and returns the matching `wait` outcome. */
export function waitStep(db: Database, id: SessionId, wait: SessionWait): StatementProgress {
  return {
    kind: 'wait',
    db: suspendSession(db, sessionOf(db, id), wait),
    reason: wait.reason,
    on: wait,
  };
}

/**
 * Returns an `mtr` outcome for `drafts`, which will be applied to the state `after`. If the cache
 * cannot make space for the MTR's new pages, returns a `wait` outcome based on the state `before`
 * instead, and the session waits for the VDL to advance.
 */
export function miniTransactionStep(
  before: Database,
  after: Database,
  session: Session,
  drafts: readonly DraftRecord[],
): StatementProgress {
  const db = cloneDatabase(after);
  db.issuing = session.id;
  const isNew = ({ page }: DraftRecord): boolean => peekPage(before.cache, page) === undefined;
  if (drafts.some(isNew)) {
    const keep = drafts.map(({ page }) => page);
    const pages = new Set(drafts.filter(isNew).map(({ page }) => page)).size;
    const cache = evictToFit(after.cache, pages, after.vdl, keep);
    if (cache === null) return waitStep(before, session.id, { reason: 'cache-full', pages, keep });
    db.cache = cache;
  }
  return { kind: 'mtr', db, drafts };
}
