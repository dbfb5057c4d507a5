import type { Value } from '../../sim/database/ids.ts';
import type { Table } from '../../sim/database/statements/table.ts';

/** Below 0 when the first comes first, 0 when both are equal. NULL comes before all else. */
export type ValueComparator = (a: Value, b: Value) => number;

/** ASCII in the order of MySQL's default collation; what cannot be seen has no place in it. */
const ASCII_COLLATION_ORDER = `\t\n\v\f\r _-,;:!?.'"()[]{}@*/\\&#%\`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz`;
const ASCII_WEIGHTS = new Map(
  Array.from(ASCII_COLLATION_ORDER, (character, i) => [character, String.fromCharCode(i)]),
);

const LETTER_EXPANSIONS = new Map(
  Object.entries({ ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', đ: 'd', ð: 'd', ł: 'l', ħ: 'h', ς: 'σ' }),
);

/** Whether this is an accent over the letter before. й is no и, and some accents stand alone. */
const isCombiningAccent = (previous: string, letter: string): boolean =>
  /[\u0300-\u036f]/.test(letter) && previous !== ' ' && previous + letter !== 'и\u0306';

/** A text letter by letter, without case and accents. */
function collationKey(text: string): string {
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

/** How the values of a column are compared: keys, and all text in old volumes, by code unit. */
export function columnComparator(table: Table, columnIndex: number): ValueComparator {
  const isText = ['varchar', 'char', 'text'].includes(table.columns[columnIndex]?.type.kind ?? '');
  const usesCollation = isText && table.collated === true && columnIndex !== table.key;
  return (a, b) => {
    if (a === null || b === null) return Number(b === null) - Number(a === null);
    const [left, right] = usesCollation
      ? [collationKey(String(a)), collationKey(String(b))]
      : [a, b];
    return Number(left > right) - Number(left < right);
  };
}
