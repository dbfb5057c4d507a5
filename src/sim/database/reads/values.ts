import type { QueryResult, Values } from '../statements/statement.ts';
import { type Circumstances, resolved } from './given.ts';

/** SELECT without a table, with what depends on the moment as it is now. */
export const settled = (
  { columns }: Values,
  database: string | null,
  when: Circumstances,
): Values => ({
  kind: 'values',
  columns: columns.map(({ value, as }) => {
    if (typeof value !== 'object' || value === null) return { value, as };
    return { value: value.is === 'database' ? database : (resolved(value, when) ?? null), as };
  }),
});

/** What it answers, once it is settled. */
export const valuesOf = ({ columns }: Values): QueryResult => ({
  kind: 'rows',
  columns: columns.map(({ as }) => as),
  rows: [columns.map(({ value }) => (typeof value === 'object' ? null : value))],
});
