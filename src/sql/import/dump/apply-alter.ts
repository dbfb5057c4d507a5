/**
 * Merges ALTER TABLE into the definition of a table that the file creates, so that the table is
 * created in its final form. Dumps from phpMyAdmin add all keys this way, after the rows.
 */

import { rejectSql } from '../../../sim/database/refusal.ts';
import { isNumberType, isTextType } from '../../../sim/database/statements/column-type.ts';
import { isSameName } from '../../../sim/database/statements/table.ts';
import {
  type AlterClause,
  type ColumnPosition,
  readPosition,
} from '../../definition/alter-table.ts';
import { type ParsedColumn, readColumn } from '../../definition/column.ts';
import type { Constraint } from '../../definition/constraint.ts';
import { type ParsedTable, readCollation } from '../../definition/create-table.ts';
import { namesIn } from '../../definition/enforce.ts';
import { TokenReader } from '../../definition/token-reader.ts';
import { parseIdentifier } from '../../parse-primitives.ts';
import { cellsOf, type DumpStep } from './dump-table.ts';

/** Returns the definition after the clause. `steps` holds the table's rows so far. */
export function applyAlterClause(
  table: ParsedTable,
  clause: AlterClause,
  steps: readonly DumpStep[],
): ParsedTable {
  switch (clause.kind) {
    case 'column':
      if (steps.length > 0) addImplicitDefault(clause.column);
      return placeColumn(table, clause.column, clause.position);
    case 'constraint':
      return { ...table, constraints: [...table.constraints, clause.constraint] };
    case 'drop-constraint':
      return dropConstraint(table, clause.keyword, clause.name);
    case 'other':
      return applyOtherClause(table, new TokenReader(clause.text), steps);
  }
}

/** Returns the name that MySQL gives a constraint. */
export function nameOf({ name: table, constraints }: ParsedTable, constraint: Constraint): string {
  const { kind, name, columns } = constraint;
  const unnamed = constraints.filter((each) => each.kind === kind && each.name === undefined);
  const number = unnamed.indexOf(constraint) + 1;
  if (kind === 'CHECK') return name ?? `${table.table}_chk_${number}`;
  return name ?? (kind === 'FOREIGN KEY' ? `${table.table}_ibfk_${number}` : (columns[0] ?? ''));
}

function dropConstraint(table: ParsedTable, keyword: string, name: string): ParsedTable {
  const isOfKind = ({ kind }: Constraint): boolean =>
    kind === 'CHECK' || kind === 'FOREIGN KEY'
      ? keyword === kind || keyword === 'CONSTRAINT'
      : kind !== 'PRIMARY KEY' && keyword !== 'CHECK' && keyword !== 'FOREIGN KEY';
  const constraints = table.constraints.filter(
    (each) => !(isOfKind(each) && isSameName(nameOf(table, each), name)),
  );
  return { ...table, constraints };
}

function applyOtherClause(
  table: ParsedTable,
  reader: TokenReader,
  steps: readonly DumpStep[],
): ParsedTable {
  if (reader.accept('MODIFY COLUMN', 'MODIFY'))
    return redefine(table, parseIdentifier(reader.next.value, 'column'), reader);
  if (reader.accept('CHANGE COLUMN', 'CHANGE'))
    return redefine(table, reader.name('column'), reader);
  if (reader.accept('RENAME COLUMN')) {
    const column = findColumn(table, reader.name('column'));
    reader.expect('TO');
    return renameColumn(table, column, reader.name('column'));
  }
  if (reader.accept('DROP PRIMARY KEY'))
    return {
      ...table,
      constraints: table.constraints.filter(({ kind }) => kind !== 'PRIMARY KEY'),
    };
  if (!reader.isAt('DROP PARTITION') && reader.accept('DROP COLUMN', 'DROP'))
    return dropColumn(table, findColumn(table, reader.name('column')));
  if (reader.accept('AUTO_INCREMENT =', 'AUTO_INCREMENT'))
    return withCounter(table, reader.integer(), steps);
  if (reader.accept('CONVERT TO')) return convertText(table, reader);
  if (reader.isAt('DISABLE KEYS', 'ENABLE KEYS', 'ALGORITHM', 'LOCK')) return table;
  const warning = `ALTER TABLE … ${reader.next.value.toUpperCase()} was skipped.`;
  return { ...table, warnings: [...table.warnings, warning] };
}

