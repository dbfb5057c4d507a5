import { parseTimeUs } from '../../../app/clock/parse-destination.ts';
import type { LoopRange } from '../../../app/run/playback-bounds.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatCount } from '../../../text/format.ts';
import { formatClockTime, formatSeconds } from '../../../text/time.ts';
import { type VideoSize, videoDurationS } from './video-renderer.ts';

/** The maximum video length in seconds, which keeps files small enough to share. */
const MAX_VIDEO_DURATION_S = 120;

/**
 * The available output sizes. A larger `scale` increases the resolution without showing more
 * content.
 */
export const VIDEO_SIZES: readonly VideoSize[] = [
  { width: 1280, height: 720, scale: 1 },
  { width: 1280, height: 720, scale: 1.5 },
  { width: 720, height: 720, scale: 1.5 },
  { width: 432, height: 768, scale: 2.5 },
];

export const outputPixelSize = ({ width, height, scale }: VideoSize) => ({
  width: width * scale,
  height: height * scale,
});

/** A time range as typed by the user, and the playback rate. */
export interface TimeRangeInput {
  readonly from: string;
  readonly to: string;
  readonly rateUs: Micros;
}

/** Formats a time for the range inputs, with microsecond precision. */
export const formatTimeInput = (timeUs: Micros): string =>
  timeUs < 1_000_000 ? formatClockTime(timeUs) : formatSeconds(timeUs);

/**
 * Parses and validates a time range. Returns an error message if a time is invalid, the range is
 * empty, or the video would be too long.
 */
export function parseTimeRangeInput({ from, to, rateUs }: TimeRangeInput): Result<LoopRange> {
  const [fromUs, toUs] = [parseTimeUs(from), parseTimeUs(to)];
  if (fromUs === null || toUs === null)
    return err(
      `“${fromUs === null ? from : to}” is not a valid time. Enter a time such as 12.85 ms or 1.2 s.`,
    );
  if (toUs <= fromUs)
    return err(`The end time must be later than the start time, ${formatClockTime(fromUs)}.`);
  const seconds = videoDurationS({ fromUs, toUs, rateUs });
  if (seconds <= MAX_VIDEO_DURATION_S) return ok({ fromUs, toUs });
  const length = formatCount(Math.ceil(seconds), 'second');
  return err(
    `The video would be ${length} long, and the limit is ${MAX_VIDEO_DURATION_S}. Choose a higher speed or a shorter time range.`,
  );
}
