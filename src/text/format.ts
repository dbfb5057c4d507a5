/**
 * Formats plurals, lists and numbers in user-facing text.
 *
 * The locale is fixed, so a run produces the same text on every machine. The `Intl` formatters are
 * created on first use and bypassed for whole numbers, because creating the first one loads locale
 * data, which takes as long as two frames.
 */
const LOCALE = 'en-US';

let pluralRules: Intl.PluralRules | undefined;
const numberFormats = new Map<string, Intl.NumberFormat>();

const isWholeNumber = (value: number): boolean => Number.isSafeInteger(value) && value >= 0;

/**
 * Formats a quantity with thousands separators, such as "1,042". Do not use it for LSNs or page
 * numbers, which are identifiers.
 */
export function formatNumber(value: number, options?: Intl.NumberFormatOptions): string {
  if (!options && isWholeNumber(value)) return `${value}`.replace(/\B(?=(\d{3})+$)/g, ',');
  const key = JSON.stringify(options ?? {});
  const format = numberFormats.get(key) ?? new Intl.NumberFormat(LOCALE, options);
  numberFormats.set(key, format);
  return format.format(value);
}

/**
 * Returns the form of a noun or verb that agrees with `count`, as in `plural(2, 'node')` or
 * `plural(1, 'is', 'are')`.
 */
export function plural(count: number, one: string, other = `${one}s`): string {
  if (isWholeNumber(count)) return count === 1 ? one : other;
  pluralRules ??= new Intl.PluralRules(LOCALE);
  return pluralRules.select(count) === 'one' ? one : other;
}

/** Formats a count in digits with its noun: "1 record", "1,042 records". */
export const formatCount = (count: number, one: string, other?: string): string =>
  `${formatNumber(count)} ${plural(count, one, other)}`;

const NUMBER_WORDS = 'no one two three four five six seven eight nine'.split(' ');

/**
 * Formats a number for prose: "no" for zero, "one" to "nine" as words, and larger numbers as
 * digits.
 */
export const spellNumber = (count: number): string => NUMBER_WORDS[count] ?? formatNumber(count);

/** Formats a count for prose with its noun: "no nodes", "one node", "12 nodes". */
export const spellCount = (count: number, one: string, other?: string): string =>
  `${spellNumber(count)} ${plural(count, one, other)}`;

/**
 * Joins items into a list: "A1 and B1" or "A1, B1, and C2". With type `disjunction`, the result is
 * "A1 or B1".
 */
export function formatList(
  items: Iterable<string>,
  type: 'conjunction' | 'disjunction' = 'conjunction',
): string {
  // `Intl.ListFormat` gives the same text, but creating it drops several frames.
  const all = [...items];
  const word = type === 'conjunction' ? 'and' : 'or';
  if (all.length < 3) return all.join(` ${word} `);
  return `${all.slice(0, -1).join(', ')}, ${word} ${all.at(-1)}`;
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Formats a number with about three significant digits. */
export function formatThreeDigits(value: number): string {
  const size = Math.abs(value);
  return value.toFixed(size < 9.995 ? 2 : size < 99.95 ? 1 : 0);
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'] as const;

/** Returns an ordinal as a word from "first" to "sixth", and in digits above that. */
export const spellOrdinal = (rank: number): string => ORDINALS[rank - 1] ?? `${rank}th`;
