import type { QueryResult, SelectValues } from '../statements/statement.ts';
import { type EvalContext, evaluateValueExpr } from './value-expr.ts';

/** SELECT without a table, with what depends on the moment as it is now. */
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

/** What it answers, once it is settled. */
export const selectValuesResult = ({ columns }: SelectValues): QueryResult => ({
  kind: 'rows',
  columns: columns.map(({ as }) => as),
  rows: [columns.map(({ value }) => (typeof value === 'object' ? null : value))],
});
