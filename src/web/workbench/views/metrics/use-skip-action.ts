import { timeForWritesUs } from '../../../../analysis/experiments/write-rate.ts';
import { AUTO_RANGE_COMMITS } from '../../../../analysis/metrics/charts/time-range.ts';
import type { ViewAction } from '../../../../app/store/ui-state.ts';
import { formatShortDuration } from '../../../../graphics/scene/drawing/quantity-text.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';

/** In slow motion, the view would take minutes to fill. Returns null once it has enough commits. */
export function useSkipToMoreCommits(): ViewAction | null {
  const { player } = usePage();
  const hasFew = useRunSummary(() => player.view().counters.commits < AUTO_RANGE_COMMITS / 2);
  const skipUs = hasFew ? timeForWritesUs(player.run(), AUTO_RANGE_COMMITS) : null;
  if (skipUs === null) return null;
  return {
    label: `Skip ${formatShortDuration(skipUs)} for more commits`,
    run: () => player.seekUntil(Math.ceil(player.shownUs()) + skipUs),
  };
}
