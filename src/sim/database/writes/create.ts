import { formatList } from '../../../text/format.ts';
import { assert } from '../../engine/assert.ts';
import { familyOf } from '../collation/families.ts';
import { isCaseSensitive } from '../collation/sort-keys.ts';
import { findColumnProblem } from '../constraints/check-columns.ts';
import { addConstraints } from '../constraints/check-ddl.ts';
import { listTables } from '../constraints/requirements.ts';
import { type Database, databaseWith, withPhase, withSession } from '../database.ts';
import { resolveColumn } from '../exact/inherit.ts';
import type { PageNo } from '../ids.ts';
import { refusesInexact, usesMysqlSemantics } from '../mysql-semantics.ts';
import { type DraftRecord, type PageDelta, systemDraft } from '../pages/delta.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import type { CatalogBody } from '../pages/page.ts';
import { resolveDatabase } from '../reads/catalog-lookup.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { Session } from '../session.ts';
import { isTextType } from '../statements/column-type.ts';
import type { CreateDatabase, CreateTable } from '../statements/definition.ts';
import type { TableSchema } from '../statements/schema.ts';
import type { QueryResult } from '../statements/statement.ts';
import { CATALOG_LIMITS, collationOf, isSameName, type Table } from '../statements/table.ts';
import { miniTransactionStep, type StatementStep } from '../transactions/mini-transaction.ts';
import { failStatement, finishStatement, messageResult } from '../transactions/outcome.ts';
import { allocatePages } from './page-allocator.ts';
import { planCreateTable, validateName } from './plan-table.ts';

/** Returns the result of a CREATE or ALTER, which repeats the statement's warnings. */
export const ddlResult = (
  says: string,
  { warnings }: Pick<CreateTable, 'warnings'>,
): QueryResult => ({ kind: 'done', changed: 0, says, ...(warnings ? { warnings } : {}) });

/** Returns the field that marks a table as changed by the session's CREATE or ALTER. */
export const definedByField = (db: Database, { id }: Session): Pick<Table, 'definedBy'> =>
  refusesInexact(db, id) ? { definedBy: db.nextTxn } : {};

/**
 * Commits a definition as a single MTR, which makes it atomic without undo. The last record, a
 * catalog change, doubles as the commit record.
 */
export function commitDdl(
  db: Database,
  session: Session,
  drafts: readonly DraftRecord[],
  catalogChange: PageDelta,
  result: QueryResult,
): StatementStep {
  const txn = db.nextTxn;
  const nextPhase = { kind: 'reply', result } as const;
  // A DROP, a TRUNCATE or an ALTER TABLE that has checked rows must release its locks.
  const done = withPhase(session, session.txn ? { kind: 'commit', nextPhase } : nextPhase);
  const next = databaseWith(withSession(db, done), { nextTxn: txn + 1 });
  return miniTransactionStep(db, next, session, [
    ...drafts,
    { page: CATALOG_PAGE, kind: 'commit', txn, delta: catalogChange },
  ]);
}

/** Allocates an empty leaf as a table's root, and commits the catalog change that points to it. */
export function commitWithNewRoot(
  db: Database,
  session: Session,
  getPage: GetPage,
  schema: TableSchema | undefined,
  result: QueryResult,
  catalogChange: (root: PageNo) => PageDelta,
): StatementStep {
  const allocation = allocatePages(db, session, getPage, 1);
  if (allocation.kind !== 'allocated') return allocation;

  const [root] = allocation.pages;
  assert(root !== undefined, 'an allocation has its page');
  const leaf = systemDraft(root, { kind: 'format-leaf', rows: [], ...(schema && { schema }) });
  return commitDdl(
    allocation.db,
    session,
    [...allocation.drafts, leaf],
    catalogChange(root),
    result,
  );
}

/** Runs CREATE DATABASE, which adds an entry to the catalog. */
export function createDatabase(
  db: Database,
  session: Session,
  catalog: CatalogBody,
  statement: CreateDatabase,
): StatementStep {
  const { name, ifMissing } = statement;
  const exists = catalog.databases.some((each) => isSameName(each.name, name));
  if (exists && ifMissing)
    return finishStatement(db, session, messageResult(`Database ${name} already exists.`));
  if (exists)
    return failStatement(db, session, `Database ${name} already exists: choose another name.`);
  const problem = validateName(name);
  if (problem !== null) return failStatement(db, session, problem);
  if (catalog.databases.length >= CATALOG_LIMITS.databases) {
    return failStatement(
      db,
      session,
      `Too many databases: the limit is ${CATALOG_LIMITS.databases}.`,
    );
  }
  const result = ddlResult(`Database ${name} created.`, statement);
  return commitDdl(
    db,
    session,
    [],
    { kind: 'add-database', name, ...(statement.collation && { collation: statement.collation }) },
    result,
  );
}

/**
 * Runs CREATE TABLE, which adds a catalog entry and allocates an empty leaf as the root of the
 * table's B+tree.
 */
