/** Connects the entries of “What happened” to their excerpts. */

import { useCallback, useEffect, useState, useSyncExternalStore } from 'react';
import type { AccountEntry } from '../../../../analysis/account/account.ts';
import type { Excerpt } from '../../../../analysis/spacetime/excerpt/excerpt.ts';
import { hasExcerpt } from '../../../../analysis/spacetime/excerpt/scope.ts';
import { type AccountFeed, accountFeedOf } from '../../../../app/account/account-feed.ts';
import { entryViewerOf } from '../../../../app/account/entry-viewer.ts';
import { loadExcerpt, showExcerpt, shownEntryKey } from '../../../../app/account/excerpts.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';

export const useAccountFeed = (): AccountFeed => accountFeedOf(usePage().playing);

export interface ShownExcerpt {
  readonly entryKey: string | undefined;
  readonly excerpt: Excerpt | undefined;
  readonly isLoading: boolean;
}

export function useShowEntry(): (entry: AccountEntry) => Promise<void> {
  const { playing, store } = usePage();
  return useCallback(({ key }) => showExcerpt(playing, store, key), [playing, store]);
}

/** Returns the excerpt of the shown entry, if there is one. It also takes over the list's clicks. */
export function useExcerpt(): ShownExcerpt {
  const { player } = usePage();
  const [feed, showEntry] = [useAccountFeed(), useShowEntry()];
  const chosen = useAppState(({ viewZoom }) => viewZoom.entry);
  const group = useAppState(({ focusPinned, focusGroup }) =>
    focusPinned && focusGroup !== 'all' ? focusGroup : null,
  );
  const key = useSyncExternalStore(player.subscribe, () => shownEntryKey(player, chosen));
  const run = useSyncExternalStore(player.subscribe, player.run);
  const request = `${chosen} ${group}`;
  const [loaded, setLoaded] = useState<{
    run: unknown;
    request: string;
    excerpt: Excerpt | null;
  }>();
  useEffect(() => {
    if (key === undefined) return;
    let isWanted = true;
    loadExcerpt(player, feed, { key, group }, () => isWanted).then(
      (excerpt) => isWanted && setLoaded({ run, request, excerpt }),
      // A state updater passes the error to the view's error boundary.
      (error) =>
        setLoaded(() => {
          throw error;
        }),
    );
    return () => {
      isWanted = false;
    };
  }, [player, feed, run, key, group, request]);
  useEffect(() => {
    const show = (entry: AccountEntry): boolean => {
      if (hasExcerpt(entry)) void showEntry(entry);
      return hasExcerpt(entry);
    };
    const viewer = entryViewerOf(player);
    viewer.setState({ show, shownKey: key }, true);
    return () => viewer.setState(null, true);
  }, [player, showEntry, key]);
  const isLoaded = key !== undefined && loaded?.run === run && loaded.request === request;
  const excerpt = (isLoaded && loaded.excerpt) || undefined;
  return { entryKey: key, excerpt, isLoading: key !== undefined && !isLoaded };
}
