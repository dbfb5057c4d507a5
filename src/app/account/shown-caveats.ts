import { createStore } from 'zustand/vanilla';
import { memoize } from '../../base/memoize.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

/**
 * The caveats that a view's picture and the list show. A caveat stands once on a screen, in the first
 * of these that has it: the picture (whose export needs it), the caption, the list and the strip.
 */
export const shownCaveatsOf = memoize((_: ReadonlyPlayer) =>
  createStore(() => ({ picture: '', list: '' })),
);

export function showCaveats(player: ReadonlyPlayer, place: 'picture' | 'list', text: string): void {
  const store = shownCaveatsOf(player);
  if (store.getState()[place] !== text) store.setState({ [place]: text });
}
