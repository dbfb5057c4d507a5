/**
 * Converts between a log and a table of text. The parser accepts what people type or copy, refuses
 * what has two readings, and reports everything that it skips. It works in three stages:
 *
 * 1. It takes the legend, the lists of CPLs and the groups' headings out of the text.
 * 2. The reader for the layout (`node-rows`, `lists` or `record-rows`) finds each record's cells.
 * 3. `records` interprets the cells of all the tables together.
 */
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { formatNumber } from '../../text/format.ts';
import { type EditedLog, MAX_RECORDS, NODES } from './edited-log.ts';
import { extractCpls } from './table/ends.ts';
import { DEFAULT_GROUP_NUMBER, EMPTY_GROUPS, extractHeadings } from './table/groups.ts';
import { isHeader } from './table/header.ts';
import { extractLegend } from './table/legend.ts';
import { isComment, LINE_END, type Line, splitLines } from './table/lines.ts';
import { readNodeLists } from './table/lists/node-lists.ts';
import { readNodeRows } from './table/node-rows.ts';
import { type Answers, TableError } from './table/problem.ts';
import { LAYOUT_HINT, readRecordRows } from './table/record-rows.ts';
import { readLog, SORTED } from './table/records.ts';
import {
  describeSkipped,
  refuseReversedMarks,
  refuseStrayRow,
  refuseUnreadHeading,
} from './table/skipped.ts';
import { describeLayout, describeNodes } from './table/summary.ts';
import { refuseUnreadGrid } from './table/unread-grid.ts';
import type { Cell } from './table/values.ts';
import type { WrittenTable } from './table/written-table.ts';

export const MAX_TABLE_BYTES = 100_000;
export const TOO_LARGE = `The table is larger than the limit of ${MAX_TABLE_BYTES / 1000} kB.`;

/** Makes a long text that is no table fail quickly. */
const MAX_LINES = 500;

export interface ParsedTable {
  readonly log: EditedLog;
  /** How the table was understood, and what was skipped. */
  readonly summary: string;
  /** True if only marks say which nodes hold a record, so that they could mean the opposite. */
  readonly canSwap: boolean;
}

export const isTooLarge = (text: string): boolean =>
  text.length > MAX_TABLE_BYTES || new TextEncoder().encode(text).length > MAX_TABLE_BYTES;

/**
 * `isSwapped` exchanges the marks for held and missing. A problem starts with its line, such as
 * "Line 4: ", unless it concerns the whole text.
 */
export function parseTable(
  text: string,
  { isSwapped = false } = {},
): Result<ParsedTable> & { readonly answers?: Answers | undefined } {
  if (isTooLarge(text)) return err(TOO_LARGE);
  try {
    return parseLines(splitLines(text), isSwapped);
  } catch (error) {
    if (error instanceof TableError)
      return { ...err(describeStars(text) ?? error.message), answers: error.answers };
    throw error;
  }
}

/** If one more line would settle a doubt about the table, returns each such line and the text with it. */
export function findAnswers(text: string): readonly (readonly [line: string, text: string])[] {
  const { lines = [], at = 1 } = parseTable(text).answers ?? {};
  const rows = text.split(LINE_END);
  const answers = lines.map((line) => [line, rows.toSpliced(at - 1, 0, line).join('\n')] as const);
  return answers.some(([, answered]) => parseTable(answered).ok) ? answers : [];
}

/** A star could mean a commit, a mini-transaction's end or a footnote, so it is not guessed. */
const describeStars = (text: string): string | null =>
  /(?:^|[\s,;|])\d{2,}\*(?!\*)/.test(text)
    ? 'An LSN cannot have a star. To mark where mini-transactions end, add a line such as “CPLs: 20, 40”.'
    : null;

function readTables(
  lines: readonly Line[],
  headings: readonly Line[],
  cpls: readonly Cell[],
): readonly WrittenTable[] {
  const content = lines.filter((line) => !isComment(line));
  const nodeRows = readNodeRows(content);
  if (nodeRows) return nodeRows;
  refuseUnreadGrid(content);
  return readNodeLists(lines, headings, cpls) ?? readRecordRows(lines);
}

function parseLines(all: readonly Line[], isSwapped: boolean): Result<ParsedTable> {
  if (all.length > MAX_LINES)
    return err(
      `A log can have at most ${MAX_RECORDS} records, and this text has ${formatNumber(all.length)} lines.`,
    );
  const { legend, lines: withoutLegend } = extractLegend(all);
  const { cpls, lines: withoutCpls } = extractCpls(withoutLegend);
  const { headings, emptyGroups, lines } = extractHeadings(withoutCpls);
  const tables = readTables(lines, headings, cpls);
  const [first] = tables;
  const records = tables.flatMap((table) => table.records);
  if (!first || records.length === 0) {
    const unread = lines.find(
      (line) => !isComment(line) && !isHeader(line) && /\d/.test(line.text),
    );
    if (unread) throw new TableError(unread.number, `This line fits no layout. ${LAYOUT_HINT}`);
    return err(`The table has no records. ${LAYOUT_HINT}`);
  }
  const rows = tables.flatMap((table) => table.lines);
  const used = new Set([
    ...[...rows, ...tables.flatMap(({ titles = [] }) => titles)].map(({ number }) => number),
    ...records.map(({ group, heading }) => (group ?? heading)?.line),
  ]);
  const skipped = [...lines, ...headings]
    .filter(({ number }) => !used.has(number))
    .sort((a, b) => a.number - b.number);
  refuseStrayRow(tables, skipped);
  refuseUnreadHeading(tables, skipped);
  const hasMarks = first.layout === 'a row per record' || first.layout === 'a row per node';
  if (hasMarks) refuseReversedMarks(tables, [...skipped, ...headings], legend);
  const context = { legend, cpls, emptyGroups, rows, skipped };
  const { log, marks, notices } = readLog(records, context, isSwapped);
  const sentences = new Set([
    describeLayout(log, first, hasMarks ? marks : ''),
    ...tables.map(describeNodes),
    ...tables.flatMap((table) => table.notices ?? []),
    ...notices.filter((notice) => notice !== SORTED || first.layout !== 'an SCL per node'),
    describeSkipped(tables, skipped),
  ]);
  const summary = [...sentences].filter(Boolean).join(' ');
  return ok({ log, summary, canSwap: hasMarks && !records.some(({ copies }) => copies) });
}

export function formatTable({ records, groupNumbers }: EditedLog): string {
  const hasGroups = groupNumbers.some((number) => number !== DEFAULT_GROUP_NUMBER);
  const lsnWidth = Math.max('LSN'.length, ...records.map(({ lsn }) => `${lsn}`.length));
  const formatRow = (lsn: string, group: string, cells: readonly string[], end: string): string =>
    [
      lsn.padEnd(lsnWidth),
      ...(hasGroups ? [group.padEnd('group'.length)] : []),
      cells.map((cell) => cell.padEnd(2)).join(' '),
      end,
    ]
      .join('  ')
      .trimEnd();
  const rows = records.map(({ lsn, group, holders, isEnd }) => {
    const cells = NODES.map((node) => (holders.includes(node) ? 'x' : '.'));
    return formatRow(`${lsn}`, `${groupNumbers[group]}`, cells, isEnd ? 'yes' : '');
  });
  const empty = groupNumbers.filter((_, index) => !records.some(({ group }) => group === index));
  const comments = empty.length > 0 ? [`${EMPTY_GROUPS} ${empty.join(', ')}`] : [];
  return `${[formatRow('LSN', 'group', NODES, 'end'), ...rows, ...comments].join('\n')}\n`;
}
