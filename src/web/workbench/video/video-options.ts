import { parseTimeUs } from '../../../app/clock/parse-destination.ts';
import type { LoopRange } from '../../../app/run/playback-bounds.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatCount } from '../../../text/format.ts';
import { type VideoSize, videoDurationS } from './video-renderer.ts';

/** The longest video, in seconds: a file stays one that can be sent. */
const MAX_VIDEO_DURATION_S = 120;

/** What a video may look like. Larger pictures show the same, and not more. */
export const VIDEO_SIZES: readonly (VideoSize & { readonly name: string })[] = [
  { name: 'Wide', width: 1280, height: 720, scale: 1 },
  { name: 'Wide', width: 1280, height: 720, scale: 1.5 },
  { name: 'Square', width: 720, height: 720, scale: 1.5 },
  { name: 'Upright', width: 432, height: 768, scale: 2.5 },
];

export const outputPixelSize = ({ width, height, scale }: VideoSize) => ({
  width: width * scale,
  height: height * scale,
});

/** A stretch as people wrote it. */
export interface TimeRangeInput {
  readonly from: string;
  readonly to: string;
  readonly rateUs: Micros;
}

/** A moment to the microsecond, as it can be written there. */
export const formatTimeInput = (timeUs: Micros): string =>
  timeUs < 1_000_000 ? formatClockTime(timeUs) : `${timeUs / 1_000_000} s`;

/** The stretch that is meant, or what is wrong with it. */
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
