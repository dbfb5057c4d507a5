/**
 * DDL on the writer never waits for a replica. Instead, when a replica applies the DDL's redo
 * record, it closes the connections that are using the table (AWS documentation: Replication).
 *
 * Two details are protocol choices. There is no grace period. An idle transaction that has read the
 * table counts as using it, because in MySQL that transaction would hold a metadata lock.
 */

import type { PageNo } from '../../database/ids.ts';
import type { PageDelta } from '../../database/pages/delta.ts';
import { CATALOG_PAGE } from '../../database/pages/layout.ts';
import { catalogBodyOf } from '../../database/pages/page.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { findTable } from '../../database/reads/catalog-lookup.ts';
import type { Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { replyWithDisconnect } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { failureEffects } from '../notes/statement-effects.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import {
  abortForwardedTransaction,
  findForwardingSession,
  rollBackAtWriter,
} from './forwarding-session.ts';
import type { Replica, ReplicaSession } from './replica.ts';

const DDL_BY_DELTA_KIND = {
  'add-columns': 'ALTER TABLE',
  'truncate-table': 'TRUNCATE TABLE',
  'drop-table': 'DROP TABLE',
} as const;

const isDdl = (
  delta: PageDelta,
): delta is Extract<PageDelta, { readonly kind: keyof typeof DDL_BY_DELTA_KIND }> =>
  delta.kind in DDL_BY_DELTA_KIND;

const usesTable = ({ txn, work }: ReplicaSession, root: PageNo): boolean =>
  work?.scan?.table.root === root || (txn?.tables.includes(root) ?? false);

/**
 * If `delta`, a change to the catalog page, is DDL on a table, closes the connections that are
 * using that table.
 */
export function applyDdl(replica: Mutable<Replica>, delta: PageDelta, effects: Effect[]): void {
  if (!isDdl(delta) || !engineHasRule(replica.settings.engine, 'DDL ends replica transactions'))
    return;
  const { kind, name: table, root } = delta;
  const ddl = DDL_BY_DELTA_KIND[kind];
  const problem = `The connection was lost: the writer ran ${ddl} ${table} while this session was using the table. Any open transaction was rolled back.`;
  for (const session of replica.sessions.filter((each) => usesTable(each, root))) {
    effects.push(
      note({ type: 'ddl-disconnect', replica: replica.id, session: session.id, ddl, table }),
      ...disconnectSession(replica, session, problem),
    );
  }
}

/**
 * Closes a session's connection. A running statement fails immediately, and an idle client gets the
 * error on its next statement.
 */
export function disconnectSession(
  replica: Mutable<Replica>,
  session: ReplicaSession,
  problem: string,
): readonly Effect[] {
  const { id, work } = session;
  const forwarder = findForwardingSession(replica, id);
  if (forwarder?.pending) return abortForwardedTransaction(replica, forwarder, problem);
  const txnLost = work === null && problem;
  replica.sessions = replica.sessions.map((each) =>
    each.id === id ? { ...session, txn: null, work: null, txnLost } : each,
  );
  const rollback = forwarder ? rollBackAtWriter(replica, forwarder) : [];
  if (work === null) return rollback;
  return [...rollback, ...failureEffects(replica, id, problem, replyWithDisconnect)];
}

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
