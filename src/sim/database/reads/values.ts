import type { QueryResult, SelectValues } from '../statements/statement.ts';
import { type EvalContext, evaluateValueExpr } from './value-expr.ts';

/**
 * Replaces the function calls in a SELECT without a table, such as NOW() and DATABASE(), with their
 * current values.
 */
export const evaluateSelectValues = (
  { columns }: SelectValues,
  database: string | null,
  context: EvalContext,
): SelectValues => ({
  kind: 'values',
  columns: columns.map(({ value, as }) => {
    if (typeof value !== 'object' || value === null) return { value, as };
    return {
      value: value.is === 'database' ? database : (evaluateValueExpr(value, context) ?? null),
      as,
    };
  }),
});

/**
 * Builds the result of a SELECT without a table. The statement must have gone through
 * `evaluateSelectValues`.
 */
export const selectValuesResult = ({ columns }: SelectValues): QueryResult => ({
  kind: 'rows',
  columns: columns.map(({ as }) => as),
  rows: [columns.map(({ value }) => (typeof value === 'object' ? null : value))],
});
