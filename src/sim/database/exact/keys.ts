/**
 * A B+tree orders a text primary key by our sort keys. Where those may differ from MySQL's, a
 * statement scans the table instead, and so compares each key and can refuse.
 */

import { DIGITS_COLLATION, isPlainKey } from '../collation/doubts.ts';
import { familyOf } from '../collation/families.ts';
import type { Value } from '../ids.ts';
import { collationOf, type Table } from '../statements/table.ts';

/** True if the tree's order is that of ORDER BY on the primary key. */
export function hasKeyOrder(table: Table): boolean {
  const collation = collationOf(table, table.key);
  return typeof collation !== 'string' || (!table.hasOddKeys && 'order' in familyOf(collation));
}

export function isOddKey(table: Table, key: Value): boolean {
  const collation = collationOf(table, table.key);
  return (
    typeof collation === 'string' &&
    collation !== DIGITS_COLLATION &&
    !isPlainKey(String(key), collation)
  );
}

/** True if descending the tree finds every row with this key or, for a range, beyond it. */
export const canSeekKey = (table: Table, key: Value, isRange: boolean): boolean =>
  !table.hasOddKeys &&
  !isOddKey(table, key) &&
  (isRange ? hasKeyOrder(table) : collationOf(table, table.key) !== DIGITS_COLLATION);
