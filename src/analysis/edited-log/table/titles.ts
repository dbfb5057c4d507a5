/** Reports the lines that have no effect on the log, and refuses those that were meant to have one. */
import { formatList } from '../../../text/format.ts';
import { HEADER, hasMarks, type WrittenRecord } from './grid.ts';
import { mayMeanMissing } from './labels.ts';
import { bareText, type Cell, wordsOf } from './lines.ts';
import { isNo, keyOf, suggestLegend } from './marks.ts';
import { type Answers, quote, TableError } from './problem.ts';
import { marksOf } from './records.ts';
import { isComment, type Parts } from './scan.ts';
import { isWhole } from './values.ts';

export const LAYOUT_HINT = `Start with a header such as “${HEADER}” or “LSN 501 502 503”, or give each node a line such as “A1: 501-503” or “A1 SCL 502”.`;

/** These match “MTRs end at 502”, and a line that starts like a node's or a group's list. */
const MENTIONS_ENDS =
  /^(?=.*\d).*\b(cpl|mtr|mini-transaction|consistency point|commit|end)s?\b[^?]*$/i;
const STARTS_LIST = /^\W*([a-c][12]([:,;|\t]|\b.*\d)|(pg|group) ?\d+: *\d)/i;

/** Throws for a line that is inside a table, or that looks like a part of the log. */
export function refuseStrayLines({ grids, lists, titles }: Parts): void {
  const rows = [
    ...grids.flatMap(({ header, rows }) => [header, ...rows]),
    ...lists.filter(({ node }) => node),
  ];
  const unread = titles.filter((title) => !title.label && !isComment(title));
  const isInside = ({ line }: Cell) =>
    rows.some((row) => row.line < line) && rows.some((row) => row.line > line);
  const isRow = (title: Cell) => hasMarks(title) && wordsOf(title).length > 2;
  const hasOnlyLsns = ({ text }: Cell) => /^[\s,;|"]*(\d+(-\d+)?([\s,;|"]+|$))+$/.test(text);
  const stray =
    unread.find(
      (each) =>
        isInside(each) ||
        isRow(each) ||
        hasOnlyLsns(each) ||
        MENTIONS_ENDS.test(each.text) ||
        STARTS_LIST.test(each.text),
    ) ?? unread.find(({ text }) => rows.length === 0 && /\d/.test(text));
  if (!stray) return;
  const { line } = stray;
  if (isRow(stray) && isWhole(wordsOf(stray)[0] ?? ''))
    throw new TableError(line, `This row has no header. ${LAYOUT_HINT}`, {
      lines: [HEADER],
      at: line,
    });
  throw new TableError(line, `This line fits no layout. ${LAYOUT_HINT} Start a comment with #.`);
}

/** Throws if a title could mean that the marks, the copies or the lists show what the nodes lack. */
export function refuseMissingTitle(
  { lists, legend, titles }: Parts,
  records: readonly WrittenRecord[],
): void {
  const ask = (title: Cell | undefined, advice: string, answers: Answers): void => {
    if (title)
      throw new TableError(
        title.line,
        `${quote(bareText(title))} may mean that the table shows what the nodes lack. ${advice}`,
        answers,
      );
  };
  const doubtful = titles.filter(mayMeanMissing);
  const marks = marksOf(records);
  const mark = marks.find(({ text }) => text !== '' && !isNo(text)) ?? marks[0];
  if (mark && !marks.some((each) => legend.has(keyOf(each))))
    ask(doubtful[0], ...suggestLegend(mark.text));
  if (!mark && records.some(({ copies }) => copies) && !legend.get('copies'))
    ask(
      doubtful[0] ?? (legend.has('copies') ? records[0]?.copies : undefined),
      'If it counts the copies that exist, add the line “copies = held”.',
      { lines: ['copies = held'], at: Number.POSITIVE_INFINITY },
    );
  const open = lists.find(({ node, kind }) => node && !kind);
  const isUnused = ({ line, label }: Parts['titles'][number]) =>
    !label || !lists.some((list) => list.line > line);
  if (open)
    ask(doubtful.find(isUnused), 'Put the line “Held:” or “Missing:” right above the lists.', {
      lines: ['Held:', 'Missing:'],
      at: open.line,
    });
}

const MAX_LISTED = 5;

export function describeSkipped({ titles }: Parts): string {
  const skipped = titles.filter(({ label }) => !label);
  const names = skipped.map((title) =>
    skipped.length > 2
      ? `${title.line}`
      : `${title.line} (${quote(title.text.replace(/^\s+|[\s,;]+$/g, ''))})`,
  );
  const listed =
    names.length > MAX_LISTED
      ? [...names.slice(0, MAX_LISTED - 1), `${names.length - MAX_LISTED + 1} more`]
      : names;
  return names.length > 0
    ? `Skipped line${names.length > 1 ? 's' : ''} ${formatList(listed)}.`
    : '';
}
