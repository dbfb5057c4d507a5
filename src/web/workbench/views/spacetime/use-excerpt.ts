/** Connects the entries of “What happened” to their excerpts. */
import { useCallback, useEffect, useState, useSyncExternalStore } from 'react';
import type { AccountEntry } from '../../../../analysis/account/account.ts';
import type { Excerpt } from '../../../../analysis/spacetime/excerpt/excerpt.ts';
import { recordExcerpt } from '../../../../analysis/spacetime/excerpt/record-excerpt.ts';
import { hasExcerpt, type Replay } from '../../../../analysis/spacetime/excerpt/scope.ts';
import { findExcerptEnd } from '../../../../analysis/spacetime/excerpt/subject.ts';
import { type AccountFeed, accountFeedOf } from '../../../../app/account/account-feed.ts';
import { entryViewerOf } from '../../../../app/account/entry-viewer.ts';
import type { ProgressTask } from '../../../../app/account/task-queue.ts';
import type { RunPlayer } from '../../../../app/run/run-player.ts';
import { DEFAULT_VIEW_ZOOM } from '../../../../app/store/ui-state.ts';
import { endOfInstant, type Micros } from '../../../../sim/engine/time.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';

export const useAccountFeed = (): AccountFeed => accountFeedOf(usePage().playing);

/** An entry is shown at one moment of one run, so any step, seek or act returns to all messages. */
const momentOf = (player: RunPlayer): string =>
  `@${player.destination().timeUs}/${player.run().interventions.length}`;

export const shownEntryKey = (player: RunPlayer, chosen: string | undefined): string | undefined =>
  chosen?.endsWith(momentOf(player)) ? chosen.slice(0, chosen.lastIndexOf('@')) : undefined;

export interface ShownExcerpt {
  readonly entryKey: string | undefined;
  readonly excerpt: Excerpt | undefined;
  readonly isLoading: boolean;
}

function* asTask<T>(
  work: Replay<T>,
  toUs: Micros,
  isWanted: () => boolean,
): ProgressTask<T | null> {
  for (let step = work.next(); isWanted(); step = work.next()) {
    if (step.done) return step.value;
    yield Math.min(1, step.value / (toUs + 1));
  }
  return null;
}

/** Returns a function that seeks to the end of an entry's span, and shows its excerpt. */
export function useShowEntry(): (entry: AccountEntry) => Promise<void> {
  const { player, store } = usePage();
  const feed = useAccountFeed();
  return useCallback(
    async ({ key }) => {
      player.pause();
      // During playback, the list trails the run.
      const account = await feed.reach(player.edge());
      const entry = account?.entries.find((each) => each.key === key);
      if (!account || !entry) return;
      const [jump, { screen }] = [player.lastJump(), store.getState()];
      const isWanted = () =>
        player.lastJump() === jump && !player.isPlaying() && store.getState().screen === screen;
      const search = findExcerptEnd({ source: player, account, entry });
      const toUs = await feed.runTask(asTask(search, entry.span.toUs, isWanted));
      if (toUs === null) return;
      player.batch(() => {
        player.seek(endOfInstant(toUs));
        store.getState().setFocusGroup(null);
        store.setState({ viewZoom: { ...DEFAULT_VIEW_ZOOM, entry: key + momentOf(player) } });
      });
    },
    [player, store, feed],
  );
}

async function loadExcerpt(
  player: RunPlayer,
  feed: AccountFeed,
  { key, group }: { readonly key: string; readonly group: number | null },
  isWanted: () => boolean,
): Promise<Excerpt | null> {
  while (player.state() === 'seeking') await player.settled();
  if (!isWanted()) return null;
  const [toUs, { own }] = [player.position().timeUs, player.writes()];
  // The account ends here, so that a link shows the same however far its sender had played.
  const account = await feed.reach(player.position());
  const entry = account?.entries.find((each) => each.key === key);
  if (!account || !entry || !hasExcerpt(entry)) return null;
  const work = recordExcerpt({ source: player, account, entry, toUs }, own, group);
  return feed.runTask(asTask(work, toUs, isWanted));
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
