import { createStore } from 'zustand/vanilla';
import type { AccountEntry } from '../../analysis/account/account.ts';
import { memoize } from '../../base/memoize.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

/** A view that shows the entries of “What happened” in its own way. */
interface EntryViewer {
  /** Returns false to leave the entry to the list. */
  show(entry: AccountEntry): boolean;
  readonly shownKey: string | undefined;
}

export const entryViewerOf = memoize((_: ReadonlyPlayer) =>
  createStore<EntryViewer | null>(() => null),
);
