import { csvFormatRows } from 'd3-dsv';
import type { OfferedRows } from '../hooks/offer.ts';

type Cell = OfferedRows['rows'][number][number];

/** Rows, and where they come from. */
export interface ExportedTable extends OfferedRows {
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
const FORMULA = /^(?=[=+\-@＝＋－＠\t\r\n])|(?<=[;\t\r\n])(?=[=+\-@＝＋－＠])/g;

/** Without it spreadsheets read a file letter by letter in the code page of their machine. */
const BYTE_ORDER_MARK = '\ufeff';
const NOT_ASCII = /[\u0080-\uffff]/;

const safe = (cell: Cell): string =>
  typeof cell === 'string' ? cell.replace(FORMULA, "'") : String(cell ?? '');

export const LINK_HEAD = 'Link to this moment (first row)';
/** More does not go into a cell of a spreadsheet. */
const LONGEST_CELL = 32_767;

/**
 * As CSV in UTF-8: heads with their units, then a line for each row. The last column tells where the table came
 * from: once, as it may be longer than all the rest.
 */
export function toCsv({ columns, rows, link }: ExportedTable): string {
  const heads = [...columns.map(({ head }) => head), LINK_HEAD];
  const source = link.length > LONGEST_CELL ? null : link;
  const lines = rows.map((row, i) => [...row, i === 0 ? source : null]);
  const text = `${csvFormatRows([heads, ...lines].map((line) => line.map(safe)))}\n`;
  return NOT_ASCII.test(text) ? BYTE_ORDER_MARK + text : text;
}

/** As JSON: where it came from first, then what the columns mean, then one object a row. */
export function toJson({ name, columns, rows, ...about }: ExportedTable): string {
  const { link, scenario, seed, range } = about;
  const meaning = Object.fromEntries(columns.map(({ key, head }) => [key, head]));
  const objects = rows.map((row) =>
    Object.fromEntries(columns.map(({ key }, i) => [key, row[i] ?? null])),
  );
  const head = { link, scenario, seed, simulated: true, range, columns: meaning };
  return `${JSON.stringify({ ...head, [name]: objects }, null, 1)}\n`;
}
