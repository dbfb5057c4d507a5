/** Puts each value of a table's rows in its column. */
import { formatCount } from '../../../text/format.ts';
import { NODES } from '../edited-log.ts';
import type { Header } from './header.ts';
import {
  alignUnder,
  findSeparator,
  type Line,
  type Separator,
  splitCells,
  splitWords,
} from './lines.ts';
import { type Column, isSkipped } from './names.ts';
import { quote, TableError } from './problem.ts';
import { isEndWord, isExplicitNo, isMark } from './values.ts';

interface Row {
  readonly line: number;
  /** One for each column, except that a row may end early. */
  readonly cells: readonly string[];
}

interface Grid {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
}

export const CELL_PHRASES = /(?:lsn|record|pg|group):? (?=\d)|\d of (?=6)|\d (?=cop(?:y|ies))/;

const isNode = (column: Column | undefined): boolean => NODES.some((node) => node === column);

export function readGrid(header: Header, lines: readonly Line[]): Grid {
  const separator = findTableSeparator(header, lines);
  const grid = separator
    ? splitAtSeparator(header, lines, separator)
    : splitAtSpaces(header, lines);
  const hasExplicitNo = grid.rows.some(({ cells }) =>
    cells.some((cell, index) => isNode(grid.columns[index]) && isExplicitNo(cell)),
  );
  const minLength = grid.columns.findLastIndex(isNode) + 1;
  // Spreadsheets and editors trim empty cells from a row. Elsewhere, a short row is a mistake.
  const mayEndEarly = separator === '\t' || !hasExplicitNo;
  for (const row of grid.rows) {
    if (!mayEndEarly && row.cells.length < minLength) throw tooFewCells(grid.columns, row);
    checkRowEnd(grid, row);
  }
  return grid;
}

/** Returns null unless one separator divides all cells, as it does not in `501 | x x | x x`. */
function findTableSeparator(header: Header, lines: readonly Line[]): Separator | null {
  const candidates = header.words ? lines : [header.line, ...lines];
  const separator = candidates.map(findSeparator).find(Boolean);
  if (!separator) return null;
  const isUndivided = (cell: string, index: number): boolean =>
    !isSkipped(header.columns[index]) && hasSeveralValues(cell);
  return lines.some((line) => splitCells(line, separator).some(isUndivided)) ? null : separator;
}

const hasSeveralValues = (text: string): boolean =>
  splitWords(text, CELL_PHRASES)
    .slice(1)
    .some((word) => isMark(word.text));

function splitAtSeparator(header: Header, lines: readonly Line[], separator: Separator): Grid {
  const rows = lines.map((line) => ({ line: line.number, cells: splitCells(line, separator) }));
  return { columns: header.columns, rows };
}

/**
 * Spaces cannot show a blank cell, so a row with fewer words than columns is read by position if it
 * lines up with the header. Otherwise it is read in order, and may omit only the last columns.
 */
function splitAtSpaces(header: Header, lines: readonly Line[]): Grid {
  const split = lines.map((line) => {
    const words = splitWords(line.text, CELL_PHRASES);
    const canAlign = header.words && !`${header.line.text}${line.text}`.includes('\t');
    const aligned = canAlign ? alignUnder(header.words, words) : null;
    const cells = aligned ?? words.map(({ text }) => text);
    return { line: line.number, cells, words, isAligned: aligned !== null };
  });
  const { columns } = header;
  const minLength =
    columns.findLastIndex((column) => column !== 'end' && column !== 'mtr' && !isSkipped(column)) +
    1;
  const fullest = split.reduce((best, row) => (row.words.length > best.words.length ? row : best));
  const hasBlanks = split.some(({ cells }) => cells.some((cell, i) => !cell && isNode(columns[i])));
  for (const { words, isAligned, ...row } of split) {
    if (isAligned || row.cells.length >= columns.length) continue;
    if (row.cells.length < minLength) throw tooFewCells(columns, row);
    if (hasBlanks || alignUnder(fullest.words, words)?.includes(''))
      throw new TableError(
        row.line,
        'It is unclear which cell is blank. Write a dot for each node that lacks the record.',
      );
  }
  return { columns, rows: split };
}

function tooFewCells(columns: readonly Column[], { line, cells }: Row): TableError {
  if (!cells.some((cell) => /\d/.test(cell)))
    return new TableError(line, 'A record needs an LSN. Start a comment with #.');
  const needed = columns.filter((column) => !['end', 'note', 'unnamed'].includes(column));
  const holders = needed.includes('A1') ? 'six cells, with a dot for a missing copy' : 'its copies';
  const parts = needed.includes('group') ? 'its LSN, its group' : 'its LSN';
  const count = formatCount(cells.filter(Boolean).length, 'value');
  return new TableError(
    line,
    `This row has ${count}. A record needs ${parts} and ${holders}. Write one row for each record, as in “501 x x . x x x”.`,
  );
}

function checkRowEnd({ columns, rows }: Grid, row: Row): void {
  const { line, cells } = row;
  const unnamed = cells.findIndex((cell, index) => cell && columns[index] === 'unnamed');
  if (unnamed >= 0)
    throw new TableError(
      line,
      `Column ${unnamed + 1} has ${quote(cells[unnamed] ?? '')}, but no name. Name it in the header, or remove it.`,
    );
  const extra = cells.slice(columns.length).find(Boolean);
  if (extra !== undefined)
    throw new TableError(
      line,
      `This row has more values than the table has columns, starting at ${quote(extra)}.`,
    );
  // If a cell was forgotten, the `yes` that was meant for `end` lands in the last node's column.
  const index = cells.length - 1;
  const last = cells[index]?.toLowerCase() ?? '';
  if (!isNode(columns[index]) || columns[index + 1] !== 'end') return;
  const others = rows.flatMap((each) =>
    each.cells.filter((cell, at) => cell && at < index && isNode(columns[at])),
  );
  const isStrayWord =
    /^(y|yes|true)$/.test(last) &&
    others.length > 0 &&
    !others.some((cell) => /^[ynft]/i.test(cell));
  if (isStrayWord || isEndWord(last))
    throw new TableError(line, `This row has only five cells before ${quote(last)}. It needs six.`);
}
