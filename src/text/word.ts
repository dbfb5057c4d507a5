/** The word that the reader writes to a row, and follows through the cluster. */

import { graphemes } from './graphemes.ts';

export const DEFAULT_WORD = 'hello';
/** The limit in characters as a reader counts them, so an emoji sequence is one. */
export const MAX_WORD_LENGTH = 10;
/** The word goes into a VARCHAR(40), and one character can take many code units. */
export const MAX_CODE_UNITS = 40;

/** Control characters, lone surrogates, noncharacters and overrides of the text's direction. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}\p{Bidi_Control}]/gu;
const VISIBLE = /[^\s\p{Default_Ignorable_Code_Point}]/u;

/** Cuts text to the limit, between two characters. */
function limitWord(text: string): string {
  let word = '';
  const characters = graphemes(text.slice(0, 2 * MAX_CODE_UNITS));
  for (const character of characters.slice(0, MAX_WORD_LENGTH)) {
    if (word.length + character.length > MAX_CODE_UNITS) break;
    word += character;
  }
  return word;
}

/**
 * Cuts a field's text to the limit after an edit that ended at `caret`. As with `maxlength`, the
 * new characters are dropped, and those after the caret stay.
 */
export function limitEdit(text: string, caret: number): { text: string; caret: number } {
  const tail = limitWord(text.slice(caret));
  const characters = graphemes(limitWord(text.slice(0, caret).trimStart()));
  for (let count = characters.length; count > 0; count--) {
    const head = characters.slice(0, count).join('');
    if (limitWord(head + tail) === head + tail) return { text: head + tail, caret: head.length };
  }
  return { text: tail, caret: 0 };
}

/** Returns the word to write for what the reader typed, or the default if nothing is visible. */
export function cleanWord(typed: string): string {
  const printable = typed.replace(/\s/g, ' ').replace(UNPRINTABLE, '');
  const word = limitWord(printable.replace(/ +/g, ' ').trim()).trim();
  return VISIBLE.test(word) ? word : DEFAULT_WORD;
}

const RIGHT_TO_LEFT =
  /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** Cuts a longer text between two characters, and marks the cut. */
export const shorten = (text: string, maxLength = MAX_CODE_UNITS): string =>
  text.length > maxLength ? `${graphemes(text.slice(0, maxLength)).slice(0, -1).join('')}…` : text;

/** Isolates right-to-left text, so that it keeps its punctuation and cannot reorder its neighbors. */
export const isolateWord = (word: string): string =>
  RIGHT_TO_LEFT.test(word) ? `\u2068${word}\u2069` : word;

/** Matches each quoted string in a SQL statement, and captures its contents. */
export const SQL_STRING = /'((?:[^'\\]|\\.|'')*)'/g;

/** Stands for SQL's NULL among values that are shown as text. Its invisible marks set it apart from 'NULL'. */
export const NULL_VALUE = '\u2066NULL\u2069';

/** Quotes a value in a sentence. NULL is not text, so it gets no quotes. */
export const quoteWord = (word: string): string =>
  word === NULL_VALUE ? 'NULL' : `“${isolateWord(shorten(word))}”`;

/** Shows a value where quotes have no room. The text 'NULL' needs them even there. */
export const bareWord = (word: string): string =>
  word === NULL_VALUE || word === 'NULL' ? quoteWord(word) : isolateWord(word);

/** Marks a row's numeric key, which would otherwise look like an LSN. */
export const markRowId = (key: string): string =>
  /^\d+$/.test(key) ? `#${key}` : isolateWord(key);

export const NO_ROW = 'no row';

/** Quotes a row's value, which is null if the row does not exist. */
export const quoteRowValue = (value: string | null): string =>
  value === null ? NO_ROW : quoteWord(value);
