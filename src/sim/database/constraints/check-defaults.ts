import { comparisonKey } from '../collation.ts';
import { DEFAULT_COLLATION, holdsText } from '../exact/collation-families.ts';
import { toColumnValue } from '../exact/store.ts';
import { planFilters } from '../reads/where.ts';
import type { Session } from '../session.ts';
import type { AlterTable, CreateTable } from '../statements/definition.ts';
import { type Column, isSameName, type Table } from '../statements/table.ts';
import { findImpliedViolation } from './requirements.ts';

/**
 * Returns why a typed definition is refused, if a write could not use one of its ENUM members,
 * defaults or CHECK constraints. `table` has all of the definition's columns and constraints.
 */
export function validateDefaultsAndChecks(
  table: Table,
  statement: CreateTable | AlterTable,
  { checks }: Session,
): string | undefined {
  if (!table.exact || checks === 'import') return undefined;
  const definitions = statement.kind === 'create-table' ? statement.columns : statement.add;
  const problems = table.columns.flatMap((column, at) => {
    const value = definitions.find(({ name }) => isSameName(name, column.name))?.default;
    if (value === undefined || typeof value === 'object') return [];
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
  return table.columns.map(validateMembers).find(Boolean) ?? problems[0] ?? unplanned?.[0];
}

function validateMembers({ name, type, collate = DEFAULT_COLLATION }: Column): string | undefined {
  const members = 'members' in type ? type.members : [];
  const keys = new Set(members.map((each) => comparisonKey(each, collate)));
  return keys.size === members.length && holdsText(collate, members.join(''))
    ? undefined
    : `Column ${name}: Redoscope needs ENUM members that are distinct under ${collate}, and in its character set.`;
}
