import { printLiteral } from '../../sim/database/statements/print-tokens.ts';
import { type ImportPlan, planImport } from './tables.ts';

const quoteIdentifier = (name: string): string => `\`${name.replaceAll('`', '')}\``;

/**
 * Matches a cell that can be imported as an integer. Values with leading zeros do not match,
 * because they are usually codes, and converting them would drop the zeros.
 */
const INTEGER = /^(?:0|-?[1-9]\d{0,14})$/;
const DECIMAL = /^-?(?:0|[1-9]\d{0,8})(?:\.(\d{1,6}))?$/;

/** Returns the narrowest column type that can hold every cell without loss. */
function inferColumnType(cells: readonly string[]): string {
  const nonEmpty = cells.filter((cell) => cell !== '');
  if (nonEmpty.length > 0 && nonEmpty.every((cell) => INTEGER.test(cell))) return 'BIGINT';
  if (nonEmpty.length > 0 && nonEmpty.every((cell) => DECIMAL.test(cell))) {
    const scale = nonEmpty.reduce((max, cell) => Math.max(max, cell.split('.')[1]?.length ?? 0), 0);
    return `DECIMAL(15, ${scale})`;
  }
  return nonEmpty.every((cell) => cell.length <= 255) ? 'VARCHAR(255)' : 'TEXT';
}

/** Converts CSV headers to unique, non-empty column names. */
function uniqueColumnNames(headers: readonly string[]): readonly string[] {
  const names: string[] = [];
  for (const [i, header] of headers.entries()) {
    const name = header.replaceAll('`', '').trim().slice(0, 60);
    const isTaken = names.some((other) => other.toLowerCase() === name.toLowerCase());
    names.push(name === '' || isTaken ? `${name || 'column'}_${i + 1}` : name);
  }
  return names;
}

/**
 * Plans the import of CSV rows as one table. The first row holds the column names. The first column
 * becomes the primary key if its values are unique integers; otherwise a `row_id` column is added.
 */
export function importCsvRows(
  name: string,
  csvRows: readonly (readonly string[])[],
): Promise<ImportPlan> {
  const [headers = [], ...dataRows] = csvRows.filter((row) => row.some((cell) => cell !== ''));
  const overlongRow = dataRows.findIndex((row) =>
    row.slice(headers.length).some((cell) => cell !== ''),
  );
  if (overlongRow >= 0)
    return planImport([], [`${name}: row ${overlongRow + 2} has more cells than the header row.`]);
  const firstCells = dataRows.map(([first = '']) => first);
  const isKey =
    firstCells.every((cell) => INTEGER.test(cell)) &&
    new Set(firstCells).size === firstCells.length;
  const names = uniqueColumnNames(isKey ? headers : ['row_id', ...headers]);
  const rows = isKey ? dataRows : dataRows.map((row, i) => [String(i + 1), ...row]);
  const types = names.map((_, k) =>
    k === 0 ? 'BIGINT' : inferColumnType(rows.map((row) => row[k] ?? '')),
  );
  const columns = names.map(
    (each, k) => `${quoteIdentifier(each)} ${types[k]}${k ? '' : ' PRIMARY KEY'}`,
  );
  const literalOf = (cell: string, k: number): string => {
    if (cell === '') return 'NULL';
    return types[k] === 'BIGINT' ? cell : printLiteral(cell);
  };
  const into = `INSERT INTO ${quoteIdentifier(name)} VALUES`;
  return planImport([
    {
      name,
      create: `CREATE TABLE ${quoteIdentifier(name)} (${columns.join(', ')})`,
      rows: rows.map((row) => [
        into,
        `(${names.map((_, k) => literalOf(row[k] ?? '', k)).join(', ')})`,
      ]),
    },
  ]);
}
