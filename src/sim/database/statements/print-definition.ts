import type { ColumnType } from './column-type.ts';
import type {
  AlterTable,
  ColumnDefinition,
  CreateTable,
  DdlStatement,
  DefaultValue,
} from './definition.ts';
import { printColumnType } from './print-column-type.ts';
import { printIdentifier, printLiteral, printTableName } from './print-tokens.ts';
import { type Column, type Constraint, isStorageKey, type Table } from './table.ts';
import { toDisplayValue } from './typed-value.ts';

export function printDdl(statement: DdlStatement): string {
  switch (statement.kind) {
    case 'create-database':
      return `CREATE DATABASE ${printIfNotExists(statement.ifMissing)}${printIdentifier(statement.name)}${statement.collation ? ` COLLATE ${statement.collation}` : ''}`;
    case 'create-table':
      return printCreateTable(statement);
    case 'alter-table':
      return printAlterTable(statement);
    case 'drop-database':
      return `DROP DATABASE ${printIfExists(statement.ifThere)}${printIdentifier(statement.name)}`;
    case 'drop-table':
      return `DROP TABLE ${printIfExists(statement.ifThere)}${statement.names.map(printTableName).join(', ')}`;
    case 'truncate-table':
      return `TRUNCATE TABLE ${printTableName(statement.name)}`;
  }
}

function printAlterTable({
  name,
  add,
  keyColumns,
  constraints = [],
  drop = [],
}: AlterTable): string {
  const clauses = add.map(
    (column) =>
      `ADD COLUMN ${printColumn(column, printIdentifier)}${column.after === undefined ? '' : ` AFTER ${printIdentifier(column.after)}`}`,
  );
  if (keyColumns) clauses.push(`ADD KEY (${keyColumns.map(printIdentifier).join(', ')})`);
  for (const each of constraints) if (each.sql) clauses.push(`ADD ${printConstraint(each)}`);
  for (const each of drop)
    clauses.push(`DROP ${DROP_KEYWORDS[each.kind ?? 'any']} ${printIdentifier(each.name)}`);
  return `ALTER TABLE ${printTableName(name)} ${clauses.join(', ') || 'ALGORITHM=INSTANT'}`;
}

const DROP_KEYWORDS = {
  unique: 'INDEX',
  check: 'CHECK',
  'foreign-key': 'FOREIGN KEY',
  any: 'CONSTRAINT',
};

const isPrimary = ({ name }: Constraint): boolean => name === 'PRIMARY';

function printConstraint(each: Constraint): string {
  const name = printIdentifier(each.name);
  if (each.kind === 'index') return each.sql.replace(' ', () => ` ${name} `);
  return isPrimary(each) ? each.sql : `CONSTRAINT ${name} ${each.sql}`;
}

const printIfExists = (ifThere: boolean): string => (ifThere ? 'IF EXISTS ' : '');

/** Formats CREATE TABLE. `printName` formats the names of its columns. */
export function printCreateTable(statement: CreateTable, printName = printIdentifier): string {
  const { name: table, columns, primaryKey, ifMissing, indexes = [], constraints = [] } = statement;
  const key = `${constraints.some(isPrimary) ? 'UNIQUE' : 'PRIMARY KEY'} (${printName(primaryKey)})`;
  const parts = [
    ...columns.map((column) => printColumn(column, printName)),
    ...(constraints.some(isStorageKey) ? [] : [key]),
    ...constraints.filter(({ sql }) => sql).map(printConstraint),
    ...indexes.map((index) => `KEY (${index.map(printName).join(', ')})`),
  ];
  const text = `CREATE TABLE ${printIfNotExists(ifMissing)}${printTableName(table)} (${parts.join(', ')})`;
  return [text, ...printTableOptions(statement)].join(' ');
}

function printTableOptions(statement: CreateTable): readonly string[] {
  const { countsFrom, collation, collate = collation, comment } = statement;
  return [
    ...(countsFrom === undefined ? [] : [`AUTO_INCREMENT=${countsFrom}`]),
    ...(collate === undefined ? [] : [`COLLATE=${collate}`]),
    ...(comment === undefined ? [] : [`COMMENT=${printLiteral(comment)}`]),
  ];
}

const printIfNotExists = (ifMissing: boolean): string => (ifMissing ? 'IF NOT EXISTS ' : '');

function printColumn(column: ColumnDefinition, printName: typeof printIdentifier): string {
  const { name, type, notNull, default: defaultValue, counts, renews, comment } = column;
  const parts = [
    printName(name),
    printColumnType(type),
    ...(column.collate ? [column.collate === '_bin' ? 'BINARY' : `COLLATE ${column.collate}`] : []),
    ...(notNull ? ['NOT NULL'] : []),
    ...(defaultValue === undefined ? [] : [`DEFAULT ${printDefault(defaultValue, type)}`]),
    ...(renews ? ['ON UPDATE CURRENT_TIMESTAMP'] : []),
    ...(counts ? ['AUTO_INCREMENT'] : []),
    ...(column.invisible ? ['INVISIBLE'] : []),
    ...(comment === undefined ? [] : [`COMMENT ${printLiteral(comment)}`]),
  ];
  return parts.join(' ');
}

function printDefault(value: DefaultValue, { kind }: ColumnType): string {
  if (value === null) return 'NULL';
  if (typeof value === 'object')
    return { now: 'CURRENT_TIMESTAMP', today: '(CURRENT_DATE)' }[value.is];
  return kind === 'text' ? `(${printLiteral(value)})` : printLiteral(value);
}

/** Reconstructs a table's CREATE TABLE statement, for SHOW CREATE TABLE. */
export function toCreateTable({
  name: table,
  columns,
  key,
  next,
  comment,
  collation,
  constraints = [],
}: Table): CreateTable {
  return {
    kind: 'create-table',
    name: { database: null, table },
    columns: columns.map(toColumnDefinition),
    primaryKey: columns[key]?.name ?? '',
    ifMissing: false,
    constraints,
    ...(collation && { collation }),
    ...(next === undefined || next === 1 ? {} : { countsFrom: next }),
    ...(comment === undefined ? {} : { comment }),
  };
}

function toColumnDefinition(column: Column): ColumnDefinition {
  const { name, type, nullable, default: value, stamps, counts, renews, comment } = column;
  return {
    name,
    type,
    notNull: !nullable,
    ...(stamps
      ? { default: { is: type.kind === 'date' ? 'today' : 'now' } }
      : defaultOf(type, value)),
    ...(counts ? { counts } : {}),
    ...(renews ? { renews } : {}),
    ...(column.invisible ? { invisible: true } : {}),
    ...(column.collate ? { collate: column.collate } : {}),
    ...(comment === undefined ? {} : { comment }),
  };
}

const defaultOf = (
  type: ColumnType,
  value: Column['default'],
): Pick<ColumnDefinition, 'default'> =>
  value === null ? {} : { default: toDisplayValue(type, value) };
