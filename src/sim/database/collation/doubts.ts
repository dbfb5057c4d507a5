/**
 * Refuses the text comparisons whose result Redoscope cannot know. Strings with the same
 * `comparisonKey` are equal in MySQL too, and strings with different loose keys are not. Only the
 * pairs in between are in doubt, and the orders that an unknown character decides.
 */

import type { Value } from '../ids.ts';
import { rejectUnsupported } from '../refusal.ts';
import { DEFAULT_COLLATION, familyOf, UNKNOWN_FAMILY } from './families.ts';
import {
  type Collation,
  collationKey,
  comparisonKey,
  displayKey,
  padsSpaces,
  toSortKey,
  UNKNOWN_MARK,
} from './sort-keys.ts';

/** The collation of text that stands in for a time, a date or a long number. */
export const DIGITS_COLLATION = 'digits';

/** The scripts and signs whose loose keys have been checked against MySQL, as ranges. */
const CATALOGED = [
  '\0-ľŁ-ňŊ-žƠơƯưȘ-țẠ-ỹ\u0300-\u0344\u0346-\u0362',
  'Ά-ώЀ-џҐґԱ-ֆა-ჰ\u05d0-\u05ea\u0621-\u063a\u0641-\u0652\u067e-\u06d3\u0900-\u0dff\u0e01-\u0e4e',
  '\u200b-\u2022…₠-₿™←-⇿☀-❵\ufe0f\ufeff\u{1f300}-\u{1faff}',
  '、。ぁ-ん\u3099\u309aァ-ンー一-龥가-힣！-～',
].join('');

/** Matches from the first character that may equal one with another loose key. */
const UNCATALOGED = new RegExp(`(?:[^${CATALOGED}]|(?![0-9])\\p{N}|[¨¯´¸ৎൎൔ-ൖൺ-ൿ]).*`, 'su');

/** Some national character sets sort these signs as letters, and Swedish sorts ę as ä. */
const UNCATALOGED_IN_UNKNOWN = new RegExp(`[[\\\\\\]\`~\\x7fĘę].*|${UNCATALOGED.source}`, 'su');

const uncatalogedIn = (collation: string): RegExp =>
  familyOf(collation) === UNKNOWN_FAMILY ? UNCATALOGED_IN_UNKNOWN : UNCATALOGED;

const shift = (by: number) => (letter: string) => String.fromCharCode(letter.charCodeAt(0) + by);

/** The spellings that some language's collation treats as one, such as ü, ue and y. */
const LANGUAGE_VARIANTS: readonly (readonly [RegExp, string])[] = [
  [/[æ[\\]/g, 'a'],
  [/[øœ\]]/g, 'o'],
  [/y/g, 'u'],
  [/ı/g, 'i'],
  [/ß/g, 's'],
  [/þ/g, 'th'],
  [/[\u{10000}-\u{10ffff}]/gu, '\ufffd'],
  [/(?<=[aou])e+/g, ''],
  [/([as])\1+/g, '$1'],
];

/** Returns a key that all strings share which MySQL may treat as equal. */
function looseKey(text: string, collation: string): string {
  let loose = text
    .toLowerCase()
    .normalize('NFKD')
    .replace(/[\p{M}\p{Cf}\p{Cc}ー]/gu, '')
    .replace(/[ァ-ン]/g, shift(-0x60))
    .replace(/[ぁぃぅぇぉっゃゅょゎךםןףץ]/g, shift(1))
    .replaceAll('ґ', 'г')
    .toLowerCase()
    .trimEnd();
  // Such a language may ignore signs, or pair other letters, as Latin does with i and j.
  if (familyOf(collation) === UNKNOWN_FAMILY)
    loose = loose
      .replace(/[^\p{L}\d]|(?<=c)h/gu, '')
      .replace(/[ijvwyı]/g, 'u')
      .replaceAll('n', 'm');
  if (collation !== DEFAULT_COLLATION)
    for (const [variants, plain] of LANGUAGE_VARIANTS) loose = loose.replace(variants, plain);
  return collationKey(loose);
}

const isBinary = (collation: string): boolean => /(?:_bin|^binary)$/.test(collation);

/** True if the strings have different keys, although MySQL may treat them as equal. */
export function mayBeEqual(a: string, b: string, collation: string): boolean {
  const { known } = familyOf(collation);
  if (isBinary(collation) || (known.test(a) && known.test(b))) return false;
  if (comparisonKey(a, collation) === comparisonKey(b, collation)) return false;
  if (collation === DIGITS_COLLATION) return withoutZeroFraction(a) === withoutZeroFraction(b);
  const uncataloged = uncatalogedIn(collation);
  const [x = '', y = ''] = [a, b].map((text) => looseKey(text.replace(uncataloged, ''), collation));
  return (
    x === y || (uncataloged.test(a) && y.startsWith(x)) || (uncataloged.test(b) && x.startsWith(y))
  );
}

