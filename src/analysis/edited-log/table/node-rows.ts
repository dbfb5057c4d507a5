/** Reads a table that is laid out like the picture: a line of LSNs, and then a row for each node. */
import { formatCount } from '../../../text/format.ts';
import { NODES } from '../edited-log.ts';
import {
  alignUnder,
  findSeparator,
  type Line,
  type Separator,
  splitCells,
  splitWords,
  type Word,
  withoutTrailingComment,
} from './lines.ts';
import {
  fieldNamed,
  likelyNodeNames,
  NODE_WORD,
  namesAllNodes,
  readNodeLabels,
  splitLabel,
} from './names.ts';
import { quote, TableError } from './problem.ts';
import { checkUnnamedColumns } from './unnamed-columns.ts';
import { isExplicitNo, isMark, isMarkLike, parseGroup, parseLsn } from './values.ts';
import type { WrittenTable } from './written-table.ts';

interface LsnHeader {
  readonly line: Line;
  /** The cells before the first LSN, and those after the last. */
  readonly corner: readonly string[];
  readonly notes: readonly string[];
  readonly lsns: readonly string[];
  /** What divides the columns, or else where each of them is, without the corner. */
  readonly columns: Separator | readonly Word[];
}

interface LabeledRow {
  readonly line: Line;
  readonly label: string;
  readonly cells: readonly string[];
}

const PHRASES = /(?:pg|group) (?=\d\d?\b)|\d of (?=6)/;
const NAMES_NODES = new RegExp(`^${NODE_WORD}s?\\b`, 'i');

const isLsn = (text: string): boolean => parseLsn(text) !== undefined;

function splitHeader(cells: readonly string[]) {
  const [start, end] = [cells.findIndex(isLsn), cells.findLastIndex(isLsn) + 1];
  const [corner, lsns, notes] = [cells.slice(0, start), cells.slice(start, end), cells.slice(end)];
  const isHeader =
    start >= 0 &&
    lsns.every((text) => text === '' || /\d/.test(text)) &&
    lsns.filter((text) => text !== '' && isMark(text)).length <= 2 &&
    notes.every((name) => name === '' || fieldNamed(name) === 'note');
  return isHeader ? { corner, lsns, notes } : null;
}

/** Prose can have any quotation marks, so they are dropped unless they enclose whole cells. */
export function cellsOf(line: Line, separator: Separator): readonly string[] {
  const quotedCell = new RegExp(`(?<=^|[${separator}])"[^"]*"(?=$|[${separator}])|"`, 'g');
  const text = line.text.replace(quotedCell, (match) => (match === '"' ? '' : match));
  return splitCells({ ...line, text }, separator);
}

function toHeader(line: Line): LsnHeader | null {
  const plain = withoutTrailingComment(line);
  const separator = findSeparator(plain) ?? (plain.text.includes('\t') ? '\t' : null);
  const divided = separator && splitHeader(cellsOf(plain, separator));
  const words = splitWords(plain.text, PHRASES);
  const spaced = splitHeader(words.map(({ text }) => text));
  // The cell in `Node | 501 502` is two LSNs, although it could be read as 501,502.
  if (divided?.corner.length && (divided.lsns.length > 1 || spaced?.lsns.length === 1) && separator)
    return { ...divided, line, columns: separator };
  return spaced && { ...spaced, line, columns: words.slice(spaced.corner.length) };
}

function toRow({ columns, corner }: LsnHeader, line: Line): LabeledRow {
  const plain = withoutTrailingComment(line);
  if (typeof columns === 'string') {
    const cells = cellsOf(plain, columns);
    const label = cells.slice(0, corner.length).join(' ').trim().replace(/:$/, '');
    return { line, label, cells: cells.slice(corner.length) };
  }
  const { label, rest } = splitLabel(plain.text);
  const words = splitWords(rest, PHRASES);
  const canAlign = words.length < columns.length && !rest.includes('\t');
  const aligned = canAlign ? alignUnder(columns, words) : null;
  const cells = aligned ? columns.map((_, i) => aligned[i] ?? '') : words.map(({ text }) => text);
  return { line, label, cells };
}

function hasMarks({ lsns }: LsnHeader, { cells }: LabeledRow): boolean {
  const filled = cells.slice(0, lsns.length).filter(Boolean);
  return filled.length > 0 && filled.filter(isMarkLike).length * 2 >= filled.length;
}

/** True if the rows under a line of numbers are nodes, and not records under numbered nodes. */
function hasNodeRows(header: LsnHeader, lines: readonly Line[]): boolean {
  const rows = findNodeRows(header, lines);
  const labels = rows.map(({ label }) => label);
  const fits = (row: LabeledRow) =>
    row.cells.filter(Boolean).length <= header.lsns.length + header.notes.length;
  const isMarked = rows.some((row) => hasMarks(header, row) && fits(row));
  // A list names no LSN twice, so a number among repeated marks is a bad cell.
  const isList = rows.some(({ cells }) => isListed(header, cells)) && !rows.some(repeatsMark);
  if (rows.length < 3 || !isMarked || isList) return false;
  if (labels.filter((label) => /^(lsn|record)?\W*\d+\W*$/i.test(label)).length < 3) return true;
  const areRowsNumbered = labels.length === NODES.length && namesAllNodes(labels);
  const areColumnsNumbered = header.lsns.length === NODES.length && namesAllNodes(header.lsns);
  if (NAMES_NODES.test(header.corner.join(' '))) return areRowsNumbered || !areColumnsNumbered;
  return areRowsNumbered && !areColumnsNumbered;
}

/** True if a row has numbers in place of marks, as a node's list of LSNs does. */
const isListed = ({ lsns }: LsnHeader, cells: readonly string[]): boolean =>
  cells.slice(0, lsns.length).some((cell) => !isMark(cell) && /^\d/.test(cell));

