import type { StoreApi } from 'zustand/vanilla';
import { cleanWord, DEFAULT_WORD } from '../../text/word.ts';
import type { UrlAdapter } from './session-history.ts';

const WORD_KEY = 'redoscope:word';

/** Keeps the reader's word for the life of the tab, because most screens' addresses do not hold it. */
export async function keepWord(
  tab: UrlAdapter,
  word: StoreApi<string>,
  openAddress: () => Promise<void>,
): Promise<void> {
  if (word.getState() === DEFAULT_WORD) word.setState(cleanWord(tab.readSession(WORD_KEY) ?? ''));
  const kept = word.getState();
  word.subscribe((value) => tab.writeSession(WORD_KEY, value));
  await openAddress();
  // The reloaded run may have brought back a word that the reader had since replaced.
  if (tab.isReloaded() && kept !== DEFAULT_WORD) word.setState(kept);
}
