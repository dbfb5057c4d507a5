import { Lazy } from '../../engine/lazy.ts';
import { ok, type Result } from '../../engine/result.ts';
import type { Key, Value } from '../ids.ts';
import type { Column } from './table.ts';

/** All that the built-in workload does without: it gives whole numbers for BIGINT and short texts for VARCHAR. */
export const lazyValueConversion = new Lazy<
  typeof import('./typed-value.ts') &
    typeof import('./coerce.ts') &
    typeof import('./legacy-type-checks.ts')
>();

/** What a row keeps for a value as SQL writes it, or why the column cannot hold it. */
export const toStoredValue = (column: Column, literal: Value, converts = true): Result<Value> =>
  isStoredAsIs(column, literal)
    ? ok(literal)
    : lazyValueConversion.module.toStoredValue(column, literal, converts);

/** What MySQL makes of a value before it looks whether the column can hold it. */
export const coerceToColumnType = (column: Column, literal: Value): Value =>
  isStoredAsIs(column, literal)
    ? literal
    : lazyValueConversion.module.coerceToColumnType(column, literal);

function isStoredAsIs({ type }: Column, literal: Value): boolean {
  if (type.kind === 'bigint') return Number.isSafeInteger(literal) && !type.unsigned;
  return type.kind === 'varchar' && typeof literal === 'string' && literal.length <= type.length;
}

/** What a column's values are compared with for a value in a WHERE, or why there is nothing to compare. */
export const toComparableValue = (column: Column, literal: Key, converts: boolean): Result<Key> =>
  isStoredAsIs(column, literal)
    ? ok(literal)
    : lazyValueConversion.module.toComparableValue(column, literal, converts);

/** What people see of what a row keeps. */
export const toDisplayValue = (type: Column['type'], value: Value): Value =>
  type.kind === 'decimal' ? lazyValueConversion.module.toDisplayValue(type, value) : value;
