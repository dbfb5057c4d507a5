import { expect, it } from 'vitest';
import { skipToChange } from './changed-part.ts';
import { NULL_VALUE } from './word.ts';

const within = (maxLength: number) => (text: string) => text.length <= maxLength;

it.each([
  ['2024-03-05 09:00:00', '2024-03-05 17:30:00', 11, '…17:30:00'],
  ['2024-03-05 09:00:00', '2024-03-05 17:30:00', 19, '2024-03-05 17:30:00'],
  ['2024-03-05 09:00:00', '2024-03-05 09:00:07', 11, '…09:00:07'],
  ['2024-03-05 09:00:00', '2024-03-05 09:00:07', 5, '…0:07'],
  ['2024-03-05 09:00:00', '2025-03-05 09:00:00', 11, '2025-03-05 09:00:00'],
  ['9007199254740990', '9007199254740991', 6, '…40991'],
  ['a long old text', 'a long old', 6, '…old'],
  ['a long old', 'a long old text', 10, '…old text'],
  ['a long old text', 'a long old text', 6, 'a long old text'],
  [null, 'a long new text', 6, 'a long new text'],
  ['abcdef😀😀', 'abcdef😀😁', 4, '…😁'],
  ['שלום עולם גדול', 'שלום עולם קטן', 6, '\u2068…קטן\u2069'],
])('from %j to %j, in %i characters, starts as %j', (before, after, maxLength, shown) => {
  expect(skipToChange(after, { before, after }, within(maxLength))).toBe(shown);
});

it.each([
  ['2024-03-05 09:00:00', '…09:00:00'],
  ['2024-03-05 08:15:00', '…08:15:00'],
  ['was “2024-03-05 09:00:00”', 'was “…09:00:00”'],
  ['another row’s value', 'another row’s value'],
])('starts the older or unrelated value %j as %j', (text, shown) => {
  const change = { before: '2024-03-05 09:00:00', after: '2024-03-05 17:30:00' };
  expect(skipToChange(text, change, within(11))).toBe(shown);
});

it.each([
  ['Ada Lovelace Paris 36', '…Paris 36'],
  ['Ada Lovelace NULL 36', '…NULL 36'],
])('skips to the changed column of the row %j', (row, shown) => {
  expect(skipToChange(row, { before: 'Paris', after: NULL_VALUE }, within(11))).toBe(shown);
});
