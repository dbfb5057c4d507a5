import { formatList } from '../../../text/format.ts';
import { type Database, databaseWith, inPhase, withSession } from '../database.ts';
import { SYSTEM_TXN } from '../ids.ts';
import { goesByManual } from '../manual.ts';
import type { Draft } from '../pages/delta.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import type { CatalogBody } from '../pages/page.ts';
import { databaseOf } from '../reads/plan.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { Session } from '../session.ts';
import { isTextType } from '../statements/column-type.ts';
import type { CreateDatabase, CreateTable } from '../statements/definition.ts';
import { CATALOG_LIMITS, sameName, type Table } from '../statements/table.ts';
import { miniTransaction, missed, on, type Step } from '../transactions/mini-transaction.ts';
import { failed, finished, messageResult } from '../transactions/outcome.ts';
import { planTable, problemOfName } from './plan-table.ts';
import { outOfPages, takePages } from './space.ts';

/**
 * CREATE or ALTER is a transaction of one mini-transaction: atomic without undo, its last record, the change to
 * the catalogue, is its commit record.
 */
export function defined(
  db: Database,
  session: Session,
  drafts: readonly Draft[],
  catalogChange: Draft['delta'],
  message: string,
): Step {
  const txn = db.nextTxn;
  const done = inPhase(session, { kind: 'reply', result: messageResult(message) });
  const next = databaseWith(withSession(db, done), { nextTxn: txn + 1 });
  return miniTransaction(db, next, session, [
    ...drafts,
    { page: CATALOG_PAGE, kind: 'commit', txn, delta: catalogChange },
  ]);
}

/** CREATE DATABASE: one more entry in the catalogue. */
export function createDatabase(
  db: Database,
  session: Session,
  catalog: CatalogBody,
  { name, ifMissing }: CreateDatabase,
): Step {
  const exists = catalog.databases.some((each) => sameName(each.name, name));
  if (exists && ifMissing)
    return finished(db, session, messageResult(`Database ${name} already exists.`));
  if (exists) return failed(db, session, `Database ${name} already exists: choose another name.`);
  const problem = problemOfName(name);
  if (problem !== null) return failed(db, session, problem);
  if (catalog.databases.length >= CATALOG_LIMITS.databases) {
    return failed(db, session, `Too many databases: the limit is ${CATALOG_LIMITS.databases}.`);
  }
  return defined(db, session, [], { kind: 'add-database', name }, `Database ${name} created.`);
}

/** CREATE TABLE: an entry in the catalogue, and an empty leaf for the root of its tree. */
export function createTable(
  db: Database,
  session: Session,
  catalog: CatalogBody,
  statement: CreateTable,
  getPage: GetPage,
): Step {
  const { name } = statement;
  const database = databaseOf(catalog, name.database, session.database);
  if (!database.ok) return failed(db, session, database.problem);
  const exists = database.value.tables.some((each) => sameName(each.name, name.table));
  if (exists && statement.ifMissing) {
    return finished(db, session, messageResult(`Table ${name.table} already exists.`));
  }
  const problem = exists
    ? `Table ${name.table} already exists: choose another name.`
    : (problemOfName(name.table) ?? validateCatalogCapacity(catalog, statement));
  if (problem !== null) return failed(db, session, problem);
  const plan = planTable(statement, catalog.collated === true);
  if (!plan.ok) return failed(db, session, plan.problem);
  const key = plan.value.columns[plan.value.key];
  const hasTextKey = goesByManual(db, session.id) && key !== undefined && isTextType(key.type);
  const message = `Table ${name.table} created.${withoutText(statement)}${hasTextKey ? TEXT_KEY : ''}`;
  // Somebody may still read as of when another table had this name.
  const since = catalog.dropped?.length ? { since: db.nextTxn } : {};
  return withRoot(db, session, getPage, database.value.name, { ...plan.value, ...since }, message);
}

const TEXT_KEY = ' Unlike in MySQL, its primary key is case- and accent-sensitive.';

/** What was asked for and is not there. */
function withoutText({ indexes = [], collate }: CreateTable): string {
  const keys = formatList(indexes.map((index) => `KEY (${index.join(', ')})`));
  const noKeys = ` Ignored ${keys}: Redoscope indexes only the primary key, so other lookups scan the table.`;
  const noCollation = ` Ignored COLLATE ${collate}: text comparisons are case- and accent-insensitive.`;
  return `${indexes.length > 0 ? noKeys : ''}${collate === undefined ? '' : noCollation}`;
}

function withRoot(
  db: Database,
  session: Session,
  getPage: GetPage,
  database: string,
  plan: Omit<Table, 'root'>,
  message: string,
): Step {
  const taken = takePages(db, getPage, 1);
  if (taken.kind === 'miss') return missed(db, taken);
  if (taken.kind === 'learned') return on(databaseWith(db, { free: taken.free }));
  const [root] = taken.kind === 'taken' ? taken.pages : [];
  if (taken.kind === 'full' || root === undefined) return outOfPages(db, session);
  const leaf: Draft = {
    page: root,
    kind: 'data',
    txn: SYSTEM_TXN,
    delta: { kind: 'format-leaf', rows: [] },
  };
  return defined(
    databaseWith(db, { free: taken.free }),
    session,
    [...taken.drafts, leaf],
    { kind: 'add-table', database, table: { ...plan, root } },
    message,
  );
}

function validateCatalogCapacity(catalog: CatalogBody, { columns }: CreateTable): string | null {
  const tables = catalog.databases.flatMap((database) => database.tables);
  if (tables.length >= CATALOG_LIMITS.tables) {
    return `Too many tables: the limit is ${CATALOG_LIMITS.tables}.`;
  }
  return problemOfMoreColumns(catalog, columns.length);
}

export function problemOfMoreColumns(catalog: CatalogBody, count: number): string | null {
  const tables = catalog.databases.flatMap((database) => database.tables);
  const taken = tables.reduce((sum, table) => sum + table.columns.length, 0);
  if (taken + count <= CATALOG_LIMITS.columns) return null;
  return `Too many columns across all tables: there is room for ${CATALOG_LIMITS.columns - taken} more.`;
}
