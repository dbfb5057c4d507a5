import { DEFAULT_COLLATION, holdsText } from '../collation/families.ts';
import { comparisonKey } from '../collation/sort-keys.ts';
import { toColumnValue } from '../exact/store.ts';
import { columnNamed, keysOf } from '../reads/table-keys.ts';
import { planFilters } from '../reads/where.ts';
import type { Session } from '../session.ts';
import type { AlterTable, CreateTable } from '../statements/definition.ts';
import {
  type Column,
  isSameName,
  isTableKey,
  standInOf,
  type Table,
  type TableKey,
} from '../statements/table.ts';
import { findImpliedViolation } from './requirements.ts';

/**
 * Returns why a typed definition is refused, if a write could not use one of its ENUM members,
 * keys, defaults or CHECK constraints. `table` has all of the definition's columns and constraints.
 */
export function findColumnProblem(
  table: Table,
  statement: CreateTable | AlterTable,
  { checks }: Session,
): string | undefined {
  if (!table.exact || checks === 'import') return undefined;
  const definitions = statement.kind === 'create-table' ? statement.columns : statement.add;
  const problems = table.columns.flatMap((column, at) => {
    const value = definitions.find(({ name }) => isSameName(name, column.name))?.default;
    if (value === undefined || typeof value === 'object') return [];
    if (
      'members' in column.type &&
      /^\d+$/.test(`${value}`) &&
      !column.type.members.some((each) => each === value)
    )
      return `A number as the DEFAULT of ${column.name} is not supported in Redoscope: name the member.`;
    const stored = toColumnValue(table, column, value);
    const row = table.columns.map((_, i) => (i === at && stored.ok ? stored.value : null));
    const problem = stored.ok
      ? findImpliedViolation(table, row.with(at, null), row)
      : stored.problem;
    return problem === undefined ? [] : `Invalid DEFAULT. ${problem}`;
  });
  const unplanned = statement.constraints?.flatMap((each) => {
    const filters = each.kind === 'check' && !each.isImplied && planFilters(table, each.violatedIf);
    return filters && !filters.ok
      ? `Constraint '${each.name}' cannot be checked. ${filters.problem}`
      : [];
  });
  const added = table.columns.slice(table.columns.length - definitions.length);
  const keys =
    statement.kind === 'create-table' ? keysOf(table) : statement.constraints?.filter(isTableKey);
  return (
    added.map(validateMembers).find(Boolean) ??
    keys?.map((key) => validateKeyLength(table, key)).find(Boolean) ??
    problems[0] ??
    unplanned?.[0]
  );
}

function validateMembers({ name, type, collate = DEFAULT_COLLATION }: Column): string | undefined {
  const members = 'members' in type ? type.members : [];
  const keys = new Set(members.map((each) => comparisonKey(each, collate)));
  return keys.size === members.length && holdsText(collate, members.join(''))
    ? undefined
    : `Column ${name}: Redoscope needs ENUM members that are distinct under ${collate}, and in its character set.`;
}

/** InnoDB's limit. Only text counts here, because a stand-in is wider than its original. */
const MAX_KEY_BYTES = 3_072;

function validateKeyLength(
  table: Table,
  { name, sql, columns, prefixLengths }: TableKey,
): string | undefined {
  const bytes = columns.reduce((sum, each, i) => {
    const column = columnNamed(table, each);
    if (!column || !('length' in column.type) || column.type.members || standInOf(table, column))
      return sum;
    const collate = column.collate ?? DEFAULT_COLLATION;
    const perCharacter = collate.startsWith('utf8mb4')
      ? 4
      : collate.startsWith('utf8')
        ? 3
        : Number(collate !== 'binary');
    return sum + (prefixLengths?.[i] || column.type.length) * perCharacter;
  }, 0);
  return bytes > MAX_KEY_BYTES && !/^(?:FULLTEXT|SPATIAL)/.test(sql)
    ? `Key ${name} is longer than MySQL's ${MAX_KEY_BYTES} bytes: shorten its columns, or give them a length, as in ${columns[0]}(100).`
    : undefined;
}
