/**
 * A table whose text primary key follows the collation stores each row under a sort key. Keys that
 * the collation treats as equal have the same sort key, so the B+tree, the undo log and the lock
 * table need no knowledge of collations. The row's values keep the original spelling.
 */

import type { Key, Row, Value } from '../ids.ts';
import { DEFAULT_COLLATION, familyOf } from './families.ts';

/**
 * The sort order of ASCII characters in `utf8mb4_0900_ai_ci`. The collation ignores the control
 * characters that are not listed.
 */
const ASCII_ORDER =
  '\t\n\v\f\r _-,;:!?.\'"()[]{}@*/\\&#%`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz';

/** Maps ligatures, stroked letters and other variants to their base letters. */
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

/**
 * Matches the combining accents to remove. It skips an accent that follows a space, and the breve
 * that turns the Cyrillic и into the separate letter й.
 */
const ACCENTS = /(?<! |[Ии](?=\u0306))[\u0300-\u036f]+/g;

/**
 * Returns a sort key for MySQL's default collation. Strings that the collation treats as equal get
 * the same key, and comparing keys by code unit gives the collation's order. This is exact for
 * ASCII. For other Latin, Greek and Cyrillic letters, equality is preserved but the order may
 * differ.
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

export const isCaseSensitive = (collation = ''): boolean =>
  /_bin$|_cs(?:_ks)?$|^binary$/i.test(collation);

/** True for MySQL's older collations (PAD SPACE), under which trailing spaces do not count. */
export const padsSpaces = (collation = ''): boolean => /^(?!.*(?:0900|nopad)).*_/i.test(collation);

/** A Unicode noncharacter, which distinguishes a sort key from text. */
const SORT_KEY_PREFIX = '\uffff';

/**
 * How a column's text is compared. In an `exact` table, this is the name of a collation. In older
 * ones, it is true for `collationKey`. It is false for values that are compared as they are.
 */
export type Collation = string | boolean;

/** Marks an ASCII character that a collation's family does not know, in a key. */
export const UNKNOWN_MARK = '\ufffe';

/**
 * Returns a key that two strings share only if MySQL's collation treats them as equal. An unknown
 * character stays in the key, so `doubts.ts` can find the comparisons that it decides.
 */
function exactKey(value: string, collation: string): string {
  const { known, folds, order } = familyOf(collation);
  const text = padsSpaces(collation) ? value.replace(/(?<! ) +$/, '') : value;
  if (!folds) return text;
  const fold = order === 'code' ? toUppercaseKey : collationKey;
  if (known.test(text)) return fold(text);
  return text.replace(/./gsu, (character) => {
    if (known.test(character)) return fold(character);
    return character < '\x80'
      ? UNKNOWN_MARK + character
      : character.replace(folds, (capital) => capital.toLowerCase());
  });
}

/** The simplest collations compare the codes of the uppercase letters. */
const toUppercaseKey = (text: string): string =>
  text.normalize('NFD').replace(/\p{M}/gu, '').toUpperCase();

/** Returns the form of `value` to use in comparisons. */
export function comparisonKey<V extends Value>(value: V, collation: Collation): V | string {
  if (!collation || typeof value !== 'string') return value;
  return collation === true ? collationKey(value) : exactKey(value, collation);
}

/** A sort key names its collation unless that is the default, so that the key can be spelled. */
export const sortKeyPrefix = (collation: Collation): string =>
  collation === true || collation === DEFAULT_COLLATION
    ? SORT_KEY_PREFIX
    : `${SORT_KEY_PREFIX}${collation}${SORT_KEY_PREFIX}`;

export const toSortKey = (text: string, collation: Collation = true): string =>
  sortKeyPrefix(collation) + comparisonKey(text, collation);

/** Returns the value that has this sort key, or else the simplest text that has it. */
function spellSortKey(key: string, values: readonly Value[]): string {
  const [, name = DEFAULT_COLLATION, weights = ''] = /^.(?:(\w+)\uffff)?(.*)/s.exec(key) ?? [];
  const value = values.find(
    (each): each is string =>
      typeof each === 'string' && (toSortKey(each) === key || toSortKey(each, name) === key),
  );
  if (value !== undefined) return value;
  return familyOf(name).order === 'code'
    ? weights.toLowerCase()
    : weights.replace(
        /\ufffe(.)|[\0-\x7f]/gs,
        (weight, marked) => marked ?? ASCII_ORDER.charAt(weight.charCodeAt(0) - 1),
      );
}

/**
 * Returns a key as it is shown to the user. A sort key is shown as the row spells it or, without
 * the row's `values`, in lowercase and without accents.
 */
export const displayKey = (key: Key, values: readonly Value[] = []): Key =>
  typeof key === 'string' && key.startsWith(SORT_KEY_PREFIX) ? spellSortKey(key, values) : key;

/** Returns the row with the key that is shown to the user. */
export function withDisplayKey(row: Row): Row {
  const key = displayKey(row.key, row.values);
  return key === row.key ? row : { ...row, key };
}
