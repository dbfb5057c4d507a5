/** Stacks the tracks over the time axis, which the host supplies with its place in the picture. */
import type { Period } from '../../../analysis/events/period.ts';
import type { FirstRequest } from '../../../analysis/metrics/first-requests.ts';
import type { Rect } from '../drawing/display-list.ts';
import { clamp, rect } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';

export interface TimeAxis {
  readonly leftPx: number;
  readonly widthPx: number;
  /** Maps a time to a fraction of the width, and back. */
  readonly scale: {
    (us: number): number;
    invert(fraction: number): number;
    domain(): readonly number[];
  };
}

export interface TracksAxis extends TimeAxis {
  /** The requests that it draws wider than their time. */
  readonly widened: readonly FirstRequest[];
}

export const TRACK_IDS = ['commit', 'copies', 'lag'] as const;
export type TrackId = (typeof TRACK_IDS)[number];

export interface AxisLayout {
  /** The times between which the axis is linear. */
  readonly knotsUs: readonly number[];
  xOf(us: number): number;
  usAt(x: number): number;
  /** Returns a period's box in a track. It is wide enough to see. */
  boxOf(period: Period, track: Pick<Rect, 'y' | 'h'>): Rect;
}

export interface TracksLayout
  extends AxisLayout,
    Pick<TracksAxis, 'widened'>,
    Readonly<Record<TrackId | 'lanes', Rect>> {
  readonly laneHeightPx: number;
  /** The readouts stand here, beside the tracks. If it is null, each follows its track's title. */
  readonly readouts: { readonly x: number; readonly w: number } | null;
}

export const MARKS_PX = 24;
const HEADING_PX = 17;
const NOTE_PX = 18;
const GAP_PX = 8;
const MIN_READOUT_PX = 170;
const LANE_PX = { min: 16, max: 26 };
const MIN_TRACK_PX = { commit: 56, copies: 32, lag: 32 };
const SHARES = { commit: 0.52, copies: 0.22, lag: 0.26 };
const MIN_BOX_PX = 2;

const MIN_TRACKS_PX = MIN_TRACK_PX.commit + MIN_TRACK_PX.copies + MIN_TRACK_PX.lag;

/** Below this height, the picture must scroll. */
export const minTracksHeightPx = (laneCount: number): number =>
  MARKS_PX + 3 * HEADING_PX + MIN_TRACKS_PX + GAP_PX + laneCount * LANE_PX.min + NOTE_PX;

export function layOutTracks(
  { widthPx, heightPx }: PictureSize,
  axis: TracksAxis,
  laneCount: number,
  untilUs: number,
): TracksLayout {
  const { leftPx, widened } = axis;
  const readoutsX = leftPx + axis.widthPx + 20;
  const readoutsPx = widthPx - readoutsX - GAP_PX;
  const readouts = readoutsPx >= MIN_READOUT_PX ? { x: readoutsX, w: readoutsPx } : null;
  const freePx = heightPx - MARKS_PX - 3 * HEADING_PX - GAP_PX - NOTE_PX - MIN_TRACKS_PX;
  const sharedLanePx = Math.floor((0.45 * freePx) / Math.max(1, laneCount));
  const laneHeightPx = clamp(sharedLanePx, LANE_PX.min, LANE_PX.max);
  const sparePx = Math.max(0, freePx - laneCount * laneHeightPx);
  let y = MARKS_PX;
  const [commit, copies, lag] = TRACK_IDS.map((id) => {
    const h = Math.floor(MIN_TRACK_PX[id] + SHARES[id] * sparePx);
    y += HEADING_PX + h;
    return rect(leftPx, y - h, axis.widthPx, h);
  }) as [Rect, Rect, Rect];
  return {
    ...{ commit, copies, lag, laneHeightPx, readouts, widened },
    lanes: rect(leftPx, y + GAP_PX, axis.widthPx, laneCount * laneHeightPx + NOTE_PX),
    ...layOutAxis(axis, untilUs),
  };
}

export function layOutAxis({ leftPx, widthPx, scale }: TimeAxis, untilUs: number): AxisLayout {
  const xOf = (us: number): number => leftPx + scale(us) * widthPx;
  return {
    xOf,
    knotsUs: scale.domain(),
    usAt: (x) => scale.invert((x - leftPx) / widthPx),
    boxOf({ fromUs, toUs, isOpen }, track) {
      const [from, to] = [Math.round(xOf(fromUs)), Math.round(xOf(isOpen ? untilUs : toUs))];
      return rect(from, track.y, Math.max(MIN_BOX_PX, to - from), track.h);
    },
  };
}
