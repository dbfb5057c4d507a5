/** Lists what a table's constraints require of a change to one row. It reads no rows. */

import { mayBeEqual, rejectComparison } from '../collation/doubts.ts';
import { REPERTOIRES } from '../collation/families.ts';
import { comparisonKey, padsSpaces } from '../collation/sort-keys.ts';
import { isJson } from '../exact/json.ts';
import type { Value } from '../ids.ts';
import type { CatalogBody } from '../pages/page.ts';
import { matchesFiltersStrictly, type RowFilter } from '../reads/row-filter.ts';
import { planFilters } from '../reads/where.ts';
import { rejectionOf } from '../refusal.ts';
import type { IndexEntry, Lookup, Session, Violation } from '../session.ts';
import { showValue } from '../statements/stored-types.ts';
import type { Check, Constraint, ForeignKey, TableKey } from '../statements/table.ts';
import {
  collationOf,
  isSameName,
  isStorageKey,
  primaryKeyOf,
  type Table,
} from '../statements/table.ts';

export type Values = readonly Value[];

export interface LocatedTable extends Table {
  readonly database: string;
}

export const listTables = ({ databases, exact }: CatalogBody): readonly LocatedTable[] =>
  databases.flatMap(({ name: database, tables }) =>
    tables.map((table) => ({
      ...table,
      database,
      collated: true,
      exactTimes: true,
      ...(exact && { exact }),
    })),
  );

export const isParentOf = ({ database, name }: LocatedTable, key: Constraint): boolean =>
  key.kind === 'foreign-key' &&
  isSameName(`${key.parent.database}.${key.parent.table}`, `${database}.${name}`);

export const mysqlError = (error: number, message: string): Violation => ({
  problem: `${message} (error ${error}).`,
  error,
});

function duplicateEntry(table: Table, key: Omit<TableKey, 'kind' | 'sql'>, row: Values): Violation {
  const shown = prefixesOf(
    { prefixLengths: key.prefixLengths },
    indexesOf(table, key.columns).map((at) => showValue(table, at, row[at])),
  ).join('-');
  return mysqlError(1062, `Duplicate entry '${shown}' for key '${table.name}.${key.name}'`);
}

/** Returns why `row` cannot be stored beside `existing`, which has the same key in the B+tree. */
export function storageKeyViolation(table: Table, existing: Values, row: Values): Violation {
  const name = table.columns[table.key]?.name ?? '';
  const key = table.constraints?.find(isStorageKey);
  if (!key) return duplicateEntry(table, { name: 'PRIMARY', columns: [name] }, row);
  const isSame = (at: number) => at === table.key || existing[at] === row[at];
  return key.kind === 'unique' && indexesOf(table, key.columns).every(isSame)
    ? duplicateEntry(table, key, row)
    : {
        problem: `Repeating a value of the AUTO_INCREMENT column ${name} is not supported in Redoscope: give each row its own.`,
      };
}

export const indexesOf = ({ columns }: Table, names: readonly string[]): readonly number[] =>
  names.map((name) => columns.findIndex((column) => isSameName(column.name, name)));

const pick = (row: Values, columns: readonly number[]): Values =>
  columns.map((at) => row[at] ?? null);

/** Returns the parts of the values that count. Without a table, that includes trailing spaces. */
export const prefixesOf = (
  { prefixLengths, table, columns }: Partial<IndexEntry>,
  values: Values,
): Values =>
  values.map((value, i) => {
    const part = prefixLengths?.[i] ? [...`${value}`].slice(0, prefixLengths[i]).join('') : value;
    return padsSpaces(table?.columns[columns?.[i] ?? 0]?.collate)
      ? `${part}`.replace(/ +$/, '')
      : part;
  });

/**
 * Returns a test for the rows that have the entry. If only an approximated collation could tell, it
 * refuses a typed statement. An import's rows count as distinct then, as under a binary key.
 */
