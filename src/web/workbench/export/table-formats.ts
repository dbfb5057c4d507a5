import { csvFormatRows } from 'd3-dsv';
import type { ExportableTable } from '../hooks/view-export.ts';

type Cell = ExportableTable['rows'][number][number];

/** Rows, and where they come from. */
export interface ExportedTable extends ExportableTable {
  /** What the rows are: "events", "commits". */
  readonly name: string;
  readonly link: string;
  readonly scenario: string;
  readonly seed: number;
}

/**
 * Spreadsheets carry out what begins like this, in letters of full width as well: an apostrophe makes it text
 * again. Where commas are for decimals, a semicolon begins another cell, whatever stands around it.
 */
const FORMULA_START_PATTERN = /^(?=[=+\-@＝＋－＠\t\r\n])|(?<=[;\t\r\n])(?=[=+\-@＝＋－＠])/g;

/** Without it spreadsheets read a file letter by letter in the code page of their machine. */
const BYTE_ORDER_MARK = '\ufeff';
const NOT_ASCII = /[\u0080-\uffff]/;

const escapeCell = (cell: Cell): string =>
  typeof cell === 'string' ? cell.replace(FORMULA_START_PATTERN, "'") : String(cell ?? '');

export const LINK_COLUMN_HEADER = 'Link to this moment (first row)';
/** More does not go into a cell of a spreadsheet. */
const MAX_CELL_LENGTH = 32_767;

/**
 * As CSV in UTF-8: heads with their units, then a line for each row. The last column tells where the table came
 * from: once, as it may be longer than all the rest.
 */
export function toCsv({ columns, rows, link }: ExportedTable): string {
  const headers = [...columns.map(({ heading }) => heading), LINK_COLUMN_HEADER];
  const source = link.length > MAX_CELL_LENGTH ? null : link;
  const lines = rows.map((row, i) => [...row, i === 0 ? source : null]);
  const text = `${csvFormatRows([headers, ...lines].map((line) => line.map(escapeCell)))}\n`;
  return NOT_ASCII.test(text) ? BYTE_ORDER_MARK + text : text;
}

/** As JSON: where it came from first, then what the columns mean, then one object a row. */
export function toJson({ name, columns, rows, ...metadata }: ExportedTable): string {
  const { link, scenario, seed, range } = metadata;
  const headersByKey = Object.fromEntries(columns.map(({ key, heading }) => [key, heading]));
  const objects = rows.map((row) =>
    Object.fromEntries(columns.map(({ key }, i) => [key, row[i] ?? null])),
  );
  const head = { link, scenario, seed, simulated: true, range, columns: headersByKey };
  return `${JSON.stringify({ ...head, [name]: objects }, null, 1)}\n`;
}
