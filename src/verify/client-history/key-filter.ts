import type { Key } from '../../sim/database/ids.ts';
import type { WhereCondition } from '../../sim/database/statements/select.ts';
import { satisfiesOperator } from '../oracle/conditions.ts';
import { hasKey, type KeySet, type TableModel } from './table-model.ts';

/**
 * The primary keys that a WHERE clause can match. `isExact` is true if the clause is known to match
 * every existing row in `keys`.
 */
export interface KeyFilter {
  readonly keys: KeySet;
  readonly isExact: boolean;
}

export const ALL_KEYS: KeySet = () => true;
const UNMODELED_FILTER: KeyFilter = { keys: ALL_KEYS, isExact: false };

/**
 * Returns the keys that a WHERE clause can match. Only comparisons on the primary key are
 * evaluated. Any other condition is treated as possibly true for every row.
 */
export function keyFilterForWhere(table: TableModel, where: readonly WhereCondition[]): KeyFilter {
  const filters = where.map((condition) => keyFilterForCondition(table, condition));
  const passes = (key: Key): boolean => filters.every(({ keys }) => hasKey(keys, key));
  const listed = filters.map(({ keys }) => keys).find((keys) => typeof keys !== 'function');
  return { keys: listed?.filter(passes) ?? passes, isExact: filters.every(isExact) };
}

const isExact = (filter: KeyFilter): boolean => filter.isExact;

function keyFilterForCondition(table: TableModel, condition: WhereCondition): KeyFilter {
  if (condition.is === 'any')
    return unionFilters(condition.of.map((all) => keyFilterForWhere(table, all)));
  if (condition.is === 'compare') return UNMODELED_FILTER;
  const { is, column } = condition;
  if (
    !('value' in condition) ||
    'isNumber' in condition ||
    table.columnIndex(column) !== table.keyColumn
  )
    return UNMODELED_FILTER;
  const bound = table.keyOf(condition.value);
  if (bound === undefined) return UNMODELED_FILTER;
  if (is === '=') return { keys: [bound], isExact: true };
  if (is === 'like' || is === 'not-like') return UNMODELED_FILTER;
  const order = (a: Key, b: Key): number => Number(a > b) - Number(a < b);
  const keys = (key: Key) =>
    satisfiesOperator(order(table.comparable(key), table.comparable(bound)), is);
  return { keys, isExact: true };
}

function unionFilters(filters: readonly KeyFilter[]): KeyFilter {
  const sets = filters.map(({ keys }) => keys);
  const keys: KeySet = sets.every((set) => typeof set !== 'function')
    ? [...new Set(sets.flat())]
    : (key) => sets.some((set) => hasKey(set, key));
  return { keys, isExact: filters.every(isExact) };
}
