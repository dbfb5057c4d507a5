import { timeForWritesUs } from '../../../../analysis/lab/write-rate.ts';
import type { ViewAction } from '../../../../app/store/ui-state.ts';
import { formatShortDuration } from '../../../../text/time.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';

/** About as many commits as it takes to see their usual time. */
const ENOUGH_COMMITS = 32;

/** In slow motion, the view would take minutes to fill. Returns null once it has enough commits. */
export function useSkipToMoreCommits(): ViewAction | null {
  const { player, director } = usePage();
  const hasFew = useRunSummary(() => player.view().counters.commits < ENOUGH_COMMITS / 2);
  const skipUs = hasFew ? timeForWritesUs(player.run(), ENOUGH_COMMITS) : null;
  if (skipUs === null) return null;
  return {
    label: `Skip ${formatShortDuration(skipUs)} for more commits`,
    run: () => director.seekUntil(Math.ceil(player.shownUs()) + skipUs),
  };
}
