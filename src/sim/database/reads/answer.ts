import { err, ok, type Result } from '../../engine/result.ts';
import type { Value } from '../ids.ts';
import { type ColumnType, isNumberType } from '../statements/column-type.ts';
import type { Aggregate, AggregateName, Order, Output, Select } from '../statements/select.ts';
import type { QueryResult } from '../statements/statement.ts';
import type { Table } from '../statements/table.ts';
import { typeText } from '../statements/type-text.ts';
import { shownOf, shownTotal } from '../statements/typed-value.ts';
import { aggregated } from './aggregate.ts';
import { isCollated, ranked } from './collation.ts';
import { compared, distinctBy } from './order.ts';
import { columnIndex } from './plan.ts';

type Row = readonly Value[];

/** One column of the answer, with the table's column found. */
type Part = { readonly title: string } & (
  | { readonly column: number; readonly type: ColumnType; readonly collated: boolean }
  | { readonly value: Value }
  | {
      readonly of: AggregateName;
      readonly over: number | null;
      readonly distinct: boolean;
      readonly collated: boolean;
      readonly type?: ColumnType;
    }
);

export interface Sorting {
  readonly column: number;
  readonly descending: boolean;
  readonly collated: boolean;
}

/** What is made of the rows that a scan finds. */
export interface ResultPlan {
  readonly parts: readonly Part[];
  /** All rows make one. */
  readonly sums: boolean;
  readonly order: readonly Sorting[];
  readonly distinct: boolean;
  readonly offset: number;
  readonly limit: number | null;
}

export function planResult(table: Table, select: Select): Result<ResultPlan> {
  const { columns, limit, offset = 0, distinct = false } = select;
  const parts = columns === 'count' ? ok([COUNT]) : planParts(table, columns);
  if (!parts.ok) return parts;
  const order = planOrder(table, select.order ?? []);
  if (!order.ok) return order;
  const sums = parts.value.some((part) => 'of' in part);
  const single = parts.value.find((part) => 'column' in part);
  if (sums && single !== undefined) {
    return err(
      `Cannot select column ${single.title} together with an aggregate: select one or the other.`,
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

const COUNT: Part = {
  title: 'count(*)',
  of: 'count',
  over: null,
  distinct: false,
  collated: false,
};

function planParts(table: Table, columns: 'all' | readonly Output[]): Result<readonly Part[]> {
  const parts: Part[] = [];
  for (const output of columns === 'all' ? [{ all: true } as const] : columns) {
    const planned = planPart(table, output);
    if (!planned.ok) return planned;
    parts.push(...planned.value);
  }
  return ok(parts);
}

function planPart(table: Table, output: Output): Result<readonly Part[]> {
  if (typeof output === 'string') return planColumn(table, output, null);
  if ('all' in output)
    return ok(table.columns.flatMap((_, column) => partFor(table, column, null)));
  if ('value' in output)
    return ok([{ title: output.as ?? String(output.value ?? 'NULL'), value: output.value }]);
  return 'of' in output
    ? planAggregate(table, output)
    : planColumn(table, output.column, output.as);
}

function planColumn(table: Table, name: string, as: string | null): Result<readonly Part[]> {
  const at = columnIndex(table, name);
  if (!at.ok) return at;
  return ok(partFor(table, at.value, as));
}

function partFor(table: Table, at: number, as: string | null): readonly Part[] {
  const column = table.columns[at];
  if (column === undefined) return [];
  const { name, type } = column;
  return [{ title: as ?? name, column: at, type, collated: isCollated(table, at) }];
}

function planAggregate(table: Table, aggregate: Aggregate): Result<readonly Part[]> {
  const { of, column: name, distinct = false } = aggregate;
  const title = aggregate.as ?? `${of}(${distinct ? 'distinct ' : ''}${name ?? '*'})`;
  if (name === null) return ok([{ title, of, over: null, distinct, collated: false }]);
  const at = columnIndex(table, name);
  if (!at.ok) return at;
  const type = table.columns[at.value]?.type;
  if (type && !isNumberType(type) && (of === 'sum' || of === 'avg')) {
    return err(`${of.toUpperCase()} needs a numeric column, but ${name} is ${typeText(type)}.`);
  }
  const collated = isCollated(table, at.value);
  return ok([{ title, of, over: at.value, distinct, collated, ...(type ? { type } : {}) }]);
}

/** Rows come in key order, so that what stands after the key makes no difference, nor does the key itself. */
export function planOrder(table: Table, order: readonly Order[]): Result<readonly Sorting[]> {
  const sortings: Sorting[] = [];
  for (const { by, descending } of order) {
    const at = columnIndex(table, by);
    if (!at.ok) return at;
    sortings.push({ column: at.value, descending, collated: isCollated(table, at.value) });
  }
  const key = sortings.findIndex(({ column }) => column === table.key);
  if (key < 0) return ok(sortings);
  return ok(sortings.slice(0, sortings[key]?.descending ? key + 1 : key));
}

/** After so many rows the scan may end; null when all have to be seen. */
export const enoughRows = ({ sums, order, distinct, offset, limit }: ResultPlan): number | null =>
  sums || distinct || order.length > 0 || limit === null ? null : offset + limit;

/** The answer from the rows found, in key order. */
export function buildResult(plan: ResultPlan, found: readonly Row[]): QueryResult {
  const { parts, sums, order, distinct, offset, limit } = plan;
  const rows = sums
    ? [parts.map((part) => valueForAll(part, found))]
    : inOrder(found, order).map((row) => parts.map((part) => valueIn(part, row)));
  const uniqueRows = distinct
    ? distinctBy(rows, (row) => row.map((value, i) => ranked(value, isTextAt(parts, i))))
    : rows;
  return {
    kind: 'rows',
    columns: parts.map(({ title }) => title),
    rows: uniqueRows.slice(offset, limit === null ? undefined : offset + limit),
  };
}

export function inOrder(rows: readonly Row[], order: readonly Sorting[]): readonly Row[] {
  if (order.length === 0) return rows;
  const placed = rows.map((row) => ({
    row,
    ranks: order.map(({ column, collated }) => ranked(row[column] ?? null, collated)),
  }));
  const sorted = placed.toSorted((a, b) => {
    for (const [i, { descending }] of order.entries()) {
      const comparison = compared(a.ranks[i] ?? null, b.ranks[i] ?? null);
      if (comparison !== 0) return descending ? -comparison : comparison;
    }
    return 0;
  });
  return sorted.map(({ row }) => row);
}

const isTextAt = (parts: readonly Part[], at: number): boolean => {
  const part = parts[at];
  return part !== undefined && 'collated' in part && part.collated;
};

function valueIn(part: Part, row: Row): Value {
  if ('column' in part) return shownOf(part.type, row[part.column] ?? null);
  return 'value' in part ? part.value : null;
}

function valueForAll(part: Part, rows: readonly Row[]): Value {
  if (!('of' in part)) return 'value' in part ? part.value : null;
  const { of, over, distinct, collated, type } = part;
  if (over === null) return rows.length;
  const values = rows.map((row) => row[over] ?? null);
  const total = aggregated(of, values, distinct, collated);
  return type === undefined || of === 'count' ? total : shownTotal(type, total);
}
