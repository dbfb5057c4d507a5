import type { Value } from '../ids.ts';
import { converted, lazyValueConversion } from '../statements/column-value.ts';
import type { ValueExpr } from '../statements/statement.ts';
import type { Column } from '../statements/table.ts';

/** What a statement's values may depend on beside its text. */
export interface Circumstances {
  /** Simulated time, for NOW(). */
  readonly atUs: number;
  /** For LAST_INSERT_ID(). */
  readonly lastId: number;
  /** See `goesByManual`. */
  readonly byManual?: boolean;
}

/** What a statement gives, as SQL would write it; undefined for what is left to the column. */
export function resolved(
  expr: ValueExpr | undefined,
  { atUs, lastId }: Circumstances,
): Value | undefined {
  if (typeof expr !== 'object' || expr === null) return expr;
  switch (expr.is) {
    case 'default':
      return undefined;
    case 'now':
      return lazyValueConversion.module.clockText(atUs);
    case 'today':
      return lazyValueConversion.module.clockText(atUs).slice(0, 10);
    case 'last-id':
      return lastId;
  }
}

/** The same for a column: where nothing is given, some take the time. */
export function evaluateForColumn(
  column: Column,
  expr: ValueExpr | undefined,
  when: Circumstances,
): Value | undefined {
  if (when.byManual && (typeof expr === 'string' || typeof expr === 'number'))
    return converted(column, expr);
  const value = resolved(expr, when);
  return value === undefined && column.stamps
    ? lazyValueConversion.module.clockText(when.atUs)
    : value;
}
