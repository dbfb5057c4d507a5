/** Reads a grid of marks. It has a row for each record or, like the picture, a row for each node. */
import { formatCount } from '../../../text/format.ts';
import { NODES, type NodeName } from '../edited-log.ts';
import { type Field, fieldNamed } from './labels.ts';
import { type Cell, type Columns, columnsOf, wordsOf } from './lines.ts';
import { isMark, isNo } from './marks.ts';
import { quote, TableError } from './problem.ts';
import { describeNodes, isWhole, sortNodes } from './values.ts';

export interface Grid {
  readonly header: Cell;
  readonly columns: Columns;
  readonly isByNode: boolean;
  /** The number in the heading above the grid. */
  readonly group: Cell | undefined;
  readonly rows: Cell[];
}

/** A field is absent if the table has no place for it, and empty if its cell is blank. */
export type WrittenRecord = { readonly [Key in Field | NodeName]?: Cell | undefined } & {
  readonly lsn: Cell;
  /** Lists name the nodes, and so need no marks. */
  readonly holders?: readonly NodeName[];
};

export interface WrittenTable {
  readonly layout: string;
  readonly records: readonly WrittenRecord[];
  /** What the summary must add about this table. */
  readonly notices: readonly (string | false)[];
}

export const HEADER = `LSN ${NODES.join(' ')}`;

/** True even for a row with a mistake, which must be reported and not skipped as a title. */
export function hasMarks(line: Cell): boolean {
  const words = wordsOf(line);
  return words.filter(isMark).length * 2 >= words.length;
}

/** True if a header has the LSNs, as “LSN 501 502” does. `next` is the line below it. */
function listsLsns({ names }: Columns, header: Cell, next: Cell): boolean {
  const filled = names.filter(Boolean);
  const numbers = filled.filter(isWhole);
  if (numbers.length * 2 < filled.length) return false;
  // In “LSN 1 2 3 4 5 6”, the numbers are nodes if the rows start with LSNs.
  if (fieldNamed(filled[0] ?? '') === 'lsn')
    return !(/^(012345|123456)$/.test(numbers.join('')) && isWhole(wordsOf(next)[0] ?? ''));
  // “Node 2 1 0” and “Node 2: 501” are rows.
  if (/^(node|segment)s?$/i.test(filled[0] ?? ''))
    return !/^\d:?$/.test(numbers[0] ?? '') || /^(012|123)/.test(numbers.join(''));
  return names[0] === '' && numbers.length === filled.length && !hasMarks(header);
}

/** Returns a grid without rows, if the line is a header. */
export function startGrid(header: Cell, next: Cell, group: Cell | undefined): Grid | undefined {
  return columnsOf(header, next).flatMap((columns) => {
    const fields = columns.names.filter(Boolean).map(fieldNamed);
    const isByNode = listsLsns(columns, header, next);
    const isByRecord =
      fields.includes('lsn') && (fields.includes('copies') || fields.length >= NODES.length);
    return isByNode || isByRecord ? { header, columns, isByNode, group, rows: [] } : [];
  })[0];
}

export function isGridRow({ isByNode, rows }: Grid, line: Cell): boolean {
  const [first = '', second = '', third] = wordsOf(line);
  if (hasMarks(line) || (!isByNode && /^\d/.test(first) && isWhole(second))) return true;
  // Text can start with a number too, as “9 June 2027” does.
  if (!isByNode)
    return (
      isWhole(first) && !(third && /^\p{L}{2,}$/u.test(second) && !/^(pg|group)$/i.test(second))
    );
  const nodes = rows.filter((row) => !fieldNamed(wordsOf(row)[0] ?? ''));
  return fieldNamed(first) !== undefined || nodes.length < NODES.length;
}

/** True if the spaces between a row's last marks are so uneven that they may hide a blank cell. */
function hasHole({ text }: Cell): boolean {
  const widths = (text.trim().match(/ +/g) ?? [])
    .slice(1 - NODES.length)
    .map(({ length }) => length);
  return Math.max(...widths) - Math.min(...widths) > 1;
}

