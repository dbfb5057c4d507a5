import { expect, it } from 'vitest';
import { cleanWord, limitEdit, quoteWord } from './word.ts';

const FAMILY = '👨‍👩‍👧‍👦';

it.each([
  ['', 'hello'],
  [' \t ', 'hello'],
  ['\u200d\u3164', 'hello'],
  [' a \n b ', 'a b'],
  ['abcdefghijkl', 'abcdefghij'],
  ['e\u0301'.repeat(11), 'e\u0301'.repeat(10)],
  [FAMILY.repeat(4), FAMILY.repeat(3)],
  ['a\u0000\u202e\ud83d\uffffb', 'ab'],
  [`<b>'"\\`, `<b>'"\\`],
])('cleans %j to %j', (typed, word) => {
  expect(cleanWord(typed)).toBe(word);
});

it('isolates only right-to-left words in a sentence', () => {
  expect(['tea', 'שלום!'].map(quoteWord)).toEqual(['“tea”', '“\u2068שלום!\u2069”']);
});

it.each([
  ['X|abcdefghij', '|abcdefghij'],
  ['abcXYZ|defghi', 'abcX|defghi'],
  ['abcdefghijk|', 'abcdefghij|'],
  ['ab|c', 'ab|c'],
  [' |abc', '|abc'],
  [`${FAMILY}|${FAMILY.repeat(3)}`, `|${FAMILY.repeat(3)}`],
  ['abcdefghie\u0301|', 'abcdefghie\u0301|'],
])('limits the edit %j to %j, where the bar is the caret', (edited, expected) => {
  const { text, caret } = limitEdit(edited.replace('|', ''), edited.indexOf('|'));
  expect(`${text.slice(0, caret)}|${text.slice(caret)}`).toBe(expected);
});
