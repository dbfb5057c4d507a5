import { err, ok, type Result } from '../../engine/result.ts';
import { findReferenceTo } from '../constraints/check-ddl.ts';
import { listTables } from '../constraints/requirements.ts';
import {
  type Database,
  databaseWith,
  ensureTransaction,
  withPhase,
  withSession,
} from '../database.ts';
import { SYSTEM_TXN } from '../ids.ts';
import type { DraftRecord, PageDelta } from '../pages/delta.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import type { CatalogBody } from '../pages/page.ts';
import { findDatabase, findTable } from '../reads/catalog-lookup.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { Session } from '../session.ts';
import type { DropOrTruncate } from '../statements/definition.ts';
import type { Table } from '../statements/table.ts';
import { waitForTableLocks } from '../transactions/deadlock.ts';
import {
  continueStep,
  miniTransactionStep,
  pageMissStep,
  type StatementStep,
} from '../transactions/mini-transaction.ts';
import { failStatement, finishStatement, messageResult } from '../transactions/outcome.ts';
import { refuseTableInUse } from '../transactions/refused-waits.ts';
import { allocatePages, onVolumeFull } from './page-allocator.ts';

/** The objects that a DROP or TRUNCATE affects, and its result message. */
interface RemovalPlan {
  readonly tables: readonly Table[];
  /** The database to drop along with its tables, or null if only tables are affected. */
  readonly database: string | null;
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
  const { tables, database, message } = plan.value;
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
  if (isTruncate) return truncateTable(db, txnSession, tables, message, getPage);
  const drops = tables.map(
    ({ root, name }): PageDelta => ({ kind: 'drop-table', root, name, txn: db.nextTxn }),
  );
  const last: readonly PageDelta[] =
    database === null ? [] : [{ kind: 'drop-database', name: database }];
  return commitRemoval(db, txnSession, [], [...drops, ...last], message);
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
      return ok({
        tables: [table.value],
        database: null,
        message: `Table ${table.value.name} truncated.`,
      });
    }
    case 'drop-database': {
      const { name, ifThere } = statement;
      const found = findDatabase(catalog, name);
      if (!found.ok) {
        return ifThere
          ? ok({
              tables: [],
              database: null,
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
  return ok({ tables, database: null, message: messages.join(' ') });
}

/** Gives the table a new, empty root page and drops the old tree. */
function truncateTable(
  db: Database,
  session: Session,
  tables: readonly Table[],
  message: string,
  getPage: GetPage,
): StatementStep {
  const allocation = allocatePages(db, getPage, 1);
  if (allocation.kind === 'miss') return pageMissStep(db, allocation);
  if (allocation.kind === 'free-space-update')
    return continueStep(databaseWith(db, { free: allocation.free }));
  const [to] = allocation.kind === 'allocated' ? allocation.pages : [];
  if (allocation.kind === 'full' || to === undefined) return onVolumeFull(db, session);
  const schema = tables[0]?.schema;
  const leaf: DraftRecord = {
    page: to,
    kind: 'data',
    txn: SYSTEM_TXN,
    delta: { kind: 'format-leaf', rows: [], ...(schema && { schema }) },
  };
  const next = databaseWith(db, { free: allocation.free });
  const changes = tables.map(
    ({ root, name }): PageDelta => ({ kind: 'truncate-table', root, name, to, txn: db.nextTxn }),
  );
  return commitRemoval(next, session, [...allocation.drafts, leaf], changes, message);
}

/**
 * Writes the catalog changes as one MTR, with the last change as the commit record. The session
 * then enters its commit phase, which releases its locks.
 */
function commitRemoval(
  db: Database,
  session: Session,
  drafts: readonly DraftRecord[],
  changes: readonly PageDelta[],
  message: string,
): StatementStep {
  const txn = db.nextTxn;
  const nextPhase = { kind: 'reply', result: messageResult(message) } as const;
  const done = withPhase(session, { kind: 'commit', nextPhase });
  const next = databaseWith(withSession(db, done), { nextTxn: txn + 1 });
  const records = changes.map((delta, i): DraftRecord => {
    const isLast = i === changes.length - 1;
    return {
      page: CATALOG_PAGE,
      kind: isLast ? 'commit' : 'data',
      txn: isLast ? txn : SYSTEM_TXN,
      delta,
    };
  });
  return miniTransactionStep(db, next, session, [...drafts, ...records]);
}
