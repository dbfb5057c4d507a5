import { err, ok, type Result } from '../../engine/result.ts';
import { comparisonKey, SORT_KEY_PREFIX } from '../collation.ts';
import type { Key, Row, Value } from '../ids.ts';
import type { ColumnType } from '../statements/column-type.ts';
import { normalizeDateTime } from '../statements/date-text.ts';
import { printColumnType } from '../statements/print-column-type.ts';
import type { WhereCondition } from '../statements/select.ts';
import { isCollated, type Table } from '../statements/table.ts';
import { toComparableValue } from '../statements/typed-value.ts';
import { simpleKeyRange } from './bounds.ts';
import { findColumnIndex } from './catalog-lookup.ts';
import { planExpressionFilter } from './conditions/expression-filter.ts';
import { isKeyBound, scanRangeFor } from './ranges.ts';
import { matchesFilters, matchesFiltersStrictly, type RowFilter } from './row-filter.ts';
import type { KeyRange } from './tree.ts';

/** The plan for a WHERE clause: the key ranges to scan, and the filters to apply to their rows. */
export interface WherePlan {
  /** The key ranges to scan, or null if no row can match. */
  readonly range: KeyRange | null;
  readonly checks: readonly RowFilter[];
}

/** Splits a WHERE clause into primary key ranges and row filters. */
export function planWhere(table: Table, where: readonly WhereCondition[]): Result<WherePlan> {
  const checks = planFilters(table, where);
  if (!checks.ok) return checks;
  const range = scanRangeFor(table.key, checks.value);
  return ok({
    range: table.hasSortKeys ? withSortKeyBounds(range) : range,
    checks: checks.value.filter((check) => !isKeyBound(table.key, check)),
  });
}

/** Converts the bounds of each range from collation keys, as filters hold them, to sort keys. */
const withSortKeyBounds = (range: KeyRange | null): KeyRange | null =>
  range && {
    ...range,
    from: range.from === null ? null : SORT_KEY_PREFIX + range.from,
    to: range.to === null ? null : SORT_KEY_PREFIX + range.to,
    next: withSortKeyBounds(range.next),
  };

export function planFilters(
  table: Table,
  conditions: readonly WhereCondition[],
): Result<readonly RowFilter[]> {
  const checks: RowFilter[] = [];
  for (const condition of conditions) {
    const check = planFilter(table, condition);
    if (!check.ok) return check;
    checks.push(check.value);
  }
  return ok(checks);
}

function planFilter(table: Table, condition: WhereCondition): Result<RowFilter> {
  if (condition.is === 'compare') return planExpressionFilter(table, condition);
  if (condition.is === 'any') {
    const alternatives: (readonly RowFilter[])[] = [];
    for (const alternative of condition.of) {
      const checks = planFilters(table, alternative);
      if (!checks.ok) return checks;
      alternatives.push(checks.value);
    }
    return ok({ is: 'any', of: alternatives });
  }
  const at = findColumnIndex(table, condition.column);
  if (!at.ok) return at;
  const { is } = condition;
  const value = comparisonOperand(table, at.value, condition);
  if (!value.ok) return value;
  const collated = isCollated(table, at.value);
  const isPattern = is === 'like' || is === 'not-like';
  return ok({
    column: at.value,
    is,
    value: isPattern ? value.value : comparisonKey(value.value, collated),
    collated,
  });
}

/**
 * Formats a date or time literal for comparison with a column. The literal is truncated to the
 * column's precision unless that would drop nonzero digits. Returns null if the column is not a
 * date or time, or if the literal is invalid.
 */
function comparableTime(type: ColumnType, value: Key): string | null {
  if (type.kind !== 'date' && type.kind !== 'datetime' && type.kind !== 'timestamp') return null;
  const exact = normalizeDateTime(String(value), 6);
  const truncated =
    type.kind === 'date'
      ? exact?.slice(0, 10)
      : normalizeDateTime(String(value), type.fraction ?? 0);
  return exact && truncated && /[1-9]/.test(exact.slice(truncated.length))
    ? exact
    : (truncated ?? null);
}

function comparisonOperand(
  { columns, collated, exactTimes }: Table,
  at: number,
  condition: Exclude<WhereCondition, { readonly is: 'any' | 'compare' }>,
): Result<Value> {
  const column = columns[at];
  if (column === undefined || !('value' in condition)) return ok(null);
  const { is, value } = condition;
  if (is !== 'like' && is !== 'not-like') {
    const time = exactTimes ? comparableTime(column.type, value) : null;
    return time === null ? toComparableValue(column, value, collated === true) : ok(time);
  }
  if (column.type.kind !== 'decimal') return ok(value);
  return err(
    `Column ${column.name} is ${printColumnType(column.type)}: compare it with =, < or >.`,
  );
}

/** Returns the key ranges to scan and the row filters to apply for a WHERE clause. */
export function planRowSelection(
  table: Table,
  where: readonly WhereCondition[],
): Result<WherePlan> {
  const range = simpleKeyRange(table, where);
  return range === null ? planWhere(table, where) : ok({ range, checks: [] });
}

/** True if a row within the scanned key ranges passes the remaining WHERE filters. */
export const isRowSelected = (values: readonly Value[], checks: readonly RowFilter[]): boolean =>
  checks.length === 0 || matchesFilters(values, checks);

/**
 * Like `isRowSelected`, for an UPDATE or DELETE, in which a WHERE filter can also fail. A deleted
 * row is never selected.
 */
export const isRowSelectedForWrite = (
  { deleted, values }: Row,
  checks: readonly RowFilter[],
): Result<boolean> =>
  deleted || checks.length === 0 ? ok(!deleted) : matchesFiltersStrictly(values, checks);
