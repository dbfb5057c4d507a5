import type { CreateTable } from '../../../sim/database/statements/definition.ts';
import { printColumnType } from '../../../sim/database/statements/print-column-type.ts';
import { printCreateTable, printDdl } from '../../../sim/database/statements/print-definition.ts';
import { isSameName } from '../../../sim/database/statements/table.ts';
import { formatNumber } from '../../../text/format.ts';
import { adaptTable } from '../../definition/adapt-table.ts';
import { columnNotes, columnWarnings, type ParsedColumn } from '../../definition/column.ts';
import type { ParsedTable } from '../../definition/create-table.ts';
import { quoteName } from '../../definition/token-reader.ts';
import type { ColumnReading } from '../reading.ts';
import { MAX_IMPORT_ROWS, MAX_STATEMENT_LENGTH, type SourceTable } from '../tables.ts';
import { cellsOf, type DumpRow, type DumpStep, type DumpTable } from './dump-table.ts';
import { fitColumn } from './fit-column.ts';

export interface ConvertedTable {
  readonly source: SourceTable;
  readonly columns: readonly ColumnReading[];
  /** Describes the adaptations that concern the whole table. */
  readonly warnings: readonly string[];
}

type CellsByRow = ReadonlyMap<DumpRow, Map<ParsedColumn, string> | null>;

/**
 * Converts what a file does to a table into SQL that Redoscope supports. Unless it `keepsZeroKeys`,
 * as a dump's SQL mode does, a 0 asks for the next AUTO_INCREMENT value.
 */
export function toSourceTable(
  { name, definition, dropsExisting, steps }: DumpTable,
  keepsZeroKeys: boolean,
): ConvertedTable {
  if (definition === null) {
    const source = { name, create: null, dropsExisting, ...printSteps(name, steps, [], new Map()) };
    return withChangeLimit({ source, columns: [], warnings: [] });
  }
  const table = { ...definition, name: { database: null, table: name }, ifMissing: false };
  const { primaryKey } = adaptTable(table);
  const cells = fitValues(table, primaryKey, steps);
  const { create, alters, columns, warnings } = printDefinition(table);
  const counter = table.columns.find((column) => column.definition.counts);
  for (const row of keepsZeroKeys ? [] : cells.values())
    if (counter && row?.get(counter) === '0') row.set(counter, 'NULL');
  const source = {
    name,
    create,
    dropsExisting,
    ...printSteps(name, [...alters, ...steps], table.columns, cells),
  };
  return withChangeLimit({ source, columns, warnings });
}

/** Each change runs as a script of its own, and a run holds only so many. */
const MAX_CHANGES = MAX_IMPORT_ROWS;

function withChangeLimit(table: ConvertedTable): ConvertedTable {
  const { changes = [] } = table.source;
  if (changes.length <= MAX_CHANGES) return table;
  const warning = `Only the first ${MAX_CHANGES} of ${formatNumber(changes.length)} updates and deletions were run.`;
  const source = { ...table.source, changes: changes.slice(0, MAX_CHANGES) };
  return { ...table, source, warnings: [...table.warnings, warning] };
}

/** Fits each column to the rows that can be within the row limit, and returns their values. */
function fitValues(
  { columns }: ParsedTable,
  primaryKey: string,
  steps: readonly DumpStep[],
): CellsByRow {
  const rows = steps.filter((step) => typeof step !== 'string').slice(0, MAX_IMPORT_ROWS);
  const cellsByRow = new Map(rows.map((row) => [row, cellsOf(row)]));
  for (const column of columns) {
    const owners = [...cellsByRow.values()].filter((cells) => cells?.has(column));
    const texts = owners.map((cells) => cells?.get(column) ?? '');
    const isKey = isSameName(column.definition.name, primaryKey);
    for (const [i, text] of fitColumn(column, texts, isKey).entries()) owners[i]?.set(column, text);
  }
  return cellsByRow;
}

