import type { StoreApi } from 'zustand/vanilla';
import { cleanWord, DEFAULT_WORD } from '../../text/word.ts';
import type { UrlAdapter } from './session-history.ts';

const WORD_KEY = 'redoscope:word';

/** Keeps the reader's word for the life of the tab, because most screens' addresses do not hold it. */
export function keepWord(tab: UrlAdapter, word: StoreApi<string>): void {
  if (word.getState() === DEFAULT_WORD) word.setState(cleanWord(tab.readSession(WORD_KEY) ?? ''));
  word.subscribe((value) => tab.writeSession(WORD_KEY, value));
}
