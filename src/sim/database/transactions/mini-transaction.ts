import { cloneDatabase, type Database, sessionOf } from '../database.ts';
import type { PageNo, SessionId } from '../ids.ts';
import type { DraftRecord } from '../pages/delta.ts';
import { evictToFit, peekPage } from '../pages/page-cache.ts';
import type { PageMiss } from '../reads/read-view.ts';
import type { CommitRef, Session, SessionWait } from '../session.ts';
import type { QueryResult } from '../statements/statement.ts';
import { suspendSession } from './locks.ts';

/**
 * Where a session's work has come to. Every kind carries the database to go on with; only that of 'mtr'
 * may be thrown away, when the records cannot be given LSNs yet, and the session tried again later.
 */
export type StatementProgress =
  /**
   * One mini-transaction (SIGMOD'17 §4.1): give its records contiguous LSNs in this order, flag the last
   * as CPL, and hand them to `install`. Nothing is applied before that.
   */
  | { readonly kind: 'mtr'; readonly db: Database; readonly drafts: readonly DraftRecord[] }
  /** Fetch the page's newest version, `admit` it, and go on. Keep one read per page outstanding. */
  | { readonly kind: 'miss'; readonly db: Database; readonly page: PageNo }
  /** The session sleeps until `woken` names it. */
  | {
      readonly kind: 'wait';
      readonly db: Database;
      readonly reason: SessionWait['reason'];
      readonly on: SessionWait;
    }
  /** A ring of waits: the victim's work is now its rollback, so advance the victim. */
  | {
      readonly kind: 'deadlock';
      readonly db: Database;
      readonly victim: SessionId;
      readonly sentence: string;
    }
  /** Finished. With a commit, the reply may go out when the VDL has reached its LSN. */
  | {
      readonly kind: 'done';
      readonly db: Database;
      readonly result: QueryResult;
      readonly commit: CommitRef | null;
    }
  /** Refused, and undone; a transaction begun by BEGIN stays open unless a deadlock ended it. */
  | {
      readonly kind: 'failed';
      readonly db: Database;
      readonly problem: string;
      readonly commit: CommitRef | null;
    };

/** One step of work: either nothing outside is needed yet, or it is time to tell the caller. */
export type StatementStep = { readonly kind: 'on'; readonly db: Database } | StatementProgress;

/** Nothing outside is needed: the statement goes on. */
export const continueStep = (db: Database): StatementStep => ({ kind: 'on', db });

/** The statement needs a page that is not in the cache. */
export const pageMissStep = (db: Database, { page }: PageMiss): StatementStep => ({
  kind: 'miss',
  db,
  page,
});

/** Puts the session to sleep and says so. */
export function waitStep(db: Database, id: SessionId, wait: SessionWait): StatementProgress {
  return {
    kind: 'wait',
    db: suspendSession(db, sessionOf(db, id), wait),
    reason: wait.reason,
    on: wait,
  };
}

/**
 * A session's mini-transaction: `after` is the database that holds once the records are installed.
 * Pages it creates need room in the cache, so it may have to wait for the VDL instead.
 */
export function miniTransactionStep(
  before: Database,
  after: Database,
  session: Session,
  drafts: readonly DraftRecord[],
): StatementProgress {
  const pages = drafts.map(({ page }) => page);
  const newPages = new Set(pages.filter((page) => peekPage(before.cache, page) === undefined));
  const db = cloneDatabase(after);
  db.issuing = session.id;
  if (newPages.size > 0) {
    const cache = evictToFit(after.cache, newPages.size, after.vdl, pages);
    if (cache === null)
      return waitStep(before, session.id, {
        reason: 'cache-full',
        pages: newPages.size,
        keep: pages,
      });
    db.cache = cache;
  }
  return { kind: 'mtr', db, drafts };
}
