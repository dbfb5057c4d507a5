import { ok } from '../../engine/result.ts';
import { findImpliedViolation } from '../constraints/requirements.ts';
import type { Database } from '../database.ts';
import { isOddKey } from '../exact/keys.ts';
import type { Value } from '../ids.ts';
import { systemDraft } from '../pages/delta.ts';
import { CATALOG_PAGE } from '../pages/layout.ts';
import { planSetClause } from '../reads/plan-set.ts';
import type { EvalContext } from '../reads/value-expr.ts';
import type { Session } from '../session.ts';
import type { Statement } from '../statements/statement.ts';
import type { Table } from '../statements/table.ts';
import {
  enterPhase,
  miniTransactionStep,
  type StatementStep,
} from '../transactions/mini-transaction.ts';
import { failStatement } from '../transactions/outcome.ts';
import { logCounter } from './auto-increment.ts';
import { planInsert } from './plan-insert.ts';

type Insert = Extract<Statement, { readonly kind: 'insert' }>;

/** Only the gaps of a typed statement's visible key can be told from MySQL's. */
const defersIds = (
  { exact, next, columns, key }: Table,
  { mysqlSemantics, isImport }: EvalContext,
) =>
  Boolean(exact && mysqlSemantics && !isImport && next !== undefined && !columns[key]?.invisible);

/** MySQL would adjust a value under IGNORE, or use up keys for the rows before it. */
const refusingAllRows = (
  problem: string,
  { rows, onDuplicate }: Insert,
  isDeferred: boolean,
): string =>
  onDuplicate === 'ignore' || (isDeferred && rows.length > 1)
    ? `${problem} Redoscope refuses the whole statement.`
    : problem;

const hasFirstOddKey = (table: Table, rows: readonly (readonly Value[])[]): boolean =>
  table.exact === true &&
  !table.hasOddKeys &&
  rows.some((row) => isOddKey(table, row[table.key] ?? null));

/** Starts an INSERT. It first logs what its keys change in the catalog. */
export function startInsert(
  db: Database,
  session: Session,
  table: Table,
  statement: Insert,
  context: EvalContext,
): StatementStep {
  const isDeferred = defersIds(table, context);
  const fail = (problem: string) =>
    failStatement(db, session, refusingAllRows(problem, statement, isDeferred));
  const planned = planInsert(table, statement, context, isDeferred ? 0 : table.next);
  if (!planned.ok) return fail(planned.problem);
  const { onDuplicate: mode } = statement;
  const setters = typeof mode === 'string' ? ok(mode) : planSetClause(table, mode, context);
  if (!setters.ok) return failStatement(db, session, setters.problem);
  const { rows, nextAutoIncrement, firstId } = planned.value;
  // A refused statement must not use up a value.
  const refusal =
    isDeferred && rows.map((row) => findImpliedViolation(table, null, row)).find(Boolean);
  if (refusal) return fail(refusal);
  if (hasFirstOddKey(table, rows)) {
    const delta = { kind: 'mark-odd-keys', root: table.root } as const;
    return miniTransactionStep(db, db, session, [systemDraft(CATALOG_PAGE, delta)]);
  }
  const phase = {
    kind: 'insert',
    table,
    rows,
    onDuplicate: setters.value,
    next: 0,
    skipped: 0,
    updated: 0,
    ...(isDeferred ? { firstId: null, ids: { next: 0, end: 0, rowsTried: 0 } } : { firstId }),
  } as const;
  return !nextAutoIncrement || nextAutoIncrement === table.next
    ? enterPhase(db, session, phase)
    : logCounter(db, session, nextAutoIncrement, phase);
}
