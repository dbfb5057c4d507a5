import { rejectSql } from '../../sim/database/refusal.ts';
import type { ColumnDefinition, CreateTable } from '../../sim/database/statements/definition.ts';
import { isRowId, isSameName, MAX_TABLE_COLUMNS } from '../../sim/database/statements/table.ts';
import { columnWarnings, impliedChecksOf, withCollation } from './column.ts';
import { type Constraint, ignoredConstraintWarnings, isPartial } from './constraint.ts';
import { type ParsedTable, warningsField } from './create-table.ts';
import { constraintsField } from './enforce.ts';

/** Converts a table definition to the closest one that Redoscope supports, with warnings. */
export function adaptTable(table: ParsedTable): CreateTable {
  const { name, ifMissing, constraints, options } = table;
  const declaredKey = chooseKey(table);
  const primaryKey = declaredKey ?? unusedRowIdName(table);
  validateConstraints(table, primaryKey);
  const required = constraints.find(({ kind }) => kind === 'PRIMARY KEY')?.columns ?? [];
  const columns = table.columns.map((column) => {
    const definition = withCollation(column, options.collation);
    return includesName(required, definition.name) &&
      !isSameName(definition.name, primaryKey) &&
      !column.allowsNull
      ? { ...definition, notNull: true }
      : definition;
  });
  if (declaredKey === undefined) columns.push(rowIdColumn(primaryKey));
  if (columns.length > MAX_TABLE_COLUMNS) {
    const reason = declaredKey ? '' : `, including the ${primaryKey} key that this table needs`;
    rejectSql(`Too many columns: the limit is ${MAX_TABLE_COLUMNS} per table${reason}.`);
  }
  const others = withoutStorageKey(table, primaryKey);
  const isKeyDeclared = constraints.some((each) => isEnforcedBy(primaryKey, each));
  const warnings = [
    ...table.columns.flatMap(columnWarnings),
    ...ignoredConstraintWarnings(others),
    ...(isKeyDeclared ? [] : [addedKeyWarning(primaryKey, declaredKey === undefined)]),
    ...table.warnings,
  ];
  return {
    kind: 'create-table',
    name,
    columns,
    primaryKey,
    ifMissing,
    ...options,
    ...constraintsField(
      name.table,
      [...others, ...table.columns.flatMap(impliedChecksOf)],
      columns,
      primaryKey,
    ),
    ...warningsField(warnings),
  };
}

const includesName = (names: readonly string[], name: string): boolean =>
  names.some((each) => isSameName(each, name));

/**
 * Returns the constraints that storing the rows by `primaryKey` does not express. Unless that column
 * is the primary key in MySQL too, the key that it comes from stays, and is marked.
 */
function withoutStorageKey({ columns, constraints }: ParsedTable, primaryKey: string) {
  const isCovered = (each: Constraint) => isEnforcedBy(primaryKey, each) && !isPartial(each);
  const isPlain =
    columns.some(({ definition }) => isRowId(definition) && definition.name === primaryKey) ||
    constraints.some((each) => each.kind === 'PRIMARY KEY' && isCovered(each));
  const source =
    !isPlain &&
    (constraints.find((each) => isEnforcedBy(primaryKey, each)) ??
      constraints.find((each) => !each.references && includesName(each.columns, primaryKey)));
  return constraints.flatMap((each): Constraint | readonly [] => {
    if (each === source) return { ...each, isStorageKey: true };
    return isCovered(each) ? [] : each;
  });
}

const isUniqueKey = ({ kind }: Constraint): boolean => kind === 'PRIMARY KEY' || kind === 'UNIQUE';

/** True if the constraint holds because `primaryKey` is the table's primary key. */
const isEnforcedBy = (primaryKey: string, constraint: Constraint): boolean =>
  isUniqueKey(constraint) &&
  constraint.columns.length === 1 &&
  constraint.expression === undefined &&
  includesName(constraint.columns, primaryKey);

const columnNames = ({ columns }: ParsedTable): readonly string[] =>
  columns.map(({ definition }) => definition.name);

function validateConstraints(table: ParsedTable, primaryKey: string): void {
  if (table.constraints.filter(({ kind }) => kind === 'PRIMARY KEY').length > 1)
    rejectSql(`Table ${table.name.table} has more than one PRIMARY KEY: keep only one.`);
  const names = columnNames(table);
  const missing = table.constraints
    .filter((each) => !isEnforcedBy(primaryKey, each))
    .flatMap(({ columns }) => columns)
    .find((column) => !includesName(names, column));
  if (missing) rejectSql(`Key column ${missing} does not exist in this table.`);
}

/** Returns the column that becomes the primary key, or undefined if none is suitable. */
function chooseKey({ columns, constraints }: ParsedTable): string | undefined {
  const definitions = columns.map(({ definition }) => definition);
  const columnOf = (key: Constraint) => definitions.find(({ name }) => isEnforcedBy(name, key));
  const isOnText = (key: Constraint): boolean => columnOf(key)?.type.kind === 'text';
  // Rows are stored in the order of their key's text, which is not that of an ENUM.
  const isOnEnum = (key: Constraint): boolean => 'members' in (columnOf(key)?.type ?? {});
  const primary = constraints.find(
    (key) =>
      key.kind === 'PRIMARY KEY' &&
      key.columns.length === 1 &&
      !isOnEnum(key) &&
      !(isPartial(key) && isOnText(key)),
  );
  const counter = definitions.find(({ counts }) => counts)?.name;
  // Only the primary key can be AUTO_INCREMENT here, whereas MySQL needs just an index.
  if (counter && constraints.some((each) => includesName(each.columns, counter)))
    return primary && columnOf(primary)?.counts ? primary.columns[0] : counter;
  // Without a primary key, InnoDB clusters the rows by the first UNIQUE NOT NULL key.
  const unique = constraints.find(
    (key) => columnOf(key)?.notNull && !isOnText(key) && !isOnEnum(key),
  );
  return primary?.columns[0] ?? counter ?? unique?.columns[0];
}

function unusedRowIdName(table: ParsedTable): string {
  let name = 'row_id';
  for (let n = 2; includesName(columnNames(table), name); n++) name = `row_id_${n}`;
  return name;
}

/** Like MySQL's generated primary key, the column is invisible, so it changes no query's result. */
const rowIdColumn = (name: string): ColumnDefinition => ({
  name,
  type: { kind: 'bigint', unsigned: true },
  notNull: true,
  counts: true,
  invisible: true,
});

const addedKeyWarning = (name: string, isNewColumn: boolean): string =>
  isNewColumn
    ? `Added the invisible column ${name}, because Redoscope stores rows by a key of one column. SELECT * and INSERT leave it out.`
    : `Made the AUTO_INCREMENT column ${name} the primary key.`;