/** Prints a definition. If it is too long, moves its constraints to `alters`, and then shortens it. */
function printWithinLimit(whole: CreateTable, warnings: string[]) {
  // Parsing gives a column its table's collation again.
  const columns = whole.columns.map(({ collate, ...column }) =>
    collate === undefined || collate === whole.collation ? column : { ...column, collate },
  );
  let statement: CreateTable = { ...whole, columns };
  const isTooLong = () => printCreateTable(statement, quoteName).length > MAX_STATEMENT_LENGTH;
  const { name, constraints = [] } = whole;
  const moved = isTooLong()
    ? constraints.filter((each) => each.sql && each.name !== 'PRIMARY' && !('isStorageKey' in each))
    : [];
  statement = { ...statement, constraints: constraints.filter((each) => !moved.includes(each)) };
  if (isTooLong() && statement.columns.some(({ comment }) => comment)) {
    statement = {
      ...statement,
      columns: statement.columns.map(({ comment: _, ...column }) => column),
    };
    warnings.push('Column comments were left out, because the definition is too long with them.');
  }
  for (const column of statement.columns.toSorted(
    (a, b) => printColumnType(b.type).length - printColumnType(a.type).length,
  )) {
    if (!isTooLong() || !('members' in column.type)) break;
    const { members: _, ...type } = column.type;
    statement = {
      ...statement,
      columns: statement.columns.map((each) => (each === column ? { ...each, type } : each)),
    };
    warnings.push(
      `Column ${column.name} accepts any text, because its ENUM is too long to import.`,
    );
  }
  const alters = moved.map((each) =>
    printDdl({ kind: 'alter-table', name, add: [], constraints: [each] }),
  );
  return { create: printCreateTable(statement, quoteName), alters };
}

function printDefinition(table: ParsedTable) {
  const { warnings: all = [], ...statement } = adaptTable(table);
  // The warnings about a column become its note instead.
  const aboutColumns = new Set(table.columns.flatMap(columnWarnings));
  const warnings = [...all.filter((warning) => !aboutColumns.has(warning))];
  const { create, alters } = printWithinLimit(statement, warnings);
  const columns = statement.columns.map(({ name, type }, i) => {
    const column = table.columns[i];
    const note = column ? columnNotes(column).join(' ') : 'Added as the primary key.';
    return { name, type: printColumnType(type), note: note || null };
  });
  return { create, alters, columns, warnings };
}

function printSteps(
  name: string,
  steps: readonly DumpStep[],
  columns: readonly ParsedColumn[],
  cellsByRow: CellsByRow,
): Pick<SourceTable, 'rows' | 'changes'> {
  const rows: (readonly [string, string])[] = [];
  const changes: { afterRows: number; sql: string }[] = [];
  const visible = columns.filter(({ definition }) => !definition.invisible);
  for (const step of steps) {
    if (typeof step === 'string') {
      changes.push({ afterRows: rows.length, sql: step });
      continue;
    }
    const { verb, suffix } = step.form;
    const cells = cellsByRow.get(step);
    const { names, text } = cells ? printCells(cells, columns, visible) : { ...step.form, ...step };
    const list = names ? ` (${names.map(quoteName).join(', ')})` : '';
    rows.push([`${verb} INTO ${quoteName(name)}${list} VALUES`, `${text} ${suffix}`.trim()]);
  }
  return { rows, changes };
}

/** Prints a row for the table's final columns. It needs no column list if it fills them all. */
function printCells(
  cells: ReadonlyMap<ParsedColumn, string>,
  columns: readonly ParsedColumn[],
  visible: readonly ParsedColumn[],
) {
  const given = columns.filter((column) => cells.has(column));
  const isComplete = given.length === visible.length && visible.every((each) => cells.has(each));
  return {
    names: isComplete ? null : given.map(({ definition }) => definition.name),
    text: `(${given.map((column) => cells.get(column)).join(', ')})`,
  };
}
