/** The rows of the `information_schema` tables, with only the columns that are simulated. */

import type { Value } from '../../database/ids.ts';
import { matchesLike } from '../../database/reads/like.ts';
import { clientOfSession } from '../../database/statements/connections.ts';
import { simTimeToDateTime } from '../../database/statements/date-text.ts';
import { printIsolationLevel, printStatement } from '../../database/statements/print-statement.ts';
import {
  expressionsOf,
  readsSystemTable,
  type SystemExpr,
  type SystemQuery,
  type SystemTableName,
} from '../../database/statements/system-query.ts';
import { isSameName } from '../../database/statements/table.ts';
import type { Delivery } from '../../engine/effect.ts';
import { seconds } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';
import { historyListLength } from '../writer/min-read-point.ts';
import { type Connection, listConnections } from './connections.ts';
import type { Server } from './server.ts';
import { replicaHostStatusTable } from './status.ts';
import { findPendingStatusQuery } from './status-probe.ts';
import type { SystemTable } from './system-query.ts';

/** InnoDB displays IDs from 2^48 up for transactions that have not changed anything. */
const FIRST_READ_ONLY_TXN_ID = 0x1_0000_0000_0000;

const HISTORY_LENGTH_METRIC = 'trx_rseg_history_len';

export function readSystemTable(
  server: Server,
  name: SystemTableName,
  query: Delivery<QueryMessage>,
): SystemTable {
  const { message, atUs } = query;
  const connections = () =>
    listConnections(server).map((each) =>
      each.id === message.session ? { ...each, statement: message.statement } : each,
    );
  switch (name) {
    case 'replica_host_status':
      return replicaHostStatusTable(server, atUs, findPendingStatusQuery(server, message));
    case 'innodb_trx':
      return innodbTrx(connections());
    case 'processlist':
      return withUppercaseColumns(processlist(connections(), atUs));
    case 'innodb_metrics':
      return withUppercaseColumns(innodbMetrics(server));
  }
}

const tableOf = <T>(
  items: readonly T[],
  columns: Readonly<Record<string, (item: T) => Value>>,
): SystemTable => ({
  columns: Object.keys(columns),
  rows: items.map((item) => Object.values(columns).map((read) => read(item))),
});

const withUppercaseColumns = ({ columns, rows }: SystemTable): SystemTable => ({
  columns: columns.map((name) => name.toUpperCase()),
  rows,
});

const runningSql = ({ statement }: Connection): Value => statement && printStatement(statement);

const innodbTrx = (connections: readonly Connection[]): SystemTable =>
  tableOf(
    connections.flatMap(({ txn, ...rest }) => (txn ? [{ ...rest, txn }] : [])),
    {
      trx_id: ({ id, txn }) => txn.id ?? FIRST_READ_ONLY_TXN_ID + id,
      trx_state: ({ txn }) => txn.state,
      trx_started: ({ txn }) => simTimeToDateTime(txn.startedUs).slice(0, -'.000000'.length),
      // A transaction that recovery is rolling back has a negative session ID, and no connection.
      trx_mysql_thread_id: ({ id }) => Math.max(0, id),
      trx_query: runningSql,
      trx_rows_locked: ({ txn }) => txn.rowsLocked,
      trx_rows_modified: ({ txn }) => txn.rowsModified,
      trx_isolation_level: ({ txn }) => printIsolationLevel(txn.isolation),
      trx_is_read_only: ({ txn }) => Number(txn.isReadOnly),
    },
  );

const processlist = (connections: readonly Connection[], atUs: number): SystemTable =>
  tableOf(
    connections.filter(({ id }) => id > 0),
    {
      id: ({ id }) => id,
      // Users are not simulated, but AWS's query for long transactions selects this column.
      user: () => null,
      host: ({ id }) => clientOfSession(id),
      db: ({ database }) => database,
      command: ({ isOpen, statement }) => (isOpen ? (statement ? 'Query' : 'Sleep') : 'Killed'),
      time: ({ statementUs }) => Math.floor((atUs - statementUs) / seconds(1)),
      state: ({ statement }) => (statement ? 'executing' : ''),
      info: runningSql,
    },
  );

/** Purge runs on the writer, so a replica reports no history list length. */
const innodbMetrics = (server: Server): SystemTable =>
  tableOf([server], {
    name: () => HISTORY_LENGTH_METRIC,
    subsystem: () => 'transaction',
    count: (each) => (each.role === 'writer' ? historyListLength(each) : null),
    status: () => 'enabled',
    type: () => 'value',
  });

/**
 * Returns an error if the query asks for a metric that is not simulated, because an empty result
 * would wrongly suggest that InnoDB has no such metric.
 */
export function unsimulatedMetricError(query: SystemQuery): string | undefined {
  if (!readsSystemTable(query, 'innodb_metrics')) return undefined;
  const name = expressionsOf(query)
    .flatMap(requestedNames)
    .find((each) => !matchesLike(HISTORY_LENGTH_METRIC, each, true));
  return name && `Metric ${name} is not simulated. The only one is ${HISTORY_LENGTH_METRIC}.`;
}

/** Returns the strings that a condition matches against the column `name`. */
function requestedNames(expr: SystemExpr): readonly string[] {
  if (typeof expr !== 'object' || expr?.is !== 'call' || !['=', 'IN', 'LIKE'].includes(expr.name))
    return [];
  const usesName = expr.args.some(
    (arg) => typeof arg === 'object' && arg?.is === 'column' && isSameName(arg.name, 'name'),
  );
  return usesName ? expr.args.filter((arg) => typeof arg === 'string') : [];
}
