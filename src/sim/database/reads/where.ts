import { err, ok, type Result } from '../../engine/result.ts';
import { comparisonKey, sortKeyPrefix } from '../collation/sort-keys.ts';
import { isNumberLiteral, requireExactComparison, requireExactLike } from '../exact/expressions.ts';
import { canSeekKey } from '../exact/keys.ts';
import { rejectStandIns } from '../exact/stand-ins.ts';
import { toStoredFloat } from '../floats.ts';
import type { Key, Row, Value } from '../ids.ts';
import { type ColumnType, isTextType } from '../statements/column-type.ts';
import { normalizeDateTime } from '../statements/date-text.ts';
import { printColumnType } from '../statements/print-column-type.ts';
import type { ColumnComparison, WhereCondition } from '../statements/select.ts';
import { type Column, collationOf, type Table } from '../statements/table.ts';
import { toComparableValue, toDisplayValue } from '../statements/typed-value.ts';
import { simpleKeyRange } from './bounds.ts';
import { findColumnIndex } from './catalog-lookup.ts';
import { planExpressionFilter } from './conditions/expression-filter.ts';
import { isKeyBound, scanRangeFor } from './ranges.ts';
import {
  type ColumnFilter,
  matchesFilters,
  matchesFiltersStrictly,
  type RowFilter,
} from './row-filter.ts';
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
    range: table.hasSortKeys ? withPrefix(range, sortKeyPrefix(table.hasSortKeys)) : range,
    checks: checks.value.filter((check) => !isKeyBound(table.key, check)),
  });
}

/** Converts the bounds of each range from collation keys, as filters hold them, to sort keys. */
const withPrefix = (range: KeyRange | null, prefix: string): KeyRange | null =>
  range && {
    ...range,
    from: range.from === null ? null : prefix + range.from,
    to: range.to === null ? null : prefix + range.to,
    next: withPrefix(range.next, prefix),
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
  return planColumnFilter(table, condition);
}

function planColumnFilter(
  table: Table,
  condition: Extract<WhereCondition, { readonly column: string }>,
): Result<RowFilter> {
  const at = findColumnIndex(table, condition.column);
  if (!at.ok) return at;
  const column = table.columns[at.value];
  const filter = { column: at.value, is: condition.is, collation: collationOf(table, at.value) };
  if (column === undefined || !('value' in condition)) {
    rejectStandIns(table, column, ['generated'], 'Testing');
    return ok({ ...filter, value: null });
  }
  if (isComparison(condition)) return planComparison(table, column, filter, condition);
  if (table.exact) requireExactLike(table, column, condition.value);
  return column.type.kind === 'decimal'
    ? err(`Column ${column.name} is ${printColumnType(column.type)}: compare it with =, < or >.`)
    : ok({ ...filter, value: condition.value });
}

const isComparison = (condition: WhereCondition): condition is ColumnComparison =>
  !condition.is.endsWith('like');

function planComparison(
  table: Table,
  column: Column,
  filter: Pick<ColumnFilter, 'column' | 'is' | 'collation'>,
  condition: ColumnComparison,
): Result<RowFilter> {
  const { type } = column;
  const literal = condition.value;
  if (table.exact) requireExactComparison(table, column, condition);
  if (table.exact && isTextType(type) && isNumberLiteral(condition))
    return ok({ ...filter, value: Number(literal), isNumeric: true, needsScan: true });
  const time = table.exactTimes ? comparableTime(type, literal) : null;
  const value =
    time === null ? toComparableValue(column, literal, table.collated === true) : ok(time);
  if (!value.ok) return value;
  if (typeof value.value === 'number')
    return ok({ ...filter, value: withinTolerance(type, value.value) });
  const text = value.value;
  const needsScan = filter.column === table.key && !canSeekKey(table, text, filter.is !== '=');
  return ok({
    ...filter,
    value: comparisonKey(text, filter.collation),
    text,
    ...(needsScan && { needsScan }),
  });
}

/** A FLOAT(m,d) or DOUBLE(m,d) equals the number that it is shown as. */
function withinTolerance(type: ColumnType, value: number): number {
  if (type.kind !== 'double' || type.scale === undefined) return value;
  const stored = toStoredFloat(type, value);
  return Number(toDisplayValue(type, stored)) === value ? stored : value;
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
