import type { Value } from '../../sim/database/ids.ts';
import type { Table } from '../../sim/database/statements/table.ts';

/** Below 0 when the first comes first, 0 when both are equal. NULL comes before all else. */
export type Compare = (a: Value, b: Value) => number;

/** ASCII in the order of MySQL's default collation; what cannot be seen has no place in it. */
const SEEN = `\t\n\v\f\r _-,;:!?.'"()[]{}@*/\\&#%\`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz`;
const PLACES = new Map(Array.from(SEEN, (character, i) => [character, String.fromCharCode(i)]));

const ONE_OR_TWO = new Map(
  Object.entries({ ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', đ: 'd', ð: 'd', ł: 'l', ħ: 'h', ς: 'σ' }),
);

/** Whether this is an accent over the letter before. й is no и, and some accents stand alone. */
const isOver = (before: string, letter: string): boolean =>
  /[\u0300-\u036f]/.test(letter) && before !== ' ' && before + letter !== 'и\u0306';

/** A text letter by letter, without case and accents. */
function weighed(text: string): string {
  let weights = '';
  let before = '';
  for (const letter of text.normalize('NFKD').toLowerCase()) {
    if (isOver(before, letter)) continue;
    for (const one of ONE_OR_TWO.get(letter) ?? letter)
      weights += PLACES.get(one) ?? (one > '\x7f' ? one : '');
    before = letter;
  }
  return weights;
}

/** How the values of a column are compared: keys, and all text in old volumes, by code unit. */
export function comparing(table: Table, at: number): Compare {
  const isText = ['varchar', 'char', 'text'].includes(table.columns[at]?.type.kind ?? '');
  const byLetter = isText && table.collated === true && at !== table.key;
  return (a, b) => {
    if (a === null || b === null) return Number(b === null) - Number(a === null);
    const [left, right] = byLetter ? [weighed(String(a)), weighed(String(b))] : [a, b];
    return Number(left > right) - Number(left < right);
  };
}
