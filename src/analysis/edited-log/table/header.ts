/** Recognizes the header of a table that has a row for each record, and decides what each column holds. */
import { formatList } from '../../../text/format.ts';
import { NODES } from '../edited-log.ts';
import { findSeparator, type Line, splitCells, splitWords, type Word } from './lines.ts';
import {
  type Column,
  FIELD_PHRASES,
  fieldNamed,
  isSkipped,
  likelyNodeNames,
  NODE_WORD,
  nameColumns,
  namesAllNodes,
  sortNodeNames,
} from './names.ts';
import { quote, TableError } from './problem.ts';
import { isValue } from './values.ts';

export interface Header {
  readonly line: Line;
  readonly columns: readonly Column[];
  /** Where each column's name is. It is null if separators, and not spaces, divide the names. */
  readonly words: readonly Word[] | null;
  /** The header's names for the nodes, in the order of `NODES`. */
  readonly nodeNames: readonly string[];
  /** The names of the columns that have no effect on the log. */
  readonly skipped: readonly string[];
}

const PHRASES = new RegExp(`${FIELD_PHRASES}|${NODE_WORD} (?=\\w\\d?\\b)`);

export const looseWords = (text: string): readonly string[] =>
  splitWords(text.replace(/[",]/g, ' '), PHRASES).map((word) => word.text);

/** Like `nameColumns`, but any six names that are alike can be the nodes. */
function nameAnyNodes(names: readonly string[]): readonly (Column | undefined)[] {
  const others = likelyNodeNames(names);
  if (namesAllNodes(names) || others.length !== NODES.length) return nameColumns(names);
  const sorted = sortNodeNames(others);
  return names.map((name) => NODES[sorted.indexOf(name)] ?? fieldNamed(name));
}

/** True if the line names all six nodes, or consists mostly of column names and has no values. */
export function isHeader(line: Line): boolean {
  const words = looseWords(line.text);
  const columns = nameColumns(words);
  const known = new Set(columns.filter((column) => column && column !== 'unnamed'));
  if (NODES.every((node) => known.has(node))) return known.size * 2 > words.length;
  const numbered = likelyNodeNames(words).filter((word) => /\d/.test(word) && !isValue(word));
  if (numbered.length === NODES.length && nameAnyNodes(words).every(Boolean)) return true;
  if (words.some((word, index) => /^\d/.test(word) || (isValue(word) && !columns[index])))
    return false;
  return known.size >= (known.has('lsn') ? 2 : 3) && known.size * 2 > words.length;
}

/** True for a row of names that are not known. Skipping it as a title could swap the columns. */
export function isUnknownHeader(line: Line): boolean {
  const separator = findSeparator(line);
  const names = separator ? line.text.split(separator) : looseWords(line.text);
  const isWide = names.filter((name) => name.trim() !== '').length > NODES.length;
  return isWide && (separator !== null || nameColumns(names)[0] === 'lsn');
}

export function isCompleteHeader(line: Line): boolean {
  const columns = nameColumns(looseWords(line.text));
  const hasHolders = columns.includes('copies') || NODES.every((node) => columns.includes(node));
  return hasHolders && isHeader(line);
}

export function readHeader(line: Line): Header {
  const separator = findSeparator(line);
  const cells = separator && splitCells(line, separator);
  if (cells && !cells.some(hasSeveralNames)) return toHeader(line, cells, null);
  const words = splitWords(line.text, PHRASES);
  const names = words.map(({ text }) => text);
  const columns = nameColumns(names);
  if (columns.includes('lsn') || columns[0] === 'unnamed') return toHeader(line, names, words);
  const corner = { text: '', start: 0, end: words[0]?.start ?? 0 };
  return toHeader(line, ['', ...names], [corner, ...words]);
}

function toHeader(line: Line, names: readonly string[], words: Header['words']): Header {
  const columns = nameFirstColumn(line, checkColumns(line, names));
  const nodeNames = NODES.flatMap((node) => names[columns.indexOf(node)] ?? []);
  const skipped = names.filter((_, index) => isSkipped(columns[index]));
  return { line, columns, words, nodeNames, skipped };
}

/** A first column without a name holds the LSNs, or else the row numbers of a data frame. */
function nameFirstColumn({ number }: Line, columns: readonly Column[]): readonly Column[] {
  const hasLsn = columns.includes('lsn');
  if (columns[0] === 'unnamed') return columns.with(0, hasLsn ? 'note' : 'lsn');
  if (!hasLsn) throw new TableError(number, 'The header needs a column named LSN.');
  return columns;
}

function hasSeveralNames(cell: string): boolean {
  const words = looseWords(cell);
  return words.length > 1 && !nameColumns([cell])[0] && nameColumns(words).every(Boolean);
}

function checkColumns({ number }: Line, names: readonly string[]): readonly Column[] {
  const named = nameAnyNodes(names);
  const columns = named.map((column, index) => {
    const name = quote(names[index] ?? '');
    if (column === undefined)
      throw new TableError(
        number,
        `The column ${name} is not known. Name it LSN, group, A1 to C2, copies, end or note.`,
      );
    if (!isSkipped(column) && column !== 'unnamed' && named.indexOf(column) < index)
      throw new TableError(number, `The column ${name} repeats an earlier column.`);
    return column;
  });
  const absent = NODES.filter((node) => !columns.includes(node));
  if (absent.length === NODES.length && columns.includes('copies')) return columns;
  if (absent.length > 0)
    throw new TableError(
      number,
      `The header lacks ${formatList(absent)}. It needs all six nodes, or a column named copies.`,
    );
  return columns;
}
