import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { millis } from '../../sim/engine/time.ts';
import type { Until } from './question.ts';
import { commits } from './until.ts';

/** A row that every volume of the questions has. */
const ROW = 1_000;
const ORDERS = { database: 'shop', table: 'orders' } as const;

const typed = (endpoint: ActorId, ...statements: readonly Statement[]): Act => ({
  op: 'sql',
  session: FIRST_CONSOLE_SESSION,
  endpoint,
  statements,
  // Each of several is shown as it is written.
  text: statements.length > 1 ? '' : statements.map(printStatement).join(''),
});

/** Changes a row through one instance, and shows how it is committed. */
export function writeAt(endpoint: ActorId, { interventions }: Run): { acts: [Act]; until: Until } {
  // The same item once more would write nothing.
  const before = interventions.filter(({ act }) => act.op === 'sql').length;
  const item = before === 0 ? 'tea' : `tea ${before + 1}`;
  const act = typed(endpoint, {
    kind: 'update',
    table: ORDERS,
    set: [{ column: 'item', value: item }],
    where: [{ column: 'id', is: '=', value: ROW }],
  });
  return { acts: [act], until: commits(1, millis(20)) };
}

const inserts = (first: number, items: readonly string[]): Statement => ({
  kind: 'insert',
  table: ORDERS,
  columns: null,
  rows: items.map((item, i) => [first + i, item]),
  onDuplicate: [],
});

/** Puts new rows into the same table, one number after another. */
export const insertAt = (endpoint: ActorId, first: number, items: readonly string[]): Act =>
  typed(endpoint, inserts(first, items));

/** Puts many into it, so many at a time. */
export function fillAt(endpoint: ActorId, first: number, times: number, rows: number): Act {
  const items = Array.from({ length: rows }, () => 'tea');
  const all = Array.from({ length: times }, (_, i) => inserts(first + i * rows, items));
  return typed(endpoint, ...all);
}
