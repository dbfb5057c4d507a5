import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { millis } from '../../sim/engine/time.ts';
import { untilCommits } from './pause-conditions.ts';
import type { PauseCondition } from './question.ts';

/** The primary key of a row that exists in the questions' sample `orders` table. */
const SAMPLE_ROW_ID = 1_000;
export const ORDERS_TABLE = { database: 'shop', table: 'orders' } as const;

const consoleSqlAct = (endpoint: ActorId, ...statements: readonly Statement[]): Act => ({
  op: 'sql',
  session: FIRST_CONSOLE_SESSION,
  endpoint,
  statements,
  // An act with several statements gets empty text, which keeps it out of the console history.
  text: statements.length > 1 ? '' : statements.map(printStatement).join(''),
});

/**
 * Returns an action that updates the sample row on `endpoint` and plays until the update commits.
 */
export function updateRowAction(
  endpoint: ActorId,
  { interventions }: Run,
): { acts: [Act]; until: PauseCondition } {
  // Use a different value each time, because an update that changes nothing writes no redo records.
  const priorStatements = interventions.filter(({ act }) => act.op === 'sql').length;
  const item = priorStatements === 0 ? 'tea' : `tea ${priorStatements + 1}`;
  const act = consoleSqlAct(endpoint, {
    kind: 'update',
    table: ORDERS_TABLE,
    set: [{ column: 'item', value: item }],
    where: [{ column: 'id', is: '=', value: SAMPLE_ROW_ID }],
  });
  return { acts: [act], until: untilCommits(1, millis(20)) };
}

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
