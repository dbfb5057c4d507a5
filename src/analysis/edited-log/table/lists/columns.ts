/** Reads a row for each node, in which the header gives each cell its own meaning. */
import { formatCount } from '../../../../text/format.ts';
import { alignUnder, findSeparator, type Line, splitCells, withoutRemark } from '../lines.ts';
import { likelyNodeNames, NODE_WORD } from '../names.ts';
import { cellsOf } from '../node-rows.ts';
import { quote, TableError } from '../problem.ts';
import { type Column, type Header, splitAtGaps, toHeader } from './column-header.ts';
import { isEmptyList, type List, startsList } from './list.ts';

function splitRow({ columns, layout }: Header, line: Line): readonly string[] {
  const plain = withoutRemark(line);
  if (typeof layout === 'string')
    return (/\d/.test(plain.text) ? splitCells : cellsOf)(plain, layout);
  const gapped = splitAtGaps(plain.text);
  const words = [
    ...plain.text.matchAll(new RegExp(`(?:(?:${NODE_WORD}|pg) )?(?:\\S|(?<=,) )+`, 'gi')),
  ];
  if (gapped.length === columns.length) return gapped.map(({ text }) => text);
  // A row that was typed with single spaces does not line up with the header.
  if (words.length === columns.length && gapped.length < 3 && !alignUnder(layout, gapped)?.[1])
    return words.map(([word]) => word);
  const aligned = gapped.length > 1 || words.length === 1 ? alignUnder(layout, gapped) : null;
  return aligned ? columns.map((_, index) => aligned[index] ?? '') : words.map(([word]) => word);
}

function checkColumns({ line, columns }: Header, rows: readonly (readonly string[])[]): void {
  for (const [index, { name, role, kind, group }] of columns.entries()) {
    const column = name ? `The column ${quote(name)}` : `Column ${index + 1} has no name, so it`;
    if (role === 'unknown' && rows.some((cells) => /\d/.test(cells[index] ?? '')))
      throw new TableError(
        line.number,
        `${column} is not known. Name it Has, Missing, SCL, note, or a group such as “PG 1”.`,
      );
    const isSame = (other: Column) => other.kind === kind && other.group === group;
    if (role === 'list' && kind === 'scl' && columns.findIndex(isSame) < index)
      throw new TableError(
        line.number,
        `${column} repeats an earlier column. Name each one’s group, as in “PG 1 SCL”.`,
      );
  }
}

function readRows(header: Header, lines: readonly Line[]): readonly List[] {
  const { columns, layout } = header;
  const indexOf = (role: Column['role']) => columns.findIndex((column) => column.role === role);
  const split = lines.flatMap((line) => {
    // A line of prose has neither the table's separator nor its rules for quotes.
    if (typeof layout === 'string' && findSeparator(line) === null && !/\d,\d|\t/.test(line.text))
      return [];
    const cells = splitRow(header, line);
    const label = (cells[indexOf('node')] ?? '').replace(/:$/, '');
    const isRow = cells.some((cell, index) => columns[index]?.role !== 'node' && startsList(cell));
    return label && isRow && !/^(pgcl|vcl|vdl)s?\b|: *\d/i.test(label)
      ? [{ line, label, cells }]
      : [];
  });
  const names = likelyNodeNames(split.map(({ label }) => label));
  const rows = split.filter(({ label }) => names.includes(label));
  for (const { line, cells } of rows) {
    const isShort = cells.length < columns.length && typeof layout !== 'string';
    if (isShort || cells.slice(columns.length).some(Boolean))
      throw new TableError(
        line.number,
        `This row has ${formatCount(cells.length, 'cell')} for ${formatCount(columns.length, 'column')}. Separate the columns with bars, and write “none” in an empty one.`,
      );
  }
  checkColumns(
    header,
    rows.map(({ cells }) => cells),
  );
  // A spreadsheet's merged cell names the group in its first row alone.
  let rowGroup: List['group'];
  return rows.flatMap(({ line: { number, heading }, label, cells }) => {
    const written = cells[indexOf('group')];
    if (written || (written === '' && !rowGroup)) rowGroup = { line: number, text: written };
    return columns.flatMap(({ role, kind, group }, index) => {
      if (role !== 'list') return [];
      const own = group ? { line: header.line.number, text: group } : (rowGroup ?? heading);
      const corner = columns[indexOf('node')]?.kind;
      return { line: number, label, text: cells[index] ?? '', kind: kind ?? corner, group: own };
    });
  });
}

export interface ColumnLists {
  readonly lists: readonly List[];
  readonly headers: readonly Line[];
  readonly skippedColumns: readonly string[];
}

/** Returns null if no header divides the nodes' rows into columns. */
export function findColumnLists(lines: readonly Line[]): ColumnLists | null {
  const headers = lines.flatMap((line) => toHeader(line) ?? []);
  const tables = headers.flatMap((header, index) => {
    const next = headers[index + 1]?.line.number ?? Number.POSITIVE_INFINITY;
    const below = lines.filter(({ number }) => number > header.line.number && number < next);
    const lists = readRows(header, below);
    return lists.some(({ text }) => !isEmptyList(text)) ? { ...header, lists } : [];
  });
  if (tables.length === 0) return null;
  const isSkipped = ({ name, role }: Column) => name && ['skipped', 'unknown'].includes(role);
  return {
    lists: tables.flatMap(({ lists }) => lists),
    headers: tables.map(({ line }) => line),
    skippedColumns: tables.flatMap(({ columns }) => columns.filter(isSkipped).map((c) => c.name)),
  };
}
