import { Lazy } from '../../engine/lazy.ts';
import { ok, type Result } from '../../engine/result.ts';
import type { Value } from '../ids.ts';
import type { WhereCondition } from '../statements/select.ts';
import type { Table } from '../statements/table.ts';
import { simpleKeyRange } from './bounds.ts';
import type { RowFilter } from './row-filter.ts';
import type { WherePlan } from './where.ts';

/** Conditions that the built-in workload never has: it only says which keys it wants. */
export const lazyConditions = new Lazy<
  typeof import('./where.ts') & typeof import('./row-filter.ts')
>();

/** The keys to scan for a WHERE, and what their rows must satisfy. */
export function planRowSelection(
  table: Table,
  where: readonly WhereCondition[],
): Result<WherePlan> {
  const range = simpleKeyRange(table, where);
  return range === null ? lazyConditions.module.planWhere(table, where) : ok({ range, checks: [] });
}

/** Whether a row is one that the WHERE selects among those of its keys. */
export const isRowSelected = (values: readonly Value[], checks: readonly RowFilter[]): boolean =>
  checks.length === 0 || lazyConditions.module.matchesFilters(values, checks);
