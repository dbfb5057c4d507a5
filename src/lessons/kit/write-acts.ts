import type { Act } from '../../sim/aurora/intervention.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

export const ORDERS_TABLE = { database: 'shop', table: 'orders' } as const;

const consoleSqlAct = (endpoint: ActorId, ...statements: readonly Statement[]): Act => ({
  op: 'sql',
  session: FIRST_CONSOLE_SESSION,
  endpoint,
  statements,
  // An act with several statements gets empty text, which keeps it out of the console history.
  text: statements.length > 1 ? '' : statements.map(printStatement).join(''),
});

const insertStatement = (firstId: number, items: readonly string[]): Statement => ({
  kind: 'insert',
  table: ORDERS_TABLE,
  columns: null,
  rows: items.map((item, i) => [firstId + i, item]),
  onDuplicate: [],
});

/**
 * Returns an act that inserts one `orders` row per item, with consecutive ids starting at
 * `firstId`.
 */
export const consoleInsertOrdersAct = (
  endpoint: ActorId,
  firstId: number,
  items: readonly string[],
): Act => consoleSqlAct(endpoint, insertStatement(firstId, items));

/** Returns an act that runs `statementCount` INSERT statements of `rowsPerStatement` rows each. */
export function bulkInsertAct(
  endpoint: ActorId,
  firstId: number,
  statementCount: number,
  rowsPerStatement: number,
): Act {
  const items = Array.from({ length: rowsPerStatement }, () => 'tea');
  const statements = Array.from({ length: statementCount }, (_, i) =>
    insertStatement(firstId + i * rowsPerStatement, items),
  );
  return consoleSqlAct(endpoint, ...statements);
}