function repeatsMark({ cells }: LabeledRow): boolean {
  const marks = cells.filter((cell) => isMark(cell) && !/^[-._·]*$/.test(cell));
  return new Set(marks).size < marks.length;
}

function findNodeRows(header: LsnHeader, lines: readonly Line[]): readonly LabeledRow[] {
  const rows = lines
    .map((line) => toRow(header, line))
    .filter(
      (row) => hasMarks(header, row) || !row.cells.slice(0, header.lsns.length).some(Boolean),
    );
  const names = likelyNodeNames(rows.map(({ label }) => label));
  const named = rows.filter(({ label }) => names.includes(label));
  // A blank row after the sixth is a line of text, and not a node that holds nothing.
  return named.filter((row, index) => index < NODES.length || hasMarks(header, row));
}

function checkLength(header: LsnHeader, { line, cells }: LabeledRow, mayEndEarly: boolean): void {
  const { lsns, notes, columns } = header;
  const isShort = cells.length < lsns.length && (!mayEndEarly || typeof columns !== 'string');
  if (isShort || cells.slice(lsns.length).some((cell, index) => cell && !notes[index]))
    throw new TableError(
      line.number,
      `This row has ${formatCount(cells.length, 'cell')} for ${formatCount(lsns.length, 'LSN')}. Write one for each, with a dot for a missing copy.`,
    );
}

/** Adds the nodes whose cells are mostly bad, so that those cells are reported, and not a lost node. */
function withDamagedRows(header: LsnHeader, lines: readonly Line[]): readonly LabeledRow[] {
  const found = findNodeRows(header, lines);
  if (found.length >= NODES.length) return found;
  const rows = lines.map((line) => toRow(header, line));
  const names = likelyNodeNames(rows.slice(0, NODES.length).map(({ label }) => label));
  const named = rows.filter(({ label }) => names.includes(label));
  return named.length === NODES.length ? named : found;
}

function readTable(header: LsnHeader, lines: readonly Line[]): WrittenTable {
  const nodes = withDamagedRows(header, lines);
  const { columns } = header;
  const toCells = ({ line }: LabeledRow) =>
    typeof columns === 'string' ? cellsOf(withoutTrailingComment(line), columns) : [];
  const unnamed = checkUnnamedColumns(header, nodes.map(toCells));
  const nodeNames = readNodeLabels(
    nodes.map(({ line, label }) => ({ line: line.number, text: label })),
  );
  const fields = new Map(nodes.map((row) => [`${NODES[nodeNames.indexOf(row.label)]}`, row]));
  const hasExplicitNo = nodes.some(({ cells }) => cells.some(isExplicitNo));
  for (const row of nodes) checkLength(header, row, header.columns === '\t' || !hasExplicitNo);
  for (const row of lines.map((line) => toRow(header, line))) {
    const field = fieldNamed(row.label);
    if (!field || ['lsn', 'note', 'unnamed'].includes(field)) continue;
    if (fields.has(field))
      throw new TableError(row.line.number, `The row ${quote(row.label)} repeats an earlier row.`);
    checkLength(header, row, true);
    fields.set(field, row);
  }
  const { number } = header.line;
  const group = header.corner
    .map((text) => parseGroup(text.replace(/:$/, '')))
    .find((each) => each !== undefined);
  const heading = group === undefined ? nodes[0]?.line.heading : { line: number, text: `${group}` };
  const records = header.lsns.flatMap((text, index) => {
    if (text === '' && [...fields.values()].every(({ cells }) => !cells[index])) return [];
    const cells = [...fields].map(([field, row]) => [
      field,
      { line: row.line.number, text: row.cells[index] ?? '' },
    ]);
    return { ...Object.fromEntries(cells), lsn: { line: number, text }, heading };
  });
  // A row of transactions can raise a doubt, but it never changes the log.
  fields.delete('transaction');
  const used = [header.line, ...[...fields.values()].map(({ line }) => line)];
  const skippedColumns = [...unnamed, ...header.notes.filter(Boolean)];
  return { layout: 'a row per node', records, nodeNames, lines: used, skippedColumns };
}

/** The words that can stand before the LSNs. */
export const CORNER = new RegExp(
  `^(\\W|${NODE_WORD}s?|lsns?|log|redo|records?|az|zone|name|id|(pg|group) ?\\d+)*$`,
  'i',
);

/** False for a title such as `Week 5`, and for rows of numbers such as `group 1 2` or `Node 2 1 0`. */
function isLsnLine({ line, corner, lsns }: LsnHeader): boolean {
  if (fieldNamed(corner.join('')) === 'lsn') return true;
  const hasBits = lsns.slice(1).filter(Boolean).some(isMark) && Number(lsns[0]) !== 0;
  const hasGroups = /^\W*(pg|group)( +\d\d?)+\W*$/i.test(line.text);
  return lsns.length > 1 && CORNER.test(corner.join(' ')) && !hasBits && !hasGroups;
}

/** Returns the tables, or null if the lines are not in this layout. */
export function readNodeRows(lines: readonly Line[]): readonly WrittenTable[] | null {
  const headers = lines.flatMap((line) => toHeader(line) ?? []).filter(isLsnLine);
  const tables = headers.map((header, index) => {
    const next = headers[index + 1]?.line;
    return {
      header,
      rows: lines.slice(lines.indexOf(header.line) + 1, next && lines.indexOf(next)),
    };
  });
  if (!tables.some(({ header, rows }) => hasNodeRows(header, rows))) return null;
  return tables
    .filter(({ header, rows }) => findNodeRows(header, rows).length > 0)
    .map(({ header, rows }) => readTable(header, rows));
}
