import { assert } from '../../engine/assert.ts';
import { err, ok, type Result } from '../../engine/result.ts';
import { findReferenceTo } from '../constraints/check-ddl.ts';
import { listTables } from '../constraints/requirements.ts';
import { type Database, ensureTransaction } from '../database.ts';
import { type PageDelta, systemDraft } from '../pages/delta.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import type { CatalogBody } from '../pages/page.ts';
import { findDatabase, findTable } from '../reads/catalog-lookup.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { Session } from '../session.ts';
import type { DropOrTruncate } from '../statements/definition.ts';
import type { Table } from '../statements/table.ts';
import { waitForTableLocks } from '../transactions/deadlock.ts';
import type { StatementStep } from '../transactions/mini-transaction.ts';
import { failStatement, finishStatement, messageResult } from '../transactions/outcome.ts';
import { refuseTableInUse } from '../transactions/refused-waits.ts';
import { commitDdl, commitWithNewRoot } from './create.ts';

/** The objects that a DROP or TRUNCATE affects, and its result message. */
interface RemovalPlan {
  readonly tables?: readonly Table[];
  /** The database to drop along with its tables. */
  readonly database?: string;
  readonly message: string;
}

/**
 * Runs DROP or TRUNCATE as a single MTR, like CREATE. It first waits for all row locks on the
 * tables. Their pages are freed later, once no older read view remains.
 */
export function dropOrTruncate(
  before: Database,
  session: Session,
  catalog: CatalogBody,
  statement: DropOrTruncate,
  getPage: GetPage,
): StatementStep {
  const plan = planRemoval(catalog, statement, session.database);
  if (!plan.ok) return failStatement(before, session, plan.problem);
  const { tables = [], database = null, message } = plan.value;
  if (tables.length === 0 && database === null)
    return finishStatement(before, session, messageResult(message));
  const isTruncate = statement.kind === 'truncate-table';
  const problem =
    session.checks === 'all' && findReferenceTo(listTables(catalog), tables, isTruncate);
  if (problem) return failStatement(before, session, problem);
  // The statement needs a transaction to own the row locks that are granted to it after a wait.
  // They are released when that transaction ends.
  const { db, session: txnSession } = ensureTransaction(before, session, false);
  const wait = waitForTableLocks(db, session.id, tables);
  if (wait !== null) return wait;
  const refusal = tables.map((each) => refuseTableInUse(db, session.id, each)).find(Boolean);
  if (refusal) return failStatement(db, txnSession, refusal);
  const txn = db.nextTxn;
  const result = messageResult(message);
  const [table] = tables;
  if (isTruncate && table) {
    // The table gets a new, empty root page, and its old tree is dropped.
    const { root, name, schema } = table;
    return commitWithNewRoot(db, txnSession, getPage, schema, result, (to) => ({
      kind: 'truncate-table',
      root,
      name,
      to,
      txn,
    }));
  }

  const changes = tables.map(
    ({ root, name }): PageDelta => ({ kind: 'drop-table', root, name, txn }),
  );
  const last =
    database === null ? changes.pop() : ({ kind: 'drop-database', name: database } as const);
  assert(last !== undefined, 'a DROP removes a table or a database');
  const drafts = changes.map((delta) => systemDraft(CATALOG_PAGE, delta));
  return commitDdl(db, txnSession, drafts, last, result);
}

function planRemoval(
  catalog: CatalogBody,
  statement: DropOrTruncate,
  current: string | null,
): Result<RemovalPlan> {
  switch (statement.kind) {
    case 'truncate-table': {
      const table = findTable(catalog, statement.name, current);
      if (!table.ok) return table;
      return ok({ tables: [table.value], message: `Table ${table.value.name} truncated.` });
    }
    case 'drop-database': {
      const { name, ifThere } = statement;
      const found = findDatabase(catalog, name);
      if (!found.ok) {
        return ifThere
          ? ok({
              message: `Database ${name} does not exist, so it was skipped.`,
            })
          : found;
      }
      const { tables } = found.value;
      return ok({ tables, database: found.value.name, message: `Database ${name} dropped.` });
    }
    case 'drop-table':
      return planDrop(catalog, statement, current);
  }
}

function planDrop(
  catalog: CatalogBody,
  { names, ifThere }: Extract<DropOrTruncate, { readonly kind: 'drop-table' }>,
  current: string | null,
): Result<RemovalPlan> {
  const tables: Table[] = [];
  const missing: string[] = [];
  for (const name of names) {
    const table = findTable(catalog, name, current);
    if (!table.ok && !ifThere) return table;
    if (!table.ok) missing.push(name.table);
    else if (tables.some(({ root }) => root === table.value.root))
      return err(`Table ${name.table} is listed twice: remove one.`);
    else tables.push(table.value);
  }
  const messages = [
    ...tables.map(({ name }) => `Table ${name} dropped.`),
    ...missing.map((name) => `Table ${name} does not exist, so it was skipped.`),
  ];
  return ok({ tables, message: messages.join(' ') });
}
