/** Maps a request's course to a track from 0 to 1, on which its steps are evenly spaced. */
import { cumsum, pairs } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import {
  comparePositions,
  endOfInstant,
  type Micros,
  type Position,
} from '../../../sim/engine/time.ts';
import type { Course, CourseStep } from '../../stepper/find-course.ts';

/** A longer wait gets no more of the track, so that a failover leaves space for the messages around it. */
const MAX_WAIT_US = 2_000;
/** The message that ends a long wait travels for about this long, and keeps its scale. */
const LEAD_IN_US = 600;

interface Point {
  readonly at: Position;
  readonly share: number;
}

export interface Track {
  readonly steps: readonly (CourseStep & Point)[];
  readonly acts: readonly { readonly share: number; readonly isFault: boolean }[];
  /** The shares of the steps, the acts and the request's other changes, in ascending order. */
  readonly stops: readonly number[];
  shareOf(at: Position): number;
  positionAt(share: number): Position;
}

/** Returns the scale from the time between two steps to their part of the track. */
function spanScale(from: Point, to: Point, changesUs: readonly Micros[]) {
  const [fromUs, toUs] = [from.at.timeUs, to.at.timeUs];
  const inner = changesUs.filter((us) => fromUs < us && us < toUs);
  const knotsUs = [
    fromUs,
    ...pairs([fromUs, ...inner, toUs]).flatMap(([a, b]) =>
      b - a > MAX_WAIT_US ? [b - LEAD_IN_US, b] : b,
    ),
  ];
  const sums = [0, ...cumsum(pairs(knotsUs), ([a, b]) => Math.min(b - a, MAX_WAIT_US))];
  return scaleLinear(knotsUs, sums.map(scaleLinear([0, sums.at(-1) || 1], [from.share, to.share])));
}

export function createTrack(course: Course): Track {
  const steps = course.steps.map((step, k, { length }) => ({
    ...step,
    share: k / Math.max(1, length - 1),
  }));
  const [first] = steps;
  if (!first) throw new Error('a course has at least one step');
  const changes = [...course.changes, ...course.acts.map(({ after }) => after)];
  const changesUs = [...new Set(changes.map(({ timeUs }) => timeUs))].sort((a, b) => a - b);
  const spans = pairs(steps, (from, to) => ({ from, to, scale: spanScale(from, to, changesUs) }));
  const last = steps.at(-1) ?? first;

  function shareOf(at: Position): number {
    // The player's position within an act's instant counts events, whereas the step names the instant's end.
    const act = course.acts.findLast(
      ({ before }) => before.timeUs === at.timeUs && before.n < at.n,
    );
    const span = spans.find(({ to }) => comparePositions(act?.after ?? at, to.at) < 0);
    if (!span) return last.share;
    if (at.timeUs <= span.from.at.timeUs) return span.from.share;
    return at.timeUs === span.to.at.timeUs ? span.to.share : span.scale(at.timeUs);
  }

  function positionAt(share: number): Position {
    const span = spans.find(({ to }) => share < to.share);
    if (!span) return last.at;
    const { from, to, scale } = span;
    if (from.at.timeUs === to.at.timeUs)
      return share < (from.share + to.share) / 2 ? from.at : to.at;
    const timeUs = Math.min(Math.round(scale.invert(share)), to.at.timeUs - 1);
    return timeUs <= from.at.timeUs ? from.at : endOfInstant(timeUs);
  }

  const between = changesUs.filter(
    (us) =>
      us > first.at.timeUs && us < last.at.timeUs && steps.every(({ at }) => at.timeUs !== us),
  );
  const stops = [
    ...steps.map(({ share }) => share),
    ...between.map((us) => shareOf(endOfInstant(us))),
  ];
  return {
    steps,
    acts: course.acts.map(({ after, kind }) => ({
      share: shareOf(after),
      isFault: kind === 'fault',
    })),
    stops: stops.sort((a, b) => a - b),
    shareOf,
    positionAt,
  };
}
