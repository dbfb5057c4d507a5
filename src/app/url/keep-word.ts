import type { StoreApi } from 'zustand/vanilla';
import { cleanWord, DEFAULT_WORD } from '../../text/word.ts';
import type { UrlAdapter } from './session-history.ts';

const WORD_KEY = 'redoscope:word';

/**
 * Keeps the reader's word for the life of the tab, because most screens' addresses do not hold it. Call
 * the result once the page's run is open: a reloaded run may bring a word that the reader has replaced.
 */
export function keepWord(tab: UrlAdapter, word: StoreApi<string>): () => void {
  if (word.getState() === DEFAULT_WORD) word.setState(cleanWord(tab.readSession(WORD_KEY) ?? ''));
  const kept = word.getState();
  word.subscribe((value) => tab.writeSession(WORD_KEY, value));
  return () => {
    if (tab.isReloaded() && kept !== DEFAULT_WORD) word.setState(kept);
  };
}