export function createTable(
  db: Database,
  session: Session,
  catalog: CatalogBody,
  statement: CreateTable,
  getPage: GetPage,
): StatementStep {
  const { name } = statement;
  const database = resolveDatabase(catalog, name.database, session.database);
  if (!database.ok) return failStatement(db, session, database.problem);
  const exists = database.value.tables.some((each) => isSameName(each.name, name.table));
  if (exists && statement.ifMissing) {
    return finishStatement(db, session, messageResult(`Table ${name.table} already exists.`));
  }
  const problem = exists
    ? `Table ${name.table} already exists: choose another name.`
    : (validateName(name.table) ?? validateCatalogCapacity(catalog, statement));
  if (problem !== null) return failStatement(db, session, problem);
  const resolved = catalog.exact ? withInheritance(statement, database.value.collation) : statement;
  return planAndAddTable(db, session, catalog, database.value.name, resolved, getPage);
}

/** Gives a table its database's collation, and each column its table's, unless they have their own. */
function withInheritance({ collate, ...statement }: CreateTable, ofDatabase?: string): CreateTable {
  const collation = statement.collation ?? collate ?? ofDatabase;
  const columns = statement.columns.map((column) => resolveColumn(column, collation));
  return { ...statement, columns, ...(collation && { collation }) };
}

/** Returns the collation of the table's sort keys, or false if its keys are stored as they are. */
function sortKeysOf(table: Table, { collate }: CreateTable, { collatesKeys }: CatalogBody) {
  const collation = collationOf(table, table.key);
  if (typeof collation === 'string') return 'folds' in familyOf(collation) && collation;
  return isKeyText(table) && collatesKeys === true && !isCaseSensitive(collate);
}

function planAndAddTable(
  db: Database,
  session: Session,
  catalog: CatalogBody,
  database: string,
  statement: CreateTable,
  getPage: GetPage,
): StatementStep {
  const plan = planCreateTable(statement, catalog.collated === true);
  if (!plan.ok) return failStatement(db, session, plan.problem);
  const table = { ...plan.value, root: CATALOG_PAGE, database };
  const added = addConstraints(
    db,
    listTables(catalog),
    table,
    statement.constraints ?? [],
    session,
  );
  if (!added.ok) return failStatement(db, session, added.problem);
  const constraints = statement.constraints && { constraints: added.value };
  const defined: Table = {
    ...table,
    ...constraints,
    ...(catalog.exact && { exact: true, collated: true, exactTimes: true }),
  };
  const problem = findColumnProblem(defined, statement, session);
  if (problem) return failStatement(db, session, problem);
  const hasSortKeys = sortKeysOf(defined, statement, catalog);
  const warnsAboutKey =
    !catalog.exact && isKeyText(table) && !hasSortKeys && usesMysqlSemantics(db, session.id);
  const message = `Table ${table.name} created.${ignoredOptionsWarning(statement)}${warnsAboutKey ? textKeyWarning(catalog) : ''}`;
  // An open read view may still refer to a dropped table with the same name, so the new table must
  // be hidden from older views.
  const since = catalog.dropped?.length ? { since: db.nextTxn } : {};
  const entry = { ...plan.value, ...since, ...constraints, ...(hasSortKeys && { hasSortKeys }) };
  return commitWithNewRoot(
    db,
    session,
    getPage,
    undefined,
    ddlResult(message, statement),
    (root) => ({
      kind: 'add-table',
      database,
      table: { ...entry, root, ...definedByField(db, session) },
    }),
  );
}

/** True if the key is text, and has no case-sensitive collation of its own. */
const isKeyText = ({ columns, key }: Omit<Table, 'root'>): boolean =>
  columns.some(
    ({ type, collate }, i) => i === key && isTextType(type) && !isCaseSensitive(collate),
  );

const textKeyWarning = ({ collatesKeys }: CatalogBody): string =>
  collatesKeys
    ? ' Only the primary key is case- and accent-sensitive.'
    : ' Unlike in MySQL, its primary key is case- and accent-sensitive.';

/**
 * Returns a warning about the secondary indexes and collation that were requested but ignored, or
 * an empty string.
 */
function ignoredOptionsWarning({ indexes = [], collate }: CreateTable): string {
  const keys = formatList(indexes.map((index) => `KEY (${index.join(', ')})`));
  const keysWarning = ` Ignored ${keys}: Redoscope indexes only the primary key, so other lookups scan the table.`;
  const collationWarning = ` Ignored COLLATE ${collate}: text comparisons are case- and accent-insensitive.`;
  return `${indexes.length > 0 ? keysWarning : ''}${collate === undefined ? '' : collationWarning}`;
}

function validateCatalogCapacity(catalog: CatalogBody, { columns }: CreateTable): string | null {
  if (listTables(catalog).length >= CATALOG_LIMITS.tables) {
    return `Too many tables: the limit is ${CATALOG_LIMITS.tables}.`;
  }
  return validateColumnCapacity(catalog, columns.length);
}

export function validateColumnCapacity(catalog: CatalogBody, count: number): string | null {
  const used = listTables(catalog).reduce((sum, table) => sum + table.columns.length, 0);
  if (used + count <= CATALOG_LIMITS.columns) return null;
  return `Too many columns across all tables: there is room for ${CATALOG_LIMITS.columns - used} more.`;
}
