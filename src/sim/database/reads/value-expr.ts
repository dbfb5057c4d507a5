import type { Value } from '../ids.ts';
import { coerceToColumnType, lazyValueConversion } from '../statements/column-value.ts';
import type { ValueExpr } from '../statements/statement.ts';
import type { Column } from '../statements/table.ts';

/** What a statement's values may depend on beside its text. */
export interface EvalContext {
  /** Simulated time, for NOW(). */
  readonly atUs: number;
  /** For LAST_INSERT_ID(). */
  readonly lastId: number;
  /** See `usesMysqlSemantics`. */
  readonly byManual?: boolean;
}

/** What a statement gives, as SQL would write it; undefined for what is left to the column. */
export function evaluateValueExpr(
  expr: ValueExpr | undefined,
  { atUs, lastId }: EvalContext,
): Value | undefined {
  if (typeof expr !== 'object' || expr === null) return expr;
  switch (expr.is) {
    case 'default':
      return undefined;
    case 'now':
      return lazyValueConversion.module.simTimeToDateTime(atUs);
    case 'today':
      return lazyValueConversion.module.simTimeToDateTime(atUs).slice(0, 10);
    case 'last-id':
      return lastId;
  }
}

/** The same for a column: where nothing is given, some take the time. */
export function evaluateForColumn(
  column: Column,
  expr: ValueExpr | undefined,
  context: EvalContext,
): Value | undefined {
  if (context.byManual && (typeof expr === 'string' || typeof expr === 'number'))
    return coerceToColumnType(column, expr);
  const value = evaluateValueExpr(expr, context);
  return value === undefined && column.stamps
    ? lazyValueConversion.module.simTimeToDateTime(context.atUs)
    : value;
}
