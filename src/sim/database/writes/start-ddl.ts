import { type Database, databaseWith } from '../database.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import { catalogBodyOf } from '../pages/page.ts';
import type { GetPage } from '../reads/read-view.ts';
import type { Session } from '../session.ts';
import type { DdlStatement } from '../statements/definition.ts';
import {
  continueStep,
  pageMissStep,
  type StatementStep,
} from '../transactions/mini-transaction.ts';
import { alterTable } from './alter.ts';
import { createDatabase, createTable } from './create.ts';
import { dropOrTruncate } from './drop.ts';

/** Starts a CREATE, ALTER, DROP or TRUNCATE statement in a session that has no open transaction. */
export function startDdl(
  db: Database,
  session: Session,
  statement: DdlStatement,
  getPage: GetPage,
  atUs: number,
): StatementStep {
  const page = getPage(CATALOG_PAGE);
  if (page === undefined) return pageMissStep(db, CATALOG_PAGE);
  const catalog = catalogBodyOf(page);
  // The writes that are in progress must see a new constraint too.
  if ('constraints' in statement && !db.hasConstraints)
    return continueStep(databaseWith(db, { hasConstraints: true }));
  switch (statement.kind) {
    case 'create-database':
      return createDatabase(db, session, catalog, statement);
    case 'create-table':
      return createTable(db, session, catalog, statement, getPage);
    case 'alter-table':
      return alterTable(db, session, catalog, statement, atUs);
    default:
      return dropOrTruncate(db, session, catalog, statement, getPage);
  }
}
