/** Chooses the automatic zoom level, which keeps the write in the caption in view. */

import type { Excerpt } from '../../../analysis/spacetime/excerpt/excerpt.ts';
import type { MessageRecord } from '../../../analysis/spacetime/messages/message-history.ts';
import type { CommitTiming } from '../../../analysis/writes/commit-timing.ts';
import type { Micros } from '../drawing/view-types.ts';
import { buildTimeAxis, type TimeAxis } from './axis/time-axis.ts';
import type { SpacetimeDisplayOptions } from './spacetime-types.ts';

/** The time span that fits one write, from the statement to the last ack. */
const DEFAULT_WINDOW_US = 2_500;
/** Wider spans to try, in order. Beyond the last, a write's messages would be too close to read. */
const WIDER_WINDOWS_US = [3_500, 5_000, 7_500, 10_000, 15_000];
/** The space for the marks at the start of a write. */
const START_PADDING_PX = 24;

/** Returns the start of the axis: 100 µs before the first activity in the retained history. */
const historyStartUs = ({ activePeriods }: MessageRecord): Micros =>
  Math.max(0, (activePeriods[0]?.fromUs ?? 0) - 100);

/** An excerpt's pauses share this much of the width. Each has room for its duration, if possible. */
const GAP_SHARE = 0.45;
const MAX_GAP_PX = 120;
const MAX_FIT_PX_PER_US = 2;
const FIT_STEPS = 40;

function fitExcerpt(
  { history: { activePeriods }, fromUs, toUs }: Excerpt,
  { pxPerMs, collapseIdle }: SpacetimeDisplayOptions,
  widthPx: number,
): TimeAxis {
  const gapPx = Math.min(MAX_GAP_PX, (GAP_SHARE * widthPx) / Math.max(1, activePeriods.length));
  const axisAt = (pxPerUs: number): TimeAxis => {
    const span = { fromUs: fromUs - START_PADDING_PX / 2 / pxPerUs, toUs };
    return buildTimeAxis(activePeriods, span, pxPerUs, collapseIdle, gapPx);
  };
  if (pxPerMs !== null) return axisAt(pxPerMs / 1_000);
  // The pauses do not scale, so the largest scale that fits is found by bisection.
  let [low, high] = [0, MAX_FIT_PX_PER_US];
  for (let step = 0; step < FIT_STEPS; step++) {
    const middle = (low + high) / 2;
    if (axisAt(middle).lengthPx > widthPx) high = middle;
    else low = middle;
  }
  return axisAt(low);
}

/**
 * Builds the time axis, of which the last `widthPx` are in view unless the user scrolls. It zooms
 * out if that shows the whole of a write that would be cut off, except during playback, where the
 * scale would change with every write. The scale ignores the selection and the scroll position, so
 * that marks stay under the pointer.
 */
export function frameTimeAxis(
  history: MessageRecord,
  options: SpacetimeDisplayOptions,
  widthPx: number,
): TimeAxis {
  if (options.excerpt) return fitExcerpt(options.excerpt, options, widthPx);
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
  const commitSince = (us: Micros) => history.chooseCommit({ ...options, fromUs: us, toUs });
  // Many replicas, or a slow one, still exchange messages about a write long after its commit.
  const kinds = new Set(history.inFlightBetween(fromUs, toUs).map(({ kind }) => kind));
  const isAftermath = (kinds.has('stream') || kinds.has('feedback')) && !kinds.has('query');
  const commit = commitSince(fromUs) ?? (isAftermath ? commitSince(0) : null);
  if (!commit || commit.closedUs >= fromUs) return axis;
  for (const windowUs of WIDER_WINDOWS_US) {
    const wider = axisAt(widthPx / windowUs);
    if (wider.lengthPx - wider.pxOf(commit.closedUs) + START_PADDING_PX <= widthPx) return wider;
  }
  return axis;
}

/** Drops a durable write that starts before `fromUs`, unless the user has zoomed or scrolled to it. */
export function unlessScrolledOut(
  commit: CommitTiming | null,
  { pxPerMs, endUs }: SpacetimeDisplayOptions,
  fromUs: Micros,
): CommitTiming | null {
  if (commit === null || pxPerMs !== null || endUs !== null) return commit;
  return commit.durableUs !== null && commit.closedUs < fromUs ? null : commit;
}
