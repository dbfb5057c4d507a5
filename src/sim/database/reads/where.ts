import { err, ok, type Result } from '../../engine/result.ts';
import type { Key, Value } from '../ids.ts';
import type { ColumnType } from '../statements/column-type.ts';
import { comparableIn } from '../statements/column-value.ts';
import { timeText } from '../statements/date-text.ts';
import type { Condition } from '../statements/select.ts';
import type { Table } from '../statements/table.ts';
import { typeText } from '../statements/type-text.ts';
import type { Check } from './check.ts';
import { isCollated, ranked } from './collation.ts';
import { columnIndex } from './plan.ts';
import { isBound, rangeOf } from './ranges.ts';
import type { KeyRange } from './tree.ts';

/** A WHERE against one table: the keys to scan, and what their rows must satisfy. */
export interface Selection {
  /** null: no row can satisfy it. */
  readonly range: KeyRange | null;
  readonly checks: readonly Check[];
}

/** Splits a WHERE into key ranges and checks. */
export function planWhere(table: Table, where: readonly Condition[]): Result<Selection> {
  const checks = planChecks(table, where);
  if (!checks.ok) return checks;
  return ok({
    range: rangeOf(table.key, checks.value),
    checks: checks.value.filter((check) => !isBound(table.key, check)),
  });
}

export function planChecks(
  table: Table,
  conditions: readonly Condition[],
): Result<readonly Check[]> {
  const checks: Check[] = [];
  for (const condition of conditions) {
    const check = planOne(table, condition);
    if (!check.ok) return check;
    checks.push(check.value);
  }
  return ok(checks);
}

function planOne(table: Table, condition: Condition): Result<Check> {
  if (condition.is === 'any') {
    const of: (readonly Check[])[] = [];
    for (const alternative of condition.of) {
      const checks = planChecks(table, alternative);
      if (!checks.ok) return checks;
      of.push(checks.value);
    }
    return ok({ is: 'any', of });
  }
  const at = columnIndex(table, condition.column);
  if (!at.ok) return at;
  const { is } = condition;
  const value = comparedWith(table, at.value, condition);
  if (!value.ok) return value;
  const collated = isCollated(table, at.value);
  const isPattern = is === 'like' || is === 'not-like';
  return ok({
    column: at.value,
    is,
    value: isPattern ? value.value : ranked(value.value, collated),
    collated,
  });
}

/** A time as its column keeps it, and longer where it has more to say; null where either is none. */
function momentIn(type: ColumnType, value: Key): string | null {
  if (type.kind !== 'date' && type.kind !== 'datetime' && type.kind !== 'timestamp') return null;
  const exact = timeText(String(value), 6);
  const truncated =
    type.kind === 'date' ? exact?.slice(0, 10) : timeText(String(value), type.fraction ?? 0);
  return exact && truncated && /[1-9]/.test(exact.slice(truncated.length))
    ? exact
    : (truncated ?? null);
}

function comparedWith(
  { columns, collated, exactTimes }: Table,
  at: number,
  condition: Exclude<Condition, { readonly is: 'any' }>,
): Result<Value> {
  const column = columns[at];
  if (column === undefined || !('value' in condition)) return ok(null);
  const { is, value } = condition;
  if (is !== 'like' && is !== 'not-like') {
    const moment = exactTimes ? momentIn(column.type, value) : null;
    return moment === null ? comparableIn(column, value, collated === true) : ok(moment);
  }
  if (column.type.kind !== 'decimal') return ok(value);
  return err(`Column ${column.name} is ${typeText(column.type)}: compare it with =, < or >.`);
}
