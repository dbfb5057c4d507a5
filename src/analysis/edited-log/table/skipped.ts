/** Reports the text that has no effect on the log, and refuses it if it was probably meant to have one. */
import { formatList } from '../../../text/format.ts';
import { NODES } from '../edited-log.ts';
import { COPIES_ARE_HELD } from './legend.ts';
import { isComment, type Line, trailingComment } from './lines.ts';
import { type Fix, type Meanings, suggestLegend } from './marks.ts';
import { splitLabel } from './names.ts';
import { quote, TableError } from './problem.ts';
import { refuseMissingTitle } from './titles.ts';
import { isMark, markOf, parseLsn } from './values.ts';
import type { WrittenTable } from './written-table.ts';

/** Throws for a node's row that belongs to no table, and for the rest of a row that was wrapped. */
export function refuseStrayRow(tables: readonly WrittenTable[], skipped: readonly Line[]): void {
  const hasOnlyValues = (text: string) =>
    text.match(/[^\s,;|"-]+/g)?.every((word) => isMark(word) || parseLsn(word) !== undefined);
  const isStray = ({ number, text }: Line, { nodeNames, lines, layout }: WrittenTable) => {
    const { label, rest } = splitLabel(text);
    if (layout === 'a row per record' || /^\s*\d+-\d+-\d/.test(text)) return false;
    if (nodeNames.includes(label)) return hasOnlyValues(rest);
    return lines.some((line) => line.number < number) && hasOnlyValues(text);
  };
  const stray = skipped.find((line) => tables.some((table) => isStray(line, table)));
  if (stray)
    throw new TableError(
      stray.number,
      'This looks like part of the log, but fits no table. Write each node on one line, or start a comment with #.',
    );
}

/** Throws if a title divides two tables that would become one group. */
export function refuseUnreadHeading(
  tables: readonly WrittenTable[],
  skipped: readonly Line[],
): void {
  const isTitle = (line: Line) => !isComment(line) || /^\s*##|\b(pg|group)/i.test(line.text);
  for (const [index, { lines, records }] of tables.entries()) {
    const above = tables[index - 1];
    if (!above || records[0]?.group || records[0]?.heading !== above.records[0]?.heading) continue;
    const isBetween = ({ number }: Line) =>
      above.lines.every((line) => line.number < number) &&
      lines.every((line) => line.number > number);
    const title = skipped.filter(isBetween).findLast(isTitle);
    if (title)
      throw new TableError(
        title.number,
        `It is unclear whether ${quote(title.text.trim())} starts another group. Remove it, or put a heading such as “PG 1” above each table.`,
      );
  }
}

/** Under a title such as “Missing records”, a mark could mean the opposite of what it usually does. */
export function refuseReversedMarks(
  tables: readonly WrittenTable[],
  titles: readonly Line[],
  legend: Meanings,
): void {
  const records = tables.flatMap((table) => table.records);
  const cells = records.flatMap((record) => NODES.flatMap((node) => record[node]?.text ?? []));
  const kinds = new Set(cells.map(markOf));
  const hasVerdicts = kinds.has('check') && (kinds.has('cross') || kinds.has('x'));
  if (hasVerdicts || cells.some((text) => legend.has(text.toLowerCase()))) return;
  if (cells.length === 0 && legend.has(COPIES_ARE_HELD)) return;
  // A note that every node has, as in “A1 (missing)”, is a title too.
  const notes = tables.flatMap(({ nodeNames, lines: [header] }) => {
    const [note, ...others] = new Set(nodeNames.map((name) => /\(.*\)/.exec(name)?.[0]));
    const corner = /\b(?:lsn|copies|node|record)s? *(\(.*?\))/i.exec(header?.text ?? '')?.[1];
    const text = (others.length === 0 && note) || corner;
    return header && text ? { ...header, text } : [];
  });
  const mark = cells.find((text) => text !== '' && markOf(text) !== 'no') ?? cells.find(Boolean);
  const fix: Fix = mark
    ? suggestLegend({ text: mark })
    : [
        `If it counts the copies that exist, add the line “${COPIES_ARE_HELD}”.`,
        { lines: [COPIES_ARE_HELD], at: Number.POSITIVE_INFINITY },
      ];
  const lastRow = Math.max(...tables.flatMap(({ lines }) => lines.map(({ number }) => number)));
  refuseMissingTitle([...titles, ...notes], lastRow, ...fix);
}

const MAX_LISTED = 4;

function formatShortList(noun: string, items: readonly string[]): string {
  const more = items.length - MAX_LISTED;
  const listed = more > 1 ? [...items.slice(0, MAX_LISTED), `${more} more`] : items;
  return `${noun}${items.length > 1 ? 's' : ''} ${formatList(listed)}`;
}

export function describeSkipped(
  tables: readonly WrittenTable[],
  skipped: readonly Line[],
): string | null {
  const columns = [...new Set(tables.flatMap(({ skippedColumns }) => skippedColumns))];
  const commented = tables.flatMap(({ lines }) => lines.filter(trailingComment));
  const nameLine = ({ number, text }: Line): string =>
    skipped.length > 2 ? `${number}` : `${number} (${quote(text.replace(/^\s+|[\s,;]+$/g, ''))})`;
  const parts = Object.entries({
    line: skipped.map(nameLine),
    'the column': columns.map((name) => (name ? quote(name) : 'without a name')),
    'the comment on line': commented.map(({ number }) => `${number}`),
  }).flatMap(([noun, items]) => (items.length > 0 ? formatShortList(noun, items) : []));
  return parts.length > 0 ? `Skipped ${parts.join(', and ')}.` : null;
}
