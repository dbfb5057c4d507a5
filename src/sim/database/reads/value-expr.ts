import { coerceForColumn } from '../exact/store.ts';
import type { Value } from '../ids.ts';
import { simTimeToDateTime } from '../statements/date-text.ts';
import type { ValueExpr } from '../statements/statement.ts';
import type { Column, Table } from '../statements/table.ts';

/** The run-time state that a statement's values can depend on. */
export interface EvalContext {
  /** The simulated time in microseconds, for NOW(). */
  readonly atUs: number;
  /** The value of LAST_INSERT_ID(). */
  readonly lastId: number;
  /**
   * True if the statement follows the MySQL manual, false for the behavior of older engine
   * versions. See `usesMysqlSemantics`.
   */
  readonly mysqlSemantics?: boolean;
  /** True for a dump's statement, whose server has already accepted its text. */
  readonly isImport?: boolean;
}

/**
 * Evaluates an expression to an SQL literal. Returns undefined for DEFAULT or a missing expression.
 */
export function evaluateValueExpr(
  expr: ValueExpr | undefined,
  { atUs, lastId }: EvalContext,
): Value | undefined {
  if (typeof expr !== 'object' || expr === null) return expr;
  switch (expr.is) {
    case 'default':
      return undefined;
    case 'now':
      return simTimeToDateTime(atUs);
    case 'today':
      return simTimeToDateTime(atUs).slice(0, 10);
    case 'last-id':
      return lastId;
  }
}

/**
 * Evaluates an expression for a column. A missing value becomes the current time if the column has
 * DEFAULT CURRENT_TIMESTAMP.
 */
export function evaluateForColumn(
  table: Table,
  column: Column,
  expr: ValueExpr | undefined,
  context: EvalContext,
): Value | undefined {
  if (context.mysqlSemantics && (typeof expr === 'string' || typeof expr === 'number'))
    return coerceForColumn(table, column, expr);
  const value = evaluateValueExpr(expr, context);
  return value === undefined && column.stamps ? simTimeToDateTime(context.atUs) : value;
}
