import { CATALOG_PAGE } from '../../database/pages/layout.ts';
import { catalogBodyOf } from '../../database/pages/page.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { findTable } from '../../database/reads/catalog-lookup.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { Replica, ReplicaSession } from './replica.ts';

/** The replica's DDL handling. It is loaded lazily because the initial render runs no DDL. */
export const lazyReplicaDdl = new Lazy<typeof import('./replica-ddl.ts')>();

/**
 * Adds the table that the session's SELECT is about to open to the list of tables that its
 * transaction has read.
 */
export function trackOpenedTable(replica: Replica, session: ReplicaSession): ReplicaSession {
  const { txn, work } = session;
  if (txn === null || work?.statement.kind !== 'select' || work.scan !== null) return session;
  const page = peekPage(replica.cache, CATALOG_PAGE);
  const table = page && findTable(catalogBodyOf(page), work.statement.table, work.database);
  if (!table?.ok || txn.tables.includes(table.value.root)) return session;
  return { ...session, txn: { ...txn, tables: [...txn.tables, table.value.root] } };
}
