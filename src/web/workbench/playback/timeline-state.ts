import type { TimelineData } from '../../../analysis/history/timeline/timeline-history.ts';
import type { LoopRange } from '../../../app/run/playback-bounds.ts';
import { divergenceTimeUs } from '../../../app/selectors/timeline-data-reader.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { type PageServices, useAppState, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { keyEventScale, linearScale, type TimeScale, timelineEndUs } from './timeline-scale.ts';

/**
 * The time span of an abandoned branch, from where it diverges from the current run to where the
 * user left it.
 */
export interface AbandonedBranchSpan {
  readonly title: string;
  readonly fromUs: number;
  readonly toUs: number;
}

/** Everything that the timeline shows. */
export interface TimelineState {
  readonly scale: TimeScale;
  readonly edgeUs: number;
  readonly nowUs: number;
  readonly track: TimelineData | null;
  readonly branches: readonly AbandonedBranchSpan[];
  readonly loop: LoopRange | null;
  /** The faults and commands that the user applied. */
  readonly acts: readonly Intervention[];
  /** True if the run makes no further progress without user action. */
  readonly isStalled: boolean;
}

export function readTimelineState({ store, player, timelineFeed }: PageServices): TimelineState {
  const { summary, settings } = store.getState();
  const edgeUs = player.edge().timeUs;
  const track = timelineFeed.data();
  const branches = summary.branches.map(({ title, run, leftAt }) => ({
    title,
    fromUs: Math.min(leftAt.timeUs, divergenceTimeUs(run, player.run())),
    toUs: leftAt.timeUs,
  }));
  const farthestUs = Math.max(edgeUs, ...branches.map(({ toUs }) => toUs));
  return {
    scale:
      track && settings.timeScale === 'beats'
        ? keyEventScale(track.keyEvents, edgeUs, farthestUs)
        : linearScale(timelineEndUs(farthestUs)),
    edgeUs,
    nowUs: player.shownUs(),
    track,
    branches,
    loop: summary.loop,
    acts: summary.interventions,
    isStalled: summary.status.awaited !== null && !summary.status.isAwaiting,
  };
}

/** Returns the timeline's state, and re-renders on every update of the run summary. */
export function useTimelineState(): TimelineState {
  useRunSummary((summary) => summary);
  useAppState(({ settings }) => settings.timeScale);
  return readTimelineState(usePage());
}
