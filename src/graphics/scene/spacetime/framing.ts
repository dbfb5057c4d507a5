/** Chooses the automatic zoom level, which keeps the write in the caption in view. */
import type { CommitLifecycle } from '../../../analysis/commits/commit-tracker.ts';
import type { Micros } from '../drawing/view-types.ts';
import { buildTimeAxis, type TimeAxis } from './axis/time-axis.ts';
import { chooseCommitToFollow } from './followed-write.ts';
import type { SpacetimeDisplayOptions, SpacetimeHistory } from './spacetime-types.ts';

/** The time span that fits one write, from the statement to the last ack. */
const DEFAULT_WINDOW_US = 2_500;
/** Wider spans to try, in order. Beyond the last, a write's messages would be too close to read. */
const WIDER_WINDOWS_US = [3_500, 5_000, 7_500, 10_000, 15_000];
/** The space for the marks at the start of a write. */
const START_PADDING_PX = 24;

/** Returns the start of the axis: 100 µs before the first activity in the retained history. */
const historyStartUs = ({ activePeriods }: SpacetimeHistory): Micros =>
  Math.max(0, (activePeriods[0]?.fromUs ?? 0) - 100);

/**
 * Builds the time axis, of which the last `widthPx` are in view unless the user scrolls. It zooms
 * out if that shows the whole of a write that would be cut off, except during playback, where the
 * scale would change with every write. The scale ignores the selection and the scroll position, so
 * that marks stay under the pointer.
 */
export function frameTimeAxis(
  history: SpacetimeHistory,
  options: SpacetimeDisplayOptions,
  widthPx: number,
): TimeAxis {
  const { nowUs: toUs, pxPerMs, collapseIdle, isPlaying } = options;
  const axisAt = (pxPerUs: number): TimeAxis =>
    buildTimeAxis(
      history.activePeriodsOf(options.group),
      { fromUs: historyStartUs(history), toUs },
      pxPerUs,
      collapseIdle,
    );
  if (pxPerMs !== null) return axisAt(pxPerMs / 1_000);
  const axis = axisAt(widthPx / DEFAULT_WINDOW_US);
  if (isPlaying) return axis;
  const fromUs = axis.usAt(Math.max(0, axis.lengthPx - widthPx));
  const commit = chooseCommitToFollow(history.commits, options, null, { fromUs, toUs });
  if (!commit || commit.closedUs >= fromUs) return axis;
  for (const windowUs of WIDER_WINDOWS_US) {
    const wider = axisAt(widthPx / windowUs);
    if (wider.lengthPx - wider.pxOf(commit.closedUs) + START_PADDING_PX <= widthPx) return wider;
  }
  return axis;
}

/** Drops a durable write that starts before `fromUs`, unless the user has zoomed or scrolled to it. */
export function unlessScrolledOut(
  commit: CommitLifecycle | null,
  { pxPerMs, endUs }: SpacetimeDisplayOptions,
  fromUs: Micros,
): CommitLifecycle | null {
  if (commit === null || pxPerMs !== null || endUs !== null) return commit;
  return commit.durableUs !== null && commit.closedUs < fromUs ? null : commit;
}
