import { assert, InvariantError } from '../engine/assert.ts';
import { advanceStatement } from './advance.ts';
import { admitToCache, applyMtr } from './apply-mtr.ts';
import { collationKey } from './collation/sort-keys.ts';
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
import { type ComparisonOptions, isSameName } from './statements/table.ts';

const BUILDER_SESSION: SessionId = 1;

/**
 * The initial, empty catalog page. It is marked `collated` so that inserted values are converted to
 * their column types.
 */
const emptyCatalog = ({ collatesKeys, exact }: ComparisonOptions): Page => ({
  no: CATALOG_PAGE,
  lsn: 0,
  body: {
    ...catalogBodyOf(emptyPage(CATALOG_PAGE)),
    collated: true,
    ...(collatesKeys && { collatesKeys }),
    ...(exact && { exact }),
  },
});

/**
 * Runs the statements and returns the resulting pages, all stamped with `lsn`. Values are converted
 * to their column types in every engine version, because a volume specification is setup data and
 * not SQL executed during the run.
 */
export function buildVolumePages(
  statements: Iterable<Statement>,
  layout: VolumeLayout,
  lsn: Lsn,
  rules: ComparisonOptions = {},
): { readonly pages: readonly Page[]; readonly nextTxn: TxnId } {
  const cacheCapacityPages = Math.max(MIN_CACHE_PAGES, layout.groups * layout.pagesPerGroup);
  const options = { ...layout, cacheCapacityPages };
  let db = openSession(openDatabase(options, { nextTxn: 1, vdl: 0 }), BUILDER_SESSION);
  const catalog = emptyCatalog(rules);
  const script = rules.collatesKeys ? keepKeysDistinct([...statements]) : statements;
  for (const statement of script) db = runToCompletion(db, statement, catalog);
  assert(db.nextTxn <= lsn + 1, 'a new volume has more transactions than LSNs');
  const pages = cachedPages(db.cache)
    .filter(({ body }) => body.kind !== 'free')
    .map((page) => toSnapshotPage(page, lsn));
  return { pages, nextTxn: db.nextTxn };
}

/**
 * Makes a table's key case-sensitive if the collation would treat two of its initial keys as equal,
 * so that a scenario file written for an earlier engine version still opens with all of its rows.
 */
const keepKeysDistinct = (statements: readonly Statement[]): readonly Statement[] =>
  statements.map((statement) => {
    if (statement.kind !== 'create-table') return statement;
    const { name, columns, primaryKey } = statement;
    const at = columns.findIndex((column) => isSameName(column.name, primaryKey));
    const keys = statements
      .flatMap((other) => (other.kind === 'insert' && other.table === name ? other.rows : []))
      .flatMap((row) => (typeof row[at] === 'string' ? [collationKey(row[at])] : []));
    return new Set(keys).size < keys.length ? { ...statement, collate: 'utf8mb4_bin' } : statement;
  });

/** Runs one statement and then purge, treating every change as immediately durable. */
function runToCompletion(start: Database, statement: Statement, catalog: Page): Database {
  let db = submitStatement(start, BUILDER_SESSION, statement);
  for (;;) {
    const step = hasActiveStatement(db, BUILDER_SESSION)
      ? advanceStatement(db, BUILDER_SESSION, { vdl: db.vdl })
      : purgeStep(db, db.vdl, db.vdl);
    switch (step.kind) {
      case 'miss':
        db = admitToCache(
          step.db,
          step.page === CATALOG_PAGE ? catalog : emptyPage(step.page),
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