export function hasEntry(entry: IndexEntry, checks: Session['checks']): (row: Values) => boolean {
  const collations = entry.columns.map((at) => collationOf(entry.table, at));
  const wanted = prefixesOf(entry, entry.values).map((value, i) => {
    const collation = collations[i] ?? false;
    return { value, collation, key: comparisonKey(value, collation) };
  });
  return (row) => {
    const values = pick(row, entry.columns);
    if (values.includes(null)) return false;
    const parts = prefixesOf(entry, values);
    const differing = wanted.flatMap(({ value, collation, key }, i) =>
      comparisonKey(parts[i] ?? null, collation) === key
        ? []
        : [[`${parts[i]}`, `${value}`, collation] as const],
    );
    const [first] = differing;
    if (
      first &&
      checks !== 'import' &&
      differing.every(([a, b, name]) => typeof name === 'string' && mayBeEqual(a, b, name))
    )
      rejectComparison(first[0], first[1], `${first[2]}`, 'Comparing');
    return first === undefined;
  };
}

const PATTERNS = {
  time: /^\d\d(?::[0-5]\d){2}(?:\.\d+)?$/,
  digits: /^(?:0|[1-9]\d{0,17})$/,
  ...REPERTOIRES,
};

const eventOf = ({ before, after }: RowChange): Check['on'] =>
  before ? (after ? 'update' : 'delete') : 'insert';

function evaluateCheck(change: RowChange, check: Constraint): Violation | null {
  if (check.kind !== 'check') return null;
  const { table, after, checks } = change;
  const columns = indexesOf(table, check.columns);
  if (check.on ? check.on !== eventOf(change) : !after || !isChanged(change, columns)) return null;
  const violation = findViolation(
    check.isImplied && table.exact ? asStored(table) : table,
    check,
    after ?? [],
  );
  // A dump's own server has enforced what Redoscope would refuse.
  return checks === 'import' && !violation?.error ? null : violation;
}

function findViolation(table: Table, check: Check, row: Values): Violation | null {
  const { name, format, refusal, violatedIf } = check;
  const unchecked = (reason: string) => ({
    problem: `Constraint '${name}' cannot be checked. ${reason}`,
  });
  try {
    const filters = planFilters(table, violatedIf);
    if (!filters.ok) return unchecked(filters.problem);
    if (passes(row, filters.value, indexesOf(table, check.columns), format)) return null;
    return refusal
      ? { problem: refusal }
      : mysqlError(3819, `Check constraint '${name}' is violated`);
  } catch (error) {
    return unchecked(rejectionOf(error));
  }
}

/** An implied check is about the text that a column stores, whatever its type and collation. */
const asStored = (table: Table): Table => ({
  ...table,
  constraints: [],
  columns: table.columns.map((column) =>
    column.collate === 'binary' ? column : { ...column, collate: 'utf8mb4_0900_bin' },
  ),
});

function passes(
  row: Values,
  filters: readonly RowFilter[],
  columns: readonly number[],
  format: Check['format'],
): boolean {
  const isFalse = matchesFiltersStrictly(row, filters);
  if (isFalse.ok && !isFalse.value) return true;
  const text = `${pick(row, columns)}`;
  return format === 'json' ? isJson(text) : !!format && PATTERNS[format].test(text);
}

/** A change to one row. `before` or `after` is null if the row does not exist. */
export interface RowChange {
  readonly tables: readonly LocatedTable[];
  readonly table: LocatedTable;
  readonly before: Values | null;
  readonly after: Values | null;
  readonly checks: Session['checks'];
}

const isChanged = ({ before, after }: RowChange, columns: readonly number[]): boolean =>
  !before || !after || columns.some((at) => before[at] !== after[at]);

/** Returns a lookup for the row's values in `from`, unless they are unchanged or include a NULL. */
function lookupFor(
  change: RowChange,
  row: Values | null,
  from: readonly number[],
  lookup: Omit<Lookup, 'values'>,
): readonly Lookup[] {
  const values = row && pick(row, from);
  return values && isChanged(change, from) && !values.includes(null) ? [{ ...lookup, values }] : [];
}

const foreignKeyError = (error: number, action: string, child: LocatedTable, key: Constraint) =>
  mysqlError(
    error,
    `Cannot ${action} row: a foreign key constraint fails (\`${child.database}\`.\`${child.name}\`, CONSTRAINT \`${key.name}\` ${key.sql})`,
  );

