/** Refuses the changes to a table's constraints that MySQL rejects whatever its rows are. */

import { err, ok, type Result } from '../../engine/result.ts';
import type { Database } from '../database.ts';
import { refusesInexact } from '../mysql-semantics.ts';
import { columnsIn } from '../reads/conditions/named-columns.ts';
import { columnNamed, keysOf } from '../reads/table-keys.ts';
import type { Session } from '../session.ts';
import type { AlterTable } from '../statements/definition.ts';
import {
  type Check,
  type Constraint,
  isSameName,
  isStorageKey,
  isTableKey,
} from '../statements/table.ts';
import { changesColumns, findForeignKeyProblem, findKeyPartProblem, startsWith } from './keys.ts';
import { isParentOf, type LocatedTable } from './requirements.ts';

/** An import must lose no table. It leaves out the foreign keys that do not fit instead. */
export const checksDefinitions = (db: Database, { id, checks }: Session): boolean =>
  refusesInexact(db, id) && checks !== 'import';

/** Keys and indexes share their names. */
export const isNamesake = (a: Constraint, b: Constraint): boolean =>
  (a.kind === b.kind || (isTableKey(a) && isTableKey(b))) && isSameName(a.name, b.name);

/** True for the name that the parser gives a constraint that has none. */
const hasDefaultName = ({ name, columns }: Constraint): boolean =>
  name === columns[0] ||
  /_(?:ibfk|chk)_1$|^(?:functional_index|primary_2|redoscope_.*)$/i.test(name);

/** Lists the foreign keys that refer to the table, each with its own table. */
const referencesTo = (tables: readonly LocatedTable[], parent: LocatedTable) =>
  tables.flatMap((child) =>
    (child.constraints ?? []).flatMap((key) =>
      key.kind === 'foreign-key' && isParentOf(parent, key) ? { child, key } : [],
    ),
  );

/** The name of a key is unique in its table, and that of another constraint in its database. */
function findNameProblem(tables: readonly LocatedTable[], table: LocatedTable, added: Constraint) {
  const others = isTableKey(added)
    ? keysOf(table)
    : tables.flatMap((each) => (each.database === table.database && each.constraints) || []);
  const taken = others.find((each) => isNamesake(each, added));
  // An unnamed constraint gets the next free name, unless it only repeats the one that has it.
  if (!taken || (hasDefaultName(added) && !(isTableKey(added) && taken.sql === added.sql)))
    return undefined;
  return added.name === 'PRIMARY'
    ? `Table ${table.name} already has a primary key: add a UNIQUE key instead.`
    : `A key or constraint named ${added.name} already exists: choose another name.`;
}

function findCheckProblem(table: LocatedTable, { name, violatedIf, isImplied, sql }: Check) {
  const changed = (table.constraints ?? []).filter(changesColumns).flatMap((key) => key.columns);
  for (const each of isImplied || !sql ? [] : columnsIn(violatedIf)) {
    const column = columnNamed(table, each);
    if (!column) return `Check ${name} refers to column ${each}, which does not exist.`;
    if (column.counts || changed.some((other) => isSameName(other, each)))
      return `Check ${name} cannot refer to ${each}, which AUTO_INCREMENT or a foreign key sets: leave it out.`;
  }
  return undefined;
}

/**
 * Validates the `added` constraints, which are the last ones of `table` under their final names. A
 * new table must also fit the foreign keys that already refer to it.
 */
export function findDefinitionProblem(
  catalog: readonly LocatedTable[],
  table: LocatedTable,
  added: readonly Constraint[],
): string | undefined {
  const others = catalog.filter(({ root }) => root !== table.root);
  const isNew = others.length === catalog.length;
  const all = table.constraints ?? [];
  const first = all.length - added.length;
  const ofParts = (each: Constraint) => {
    if (each.kind === 'check') return undefined;
    if (isTableKey(each)) return findKeyPartProblem(table, each);
    const parent = [table, ...others].find((other) => isParentOf(other, each));
    return findForeignKeyProblem(table, each, parent);
  };
  const ofName = (each: Constraint, i: number) => {
    // The parser has checked that a new table has only one primary key.
    if (each.name === 'PRIMARY' ? isNew : each.sql === '') return undefined;
    const earlier = { ...table, constraints: all.slice(0, first + i) };
    return findNameProblem([earlier, ...others], earlier, each);
  };
  return [
    ...added.map(ofName),
    ...all.slice(first).map(ofParts),
    ...all.map((each) =>
      each.kind === 'check' && added.length > 0 ? findCheckProblem(table, each) : undefined,
    ),
    ...referencesTo(isNew ? others : [], table).map(({ child, key }) =>
      findForeignKeyProblem(child, key, table),
    ),
  ].find(Boolean);
}

type Dropped = NonNullable<AlterTable['drop']>[number];

export const isDroppedBy = ({ name, kind }: Dropped, each: Constraint): boolean =>
  isSameName(name, each.name) &&
  (each.kind === 'index' ? kind === 'unique' : (kind ?? each.kind) === each.kind);

/** Returns the table's constraints without the dropped ones. A foreign key leaves its index behind. */
export function dropConstraints(
  table: LocatedTable,
  drop: readonly Dropped[],
): Result<readonly Constraint[]> {
  let constraints = table.constraints ?? [];
  for (const dropped of drop) {
    const found = constraints.find((each) => isDroppedBy(dropped, each));
    if (!found)
      return err(
        `Table ${table.name} has no such key or constraint as ${dropped.name}: SHOW CREATE TABLE lists them.`,
      );
    if (isStorageKey(found))
      return err(
        `Dropping ${found.name} is not supported in Redoscope: rows are stored by it, so create a new table.`,
      );
    constraints = constraints.filter((each) => each !== found);
    if (found.kind === 'foreign-key' && !hasKeyOn({ ...table, constraints }, found.columns))
      constraints = [...constraints, indexOf(found)];
  }
  return ok(constraints);
}

const indexOf = ({ name, columns, sql }: Constraint): Constraint => ({
  kind: 'index',
  name: /_ibfk_\d+$/.test(name) ? (columns[0] ?? name) : name,
  sql: sql.slice('FOREIGN '.length, sql.indexOf(') REFERENCES ') + 1),
  columns,
});

const hasKeyOn = (table: LocatedTable, columns: readonly string[]): boolean =>
  keysOf(table).some((key) => startsWith(key, columns));

/** Returns the error for an ALTER TABLE that drops the last key that a foreign key can use. */
export function findNeededKeyProblem(
  catalog: readonly LocatedTable[],
  before: LocatedTable,
  after: LocatedTable,
) {
  const tables = [after, ...catalog.filter(({ root }) => root !== after.root)];
  const needs = [
    ...referencesTo(tables, after).map(({ key }) => ({ ...key, columns: key.parentColumns })),
    ...(after.constraints ?? []).filter(({ kind }) => kind === 'foreign-key'),
  ];
  const key = needs.find(({ columns }) => hasKeyOn(before, columns) && !hasKeyOn(after, columns));
  return key && `The foreign key ${key.name} needs this key: drop the foreign key first.`;
}
