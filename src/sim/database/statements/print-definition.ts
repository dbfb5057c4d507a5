import type { ColumnType } from './column-type.ts';
import type { AddedColumn, ColumnDefinition, CreateTable, Definition } from './definition.ts';
import { literal, name, tableText } from './print-words.ts';
import type { Column, Table } from './table.ts';
import { typeText } from './type-text.ts';
import { shownOf } from './typed-value.ts';

export function printDefinition(statement: Definition): string {
  switch (statement.kind) {
    case 'create-database':
      return `CREATE DATABASE ${guard(statement.ifMissing)}${name(statement.name)}`;
    case 'create-table':
      return createTable(statement);
    case 'alter-table':
      return `ALTER TABLE ${tableText(statement.name)} ${statement.add.map(addedText).join(', ')}`;
    case 'drop-database':
      return `DROP DATABASE ${ifExists(statement.ifThere)}${name(statement.name)}`;
    case 'drop-table':
      return `DROP TABLE ${ifExists(statement.ifThere)}${statement.names.map(tableText).join(', ')}`;
    case 'truncate-table':
      return `TRUNCATE TABLE ${tableText(statement.name)}`;
  }
}

const addedText = (column: AddedColumn): string =>
  `ADD COLUMN ${columnText(column)}${column.after === undefined ? '' : ` AFTER ${name(column.after)}`}`;

const ifExists = (ifThere: boolean): string => (ifThere ? 'IF EXISTS ' : '');

function createTable(statement: CreateTable): string {
  const { name: table, columns, primaryKey, ifMissing, indexes = [] } = statement;
  const parts = [
    ...columns.map(columnText),
    `PRIMARY KEY (${name(primaryKey)})`,
    ...indexes.map((index) => `KEY (${index.map(name).join(', ')})`),
  ];
  const text = `CREATE TABLE ${guard(ifMissing)}${tableText(table)} (${parts.join(', ')})`;
  return [text, ...optionsOf(statement)].join(' ');
}

function optionsOf({ countsFrom, collate, comment }: CreateTable): readonly string[] {
  return [
    ...(countsFrom === undefined ? [] : [`AUTO_INCREMENT=${countsFrom}`]),
    ...(collate === undefined ? [] : [`COLLATE=${collate}`]),
    ...(comment === undefined ? [] : [`COMMENT=${literal(comment)}`]),
  ];
}

const guard = (ifMissing: boolean): string => (ifMissing ? 'IF NOT EXISTS ' : '');

function columnText(column: ColumnDefinition): string {
  const { name: called, type, notNull, default: defaultValue, counts, renews, comment } = column;
  const parts = [
    name(called),
    typeText(type),
    ...(notNull ? ['NOT NULL'] : []),
    ...(defaultValue === undefined ? [] : [`DEFAULT ${defaultText(defaultValue)}`]),
    ...(renews ? ['ON UPDATE CURRENT_TIMESTAMP'] : []),
    ...(counts ? ['AUTO_INCREMENT'] : []),
    ...(comment === undefined ? [] : [`COMMENT ${literal(comment)}`]),
  ];
  return parts.join(' ');
}

const defaultText = (defaultValue: NonNullable<ColumnDefinition['default']> | null): string =>
  typeof defaultValue === 'object' && defaultValue !== null
    ? 'CURRENT_TIMESTAMP'
    : literal(defaultValue);

/** The statement that makes a table like this one, for SHOW CREATE TABLE. */
export function definitionOf({ name: table, columns, key, next, comment }: Table): CreateTable {
  return {
    kind: 'create-table',
    name: { database: null, table },
    columns: columns.map(columnDefinitionOf),
    primaryKey: columns[key]?.name ?? '',
    ifMissing: false,
    ...(next === undefined || next === 1 ? {} : { countsFrom: next }),
    ...(comment === undefined ? {} : { comment }),
  };
}

function columnDefinitionOf(column: Column): ColumnDefinition {
  const { name: called, type, nullable, default: value, stamps, counts, renews, comment } = column;
  return {
    name: called,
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
): Pick<ColumnDefinition, 'default'> => (value === null ? {} : { default: shownOf(type, value) });
