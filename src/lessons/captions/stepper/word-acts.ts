/** The reader's own statements. They are built as data, so the word never passes through a parser. */

import type { TableRow } from '../../../analysis/requests/row/group-rows.ts';
import { isConstant } from '../../../analysis/requests/row/locate-row.ts';
import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import type { SqlAct } from '../../../sim/aurora/intervention.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { displayKey } from '../../../sim/database/collation/sort-keys.ts';
import type { Key } from '../../../sim/database/ids.ts';
import {
  FIRST_CONSOLE_SESSION,
  isConsoleSession,
} from '../../../sim/database/statements/connections.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { toComparableValue } from '../../../sim/database/statements/typed-value.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';

/**
 * Orders on different pages, with different items. None shares a page with the workload's hot rows,
 * which every instance soon caches.
 */
export const ORDER_IDS = [2000, 2040, 2110, 2170, 1850, 1790, 1730, 1680, 1560, 1520, 1440, 1380];

export type WordRow = Required<TableRow>;

export const orderRow = (id: number): WordRow => ({
  table: { database: 'shop', table: 'orders' },
  where: [{ column: 'id', is: '=', value: id }],
  text: { column: 'item' },
});

export const statementAct = (statement: Statement, endpoint: ActorId): SqlAct => ({
  op: 'sql',
  session: FIRST_CONSOLE_SESSION,
  endpoint,
  statements: [statement],
  text: printStatement(statement),
});

export const writeRowAct = (
  { table, where, text }: WordRow,
  word: string,
  endpoint: ActorId = CLUSTER_ENDPOINT,
): SqlAct =>
  statementAct(
    { kind: 'update', table, where, set: [{ column: text.column, value: word }] },
    endpoint,
  );

export const writeWordAct = (id: number, word: string, endpoint?: ActorId): SqlAct =>
  writeRowAct(orderRow(id), word, endpoint);

/** True for the reader's own UPDATE, as opposed to a write of the workload. */
export const isReadersWrite = ({ session, statement }: WriteLifecycle): boolean =>
  isConsoleSession(session) && statement.kind === 'update';

type Update = Extract<Statement, { kind: 'update' }>;

/** Returns the act that selects a row, or the row of an UPDATE. */
export function readRowAct(
  { table, where, set }: Pick<Update, 'table' | 'where'> & Partial<Pick<Update, 'set'>>,
  endpoint: ActorId = CLUSTER_ENDPOINT,
): SqlAct {
  // The steps show a result's last column, which in the built-in tables is the item.
  const column = set?.[0]?.column ?? 'item';
  const columns = column === 'item' ? 'all' : [column];
  return statementAct({ kind: 'select', table, where, columns, limit: null }, endpoint);
}

export const readOrderAct = (id: number, endpoint?: ActorId): SqlAct =>
  readRowAct(orderRow(id), endpoint);

/** Returns the act that selects the row that a write changed, or null if its key column is unknown. */
export function readBackAct(write: WriteLifecycle, endpoint: ActorId): SqlAct | null {
  const { statement } = write;
  const { key, table } = rowChangeOf(write) ?? {};
  if (statement.kind === 'insert') {
    const { database, table } = statement.table;
    const isOrder = database === 'shop' && table === 'orders' && typeof key === 'number';
    return isOrder ? readOrderAct(key, endpoint) : null;
  }
  if (statement.kind !== 'update' && statement.kind !== 'delete') return null;
  const keyColumn = table?.columns[table.key];
  const namesKey = (literal: Key): boolean => {
    const stored = keyColumn && toComparableValue(keyColumn, literal, true);
    return key !== undefined && !!stored?.ok && stored.value === displayKey(key, [literal]);
  };
  const where = statement.where.filter(
    (each) => 'value' in each && each.is === '=' && isConstant(each.value) && namesKey(each.value),
  );
  return where.length === 1 ? readRowAct({ ...statement, where }, endpoint) : null;
}