const withoutZeroFraction = (text: string): string =>
  text.replace(/(\.\d*?)0*$/, '$1').replace(/\.$/, '');

/** True if MySQL may sort the strings in another order than their keys. */
export function maySortDifferently(a: string, b: string, collation: string): boolean {
  const [x, y] = [comparisonKey(a, collation), comparisonKey(b, collation)];
  if (x === y) return false;
  if (collation === DIGITS_COLLATION)
    return a.startsWith('-') || a.replace(/\d/g, '0') !== b.replace(/\d/g, '0');
  const { known, folds, order } = familyOf(collation);
  if (!order) return true;
  let at = 0;
  while (x[at] === y[at]) at++;
  const deciding = [x[at], y[at]].filter((each) => each !== undefined);
  if (!folds && deciding.length === 2) return !deciding.some((each) => known.test(each));
  // The shorter string is padded with spaces, which sort after control characters.
  if (padsSpaces(collation) && deciding.length === 1 && /[\p{Cc}\u00a0]/u.test(a + b)) return true;
  // The key's й is between и and к, unless it is spelled with a combining breve.
  const isShortI = (weight: string) =>
    weight === 'й' && order === 'default' && !/\p{M}/u.test(a + b);
  const isKnown = (weight: string) => weight < '\x80' || known.test(weight) || isShortI(weight);
  if (!folds) return false;
  return (
    x[at - 1] === UNKNOWN_MARK ||
    !(deciding.every(isKnown) || precedesLetter(deciding.toSorted(), collation))
  );
}

/** A letter such as ü sorts with its base letter or after it, so whatever precedes that comes first. */
function precedesLetter([weight = '', letter = '']: readonly string[], collation: string): boolean {
  const base = /[äåöüÿæøœßł]/.test(letter) && displayKey(toSortKey(letter));
  return typeof base === 'string' && weight < comparisonKey(base.charAt(0), collation);
}

/** True if a B+tree finds and orders the key correctly among other such keys. */
export function isPlainKey(text: string, collation: string): boolean {
  const { known, folds } = familyOf(collation);
  // Without folding, the tree stores the text as it is, with any trailing spaces.
  return known.test(text) && !(!folds && padsSpaces(collation) && /\p{Cc}| $/u.test(text));
}

const quote = (text: string): string => `'${text.replace(/(?<=^.{40}).+/su, '…')}'`;

export const rejectComparison = (a: string, b: string, collation: string, verb: string): never =>
  collation === DIGITS_COLLATION
    ? rejectUnsupported(
        `${verb} ${quote(a)} and ${quote(b)}, which are stored as text,`,
        'write all values with the same number of digits, or use another column',
      )
    : rejectUnsupported(
        `${verb} ${quote(a)} and ${quote(b)} under ${collation}, which is only approximated,`,
        'use another column, such as the key, or give this one COLLATE utf8mb4_bin in its CREATE TABLE, and load the rows again',
      );

/** Refuses the statement unless the keys of these values say whether they are equal. */
export function requireKnownEquality(a: Value, b: Value, collation: Collation): void {
  if (typeof a !== 'string' || typeof b !== 'string' || typeof collation !== 'string') return;
  if (mayBeEqual(a, b, collation)) rejectComparison(a, b, collation, 'Comparing');
}

/** Refuses the statement unless the keys of these values have MySQL's order. */
export function requireKnownOrder(a: Value, b: Value, collation: Collation): void {
  if (typeof a !== 'string' || typeof b !== 'string' || typeof collation !== 'string') return;
  if (maySortDifferently(a, b, collation)) rejectComparison(a, b, collation, 'Ordering');
}

/** Returns two of the values that may be equal although their keys differ, if there are any. */
export function findDoubtfulPair(
  values: readonly Value[],
  collation: Collation,
): readonly [string, string] | undefined {
  if (typeof collation !== 'string' || isBinary(collation)) return undefined;
  const texts = [...new Set(values.filter((value) => typeof value === 'string'))];
  const odd = texts.filter((text) => !familyOf(collation).known.test(text));
  if (odd.length === 0) return undefined;
  const looseKeys = texts.map((text) => looseKey(text, collation));
  for (const text of odd) {
    const isOpen = collation === DIGITS_COLLATION || uncatalogedIn(collation).test(text);
    const loose = looseKey(text, collation);
    const other = texts.find(
      (each, i) => (isOpen || looseKeys[i] === loose) && mayBeEqual(each, text, collation),
    );
    if (other !== undefined) return [other, text];
  }
  return undefined;
}

/** Refuses the statement unless the keys say which of these values are equal. */
export function requireKnownDistinct(values: readonly Value[], collation: Collation): void {
  const [a = null, b = null] = findDoubtfulPair(values, collation) ?? [];
  requireKnownEquality(a, b, collation);
}
