import { csvFormatRows } from 'd3-dsv';
import type { ExportableTable } from '../../kit/hooks/view-export.ts';

type Cell = ExportableTable['rows'][number][number];

/** A table with metadata that identifies the run it came from. */
export interface ExportedTable extends ExportableTable {
  /** The kind of rows, such as "events" or "commits". */
  readonly name: string;
  /** Null if the link stays out of the file. */
  readonly link: string | null;
  readonly scenario: string;
  readonly seed: number;
}

/**
 * Matches the positions in a cell at which a spreadsheet would start a formula. Inserting an
 * apostrophe there makes the formula plain text.
 *
 * Full-width operators also start formulas. Positions after a semicolon match too, because in
 * locales with a decimal comma a semicolon starts a new cell, even inside quotes.
 */
const FORMULA_START_PATTERN = /^(?=[=+\-@＝＋－＠\t\r\n])|(?<=[;\t\r\n])(?=[=+\-@＝＋－＠])/g;

/**
 * Without a byte order mark, spreadsheets decode the file with the system code page instead of
 * UTF-8.
 */
const BYTE_ORDER_MARK = '\ufeff';
const NOT_ASCII = /[\u0080-\uffff]/;

const escapeCell = (cell: Cell): string =>
  typeof cell === 'string' ? cell.replace(FORMULA_START_PATTERN, "'") : String(cell ?? '');

export const LINK_COLUMN_HEADER = 'Link to this moment (first row)';
/** The maximum number of characters in a spreadsheet cell. */
const MAX_CELL_LENGTH = 32_767;

/**
 * Serializes a table as UTF-8 CSV with a header row. An extra column holds the link to the run, in
 * the first row only, because the link can be longer than all the data.
 */
export function toCsv({ columns, rows, link }: ExportedTable): string {
  const headers = [...columns.map(({ heading }) => heading), LINK_COLUMN_HEADER];
  const source = link === null || link.length > MAX_CELL_LENGTH ? null : link;
  const lines = rows.map((row, i) => [...row, i === 0 ? source : null]);
  const text = `${csvFormatRows([headers, ...lines].map((line) => line.map(escapeCell)))}\n`;
  return NOT_ASCII.test(text) ? BYTE_ORDER_MARK + text : text;
}

export function toJson({ name, columns, rows, ...metadata }: ExportedTable): string {
  const { link, scenario, seed, range } = metadata;
  const headersByKey = Object.fromEntries(columns.map(({ key, heading }) => [key, heading]));
  const objects = rows.map((row) =>
    Object.fromEntries(columns.map(({ key }, i) => [key, row[i] ?? null])),
  );
  const head = { link, scenario, seed, simulated: true, range, columns: headersByKey };
  return `${JSON.stringify({ ...head, [name]: objects }, null, 1)}\n`;
}
