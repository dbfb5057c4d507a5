import { planResult } from '../../../sim/database/reads/result-plan.ts';
import type { Select, WhereCondition } from '../../../sim/database/statements/select.ts';
import { isSameName, type Table } from '../../../sim/database/statements/table.ts';

/** A use of the primary key's order by which MySQL avoids a scan that Redoscope performs. */
export type MysqlShortcut = 'min-max' | 'backward-scan';

export function findMysqlShortcut(table: Table, select: Select): MysqlShortcut | null {
  const plan = planResult(table, select);
  // A locking read already follows MySQL's plan, because that decides which rows it locks.
  if (!plan.ok || select.lock) return null;
  const { sums, parts, order, limit } = plan.value;
  if (!sums) return limit && order[0]?.column === table.key ? 'backward-scan' : null;
  const boundsKey = (each: WhereCondition): boolean =>
    'column' in each &&
    /^[<>]/.test(each.is) &&
    isSameName(each.column, table.columns[table.key]?.name ?? '');
  const needsOnlyEnds = parts.every(
    (part) => !('of' in part) || (['min', 'max'].includes(part.of) && part.over === table.key),
  );
  return needsOnlyEnds && select.where.every(boundsKey) ? 'min-max' : null;
}
