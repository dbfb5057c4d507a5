/**
 * Converts between a log and a table of text. The parser reads the layouts in `docs/log.md`, refuses
 * any other by its line, and reports everything that it skips. `scan` sorts the lines, `grid` and
 * `lists` find each record's cells, and `records` interprets the cells of all the tables together.
 */
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { formatCount, formatNumber } from '../../text/format.ts';
import { type EditedLog, MAX_RECORDS, NODES } from './edited-log.ts';
import { readGrid } from './table/grid.ts';
import { type Cell, LINE_END, splitLines } from './table/lines.ts';
import { readLists } from './table/lists.ts';
import { type Answers, TableError } from './table/problem.ts';
import { DEFAULT_GROUP_NUMBER, readLog } from './table/records.ts';
import { EMPTY_GROUPS, scan } from './table/scan.ts';
import {
  describeSkipped,
  LAYOUT_HINT,
  refuseMissingTitle,
  refuseStrayLines,
} from './table/titles.ts';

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
    if (error instanceof TableError) return { ...err(error.message), answers: error.answers };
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

function parseLines(lines: readonly Cell[], isSwapped: boolean): Result<ParsedTable> {
  if (lines.length > MAX_LINES)
    return err(
      `A log can have at most ${MAX_RECORDS} records, and this text has ${formatNumber(lines.length)} lines.`,
    );
  const parts = scan(lines);
  refuseStrayLines(parts);
  const tables = [...parts.grids.map(readGrid), ...readLists(parts.lists, parts.cpls)];
  const records = tables.flatMap((table) => table.records);
  if (records.length === 0) return err(`The table has no records. ${LAYOUT_HINT}`);
  refuseMissingTitle(parts, records);
  const { log, marks, notices } = readLog(records, parts, isSwapped);
  const groups = log.groupNumbers.length > 1 ? ` in ${log.groupNumbers.length} groups` : '';
  const sentences = new Set([
    `Read ${formatCount(records.length, 'record')}${groups}, with ${tables[0]?.layout}${marks && `: ${marks}`}.`,
    ...tables.flatMap((table) => table.notices),
    ...notices,
    describeSkipped(parts),
  ]);
  const summary = [...sentences].filter(Boolean).join(' ');
  return ok({ log, summary, canSwap: records.every(({ A1, copies }) => A1 && !copies) });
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
