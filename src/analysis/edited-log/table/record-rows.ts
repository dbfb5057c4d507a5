/** Reads tables that have a row for each record, and tells their rows from the text around them. */
import { NODES } from '../edited-log.ts';
import {
  type Header,
  isCompleteHeader,
  isHeader,
  isUnknownHeader,
  looseWords,
  readHeader,
} from './header.ts';
import {
  findSeparator,
  isComment,
  type Line,
  splitWords,
  withoutTrailingComment,
} from './lines.ts';
import { fieldNamed } from './names.ts';
import { TableError } from './problem.ts';
import { CELL_PHRASES, readGrid } from './rows.ts';
import { isMark, isMarkLike, isValue, parseLsn } from './values.ts';
import type { WrittenRecord, WrittenTable } from './written-table.ts';

const STARTS_WITH_NUMBER = /^[\s|",;]*((lsn|record|pg|group)\s*)?\d/i;
const STARTS_WITH_DATE = /^\W*\d{1,4}([-/.])\w{1,3}\1\d{2}/;

/** False for text that starts with a number, such as “12 March 2026” or “3. What is the VDL?”. */
function startsLikeRecord({ text }: Line): boolean {
  const word = /^\W*(?:lsn |record |pg ?|group )?\d[\w.:)]* (\p{L}{2,})[ ,]+\S/iu.exec(text)?.[1];
  const isProse = word !== undefined && !isValue(word) && !/^(pg|group|lsn|record|x+)$/i.test(word);
  return STARTS_WITH_NUMBER.test(text) && !STARTS_WITH_DATE.test(text) && !isProse;
}

/** True even for a record with a mistake, which must be reported and not skipped as text. */
export function isRecord(line: Line): boolean {
  const words = looseWords(line.text).filter((word) => !/^(lsn|pg|group)$/i.test(word));
  if (words.filter(isMark).length >= 4) return true;
  const values = words.filter((word) => isValue(word) || isMarkLike(word)).length;
  return startsLikeRecord(line) && values >= 2 && values * 2 > words.length;
}

/** A header lets a row have blank cells, long notes, and its LSN in any column. */
function isRow(header: Header | null, line: Line): boolean {
  if (isRecord(line) || startsLikeRecord(line)) return true;
  const words = looseWords(line.text);
  // The LSN may be mistyped or missing.
  if (words.filter(isMark).length * 2 >= words.length) return true;
  if (!header) return false;
  const index = header.columns.indexOf('lsn');
  const isLsn = (text = '') => parseLsn(text.replaceAll('"', '').trim()) !== undefined;
  const separator = header.words ? null : findSeparator(header.line);
  if (separator) return isLsn(line.text.replace(/^\s*\|/, '').split(separator)[index]);
  if (index === 0 && header.skipped.length === 0) return false;
  const cells = splitWords(line.text, CELL_PHRASES).map(({ text }) => text);
  // A blank cell leaves no word, so the LSN can come before its column's index.
  return cells.length <= header.columns.length && cells.slice(0, index + 1).some(isLsn);
}

function findFirstHeader(lines: readonly Line[]): Line | undefined {
  const first = lines.findIndex((line) => !isComment(line) && isRecord(line) && !isHeader(line));
  const above = first < 0 ? lines : lines.slice(0, first);
  const last = above.findLast((line) => !isComment(line) && !startsLikeRecord(line));
  return (
    above.findLast((line) => !isComment(line) && isHeader(line)) ??
    (last && isUnknownHeader(last) ? last : undefined)
  );
}

function toRecords(header: Header, lines: readonly Line[]): readonly WrittenRecord[] {
  const { columns, rows } = readGrid(header, lines.map(withoutTrailingComment));
  return rows.map(({ line, cells }, row) => {
    const fields = columns.map((column, index) => [column, { line, text: cells[index] ?? '' }]);
    return { ...Object.fromEntries(fields), heading: lines[row]?.heading };
  });
}

const HEADER = `LSN ${NODES.join(' ')}`;

export const LAYOUT_HINT = `Start with a header such as “${HEADER}” or “LSN 501 502 503”, or give each node a line such as “A1: 501-503” or “A1 SCL 502”.`;

const missingHeader = ({ number, text }: Line): TableError =>
  /^\W*(pg|group) ?\d+:/i.test(text)
    ? new TableError(number, 'To give a group’s SCLs, start the line like “PG 1 SCLs:”.')
    : new TableError(number, `This row has no header. ${LAYOUT_HINT}`, {
        lines: [HEADER],
        at: number,
      });

function readTable(headerLine: Line | undefined, lines: readonly Line[]): readonly WrittenTable[] {
  const header = headerLine ? readHeader(headerLine) : null;
  const areRows = lines.map((line) => isRow(header, line));
  const first = lines[areRows.indexOf(true)];
  if (!first) return [];
  if (!header) throw missingHeader(first);
  // Text between two rows is read as a row, because it may be a damaged one.
  const rows = lines.slice(areRows.indexOf(true), areRows.lastIndexOf(true) + 1);
  return [
    {
      layout: 'a row per record',
      records: toRecords(header, rows),
      nodeNames: header.nodeNames,
      lines: [header.line, ...rows],
      skippedColumns: header.skipped,
    },
  ];
}

/** True for a header or a row that no list of a node's LSNs could be mistaken for. */
export function showsRecordRows(line: Line): boolean {
  const words = looseWords(line.text);
  if (startsLikeRecord(line)) return words.filter(isMark).length >= 4;
  const isList = words.some((word) => /^\d/.test(word)) && words.filter(fieldNamed).length < 2;
  return !isList && isCompleteHeader(line);
}

/** Returns a table for each header. Throws for rows that have none, whose columns could be in any order. */
export function readRecordRows(lines: readonly Line[]): readonly WrittenTable[] {
  const first = findFirstHeader(lines);
  const below = lines.filter((line) => !isComment(line) && line.number > (first?.number ?? 0));
  const startsTable = (line: Line, next: Line | undefined): boolean =>
    line.text === first?.text ||
    (next !== undefined && !isRecord(line) && isRow(null, next) && isHeader(line));
  const tables: { header: Line | undefined; lines: Line[] }[] = [{ header: first, lines: [] }];
  for (const [index, line] of below.entries()) {
    if (startsTable(line, below[index + 1])) tables.push({ header: line, lines: [] });
    else tables.at(-1)?.lines.push(line);
  }
  return tables.flatMap((table) => readTable(table.header, table.lines));
}