function lookupsForKey(change: RowChange, key: Constraint): readonly Lookup[] {
  const { table, before, after } = change;
  const columns = indexesOf(table, key.columns);
  if (key.kind === 'check' || key.kind === 'index') return [];
  if (key.kind === 'foreign-key')
    return [
      ...lookupFor(change, before, columns, { table, columns, mode: 'S' }),
      ...lookupsAsChild(change, key, columns),
    ];
  if (key.isStorageKey && !key.prefixLengths) return [];
  const lock = { table, columns, prefixLengths: key.prefixLengths, mode: 'X' } as const;
  return [
    ...lookupFor(change, before, columns, lock),
    ...lookupFor(change, after, columns, {
      ...lock,
      except: primaryKeyOf(table, after ?? []),
      ifFound: duplicateEntry(table, key, after ?? []),
    }),
  ];
}

/** A new key may equal one that the B+tree stores elsewhere. */
function lookupsForOddKeys(change: RowChange): readonly Lookup[] {
  const { table, before, checks } = change;
  if (!table.hasOddKeys || before || checks === 'import') return [];
  const columns = [table.columns[table.key]?.name ?? ''];
  return lookupsForKey(change, { kind: 'unique', name: 'PRIMARY', sql: '', columns });
}

function lookupsAsChild(change: RowChange, key: ForeignKey, columns: readonly number[]) {
  const { tables, table, after, checks } = change;
  if (!after || checks !== 'all') return [];
  const parent = tables.find((other) => isParentOf(other, key));
  return lookupFor(change, after, columns, {
    table: parent ?? table,
    // If the parent table is missing, so is the row: none has a value in the column -1.
    columns: parent ? indexesOf(parent, key.parentColumns) : [-1],
    mode: 'S',
    ifMissing: foreignKeyError(1452, 'add or update a child', table, key),
    // A row can be its own parent.
  }).filter((lookup) => !(lookup.table.root === table.root && hasEntry(lookup, checks)(after)));
}

function lookupsAsParent(change: RowChange, child: LocatedTable, key: Constraint) {
  const { table, before, after, checks } = change;
  if (key.kind !== 'foreign-key' || !isParentOf(table, key)) return [];
  const columns = indexesOf(table, key.parentColumns);
  const problem = after ? key.updateRefusal : key.deleteRefusal;
  return [
    ...[before, after].flatMap((row) =>
      lookupFor(change, row, columns, { table, columns, mode: 'X' }),
    ),
    ...lookupFor(change, checks === 'all' ? before : null, columns, {
      table: child,
      columns: indexesOf(child, key.columns),
      mode: 'X',
      ifFound: problem
        ? { problem }
        : foreignKeyError(1451, 'delete or update a parent', child, key),
    }),
  ];
}

/**
 * Lists the lookups that a change needs. Every entry that it adds or removes is locked, so a lookup
 * that holds the lock finds no uncommitted change of another session.
 */
export const listLookups = (change: RowChange): readonly Lookup[] => [
  ...lookupsForOddKeys(change),
  ...(change.table.constraints ?? []).flatMap((key) => lookupsForKey(change, key)),
  ...change.tables.flatMap((child) =>
    (child.constraints ?? []).flatMap((key) => lookupsAsParent(change, child, key)),
  ),
];

/**
 * Returns the violation of the first CHECK that the change fails. The implied ones come first,
 * because MySQL converts a value before it checks it.
 */
export function findFailedCheck(change: RowChange): Violation | undefined {
  const { constraints = [], exact } = change.table;
  const ordered = exact
    ? [...constraints.filter(isImplied), ...constraints.filter((each) => !isImplied(each))]
    : constraints;
  return ordered.flatMap((each) => evaluateCheck(change, each) ?? [])[0];
}

const isImplied = (constraint: Constraint): boolean => 'isImplied' in constraint;

/** Returns why a column's stand-in cannot take the value that a change gives it, if so. */
export function findImpliedViolation(table: Table, before: Values | null, after: Values) {
  const constraints =
    table.constraints?.filter((each) => isImplied(each) && !(before && 'on' in each)) ?? [];
  const located = { ...table, database: '', constraints };
  return findFailedCheck({ tables: [], table: located, before, after, checks: 'all' })?.problem;
}
