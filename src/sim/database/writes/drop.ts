import { err, ok, type Result } from '../../engine/result.ts';
import { type Database, databaseWith, inPhase, withSession, withTransaction } from '../database.ts';
import { SYSTEM_TXN } from '../ids.ts';
import type { Delta, Draft } from '../pages/delta.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import type { CatalogBody } from '../pages/page.ts';
import { findDatabase, findTable } from '../reads/plan.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { Session } from '../session.ts';
import type { Removal } from '../statements/definition.ts';
import type { Table } from '../statements/table.ts';
import { waitsFor } from '../transactions/deadlock.ts';
import { lockOn } from '../transactions/locks.ts';
import { miniTransaction, missed, on, type Step } from '../transactions/mini-transaction.ts';
import { failed, finished, messageResult } from '../transactions/outcome.ts';
import { outOfPages, takePages } from './space.ts';

/** What a removal concerns, and what is said of it. */
interface Plan {
  readonly tables: readonly Table[];
  /** The database that goes with its tables. */
  readonly database: string | null;
  readonly message: string;
}

/**
 * DROP and TRUNCATE: like CREATE a transaction of one mini-transaction. It waits for those who have changed
 * rows of the tables; their pages come back later, when nobody reads as of before.
 */
export function removeTables(
  before: Database,
  session: Session,
  catalog: CatalogBody,
  statement: Removal,
  getPage: GetPage,
): Step {
  const plan = planRemoval(catalog, statement, session.database);
  if (!plan.ok) return failed(before, session, plan.problem);
  const { tables, database, message } = plan.value;
  if (tables.length === 0 && database === null)
    return finished(before, session, messageResult(message));
  // Locks that it waits for become its own, and a transaction's end gives them on.
  const { db, session: txnSession } = withTransaction(before, session, false);
  for (const table of tables) {
    const wait = lockOn(db, txnSession.id, table);
    if (wait !== null) return waitsFor(db, txnSession.id, wait);
  }
  if (statement.kind === 'truncate-table')
    return truncate(db, txnSession, tables, message, getPage);
  const drops = tables.map(
    ({ root, name }): Delta => ({ kind: 'drop-table', root, name, txn: db.nextTxn }),
  );
  const last: readonly Delta[] =
    database === null ? [] : [{ kind: 'drop-database', name: database }];
  return removed(db, txnSession, [], [...drops, ...last], message);
}

function planRemoval(
  catalog: CatalogBody,
  statement: Removal,
  current: string | null,
): Result<Plan> {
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
  { names, ifThere }: Extract<Removal, { readonly kind: 'drop-table' }>,
  current: string | null,
): Result<Plan> {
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

/** The table gets a new, empty root, and the old tree is dropped. */
function truncate(
  db: Database,
  session: Session,
  tables: readonly Table[],
  message: string,
  getPage: GetPage,
): Step {
  const taken = takePages(db, getPage, 1);
  if (taken.kind === 'miss') return missed(db, taken);
  if (taken.kind === 'learned') return on(databaseWith(db, { free: taken.free }));
  const [to] = taken.kind === 'taken' ? taken.pages : [];
  if (taken.kind === 'full' || to === undefined) return outOfPages(db, session);
  const schema = tables[0]?.schema;
  const leaf: Draft = {
    page: to,
    kind: 'data',
    txn: SYSTEM_TXN,
    delta: { kind: 'format-leaf', rows: [], ...(schema && { schema }) },
  };
  const next = databaseWith(db, { free: taken.free });
  const changes = tables.map(
    ({ root, name }): Delta => ({ kind: 'truncate-table', root, name, to, txn: db.nextTxn }),
  );
  return removed(next, session, [...taken.drafts, leaf], changes, message);
}

/** The last change of the catalogue is the commit record; then the locks go. */
function removed(
  db: Database,
  session: Session,
  drafts: readonly Draft[],
  changes: readonly Delta[],
  message: string,
): Step {
  const txn = db.nextTxn;
  const onward = { kind: 'reply', result: messageResult(message) } as const;
  const done = inPhase(session, { kind: 'commit', onward });
  const next = databaseWith(withSession(db, done), { nextTxn: txn + 1 });
  const records = changes.map((delta, i): Draft => {
    const isLast = i === changes.length - 1;
    return {
      page: CATALOG_PAGE,
      kind: isLast ? 'commit' : 'data',
      txn: isLast ? txn : SYSTEM_TXN,
      delta,
    };
  });
  return miniTransaction(db, next, session, [...drafts, ...records]);
}
