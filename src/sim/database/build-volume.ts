import { assert, InvariantError } from '../engine/assert.ts';
import { advanceStatement } from './advance.ts';
import { admitToCache, applyMtr } from './apply-mtr.ts';
import {
  type Database,
  hasActiveStatement,
  MIN_CACHE_PAGES,
  openDatabase,
  openSession,
  submitStatement,
} from './database.ts';
import type { Lsn, SessionId, TxnId } from './ids.ts';
import type { DraftRecord } from './pages/delta.ts';
import { CATALOG_PAGE, type VolumeLayout } from './pages/layout.ts';
import { catalogBodyOf, EMPTY_UNDO_BODY, emptyPage, type Page } from './pages/page.ts';
import { cachedPages } from './pages/page-cache.ts';
import { purgeStep } from './purge.ts';
import type { Statement } from './statements/statement.ts';

const BUILDER_SESSION: SessionId = 1;

/**
 * The initial, empty catalog page. It is marked `collated` so that inserted values are converted to
 * their column types.
 */
const EMPTY_COLLATED_CATALOG: Page = {
  no: CATALOG_PAGE,
  lsn: 0,
  body: { ...catalogBodyOf(emptyPage(CATALOG_PAGE)), collated: true },
};

/**
 * Runs the statements and returns the resulting pages, all stamped with `lsn`. Values are converted
 * to their column types in every engine version, because a volume specification is setup data and
 * not SQL executed during the run.
 */
export function buildVolumePages(
  statements: Iterable<Statement>,
  layout: VolumeLayout,
  lsn: Lsn,
): { readonly pages: readonly Page[]; readonly nextTxn: TxnId } {
  const cacheCapacityPages = Math.max(MIN_CACHE_PAGES, layout.groups * layout.pagesPerGroup);
  const options = { ...layout, cacheCapacityPages };
  let db = openSession(openDatabase(options, { nextTxn: 1, vdl: 0 }), BUILDER_SESSION);
  for (const statement of statements) db = runToCompletion(db, statement);
  assert(db.nextTxn <= lsn + 1, 'a new volume has more transactions than LSNs');
  const pages = cachedPages(db.cache)
    .filter(({ body }) => body.kind !== 'free')
    .map((page) => toSnapshotPage(page, lsn));
  return { pages, nextTxn: db.nextTxn };
}

/** Runs one statement and then purge, treating every change as immediately durable. */
function runToCompletion(start: Database, statement: Statement): Database {
  let db = submitStatement(start, BUILDER_SESSION, statement);
  for (;;) {
    const step = hasActiveStatement(db, BUILDER_SESSION)
      ? advanceStatement(db, BUILDER_SESSION, { vdl: db.vdl })
      : purgeStep(db, db.vdl, db.vdl);
    switch (step.kind) {
      case 'miss':
        db = admitToCache(
          step.db,
          step.page === CATALOG_PAGE ? EMPTY_COLLATED_CATALOG : emptyPage(step.page),
          db.vdl,
        );
        break;
      case 'mtr':
        db = applyAsDurable(step.db, step.drafts);
        break;
      case 'done':
        db = step.db;
        break;
      case 'idle':
        return step.db;
      default:
        throw new InvariantError(
          `Cannot build the initial volume: ${JSON.stringify(step, omitDbReplacer)}`,
        );
    }
  }
}

const omitDbReplacer = (name: string, value: unknown): unknown =>
  name === 'db' ? undefined : value;

/** Assigns the next LSNs to the records, applies them, and advances the VDL past them. */
function applyAsDurable(db: Database, drafts: readonly DraftRecord[]): Database {
  const stamped = drafts.map((draft, i) => ({ ...draft, lsn: db.vdl + 1 + i }));
  return { ...applyMtr(db, stamped), vdl: db.vdl + stamped.length };
}

/**
 * Returns the page as it would be in a restored backup: stamped with `lsn` and without undo
 * information.
 */
function toSnapshotPage({ no, body }: Page, lsn: Lsn): Page {
  if (body.kind === 'undo') return { no, lsn, body: EMPTY_UNDO_BODY };
  if (body.kind === 'catalogue') {
    const { kind, databases, openGroups } = body;
    return { no, lsn, body: { kind, databases, openGroups } };
  }
  if (body.kind !== 'leaf') return { no, lsn, body };
  return {
    no,
    lsn,
    body: { kind: 'leaf', rows: body.rows.map((row) => ({ ...row, undo: null })) },
  };
}
