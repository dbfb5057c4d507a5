import { Lazy } from '../../engine/lazy.ts';
import { ok, type Result } from '../../engine/result.ts';
import type { Key, Value } from '../ids.ts';
import type { Column } from './table.ts';

/**
 * Value conversions are loaded lazily, because the built-in workload only uses integers for BIGINT
 * and short strings for VARCHAR.
 */
export const lazyValueConversion = new Lazy<
  typeof import('./typed-value.ts') &
    typeof import('./coerce.ts') &
    typeof import('./legacy-type-checks.ts')
>();

/**
 * Converts an SQL literal to its stored form, or returns an error if it does not fit the column.
 */
export const toStoredValue = (column: Column, literal: Value, converts = true): Result<Value> =>
  isStoredAsIs(column, literal)
    ? ok(literal)
    : lazyValueConversion.module.toStoredValue(column, literal, converts);

/**
 * Applies MySQL's implicit conversions, such as rounding. The caller then checks that the converted
 * value fits the column.
 */
export const coerceToColumnType = (column: Column, literal: Value): Value =>
  isStoredAsIs(column, literal)
    ? literal
    : lazyValueConversion.module.coerceToColumnType(column, literal);

function isStoredAsIs({ type }: Column, literal: Value): boolean {
  if (type.kind === 'bigint') return Number.isSafeInteger(literal) && !type.unsigned;
  return type.kind === 'varchar' && typeof literal === 'string' && literal.length <= type.length;
}

/**
 * Converts a WHERE literal to a form comparable with the column's stored values, or returns an
 * error if the types are incompatible.
 */
export const toComparableValue = (column: Column, literal: Key, converts: boolean): Result<Key> =>
  isStoredAsIs(column, literal)
    ? ok(literal)
    : lazyValueConversion.module.toComparableValue(column, literal, converts);

/** Converts a stored value to its display form. Only DECIMAL values differ. */
export const toDisplayValue = (type: Column['type'], value: Value): Value =>
  type.kind === 'decimal' ? lazyValueConversion.module.toDisplayValue(type, value) : value;
