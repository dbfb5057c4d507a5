import { assert, InvariantError } from '../engine/assert.ts';
import { advance } from './advance.ts';
import {
  type Database,
  hasWork,
  MIN_CACHE_PAGES,
  openDatabase,
  openSession,
  submit,
} from './database.ts';
import type { Lsn, SessionId, TxnId } from './ids.ts';
import { admit, install } from './install.ts';
import type { Draft } from './pages/delta.ts';
import { CATALOG_PAGE, type Layout } from './pages/layout.ts';
import { catalogBodyOf, emptyUndo, freePage, type Page } from './pages/page.ts';
import { pagesOf } from './pages/page-cache.ts';
import { purgeStep } from './purge.ts';
import type { Statement } from './statements/statement.ts';

const BUILDER: SessionId = 1;

/** The catalogue before there is anything, of a volume that converts values. */
const CONVERTING: Page = {
  no: CATALOG_PAGE,
  lsn: 0,
  body: { ...catalogBodyOf(freePage(CATALOG_PAGE)), collated: true },
};

/**
 * The pages that statements leave, all as of one LSN. Values are converted whatever the engine of the run: a
 * volume's specification is no statement of its people.
 */
export function build(
  statements: Iterable<Statement>,
  layout: Layout,
  lsn: Lsn,
): { readonly pages: readonly Page[]; readonly nextTxn: TxnId } {
  const cacheCapacityPages = Math.max(MIN_CACHE_PAGES, layout.groups * layout.pagesPerGroup);
  const options = { ...layout, cacheCapacityPages };
  let db = openSession(openDatabase(options, { nextTxn: 1, vdl: 0 }), BUILDER);
  for (const statement of statements) db = runAlone(db, statement);
  assert(db.nextTxn <= lsn + 1, 'a volume may not begin with more transactions than LSNs');
  const pages = pagesOf(db.cache)
    .filter(({ body }) => body.kind !== 'free')
    .map((page) => restored(page, lsn));
  return { pages, nextTxn: db.nextTxn };
}

/** Runs one statement, and the purge after it, on a database that has storage to itself. */
function runAlone(start: Database, statement: Statement): Database {
  let db = submit(start, BUILDER, statement);
  for (;;) {
    const step = hasWork(db, BUILDER)
      ? advance(db, BUILDER, { vdl: db.vdl })
      : purgeStep(db, db.vdl, db.vdl);
    switch (step.kind) {
      case 'miss':
        db = admit(step.db, step.page === CATALOG_PAGE ? CONVERTING : freePage(step.page), db.vdl);
        break;
      case 'mtr':
        db = installAtOnce(step.db, step.drafts);
        break;
      case 'done':
        db = step.db;
        break;
      case 'idle':
        return step.db;
      default:
        throw new InvariantError(
          `Cannot build the initial volume: ${JSON.stringify(step, refusal)}`,
        );
    }
  }
}

const refusal = (name: string, value: unknown): unknown => (name === 'db' ? undefined : value);

/** Stamps records with the next LSNs and counts them as durable. */
function installAtOnce(db: Database, drafts: readonly Draft[]): Database {
  const stamped = drafts.map((draft, i) => ({ ...draft, lsn: db.vdl + 1 + i }));
  return { ...install(db, stamped), vdl: db.vdl + stamped.length };
}

/** A page as a restored backup has it: nothing to undo, and all of it as of one LSN. */
function restored({ no, body }: Page, lsn: Lsn): Page {
  if (body.kind === 'undo') return { no, lsn, body: emptyUndo };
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
