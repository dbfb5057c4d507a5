import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { millis } from '../../sim/engine/time.ts';
import { untilCommits } from './pause-conditions.ts';
import type { PauseCondition } from './question.ts';

/** A row that every volume of the questions has. */
const SAMPLE_ROW_ID = 1_000;
const ORDERS_TABLE = { database: 'shop', table: 'orders' } as const;

const consoleSqlAct = (endpoint: ActorId, ...statements: readonly Statement[]): Act => ({
  op: 'sql',
  session: FIRST_CONSOLE_SESSION,
  endpoint,
  statements,
  // Each of several is shown as it is written.
  text: statements.length > 1 ? '' : statements.map(printStatement).join(''),
});

/** Changes a row through one instance, and shows how it is committed. */
export function updateRowAction(
  endpoint: ActorId,
  { interventions }: Run,
): { acts: [Act]; until: PauseCondition } {
  // The same item once more would write nothing.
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

/** Puts new rows into the same table, one number after another. */
export const insertRowsAct = (endpoint: ActorId, firstId: number, items: readonly string[]): Act =>
  consoleSqlAct(endpoint, insertStatement(firstId, items));

/** Puts many into it, so many at a time. */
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
