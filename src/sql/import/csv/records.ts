/**
 * Splits text into records and cells, following RFC 4180. D3's parser is not used, because it
 * accepts unbalanced quotes and does not return line numbers.
 */

export interface Cell {
  readonly text: string;
  /** The physical line on which the cell starts. */
  readonly line: number;
  /** A `padded` cell had spaces around it. A `formula` is Excel's `="007"`, which forces text. */
  readonly form: 'plain' | 'padded' | 'quoted' | 'multiline' | 'formula';
}

export interface CsvRecord {
  readonly line: number;
  readonly cells: readonly Cell[];
}

interface Cursor {
  readonly text: string;
  readonly separator: string;
  at: number;
  line: number;
}

const isPadding = (char: string | undefined): boolean => char === ' ' || char === '\t';

function isCellEnd({ text, separator }: Cursor, at: number): boolean {
  const char = text[at];
  return char === undefined || char === separator || char === '\n' || char === '\r';
}

function skipPadding(cursor: Cursor, from: number): number {
  let at = from;
  while (isPadding(cursor.text[at]) && !isCellEnd(cursor, at)) at++;
  return at;
}

/** Reads a cell that does not start with a quote. A quote inside it, as in `5" disk`, is text. */
function readPlainCell(cursor: Cursor): Cell {
  const start = cursor.at;
  while (!isCellEnd(cursor, cursor.at)) cursor.at++;
  const text = cursor.text.slice(start, cursor.at).trim();
  return { text, line: cursor.line, form: text.length < cursor.at - start ? 'padded' : 'plain' };
}

function findClosingQuote(text: string, opening: number): number {
  let at = text.indexOf('"', opening + 1);
  while (at >= 0 && text[at + 1] === '"') at = text.indexOf('"', at + 2);
  return at;
}

/** Reads a quoted cell, or returns a message if its quotes are unbalanced. */
function readQuotedCell(cursor: Cursor, opening: number): Cell | string {
  const { text, line, separator } = cursor;
  const closing = findClosingQuote(text, opening);
  if (closing < 0) return `Line ${line} opens a quote (") that is never closed.`;
  const content = text.slice(opening + 1, closing).replaceAll('""', '"');
  const lineBreaks = content.match(/\r\n?|\n/g)?.length ?? 0;
  const end = skipPadding(cursor, closing + 1);
  if (!isCellEnd(cursor, end)) {
    if (lineBreaks > 0)
      return `Line ${line} opens a quote (") that is not closed at the end of a cell. The next quote is on line ${line + lineBreaks}.`;
    // Most programs write TSV without quoting, so a cell may simply start with a quotation.
    if (separator === '\t' && !content.includes('\t')) return readPlainCell(cursor);
    return `Line ${line} has text after a closing quote ("). Inside a quoted cell, write each quote twice ("").`;
  }
  cursor.at = end;
  cursor.line += lineBreaks;
  const formula = text[opening - 1] === '=' ? content : /^="([^"]*)"$/.exec(content)?.[1];
  if (formula !== undefined) return { text: formula, line, form: 'formula' };
  return { text: content, line, form: lineBreaks > 0 ? 'multiline' : 'quoted' };
}

function readCells(cursor: Cursor): Cell[] | string {
  const { text, separator } = cursor;
  const cells: Cell[] = [];
  for (; ; cursor.at++) {
    const start = skipPadding(cursor, cursor.at);
    const opening = text[start] === '=' ? start + 1 : start;
    const cell = text[opening] === '"' ? readQuotedCell(cursor, opening) : readPlainCell(cursor);
    if (typeof cell === 'string') return cell;
    cells.push(cell);
    if (text[cursor.at] !== separator) return cells;
  }
}

/**
 * Returns up to `maxRecords` records. If quotes are unbalanced, returns the records before them and
 * a message. An empty `separator` makes each line one cell.
 */
export function splitRecords(
  text: string,
  separator: string,
  maxRecords = Number.POSITIVE_INFINITY,
): { readonly records: readonly CsvRecord[]; readonly problem: string | null } {
  const cursor: Cursor = { text, separator, at: 0, line: 1 };
  const records: CsvRecord[] = [];
  while (cursor.at < text.length && records.length < maxRecords) {
    const { at, line } = cursor;
    let cells = readCells(cursor);
    if (typeof cells === 'string') {
      if (!text.startsWith('# ', at)) return { records, problem: cells };
      // A comment is prose, so its quotes need not follow the rules.
      const comment = { text, separator: '', at, line };
      cells = [readPlainCell(comment)];
      Object.assign(cursor, { at: comment.at, line });
    }
    records.push({ line, cells });
    cursor.at += text.startsWith('\r\n', cursor.at) ? 2 : 1;
    cursor.line++;
  }
  return { records, problem: null };
}

export const isFilled = ({ text }: Cell): boolean => text.trim() !== '';

export const filledCells = ({ cells }: CsvRecord): readonly Cell[] => cells.filter(isFilled);

export const labelOf = (row: CsvRecord): string => filledCells(row)[0]?.text.trim() ?? '';

/** Returns the trimmed text of a cell, or an empty string if the record is too short. */
export const textAt = ({ cells }: CsvRecord, column: number): string =>
  cells[column]?.text.trim() ?? '';

/** Returns the number of cells, not counting empty ones at the end. */
export const usedWidth = ({ cells }: CsvRecord): number => cells.findLastIndex(isFilled) + 1;
