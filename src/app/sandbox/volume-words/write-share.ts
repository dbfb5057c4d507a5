/** Computes how much of the steady load goes to some rows. Its test compares it with the generator. */
import { sum } from 'd3-array';
import type { TableRow } from '../../../analysis/requests/row/group-rows.ts';
import { DEFAULT_KEYS } from '../../../sim/database/volume.ts';
import { HOT_KEY_COUNT, type WorkloadOptions } from '../../../sim/database/workload.ts';

const ORDERS = { database: 'shop', table: 'orders', rows: DEFAULT_KEYS.count };

/** Returns the probability that one of the workload's writes goes to one of `rows`. */
export function writeShare(workload: WorkloadOptions, rows: readonly TableRow[]): number {
  const tables = workload.tables?.length ? workload.tables : [ORDERS];
  const [total, skew] = [sum(tables, (each) => each.rows), workload.skewPermille / 1_000];
  const hotStride = Math.floor(total / HOT_KEY_COUNT);
  return sum(rows, ({ table, where: [{ value: id }] }) => {
    const isIn = (each: TableRow['table']) =>
      each.database === table.database && each.table === table.table;
    const [k, key] = [
      tables.findIndex(isIn),
      (Number(id) - DEFAULT_KEYS.first) / DEFAULT_KEYS.step,
    ];
    const isUsed = Number.isInteger(key) && key >= 0 && key < (tables[k]?.rows ?? 0);
    const even = (Number(isUsed) * (1 - skew)) / total;
    if (workload.hotRowId !== undefined)
      return even + (id === workload.hotRowId && isIn(ORDERS) ? skew : 0);
    const rank = (sum(tables.slice(0, k), (each) => each.rows) + key) / hotStride;
    const isHot = isUsed && Number.isInteger(rank) && rank < HOT_KEY_COUNT;
    return even + (isHot ? skew / HOT_KEY_COUNT : 0);
  });
}
