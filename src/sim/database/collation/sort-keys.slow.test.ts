import { expect, it } from 'vitest';
import { matchesLike } from '../reads/like.ts';
import { collationKey } from './sort-keys.ts';

/**
 * The Unicode root collation, on which MySQL's default collation is based, ignoring accents and
 * case.
 */
const rootCollator = new Intl.Collator('und', { sensitivity: 'base' });

const characters = (from: number, to: number): readonly string[] =>
  Array.from({ length: to - from }, (_, i) => String.fromCodePoint(from + i)).filter((character) =>
    /[\p{L}\p{N}\p{P}\p{S}\p{Zs}]/u.test(character),
  );

/** Phonetic and rarely used letters that `collationKey` does not fold correctly. */
const RARE_LETTERS = 'ĿŀƾǄǅǆǱǲǳʣʦˡͺҐґ';

const compareCodeUnits = (a: string, b: string): number => Number(a > b) - Number(a < b);

it('orders all printable ASCII characters as the Unicode collation does', () => {
  const ascii = characters(0x20, 0x7f);
  for (const a of ascii)
    for (const b of ascii)
      expect(`${a}${b} ${compareCodeUnits(collationKey(a), collationKey(b))}`).toBe(
        `${a}${b} ${Math.sign(rootCollator.compare(a, b))}`,
      );
});

it('treats the same Latin, Greek and Cyrillic letters as equal as Unicode does, except for a few rare ones', () => {
  const letters = characters(0x20, 0x500).filter((letter) => !RARE_LETTERS.includes(letter));
  const keys = letters.map((letter) => collationKey(letter));
  const mismatches = letters.filter((a, i) =>
    letters.some((b, j) => (keys[i] === keys[j]) !== (rootCollator.compare(a, b) === 0)),
  );
  expect(mismatches.join('')).toBe('');
});

it.each([
  ['Straße', 'STRASSE'],
  ['Ærø', 'aero'],
  ['Ćwikła', 'cwikla'],
  ['ΟΔΟΣ', 'οδός'],
  ['Ёлка', 'елка'],
])('%s equals %s', (a, b) => {
  expect(collationKey(a)).toBe(collationKey(b));
  expect(matchesLike(a, b, true)).toBe(a !== 'Straße' && a !== 'Ærø');
});

it.each([
  ['a', 'a '],
  ['й', 'и'],
  ['🍰', '🍣'],
  ['', ' '],
])('“%s” does not equal “%s”', (a, b) => {
  expect(collationKey(a)).not.toBe(collationKey(b));
});
