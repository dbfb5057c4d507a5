import { err, ok, type Result } from '../../engine/result.ts';
import { requireKnownDistinct, requireKnownOrder } from '../collation/doubts.ts';
import { type Collation, comparisonKey } from '../collation/sort-keys.ts';
import { hasKeyOrder } from '../exact/keys.ts';
import { OPAQUE, rejectStandIns } from '../exact/stand-ins.ts';
import type { Value } from '../ids.ts';
import { type ColumnType, isNumberType } from '../statements/column-type.ts';
import { printColumnType } from '../statements/print-column-type.ts';
import type {
  Aggregate,
  AggregateName,
  OrderByItem,
  Select,
  SelectItem,
} from '../statements/select.ts';
import type { QueryResult } from '../statements/statement.ts';
import { ALL_STAND_INS, collationOf, type Table } from '../statements/table.ts';
import { aggregateToDisplayValue, toDisplayValue } from '../statements/typed-value.ts';
import { computeAggregate } from './aggregate.ts';
import { findColumnIndex } from './catalog-lookup.ts';
import { compareValues, distinctBy } from './order.ts';

type Row = readonly Value[];

/**
 * One column of a query result: a table column (resolved to its index), a constant or an aggregate.
 */
type ResultColumn = { readonly title: string } & (
  | { readonly column: number; readonly type: ColumnType; readonly collation: Collation }
  | { readonly value: Value }
  | {
      readonly of: AggregateName;
      readonly over: number | null;
      readonly distinct: boolean;
      readonly collation: Collation;
      readonly type?: ColumnType;
      readonly isDouble?: boolean;
    }
);

export interface SortKey {
  readonly column: number;
  readonly descending: boolean;
  readonly collation: Collation;
  /** An ENUM sorts by the position of its value in this list. */
  readonly members?: readonly Value[];
}

/** Describes how the scanned rows are turned into a query result. */
export interface ResultPlan {
  readonly parts: readonly ResultColumn[];
  /** True for an aggregate query, which returns a single row. */
  readonly sums: boolean;
  readonly order: readonly SortKey[];
  readonly distinct: boolean;
  readonly offset: number;
  readonly limit: number | null;
}

export function planResult(table: Table, select: Select): Result<ResultPlan> {
  const { columns, limit, offset = 0, distinct = false } = select;
  const parts = columns === 'count' ? ok([COUNT_STAR]) : planOutputs(table, columns);
  if (!parts.ok) return parts;
  const order = planOrderBy(table, select.order ?? []);
  if (!order.ok) return order;
  for (const part of distinct ? parts.value : [])
    if ('column' in part) rejectStandIns(table, table.columns[part.column], OPAQUE, 'DISTINCT on');
  const sums = parts.value.some((part) => 'of' in part);
  const plainColumn = parts.value.find((part) => 'column' in part);
  if (sums && plainColumn !== undefined) {
    return err(
      `Cannot select column ${plainColumn.title} together with an aggregate in Redoscope: select one or the other.`,
    );
  }
  return ok({
    parts: parts.value,
    sums,
    order: order.value,
    distinct,
    offset,
    limit: columns === 'count' ? null : limit,
  });
}

const COUNT_STAR: ResultColumn = {
  title: 'count(*)',
  of: 'count',
  over: null,
  distinct: false,
  collation: false,
};

function planOutputs(
  table: Table,
  columns: 'all' | readonly SelectItem[],
): Result<readonly ResultColumn[]> {
  const parts: ResultColumn[] = [];
  for (const output of columns === 'all' ? [{ all: true } as const] : columns) {
    const planned = planOutput(table, output);
    if (!planned.ok) return planned;
    parts.push(...planned.value);
  }
  return ok(parts);
}

function planOutput(table: Table, output: SelectItem): Result<readonly ResultColumn[]> {
  if (typeof output === 'string') return planColumn(table, output, null);
  if ('all' in output)
    return ok(
      table.columns.flatMap(({ invisible }, at) =>
        invisible ? [] : resultColumnFor(table, at, null),
      ),
    );
  if ('value' in output)
    return ok([{ title: output.as ?? String(output.value ?? 'NULL'), value: output.value }]);
  return 'of' in output
    ? planAggregate(table, output)
    : planColumn(table, output.column, output.as);
}

function planColumn(
  table: Table,
  name: string,
  as: string | null,
): Result<readonly ResultColumn[]> {
  const at = findColumnIndex(table, name);
  if (!at.ok) return at;
  rejectStandIns(table, table.columns[at.value], ['generated'], 'Selecting');
  return ok(resultColumnFor(table, at.value, as));
}

function resultColumnFor(table: Table, at: number, as: string | null): readonly ResultColumn[] {
  const column = table.columns[at];
  if (column === undefined) return [];
  const { name, type } = column;
  return [{ title: as ?? name, column: at, type, collation: collationOf(table, at) }];
}

