import type { Value } from '../ids.ts';
import { isTextType } from '../statements/column-type.ts';
import type { Table } from '../statements/table.ts';

/** The order of ASCII in `utf8mb4_0900_ai_ci`; what is missing here counts for nothing there. */
const ASCII_ORDER =
  '\t\n\v\f\r _-,;:!?.\'"()[]{}@*/\\&#%`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz';

/** Letters that are others with a stroke, or two in one. */
const LETTER_FOLDING: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  đ: 'd',
  ð: 'd',
  ł: 'l',
  ħ: 'h',
  ς: 'σ',
};

/** Accents, but for the breve that makes another letter of и, and those that stand alone. */
const ACCENTS = /(?<! |[Ии](?=\u0306))[\u0300-\u036f]+/g;

/**
 * A text's rank in MySQL's default collation: those that it takes for equal have the same, and ranks are in
 * its order by code unit. Exact for ASCII, and but for the order for other Latin, Greek and Cyrillic letters.
 */
export const collationKey = (text: string): string =>
  text
    .normalize('NFKD')
    .replace(ACCENTS, '')
    .toLowerCase()
    .replace(/[ßæœøđðłħς]/g, (letter) => LETTER_FOLDING[letter] ?? letter)
    .replace(/[\0-\x7f]/g, (character) => {
      const at = ASCII_ORDER.indexOf(character);
      return at < 0 ? '' : String.fromCharCode(at + 1);
    });

/** Whether a column is compared so. A tree has its keys in the order of their code units. */
export function isCollated({ collated, columns, key }: Table, at: number): boolean {
  const column = columns[at];
  return collated === true && at !== key && column !== undefined && isTextType(column.type);
}

/** What stands for a value in comparisons with others of its column. */
export const comparisonKey = <V extends Value>(value: V, collated: boolean): V | string =>
  collated && typeof value === 'string' ? collationKey(value) : value;
