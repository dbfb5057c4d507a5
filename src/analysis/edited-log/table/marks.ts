/** Decides what the marks in a table mean, from its legend and from the other marks beside them. */
import { formatList } from '../../../text/format.ts';
import type { Cell } from './lines.ts';
import { type Answers, quote, TableError } from './problem.ts';

/** Whether each mark, in lowercase, means yes. A blank cell is the empty string. */
export type Meanings = ReadonlyMap<string, boolean>;

const YES = /^(1([.,]0+)?|y|yes|true|[+●■✓✔✅☑√])$/i;
const NO = /^(0([.,]0+)?|n|no|false|-{1,3}|[._·☐□])$/i;
/** These are ticks in some tables, and crosses or empty circles in others. */
const EITHER = /^[xo○◯✗✘✕✖×❌]$/i;

export const isNo = (text: string): boolean => NO.test(text);
export const isMark = (text: string): boolean => [YES, NO, EITHER].some((mark) => mark.test(text));

export const keyOf = ({ text }: Cell): string => text.toLowerCase();

const distinct = (cells: readonly Cell[]): readonly Cell[] =>
  cells.filter((cell, index) => cells.findIndex((each) => keyOf(each) === keyOf(cell)) === index);

const nameOf = ({ text }: Cell): string => (text === '' ? 'a blank' : quote(text));

/** Returns undefined if the mark is none, or if the other marks leave its meaning in doubt. */
function meaningOf(text: string, others: readonly string[]): boolean | undefined {
  if (YES.test(text)) return true;
  if (text === '' || NO.test(text)) return false;
  if (!EITHER.test(text) || others.some((other) => EITHER.test(other))) return undefined;
  if (others.some((other) => YES.test(other)))
    return others.every((other) => YES.test(other)) ? false : undefined;
  // Among blanks, a cross may single out the records that are missing.
  return /[xo○◯]/i.test(text) || others.some(isNo) || undefined;
}

export function suggestLegend(mark: string): readonly [advice: string, answers: Answers] {
  const lines = ['held', 'missing'].map((meaning) => `${mark || 'blank'} = ${meaning}`);
  return [`Add the line “${lines.join('” or “')}”.`, { lines, at: Number.POSITIVE_INFINITY }];
}

/** Decides which marks in the nodes' cells mean that the node holds the record. */
export function readNodeMarks(cells: readonly Cell[], legend: Meanings): Meanings {
  const marks = distinct(cells);
  const open = marks.filter((mark) => !legend.has(keyOf(mark)));
  const unknown = open.find(({ text }) => text !== '' && !isMark(text));
  if (unknown)
    throw new TableError(
      unknown.line,
      `${quote(unknown.text)} is not a mark. Write x if the node holds the record, or a dot if not.`,
    );
  const given = new Set(marks.flatMap((mark) => legend.get(keyOf(mark)) ?? []));
  const meanings = marks.map((mark) => {
    if (!open.includes(mark)) return legend.get(keyOf(mark));
    // A legend for one of two marks implies the other.
    if (open.length === 1 && given.size === 1) return given.has(false);
    const others = marks.filter((other) => other !== mark);
    const spell = (other: Cell) =>
      open.includes(other) ? other.text : `${legend.get(keyOf(other))}`;
    return meaningOf(mark.text, others.map(spell));
  });
  // Different marks were used to show a difference, so they cannot all mean the same.
  const areAlike = marks.length > 1 && new Set(meanings).size === 1;
  const doubtful =
    marks.findLast((_, index) => meanings[index] === undefined) ?? (areAlike && open[0]);
  if (!doubtful)
    return new Map(marks.map((mark, index) => [keyOf(mark), meanings[index] === true]));
  const others = marks.filter((mark) => mark !== doubtful).slice(0, 3);
  const context = others.length > 0 ? `Beside ${formatList(others.map(nameOf))}` : 'On its own';
  const [advice, answers] = suggestLegend(doubtful.text);
  throw new TableError(
    doubtful.line,
    `${context}, ${nameOf(doubtful)} could mean yes or no. ${advice}`,
    answers,
  );
}

/** Reads the cells of `end`. If they all have one mark, it means what it does in the nodes' cells. */
export function readEndMarks(cells: readonly Cell[], nodeMarks: Meanings): readonly boolean[] {
  const keys = [...new Set(cells.map(keyOf))];
  return cells.map((cell) => {
    const key = keyOf(cell);
    const others = keys.filter((other) => other !== key);
    const inherited = others.length === 0 && EITHER.test(key) ? nodeMarks.get(key) : undefined;
    const isEnd = /^(end|cpl)$/.test(key) || (inherited ?? meaningOf(key, others));
    if (isEnd !== undefined) return isEnd;
    throw new TableError(
      cell.line,
      `The cell for end is ${quote(cell.text)}. Write yes if the record ends a mini-transaction, or nothing.`,
    );
  });
}

/** Names every mark in the cells, as in `“x” is held, and “.” is missing`. */
export function describeMarks(cells: readonly Cell[], isHeld: (cell: Cell) => boolean): string {
  const clauses = [true, false].flatMap((meaning) => {
    const names = distinct(cells.filter((cell) => isHeld(cell) === meaning)).map(nameOf);
    const verb = names.length > 1 ? 'are' : 'is';
    return names.length > 0 ? `${formatList(names)} ${verb} ${meaning ? 'held' : 'missing'}` : [];
  });
  return clauses.join(', and ');
}
