import { err, ok, type Result } from '../../engine/result.ts';
import { NO_OTHER_VALUES } from '../exact/store.ts';
import type { Key } from '../ids.ts';
import { type ColumnType, INTEGER_MAX_VALUES, TYPE_LIMITS } from '../statements/column-type.ts';
import type { ColumnDefinition, CreateTable } from '../statements/definition.ts';
import { LEGACY_MAX_VARCHAR_LENGTH } from '../statements/legacy-type-checks.ts';
import { printColumnType } from '../statements/print-column-type.ts';
import { type Column, isSameName, type Table } from '../statements/table.ts';
import { toStoredValue } from '../statements/typed-value.ts';

const MAX_NAME_LENGTH = 64;

export function validateName(name: string): string | null {
  if (name.length === 0) return 'A name cannot be empty.';
  if (name.length <= MAX_NAME_LENGTH) return null;
  return `The name ${name.slice(0, 12)}… is longer than ${MAX_NAME_LENGTH} characters: shorten it.`;
}

/** Validates a CREATE TABLE and returns the table's catalog entry, without its root page. */
export function planCreateTable(
  statement: CreateTable,
  converts: boolean,
): Result<Omit<Table, 'root'>> {
  const { name, primaryKey, indexes = [], countsFrom, comment, collation } = statement;
  const columns: Column[] = [];
  for (const definition of statement.columns) {
    if (columns.some((each) => isSameName(each.name, definition.name))) {
      return err(`Column ${definition.name} is defined twice: rename one of them.`);
    }
    const column = planColumnDefinition(
      definition,
      isSameName(definition.name, primaryKey),
      converts,
    );
    if (!column.ok) return column;
    columns.push(column.value);
  }
  const key = columns.findIndex((column) => isSameName(column.name, primaryKey));
  if (key < 0) return err(`Primary key column ${primaryKey} does not exist in this table.`);
  const problem = validateKeyColumns(columns, indexes.flat());
  if (problem !== null) return err(problem);
  return ok({
    name: name.table,
    columns,
    key,
    ...(collation && { collation }),
    ...(columns[key]?.counts ? { next: countsFrom ?? 1 } : {}),
    ...(comment === undefined ? {} : { comment }),
  });
}

export function validateKeyColumns(
  columns: readonly Column[],
  names: readonly string[],
): string | null {
  const missing = names.find((each) => !columns.some((column) => isSameName(column.name, each)));
  return missing === undefined ? null : `Key column ${missing} does not exist in this table.`;
}

export function planColumnDefinition(
  definition: ColumnDefinition,
  isKey: boolean,
  converts: boolean,
): Result<Column> {
  const { name, type, default: defaultValue = null, counts, renews, comment } = definition;
  const problem = validateName(name) ?? validateColumn(definition, isKey, converts);
  if (problem !== null) return err(problem);
  const nullable = !definition.notNull && !isKey;
  const stamps = typeof defaultValue === 'object' && defaultValue !== null;
  const column: Column = {
    name,
    type,
    nullable,
    default: null,
    required: !nullable && defaultValue === null,
    ...(stamps ? { stamps } : {}),
    ...(renews && { renews }),
    ...(counts && { counts }),
    ...(definition.invisible && { invisible: true }),
    ...(definition.collate && { collate: definition.collate }),
    ...(comment === undefined ? {} : { comment }),
  };
  return typeof defaultValue === 'object'
    ? ok(column)
    : withDefault(column, defaultValue, converts);
}

function withDefault(column: Column, defaultValue: Key, converts: boolean): Result<Column> {
  const value = toStoredValue(column, defaultValue, converts);
  if (value.ok) return ok({ ...column, default: value.value });
  return err(`Invalid DEFAULT. ${value.problem}${converts ? ` ${NO_OTHER_VALUES}` : ''}`);
}

function validateColumn(
  definition: ColumnDefinition,
  isKey: boolean,
  converts: boolean,
): string | null {
  const { name, type, counts } = definition;
  const typeError = validateColumnType(type, converts);
  if (typeError !== null) return `Column ${name}: ${typeError}`;
  const clockError = validateClockUse(definition);
  if (clockError !== null) return `Column ${name} is ${printColumnType(type)}: ${clockError}`;
  if (counts && !(isKey && type.kind in INTEGER_MAX_VALUES)) {
    return `Column ${name}: in Redoscope, AUTO_INCREMENT works only on an integer primary key.`;
  }
  if (isKey && type.kind === 'text')
    return `Column ${name}: a primary key cannot be TEXT. Use VARCHAR(n).`;
  return null;
}

function validateClockUse({ type, default: value, renews }: ColumnDefinition): string | null {
  const clock = typeof value === 'object' ? value?.is : undefined;
  if (clock === 'today' && type.kind !== 'date') return 'CURRENT_DATE works only with DATE.';
  const hasTime = type.kind === 'datetime' || type.kind === 'timestamp';
  return !hasTime && (renews || clock === 'now')
    ? 'CURRENT_TIMESTAMP works only with DATETIME and TIMESTAMP.'
    : null;
}

function validateColumnType(type: ColumnType, converts: boolean): string | null {
  switch (type.kind) {
    case 'varchar':
    case 'char': {
      const maxLength = converts ? TYPE_LIMITS[type.kind] : LEGACY_MAX_VARCHAR_LENGTH;
      if (type.length >= 1 && type.length <= maxLength) return null;
      return `the length of a ${type.kind.toUpperCase()} must be from 1 to ${maxLength}.`;
    }
    case 'decimal': {
      const { digits, scale } = type;
      if (digits >= 1 && digits <= TYPE_LIMITS.decimal && scale >= 0 && scale <= digits)
        return null;
      return `a DECIMAL can have 1 to ${TYPE_LIMITS.decimal} digits, including those after the decimal point.`;
    }
    default:
      return null;
  }
}
