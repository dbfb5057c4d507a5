import { useState, useSyncExternalStore } from 'react';
import { touchedReplicas } from '../../../../analysis/metrics/featured-instances.ts';
import { type Recap, recapRun } from '../../../../analysis/spacetime/excerpt/recap.ts';
import { createMemo } from '../../../../base/memoize.ts';
import { latestWord } from '../../../../scenario/acts/written-words.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { useAccountFeed } from './use-excerpt.ts';

/** Returns a function that gives the recap at the playhead. Frames between two events share one. */
export function useRecap(): () => Recap | undefined {
  const { player } = usePage();
  const { subscribe, getState } = useAccountFeed().state;
  const [memo] = useState(createMemo<Recap>);
  // Playback redraws the picture anyway.
  useSyncExternalStore(subscribe, () => player.isPlaying() || getState().account);
  return () => {
    const [{ account }, view] = [getState(), player.view()];
    if (!account) return undefined;
    return memo([account, view], () => {
      const [word, writes] = [latestWord(player.run(), player.position()), player.writes()];
      const texts = player.inspect((world) => recapRun(account, word, writes, world, view));
      return { ...texts, instances: touchedReplicas(account, view.timeUs) };
    });
  };
}
