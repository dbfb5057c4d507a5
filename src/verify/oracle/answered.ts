import type { Key, Value } from '../../sim/database/ids.ts';
import type { Aggregate, Select, SelectItem } from '../../sim/database/statements/select.ts';
import type { QueryResult } from '../../sim/database/statements/statement.ts';
import type { Table } from '../../sim/database/statements/table.ts';
import { type Compare, comparing } from './comparing.ts';
import { columnIndexOf } from './holds.ts';
import { shownValue } from './typed.ts';

type Row = readonly Value[];

/** One column of the answer, made of each row or, where any of them is an aggregate, of all rows. */
interface Shown {
  readonly title: string;
  readonly sums?: true;
  readonly make: (rows: readonly Row[]) => Value;
  readonly compare: Compare;
}

/** What a SELECT says of the rows that its WHERE leaves, which come in key order. */
export function selectResult(table: Table, select: Select, rows: readonly Row[]): QueryResult {
  const { columns, offset = 0 } = select;
  const limit = columns === 'count' ? null : select.limit;
  const shown = outputsOf(columns).flatMap((output) => shownOf(table, output));
  const groups = shown.some(({ sums }) => sums)
    ? [rows]
    : inOrder(table, select, rows).map((row) => [row]);
  const made = groups.map((group) => shown.map(({ make }) => make(group)));
  const isAlike = (a: Row) => (b: Row) =>
    shown.every(({ compare }, i) => compare(a[i] ?? null, b[i] ?? null) === 0);
  const distinctRows = select.distinct
    ? made.filter((row, i) => made.findIndex(isAlike(row)) === i)
    : made;
  return {
    kind: 'rows',
    columns: shown.map(({ title }) => title),
    rows: distinctRows.filter((_, i) => i >= offset && (limit === null || i < offset + limit)),
  };
}

function outputsOf(columns: Select['columns']): readonly SelectItem[] {
  if (columns === 'all') return [{ all: true }];
  return columns === 'count' ? [{ of: 'count', column: null }] : columns;
}

function shownOf(table: Table, output: SelectItem): readonly Shown[] {
  if (typeof output === 'string') {
    const at = columnIndexOf(table, output);
    const column = table.columns[at];
    const make = ([row]: readonly Row[]) => shownValue(column?.type, row?.[at] ?? null);
    return [{ title: column?.name ?? '', make, compare: comparing(table, at) }];
  }
  if ('all' in output) return table.columns.flatMap(({ name }) => shownOf(table, name));
  if ('value' in output) {
    const title = output.as ?? String(output.value ?? 'NULL');
    return [{ title, make: () => output.value, compare: comparing(table, -1) }];
  }
  if (!('of' in output))
    return shownOf(table, output.column).map((shown) => ({ ...shown, title: output.as }));
  const of = `${output.distinct ? 'distinct ' : ''}${output.column ?? '*'}`;
  return [
    {
      title: output.as ?? `${output.of}(${of})`,
      sums: true,
      make: (rows) => total(table, output, rows),
      compare: comparing(table, -1),
    },
  ];
}

function total(table: Table, { of, column, distinct }: Aggregate, rows: readonly Row[]): Value {
  if (column === null) return rows.length;
  const at = columnIndexOf(table, column);
  const compare = comparing(table, at);
  const all = rows.map((row) => row[at] ?? null).filter((value) => value !== null);
  const values = distinct
    ? all.filter((value, i) => all.findIndex((other) => compare(value, other) === 0) === i)
    : all;
  if (of === 'count') return values.length;
  return shownValue(table.columns[at]?.type, totalOf(of, values, compare));
}

function totalOf(of: Aggregate['of'], values: readonly Key[], compare: Compare): Value {
  const [lowest = null] = values.toSorted(compare);
  if (of === 'min' || lowest === null) return lowest;
  if (of === 'max') return values.toSorted((a, b) => compare(b, a))[0] ?? null;
  if (values.some((value) => !Number.isSafeInteger(value))) return rough(of, values);
  let sum = 0n;
  for (const value of values) sum += BigInt(value);
  if (of === 'sum') return Number.isSafeInteger(Number(sum)) ? Number(sum) : `${sum}`;
  return rounded(sum, BigInt(values.length));
}

/** Numbers with fractions are added one by one. */
function rough(of: Aggregate['of'], values: readonly Key[]): number {
  let sum = 0;
  for (const value of values) sum += Number(value);
  return of === 'sum' ? sum : sum / values.length;
}

/** A quotient with four digits after the point, halves away from zero. */
function rounded(sum: bigint, count: bigint): string {
  const truncated = (sum * 10_000n) / count;
  const rest = sum * 10_000n - truncated * count;
  const away = rest < 0n ? -1n : 1n;
  const nearest = rest * away * 2n >= count ? truncated + away : truncated;
  const digits = `${nearest < 0n ? -nearest : nearest}`.padStart(5, '0');
  return `${nearest < 0n ? '-' : ''}${digits.slice(0, -4)}.${digits.slice(-4)}`;
}

function inOrder(table: Table, { order = [] }: Select, rows: readonly Row[]): readonly Row[] {
  const comparators = order.map(({ by, descending }) => {
    const at = columnIndexOf(table, by);
    const compare = comparing(table, at);
    return (a: Row, b: Row) => (descending ? -1 : 1) * compare(a[at] ?? null, b[at] ?? null);
  });
  return rows.toSorted((a, b) => comparators.reduce((result, next) => result || next(a, b), 0));
}