function convertText(table: ParsedTable, reader: TokenReader): ParsedTable {
  const warnings = [...table.warnings];
  const converted = {};
  while (!reader.isAtEnd) Object.assign(converted, readCollation(reader, converted, warnings));
  for (const column of table.columns)
    Object.assign(column, { collation: undefined, isBinary: undefined });
  return { ...table, options: { ...table.options, ...converted }, warnings };
}

const findColumn = ({ columns }: ParsedTable, name: string): ParsedColumn =>
  columns.find(({ definition }) => isSameName(definition.name, name)) ??
  rejectSql(`Column ${name} does not exist.`);

/** Gives a new NOT NULL column the value that MySQL puts in the existing rows. */
function addImplicitDefault(column: ParsedColumn): void {
  const { definition } = column;
  if (!definition.notNull || definition.counts || definition.default !== undefined) return;
  if (isTextType(definition.type)) column.definition = { ...definition, default: '' };
  else if (isNumberType(definition.type)) column.definition = { ...definition, default: 0 };
  else column.definition = { ...definition, notNull: false };
  column.warnings.push('Added a default value, because the column was added after some rows.');
}

/** Adds or moves a column. Without a position, a new column is last and an existing one stays. */
function placeColumn(
  table: ParsedTable,
  column: ParsedColumn,
  position: ColumnPosition,
): ParsedTable {
  const others = table.columns.filter((each) => each !== column);
  const { name } = column.definition;
  if (others.some(({ definition }) => isSameName(definition.name, name)))
    rejectSql(`Column ${name} already exists.`);
  let at = table.columns.includes(column) ? table.columns.indexOf(column) : others.length;
  if (position)
    at = position === 'first' ? 0 : others.indexOf(findColumn(table, position.after)) + 1;
  const constraints = [...table.constraints, ...column.constraints];
  return { ...table, columns: others.toSpliced(at, 0, column), constraints };
}

/** Applies MODIFY or CHANGE. The column keeps its identity, because the rows refer to it. */
function redefine(table: ParsedTable, name: string, reader: TokenReader): ParsedTable {
  const column = findColumn(table, name);
  const next = readColumn(reader);
  const position = readPosition(reader);
  reader.expectEnd();
  const renamed = renameColumn(table, column, next.definition.name);
  Object.assign(column, { allowsNull: undefined, collation: undefined, isBinary: undefined }, next);
  return placeColumn(renamed, column, position);
}

function renameColumn(table: ParsedTable, column: ParsedColumn, name: string): ParsedTable {
  const oldName = column.definition.name;
  column.definition = { ...column.definition, name };
  const constraints = table.constraints.map((constraint) => ({
    ...constraint,
    columns: constraint.columns.map((each) => (isSameName(each, oldName) ? name : each)),
  }));
  return { ...table, constraints };
}

function dropColumn(table: ParsedTable, column: ParsedColumn): ParsedTable {
  const constraints = table.constraints.flatMap((constraint) => {
    const isKept = (name: string) => !isSameName(name, column.definition.name);
    if (!namesIn(constraint.expression ?? '').every(isKept)) return [];
    const columns = constraint.columns.filter(isKept);
    const prefixLengths = constraint.prefixLengths?.filter((_, i) =>
      isKept(constraint.columns[i] ?? ''),
    );
    return columns.length === 0 && constraint.columns.length > 0
      ? []
      : { ...constraint, columns, prefixLengths };
  });
  return { ...table, columns: table.columns.filter((each) => each !== column), constraints };
}

/** Sets the next AUTO_INCREMENT value, unless that would renumber the rows before the clause. */
function withCounter(table: ParsedTable, next: number, steps: readonly DumpStep[]): ParsedTable {
  const counter = table.columns.find(({ definition }) => definition.counts);
  if (!counter) return table;
  const isNumbered = (step: DumpStep): boolean =>
    typeof step === 'string' || /^'?\d/.test(cellsOf(step)?.get(counter) ?? '');
  return Number.isSafeInteger(next) && steps.every(isNumbered)
    ? { ...table, options: { ...table.options, countsFrom: Math.max(1, next) } }
    : { ...table, warnings: [...table.warnings, 'ALTER TABLE … AUTO_INCREMENT was skipped.'] };
}
