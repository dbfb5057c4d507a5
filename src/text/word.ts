/** The word that the reader writes to a row, and follows through the cluster. */

import { graphemes } from './graphemes.ts';

export const DEFAULT_WORD = 'hello';
/** The limit in characters as a reader counts them, so an emoji sequence is one. */
export const MAX_WORD_LENGTH = 10;
/** The word goes into a VARCHAR(40), and one character can take many code units. */
const MAX_CODE_UNITS = 40;

/** Control characters, lone surrogates, noncharacters and overrides of the text's direction. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}\p{Bidi_Control}]/gu;
const VISIBLE = /[^\s\p{Default_Ignorable_Code_Point}]/u;

/** Cuts text to the limit, between two characters. */
export function limitWord(text: string): string {
  let word = '';
  const characters = graphemes(text.slice(0, 2 * MAX_CODE_UNITS));
  for (const character of characters.slice(0, MAX_WORD_LENGTH)) {
    if (word.length + character.length > MAX_CODE_UNITS) break;
    word += character;
  }
  return word;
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

/** Quotes a value in a sentence. Right-to-left text is isolated, so that it cannot reorder the rest. */
export const quoteWord = (word: string): string =>
  RIGHT_TO_LEFT.test(word) ? `“\u2068${shorten(word)}\u2069”` : `“${shorten(word)}”`;

/** Marks a row's numeric key, which would otherwise look like an LSN. */
export const markRowId = (key: string): string => (/^\d+$/.test(key) ? `#${key}` : key);

export const NO_ROW = 'no row';

/** Quotes a row's value, which is null if the row does not exist. */
export const quoteRowValue = (value: string | null): string =>
  value === null ? NO_ROW : quoteWord(value);
