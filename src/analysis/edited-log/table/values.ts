/** The spellings of a cell's value. */
import { quote, TableError } from './problem.ts';

export interface Cell {
  readonly line: number;
  readonly text: string;
}

/** What an `x`, a cross, a circle or an `o` means depends on the table's other marks. */
export type Mark = 'yes' | 'check' | 'x' | 'cross' | 'no' | 'circle' | 'o' | 'blank';

const MARKS: readonly (readonly [Mark, RegExp])[] = [
  ['blank', /^$/],
  ['x', /^[xх]$/i],
  ['yes', /^(1(\.0+)?|y|yes|t|true|ok|ack|[+*●■◆█])$/i],
  ['check', /^[✓✔✅☑√🗸]$/u],
  ['cross', /^[✗✘✕✖×❌❎☒⨯]$/u],
  ['no', /^(0(\.0+)?|n|no|f|false|-{1,3}|[._·☐□⬜])$/i],
  ['circle', /^[○◯〇⭕]$/],
  ['o', /^o$/i],
];

export const markOf = (text: string): Mark | undefined =>
  MARKS.find(([, pattern]) => pattern.test(text))?.[0];

export const isMark = (text: string): boolean => markOf(text) !== undefined;

/** A legend can make a mark of any one character. */
export const isMarkLike = (text: string): boolean => isMark(text) || /^\D$/u.test(text);

export const isExplicitNo = (text: string): boolean =>
  ['no', 'cross', 'circle'].includes(markOf(text) ?? '');

/** True for a word that can only be in the `end` column. */
export const isEndWord = (text: string): boolean => /^(end|cpl|commit)$/i.test(text);

export const isValue = (word: string): boolean =>
  isMark(word) || isEndWord(word) || parseLsn(word) !== undefined;

/** A JavaScript number is exact up to this many digits. */
const MAX_LSN_DIGITS = 15;

/** Returns the digits of a whole number. It rejects `1.000`, which could mean one or a thousand. */
function digitsOf(text: string): string | undefined {
  if (/^\d{1,3}([, _'’]\d{3})+$/.test(text)) return text.replace(/\D/g, '');
  return /^(\d+)(\.0{1,2})?$/.exec(text)?.[1];
}

export function parseLsn(text: string): number | undefined {
  const digits = digitsOf(text.replace(/^(lsn|record)[\s:=#]*|[:.)]$/gi, ''));
  return digits === undefined ? undefined : Number(digits);
}

export function readLsn({ line, text }: Cell): number {
  const lsn = parseLsn(text);
  if (lsn === undefined) {
    const found = text === '' ? 'The LSN is missing' : `${quote(text)} is not an LSN`;
    throw new TableError(line, `${found}. Write a whole number, such as 1007.`);
  }
  if (lsn >= 10 ** MAX_LSN_DIGITS)
    throw new TableError(line, `An LSN can have at most ${MAX_LSN_DIGITS} digits.`);
  return lsn;
}

/**
 * A group number has at most two digits. Otherwise, an unquoted `1,007` in a CSV file would be read
 * as LSN 1 in group 007.
 */
export function parseGroup(text: string): number | undefined {
  const digits = digitsOf(text.replace(/^(pg|group|g)[\s:=#-]*/i, ''));
  return digits === undefined || digits.length > 2 ? undefined : Number(digits);
}

export function parseCopies(text: string): number | undefined {
  const digit = /^([0-6])(\.0+|\s*(\/|of)\s*6|\s+cop(y|ies))?$/i.exec(text)?.[1];
  return digit === undefined ? undefined : Number(digit);
}
