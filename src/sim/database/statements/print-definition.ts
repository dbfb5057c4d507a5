import type { ColumnType } from './column-type.ts';
import type { AddedColumn, ColumnDefinition, CreateTable, DdlStatement } from './definition.ts';
import { printColumnType } from './print-column-type.ts';
import { printIdentifier, printLiteral, printTableName } from './print-tokens.ts';
import type { Column, Table } from './table.ts';
import { toDisplayValue } from './typed-value.ts';

export function printDdl(statement: DdlStatement): string {
  switch (statement.kind) {
    case 'create-database':
      return `CREATE DATABASE ${printIfNotExists(statement.ifMissing)}${printIdentifier(statement.name)}`;
    case 'create-table':
      return printCreateTable(statement);
    case 'alter-table':
      return `ALTER TABLE ${printTableName(statement.name)} ${statement.add.map(printAddColumn).join(', ')}`;
    case 'drop-database':
      return `DROP DATABASE ${printIfExists(statement.ifThere)}${printIdentifier(statement.name)}`;
    case 'drop-table':
      return `DROP TABLE ${printIfExists(statement.ifThere)}${statement.names.map(printTableName).join(', ')}`;
    case 'truncate-table':
      return `TRUNCATE TABLE ${printTableName(statement.name)}`;
  }
}

const printAddColumn = (column: AddedColumn): string =>
  `ADD COLUMN ${printColumn(column)}${column.after === undefined ? '' : ` AFTER ${printIdentifier(column.after)}`}`;

const printIfExists = (ifThere: boolean): string => (ifThere ? 'IF EXISTS ' : '');

function printCreateTable(statement: CreateTable): string {
  const { name: table, columns, primaryKey, ifMissing, indexes = [] } = statement;
  const parts = [
    ...columns.map(printColumn),
    `PRIMARY KEY (${printIdentifier(primaryKey)})`,
    ...indexes.map((index) => `KEY (${index.map(printIdentifier).join(', ')})`),
  ];
  const text = `CREATE TABLE ${printIfNotExists(ifMissing)}${printTableName(table)} (${parts.join(', ')})`;
  return [text, ...printTableOptions(statement)].join(' ');
}

function printTableOptions({ countsFrom, collate, comment }: CreateTable): readonly string[] {
  return [
    ...(countsFrom === undefined ? [] : [`AUTO_INCREMENT=${countsFrom}`]),
    ...(collate === undefined ? [] : [`COLLATE=${collate}`]),
    ...(comment === undefined ? [] : [`COMMENT=${printLiteral(comment)}`]),
  ];
}

const printIfNotExists = (ifMissing: boolean): string => (ifMissing ? 'IF NOT EXISTS ' : '');

function printColumn(column: ColumnDefinition): string {
  const {
    name: columnName,
    type,
    notNull,
    default: defaultValue,
    counts,
    renews,
    comment,
  } = column;
  const parts = [
    printIdentifier(columnName),
    printColumnType(type),
    ...(notNull ? ['NOT NULL'] : []),
    ...(defaultValue === undefined ? [] : [`DEFAULT ${printDefault(defaultValue)}`]),
    ...(renews ? ['ON UPDATE CURRENT_TIMESTAMP'] : []),
    ...(counts ? ['AUTO_INCREMENT'] : []),
    ...(comment === undefined ? [] : [`COMMENT ${printLiteral(comment)}`]),
  ];
  return parts.join(' ');
}

const printDefault = (defaultValue: NonNullable<ColumnDefinition['default']> | null): string =>
  typeof defaultValue === 'object' && defaultValue !== null
    ? 'CURRENT_TIMESTAMP'
    : printLiteral(defaultValue);

/** Reconstructs a table's CREATE TABLE statement, for SHOW CREATE TABLE. */
export function toCreateTable({ name: table, columns, key, next, comment }: Table): CreateTable {
  return {
    kind: 'create-table',
    name: { database: null, table },
    columns: columns.map(toColumnDefinition),
    primaryKey: columns[key]?.name ?? '',
    ifMissing: false,
    ...(next === undefined || next === 1 ? {} : { countsFrom: next }),
    ...(comment === undefined ? {} : { comment }),
  };
}

function toColumnDefinition(column: Column): ColumnDefinition {
  const {
    name: columnName,
    type,
    nullable,
    default: value,
    stamps,
    counts,
    renews,
    comment,
  } = column;
  return {
    name: columnName,
    type,
    notNull: !nullable,
    ...(stamps ? { default: { is: 'now' } } : defaultOf(type, value)),
    ...(counts ? { counts } : {}),
    ...(renews ? { renews } : {}),
    ...(comment === undefined ? {} : { comment }),
  };
}

const defaultOf = (
  type: ColumnType,
  value: Column['default'],
): Pick<ColumnDefinition, 'default'> =>
  value === null ? {} : { default: toDisplayValue(type, value) };
