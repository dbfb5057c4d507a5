import type { Value } from '../../sim/database/ids.ts';
import type { Table } from '../../sim/database/statements/table.ts';

/**
 * Returns a negative number if `a` sorts first, 0 if the values are equal, and a positive number
 * otherwise. NULL sorts before all other values.
 */
export type ValueComparator = (a: Value, b: Value) => number;

/**
 * The ASCII characters in the order of MySQL's default collation. Control characters other than
 * whitespace are omitted, because the collation ignores them.
 */
const ASCII_COLLATION_ORDER = `\t\n\v\f\r _-,;:!?.'"()[]{}@*/\\&#%\`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz`;
const ASCII_WEIGHTS = new Map(
  Array.from(ASCII_COLLATION_ORDER, (character, i) => [character, String.fromCharCode(i)]),
);

const LETTER_EXPANSIONS = new Map(
  Object.entries({ ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', đ: 'd', ð: 'd', ł: 'l', ħ: 'h', ς: 'σ' }),
);

/**
 * True if `letter` is a combining accent that the collation ignores. The exceptions are the breve
 * in й, which is a different letter from и, and an accent after a space, which stands alone.
 */
const isCombiningAccent = (previous: string, letter: string): boolean =>
  /[\u0300-\u036f]/.test(letter) && previous !== ' ' && previous + letter !== 'и\u0306';

/** Returns a sort key for `text` that ignores case and accents. */
export function collationKey(text: string): string {
  let weights = '';
  let previous = '';
  for (const letter of text.normalize('NFKD').toLowerCase()) {
    if (isCombiningAccent(previous, letter)) continue;
    for (const character of LETTER_EXPANSIONS.get(letter) ?? letter)
      weights += ASCII_WEIGHTS.get(character) ?? (character > '\x7f' ? character : '');
    previous = letter;
  }
  return weights;
}

/** Returns the function that gives a text column's values their sort keys, in an `exact` table. */
function exactKeyFor(collation = 'utf8mb4_0900_ai_ci'): (text: string) => string {
  const trim = (text: string) => (/0900|^binary$/.test(collation) ? text : text.replace(/ +$/, ''));
  if (!collation.endsWith('_ci')) return trim;
  if (!/(?:general|latin1_swedish)_ci$/.test(collation)) return (text) => collationKey(trim(text));
  return (text) =>
    trim(text)
      .normalize('NFD')
      .replace(/[\u0300-\u036f]/g, '')
      .toUpperCase();
}

/**
 * Returns the comparator for a column. Text uses the collation, except in case-sensitive columns
 * and in volumes from older engine versions, where it is compared by code unit. Like the engine's,
 * it is right only for the values that the engine does not refuse to compare.
 */
export function columnComparator(table: Table, columnIndex: number): ValueComparator {
  const { type, collate } = table.columns[columnIndex] ?? {};
  const isText = ['varchar', 'char', 'text'].includes(type?.kind ?? '');
  const usesCollation =
    !/_bin|_cs|binary/i.test(collate ?? '') &&
    (columnIndex === table.key ? table.hasSortKeys : table.collated);
  const keyOf = table.exact ? exactKeyFor(collate) : usesCollation ? collationKey : String;
  return (a, b) => {
    if (a === null || b === null) return Number(b === null) - Number(a === null);
    const [left, right] = isText ? [keyOf(String(a)), keyOf(String(b))] : [a, b];
    return Number(left > right) - Number(left < right);
  };
}