/** Returns the header and the rows as cells, without the columns that are empty throughout. */
function readCells({ header, columns, isByNode, rows }: Grid): readonly (readonly Cell[])[] {
  const { names } = columns;
  const split = rows.map((row) => ({ row, ...columns.split(row) }));
  const hasNo = split.some(({ cells }) =>
    cells
      .slice(1)
      .some(
        (cell, index) => isNo(cell) && !fieldNamed((isByNode ? cells[0] : names[index + 1]) ?? ''),
      ),
  );
  const needed = names.findLastIndex((name) => name !== '' && fieldNamed(name) !== 'end') + 1;
  const isEndRow = ([label = '']: readonly string[]) => isByNode && fieldNamed(label) === 'end';
  for (const { row, cells, isPlaced } of split) {
    const extra = cells.find((cell, index) => cell && !names[index] && (index > 0 || !isByNode));
    if (extra)
      throw new TableError(
        row.line,
        `${quote(extra)} is in a column that line ${header.line} does not name. Name the column, or remove the value.`,
      );
    // Editors trim the blank cells at the end of a row, but a table with dots has no blank cells.
    const mayBeShort = isPlaced && (!hasNo || isEndRow(cells));
    if (cells.length < needed ? !mayBeShort : !isPlaced && !hasNo && hasHole(row))
      throw new TableError(
        row.line,
        `This row has ${formatCount(cells.filter(Boolean).length, 'value')} for ${formatCount(names.filter(Boolean).length, 'column')}. Write one for each, with a dot for a missing copy.`,
      );
  }
  const all = [{ row: header, cells: names }, ...split];
  const used = [...names.keys()].filter((index) => all.some(({ cells }) => cells[index]));
  return all.map(({ row, cells }) =>
    used.map((index) => ({ line: row.line, text: cells[index] ?? '' })),
  );
}

export function readGrid(grid: Grid): WrittenTable {
  const { header, isByNode, group } = grid;
  const cells = readCells(grid);
  const [labels = [], ...rows] = isByNode
    ? (cells[0] ?? []).map((_, index) => cells.flatMap((row) => row[index] ?? []))
    : cells;
  const names = labels.map((label, index) => ({
    line: label.line,
    text: label.text.replace(/:$/, ''),
    field: isByNode && index === 0 ? 'lsn' : fieldNamed(label.text),
  }));
  const repeated = names.find(
    ({ field }, index) => field && names.findIndex((name) => name.field === field) < index,
  );
  if (repeated) throw new TableError(repeated.line, `${quote(repeated.text)} appears twice.`);
  const others = names.filter(({ field }) => !field);
  const hasCopies = names.some(({ field }) => field === 'copies');
  const hint = 'Besides the nodes, a grid can have “LSN”, “group”, “end”, “MTR” and “copies”.';
  if (others.length < (hasCopies ? 0 : 1))
    throw new TableError(
      header.line,
      `This grid names no nodes. Use a header such as “${HEADER}”.`,
    );
  const nodes = others.length > 0 ? sortNodes(others, hint) : [];
  const keys = names.map((name) => name.field ?? NODES[nodes.indexOf(name)]);
  const records = rows.map(
    (row): WrittenRecord => ({
      group,
      ...Object.fromEntries(keys.map((key, index) => [key, row[index]])),
    }),
  );
  // If a cell was forgotten, the `yes` that was meant for `end` lands in the last node's column.
  const usesYes = records.some((record) =>
    NODES.slice(0, -1).some((node) => /^(yes|no)$/i.test(record[node]?.text ?? '')),
  );
  const shifted = records.find(
    ({ C2, end }) => !usesYes && end?.text === '' && /^yes$/i.test(C2?.text ?? ''),
  );
  if (shifted && !isByNode)
    throw new TableError(
      shifted.lsn.line,
      'This row has only five cells before “yes”. It needs six.',
    );
  return {
    layout: `a row per ${isByNode ? 'node' : 'record'}`,
    records,
    notices: [describeNodes(nodes)],
  };
}