function planAggregate(table: Table, aggregate: Aggregate): Result<readonly ResultColumn[]> {
  const { of, column: name, distinct = false } = aggregate;
  const title = aggregate.as ?? `${of}(${distinct ? 'distinct ' : ''}${name ?? '*'})`;
  if (name === null) return ok([{ title, of, over: null, distinct, collation: false }]);
  const at = findColumnIndex(table, name);
  if (!at.ok) return at;
  const type = table.columns[at.value]?.type;
  if (type && !isNumberType(type) && (of === 'sum' || of === 'avg')) {
    return err(
      `${of.toUpperCase()} needs a numeric column in Redoscope, but ${name} is ${printColumnType(type)}: load its values into one, with NULL for any text.`,
    );
  }
  const collation = collationOf(table, at.value);
  const standIns = {
    count: distinct ? OPAQUE : ['generated' as const],
    min: [...OPAQUE, 'bit' as const],
    max: [...OPAQUE, 'bit' as const],
    sum: OPAQUE,
    avg: ALL_STAND_INS,
  }[of];
  rejectStandIns(table, table.columns[at.value], standIns, `${of.toUpperCase()} of`);
  const isDouble = table.exact === true && type?.kind === 'double';
  return ok([
    { title, of, over: at.value, distinct, collation, isDouble, ...(type ? { type } : {}) },
  ]);
}

/**
 * Resolves an ORDER BY clause. The primary key is unique, so sort keys after it are dropped. An
 * ascending primary key is dropped too, because the scan already returns rows in that order.
 */
export function planOrderBy(
  table: Table,
  order: readonly OrderByItem[],
): Result<readonly SortKey[]> {
  const sortKeys: SortKey[] = [];
  for (const { by, descending } of order) {
    const at = findColumnIndex(table, by);
    if (!at.ok) return at;
    rejectStandIns(table, table.columns[at.value], [...OPAQUE, 'set'], 'Sorting by');
    const type = table.columns[at.value]?.type;
    const members = type && 'members' in type && { members: type.members };
    sortKeys.push({
      column: at.value,
      descending,
      collation: collationOf(table, at.value),
      ...members,
    });
  }
  const key = sortKeys.findIndex(({ column }) => column === table.key);
  if (key < 0) return ok(sortKeys);
  return ok(sortKeys.slice(0, sortKeys[key]?.descending || !hasKeyOrder(table) ? key + 1 : key));
}

/** Returns the number of rows after which the scan can stop, or null if it must read all rows. */
export const scanRowLimit = ({
  sums,
  order,
  distinct,
  offset,
  limit,
}: ResultPlan): number | null =>
  sums || distinct || order.length > 0 || limit === null ? null : offset + limit;

/** Builds the query result from the scanned rows, which must be in primary key order. */
export function buildResult(plan: ResultPlan, found: readonly Row[]): QueryResult {
  const { parts, sums, order, distinct, offset, limit } = plan;
  const sorted = sums ? [] : sortRows(found, order);
  const uniqueRows = sums
    ? [parts.map((part) => aggregateValue(part, found))]
    : (distinct ? distinctRows(sorted, parts) : sorted).map((row) =>
        parts.map((part) => rowValue(part, row)),
      );
  return {
    kind: 'rows',
    columns: parts.map(({ title }) => title),
    rows: uniqueRows.slice(offset, limit === null ? undefined : offset + limit),
  };
}

export function sortRows(rows: readonly Row[], order: readonly SortKey[]): readonly Row[] {
  if (order.length === 0) return rows;
  const keyedRows = rows.map((row) => ({
    row,
    sortValues: order.map(
      ({ column, collation, members }) =>
        members?.indexOf(row[column] ?? null) ?? comparisonKey(row[column] ?? null, collation),
    ),
  }));
  const sorted = keyedRows.toSorted((a, b) => {
    for (const [i, { descending }] of order.entries()) {
      const comparison = compareValues(a.sortValues[i] ?? null, b.sortValues[i] ?? null);
      if (comparison !== 0) return descending ? -comparison : comparison;
    }
    return 0;
  });
  // If each row certainly precedes the next, the whole order is certain.
  for (const [at, { row, sortValues }] of sorted.slice(1).entries()) {
    const before = sorted[at];
    const key = order.find((_, i) => sortValues[i] !== before?.sortValues[i]);
    if (key && !key.members)
      requireKnownOrder(before?.row[key.column] ?? null, row[key.column] ?? null, key.collation);
  }
  return sorted.map(({ row }) => row);
}

function distinctRows(rows: readonly Row[], parts: readonly ResultColumn[]): readonly Row[] {
  const columns = parts.filter((part) => 'column' in part);
  for (const { column, collation } of columns)
    requireKnownDistinct(
      rows.map((row) => row[column] ?? null),
      collation,
    );
  return distinctBy(rows, (row) =>
    columns.map(({ column, collation }) => comparisonKey(row[column] ?? null, collation)),
  );
}

function rowValue(part: ResultColumn, row: Row): Value {
  if ('column' in part) return toDisplayValue(part.type, row[part.column] ?? null);
  return 'value' in part ? part.value : null;
}

function aggregateValue(part: ResultColumn, rows: readonly Row[]): Value {
  if (!('of' in part)) return 'value' in part ? part.value : null;
  const { of, over, distinct, collation, type, isDouble } = part;
  if (over === null) return rows.length;
  const values = rows.map((row) => row[over] ?? null);
  const total = computeAggregate(of, values, distinct, collation, isDouble);
  return type === undefined || of === 'count' ? total : aggregateToDisplayValue(type, of, total);
}
