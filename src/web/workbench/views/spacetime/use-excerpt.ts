/** Connects the entries of “What happened” to their excerpts. */

import { useCallback, useEffect, useSyncExternalStore } from 'react';
import type { AccountEntry } from '../../../../analysis/account/account.ts';
import { hasExcerpt } from '../../../../analysis/spacetime/excerpt/scope.ts';
import { type AccountFeed, accountFeedOf } from '../../../../app/account/account-feed.ts';
import { entryViewerOf } from '../../../../app/account/entry-viewer.ts';
import { loadExcerpt, showExcerpt, shownEntryKey } from '../../../../app/account/excerpts.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { useResolved } from '../../../kit/hooks/use-resolved.ts';

export const useAccountFeed = (): AccountFeed => accountFeedOf(usePage().playing);

export type ShownExcerpt = ReturnType<typeof useExcerpt>;

export function useShowEntry(): (entry: AccountEntry) => Promise<void> {
  const { playing, store } = usePage();
  return useCallback(({ key }) => showExcerpt(playing, store, key), [playing, store]);
}

/** Returns the excerpt of the shown entry, if there is one. It also takes over the list's clicks. */
export function useExcerpt() {
  const { player } = usePage();
  const [feed, showEntry] = [useAccountFeed(), useShowEntry()];
  const chosen = useAppState(({ viewZoom }) => viewZoom.entry);
  const group = useAppState(({ focusPinned, focusGroup }) =>
    focusPinned && focusGroup !== 'all' ? focusGroup : null,
  );
  const key = useSyncExternalStore(player.subscribe, () => shownEntryKey(player, chosen));
  const run = useSyncExternalStore(player.subscribe, player.run);
  const request = `${chosen} ${group}`;
  const load = (isWanted: () => boolean) =>
    key === undefined
      ? undefined
      : loadExcerpt(player, feed, { key, group }, isWanted).then((excerpt) => ({
          run,
          request,
          excerpt,
        }));
  const loaded = useResolved(load, [player, feed, run, key, group, request]);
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
