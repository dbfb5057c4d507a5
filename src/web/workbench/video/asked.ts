import { parseTimeUs } from '../../../app/clock/destination.ts';
import type { LoopRange } from '../../../app/run/course.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatCount } from '../../../text/format.ts';
import { type Form, lengthS } from './film.ts';

/** The longest video, in seconds: a file stays one that can be sent. */
const LONGEST_S = 120;

/** What a video may look like. Larger pictures show the same, and not more. */
export const FORMS: readonly (Form & { readonly name: string })[] = [
  { name: 'Wide', width: 1280, height: 720, scale: 1 },
  { name: 'Wide', width: 1280, height: 720, scale: 1.5 },
  { name: 'Square', width: 720, height: 720, scale: 1.5 },
  { name: 'Upright', width: 432, height: 768, scale: 2.5 },
];

export const pixelsOf = ({ width, height, scale }: Form) => ({
  width: width * scale,
  height: height * scale,
});

/** A stretch as people wrote it. */
export interface WrittenStretch {
  readonly from: string;
  readonly to: string;
  readonly rateUs: Micros;
}

/** A moment to the microsecond, as it can be written there. */
export const writtenMoment = (timeUs: Micros): string =>
  timeUs < 1_000_000 ? formatClockTime(timeUs) : `${timeUs / 1_000_000} s`;

/** The stretch that is meant, or what is wrong with it. */
export function stretchIn({ from, to, rateUs }: WrittenStretch): Result<LoopRange> {
  const [fromUs, toUs] = [parseTimeUs(from), parseTimeUs(to)];
  if (fromUs === null || toUs === null)
    return err(
      `“${fromUs === null ? from : to}” is not a valid time. Enter a time such as 12.85 ms or 1.2 s.`,
    );
  if (toUs <= fromUs)
    return err(`The end time must be later than the start time, ${formatClockTime(fromUs)}.`);
  const seconds = lengthS({ fromUs, toUs, rateUs });
  if (seconds <= LONGEST_S) return ok({ fromUs, toUs });
  const length = formatCount(Math.ceil(seconds), 'second');
  return err(
    `The video would be ${length} long, and the limit is ${LONGEST_S}. Choose a higher speed or a shorter time range.`,
  );
}
