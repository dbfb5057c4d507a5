import { useSyncExternalStore } from 'react';
import { deriveLogCopies } from '../../../../analysis/log/log-copies.ts';
import { LogHistory } from '../../../../analysis/log/log-history.ts';
import type { LogCopies, LogSource } from '../../../../analysis/log/model.ts';
import { readOwnWrites } from '../../../../analysis/log/own-writes.ts';
import { accountFeedOf } from '../../../../app/account/account-feed.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import { latestWord } from '../../../../scenario/acts/written-words.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { useViewHistory, type ViewHistory } from '../frame/view-history.tsx';

/** The log history up to the current position. */
export const LOG_HISTORY: ViewHistory<LogHistory> = {
  createReader: () => new IncrementalRunReader(() => new LogHistory()),
  read: 'readToPlayhead',
};

export const recordLsnOf = (selection: EntityRef | null): number | null =>
  selection?.kind === 'record' ? Number(selection.id) : null;

export function useLogSource(): () => LogSource {
  const { player, playing } = usePage();
  const getHistory = useViewHistory(LOG_HISTORY);
  const { state } = accountFeedOf(playing);
  // Playback redraws the picture anyway.
  useSyncExternalStore(state.subscribe, () => player.isPlaying() || state.getState().account);
  return () => {
    const [view, history, index] = [player.view(), getHistory(), player.writes()];
    const word = latestWord(player.run(), player.position());
    return player.inspect((world) => ({
      ...readOwnWrites(index, view, world, word),
      ...{ view, history, account: state.getState().account },
      firstLsn: world.network.cluster.firstLsn,
    }));
  };
}

/** Returns a function that derives the log at the playhead. `keptGroup` replaces the automatic choice. */
export function useLogCopies() {
  const getSource = useLogSource();
  const chosen = useAppState(({ focusPinned, followedTxn, focusGroup }) =>
    focusPinned || followedTxn !== null ? focusGroup : null,
  );
  const selected = useAppState((state) => recordLsnOf(state.selection));
  return (maxStretches: number, keptGroup: LogCopies['group'] | null = null): LogCopies =>
    deriveLogCopies(getSource(), { group: chosen ?? keptGroup, selected, maxStretches });
}
