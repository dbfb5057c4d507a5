/** Splits a table's text into lines and cells, and undoes what editors and Markdown add to it. */
import { toHalfWidth } from '../../../text/half-width.ts';
import { TableError } from './problem.ts';

/** A whole line, or a part of one. */
export interface Cell {
  /** Counted from 1. */
  readonly line: number;
  readonly text: string;
}

const MAX_LINE_LENGTH = 2000;

/** Visible characters keep their positions, because a table may be aligned with spaces. */
const normalize = (text: string): string =>
  toHalfWidth(text)
    .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
    .replace(/\p{Zs}/gu, ' ')
    .replace(/[\p{Pd}−]/gu, '-')
    .replace(/[“”„]/g, '"')
    .replace(/[│┃║]/g, '|')
    .replace(/^>+|\*\*|`/g, (markup) => ' '.repeat(markup.length));

/** Matches blank lines, rows of empty cells, and the rules that Markdown and terminals draw. */
const EMPTY_LINE = /^[\s|,;:+="\u2500-\u257f-]*$/;
const CODE_FENCE = /^\s*(`{3,}|~{3,}) *[a-z]* *($|\{|\w+=)/;
export const LINE_END = /\r\n|[\n\r\u2028\u2029]/;

export const splitLines = (all: string): readonly Cell[] =>
  all.split(LINE_END).flatMap((raw, index) => {
    const line = index + 1;
    if (raw.includes('\0'))
      throw new TableError(line, 'This is not plain text. Paste the cells, or save as UTF-8 CSV.');
    if (raw.length > MAX_LINE_LENGTH)
      throw new TableError(line, 'This line is too long. Write one record per line.');
    const text = normalize(raw);
    return CODE_FENCE.test(raw) || EMPTY_LINE.test(text) ? [] : [{ line, text }];
  });

/** Splits a line at spaces, separators and quotes alike, which is enough to tell what it is. */
export const wordsOf = ({ text }: Cell): readonly string[] => text.match(/[^\s,;|"]+/g) ?? [];

/** Returns a line without the empty cells, quotes and Markdown around it. */
export const bareText = ({ text }: Cell): string =>
  text.replace(/^(?:[\s,;|"]|[#*•-]+ )+|[\s,;|"]+$/g, '');

/** The names in a table's header, and a function that puts a row's values under them. */
export interface Columns {
  readonly names: readonly string[];
  /** The row may end early. It is not `isPlaced` if a blank cell could be anywhere in it. */
  split(row: Cell): { readonly cells: readonly string[]; readonly isPlaced: boolean };
}

const unquote = (cell: string): string => cell.trim().replace(/^(["'_*])(.*)\1$/, '$2');

function separatedColumns(header: Cell, next: Cell, separator: string): Columns {
  const cell = new RegExp(
    `(?<=^|[${separator}])(?: *"[^"]*" *(?=$|[${separator}])|[^${separator}]*)`,
    'g',
  );
  const split = ({ text }: Cell) => {
    const inner = separator === '|' ? text.replace(/^\s*\|/, '') : text;
    return (inner.match(cell) ?? []).map((each) => unquote(each).trim());
  };
  // A table need not start in a spreadsheet's first column.
  const margin = Math.min(...[header, next].map((line) => split(line).findIndex(Boolean)));
  const inside = (line: Cell) => split(line).filter((text, index) => index >= margin || text);
  return { names: inside(header), split: (row) => ({ cells: inside(row), isPlaced: true }) };
}

/** “PG 1” is one word, except in the row `PG 1 1 2`. So are “1,007” and the list “501, 503”. */
const GROUP_PHRASE = '(?:protection )?(?:group|pg) \\d\\d?\\b(?! +\\d\\d?\\b)(?: scls?)?';
const NODE_PHRASE = '(?:node|segment) (?=(?:[a-f]?\\d|[a-f])\\b)';

function findWords(text: string, phrases: readonly string[]) {
  const word = `(?=[^\\s|;,])(?:${phrases.join('|')})?(?:[^\\s|;,]|(?<=\\d), ?(?=\\d))*`;
  return [...text.matchAll(new RegExp(word, 'gi'))].map(({ 0: text, index: start }) => ({
    text: unquote(text),
    start,
    end: start + text.length,
  }));
}

/** Spaces cannot show a blank cell, so a short row is read by position if it lines up with the header. */
function spacedColumns(header: Cell): Columns {
  // In “Node A1 A2”, the first word is the name of a column.
  const repeatsNode = /\b(node|segment)\b.*\b\1\b/i.test(header.text);
  const columns = findWords(header.text, [GROUP_PHRASE, ...(repeatsNode ? [NODE_PHRASE] : [])]);
  const split = (row: Cell) => {
    const words = findWords(row.text, [GROUP_PHRASE, NODE_PHRASE]);
    const inOrder = {
      cells: words.map(({ text }) => text),
      isPlaced: words.length >= columns.length,
    };
    if (inOrder.isPlaced || `${header.text}${row.text}`.includes('\t')) return inOrder;
    const cells: string[] = [];
    for (const { text, start, end } of words) {
      const isAbove = (column: (typeof columns)[number]) =>
        start < column.end && column.start < end;
      const index = columns.findIndex(isAbove);
      if (index < cells.length || index !== columns.findLastIndex(isAbove)) return inOrder;
      cells.push(...Array<string>(index - cells.length).fill(''), text);
    }
    return { cells, isPlaced: true };
  };
  return { names: columns.map(({ text }) => text), split };
}

/** Returns the ways to divide a header: by its separator, if it has one, and then by spaces. */
export function columnsOf(header: Cell, next: Cell): readonly Columns[] {
  const bare = header.text.replace(/"[^"]*"|(?<=\d),(?=\d{3}\b)/g, '_');
  const separator = ['|', '\t', ';', ','].find((each) => bare.includes(each));
  return [...(separator ? [separatedColumns(header, next, separator)] : []), spacedColumns(header)];
}
