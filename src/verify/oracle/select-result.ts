import type { Key, Value } from '../../sim/database/ids.ts';
import type { Aggregate, Select, SelectItem } from '../../sim/database/statements/select.ts';
import type { QueryResult } from '../../sim/database/statements/statement.ts';
import type { Table } from '../../sim/database/statements/table.ts';
import { columnComparator, type ValueComparator } from './collation.ts';
import { columnIndexOf } from './conditions.ts';
import { toDisplayValue } from './value-conversion.ts';

type Row = readonly Value[];

/**
 * One column of a result. `evaluate` receives a single row, or all rows if any result column is an
 * aggregate.
 */
interface ResultColumn {
  readonly title: string;
  readonly isAggregate?: true;
  readonly evaluate: (rows: readonly Row[]) => Value;
  /** Set for a table's column. DISTINCT compares the stored values, not the shown ones. */
  readonly isSame?: (a: Row, b: Row) => boolean;
}

/**
 * Builds the result of a SELECT from the rows that match its WHERE clause, which must be in key
 * order.
 */
export function buildSelectResult(table: Table, select: Select, rows: readonly Row[]): QueryResult {
  const { columns, offset = 0 } = select;
  const limit = columns === 'count' ? null : select.limit;
  const resultColumns = outputsOf(columns).flatMap((output) => resultColumnsFor(table, output));
  const groups = resultColumns.some(({ isAggregate }) => isAggregate)
    ? [rows]
    : sortRows(table, select, rows).map((row) => [row]);
  const isSameRow =
    ([a = []]: readonly Row[]) =>
    ([b = []]: readonly Row[]) =>
      resultColumns.every(({ isSame }) => isSame?.(a, b) ?? true);
  const distinctRows = groups
    .filter((group, i) => !select.distinct || groups.findIndex(isSameRow(group)) === i)
    .map((group) => resultColumns.map(({ evaluate }) => evaluate(group)));
  return {
    kind: 'rows',
    columns: resultColumns.map(({ title }) => title),
    rows: distinctRows.filter((_, i) => i >= offset && (limit === null || i < offset + limit)),
  };
}

function outputsOf(columns: Select['columns']): readonly SelectItem[] {
  if (columns === 'all') return [{ all: true }];
  return columns === 'count' ? [{ of: 'count', column: null }] : columns;
}

function resultColumnsFor(table: Table, output: SelectItem): readonly ResultColumn[] {
  if (typeof output === 'string') {
    const index = columnIndexOf(table, output);
    const column = table.columns[index];
    const evaluate = ([row]: readonly Row[]) => toDisplayValue(column?.type, row?.[index] ?? null);
    const compare = columnComparator(table, index);
    const isSame = (a: Row, b: Row) => compare(a[index] ?? null, b[index] ?? null) === 0;
    return [{ title: column?.name ?? '', evaluate, isSame }];
  }
  if ('all' in output)
    return table.columns.flatMap(({ name, invisible }) =>
      invisible ? [] : resultColumnsFor(table, name),
    );
  if ('value' in output) {
    const title = output.as ?? String(output.value ?? 'NULL');
    return [{ title, evaluate: () => output.value }];
  }
  if (!('of' in output))
    return resultColumnsFor(table, output.column).map((resultColumn) => ({
      ...resultColumn,
      title: output.as,
    }));
  const argument = `${output.distinct ? 'distinct ' : ''}${output.column ?? '*'}`;
  return [
    {
      title: output.as ?? `${output.of}(${argument})`,
      isAggregate: true,
      evaluate: (rows) => evaluateAggregate(table, output, rows),
    },
  ];
}

function evaluateAggregate(
  table: Table,
  { of, column, distinct }: Aggregate,
  rows: readonly Row[],
): Value {
  if (column === null) return rows.length;
  const index = columnIndexOf(table, column);
  const compare = columnComparator(table, index);
  const all = rows.map((row) => row[index] ?? null).filter((value) => value !== null);
  const values = distinct
    ? all.filter((value, i) => all.findIndex((other) => compare(value, other) === 0) === i)
    : all;
  if (of === 'count') return values.length;
  const type = table.columns[index]?.type;
  if (type?.kind !== 'double' || !table.exact || values.length === 0 || /min|max/.test(of))
    return toDisplayValue(
      type && 'zerofill' in type ? undefined : type,
      aggregateValues(of, values, compare),
    );
  const scale = type.scale === undefined ? {} : { scale: type.scale + (of === 'avg' ? 4 : 0) };
  return toDisplayValue({ kind: 'double', ...scale }, aggregateFloats(of, values));
}

function aggregateValues(
  fn: Aggregate['of'],
  values: readonly Key[],
  compare: ValueComparator,
): Value {
  const [lowest = null] = values.toSorted(compare);
  if (fn === 'min' || lowest === null) return lowest;
  if (fn === 'max') return values.toSorted((a, b) => compare(b, a))[0] ?? null;
  if (values.some((value) => !Number.isSafeInteger(value))) return aggregateFloats(fn, values);
  let sum = 0n;
  for (const value of values) sum += BigInt(value);
  if (fn === 'sum') return Number.isSafeInteger(Number(sum)) ? Number(sum) : `${sum}`;
  return formatQuotient(sum, BigInt(values.length));
}

/** Computes SUM or AVG in floating point, adding the values in order. */
function aggregateFloats(fn: Aggregate['of'], values: readonly Key[]): number {
  let sum = 0;
  for (const value of values) sum += Number(value);
  return fn === 'sum' ? sum : sum / values.length;
}

/** Formats `sum` / `count` with four decimal places, rounding halves away from zero. */
function formatQuotient(sum: bigint, count: bigint): string {
  const truncated = (sum * 10_000n) / count;
  const remainder = sum * 10_000n - truncated * count;
  const sign = remainder < 0n ? -1n : 1n;
  const nearest = remainder * sign * 2n >= count ? truncated + sign : truncated;
  const digits = `${nearest < 0n ? -nearest : nearest}`.padStart(5, '0');
  return `${nearest < 0n ? '-' : ''}${digits.slice(0, -4)}.${digits.slice(-4)}`;
}

function sortRows(table: Table, { order = [] }: Select, rows: readonly Row[]): readonly Row[] {
  const comparators = order.map(({ by, descending }) => {
    const index = columnIndexOf(table, by);
    const compare = columnComparator(table, index);
    const type = table.columns[index]?.type;
    const members: readonly Value[] | undefined =
      type && 'members' in type ? type.members : undefined;
    const position = (row: Row) => members?.indexOf(row[index] ?? null) ?? 0;
    return (a: Row, b: Row) =>
      (descending ? -1 : 1) *
      (position(a) - position(b) || compare(a[index] ?? null, b[index] ?? null));
  });
  return rows.toSorted((a, b) => comparators.reduce((result, next) => result || next(a, b), 0));
}
