/**
 * Decides whether requests are slower than usual, with a sequential sign test: each wait votes, and a
 * verdict needs a lead. A verdict is final, so it cannot flicker. If the waits change later without an
 * action, as after a repair, a new part begins.
 */

import { areSameInputs } from '../../../base/memoize.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { roundTripUs, type Stretch, type Success } from './experience.ts';
import type { Requests } from './series.ts';
import { medianOf } from './series.ts';

/** These are multiples of the usual wait. A slowdown ends well below where it begins. */
const SLOW_FACTOR = 2;
export const RECOVERED_FACTOR = 1.6;
const FIRST_LEAD = 3;
/** The lead that starts a new part. It doubles each time, so erratic waits make few parts. */
const CHANGE_LEAD = 8;

interface Verdict {
  readonly start: number;
  readonly kind: Stretch['kind'];
}

type Part = Verdict &
  Pick<Stretch, 'count' | 'medianWaitUs'> & {
    /** The median of the waits that vote. */
    readonly judgedUs: Micros | null;
  };

const beganUs = ({ timeUs, value }: Success): Micros => timeUs - value;

/**
 * Counts the votes from `start` until `isDecided`, and returns the index of the deciding one, or null.
 * Requests that overlap share their delays, so only one of them votes.
 */
function countVotes(
  { waits, start, end, heldUs }: Requests,
  isDecided: (waitUs: Micros, index: number) => boolean,
): number | null {
  let freeUs = heldUs;
  for (let index = start; index < end; index++) {
    const sample = waits.at(index);
    if (!sample || sample.sentUs < heldUs || beganUs(sample) < freeUs) continue;
    freeUs = sample.timeUs;
    if (isDecided(sample.value, index)) return index;
  }
  return null;
}

function verdictsOf(requests: Requests, usualUs: Micros): readonly Verdict[] {
  let { start } = requests;
  let lead = 0;
  const decided = countVotes(requests, (waitUs) => {
    lead += waitUs > usualUs * SLOW_FACTOR ? 1 : -1;
    return Math.abs(lead) === FIRST_LEAD;
  });
  if (decided === null) return [{ start, kind: 'few' }];
  let isSlow = lead > 0;
  const verdict = (): Verdict => ({ start, kind: isSlow ? 'slower' : 'normal' });
  const verdicts = [verdict()];
  lead = 0;
  countVotes({ ...requests, start: decided + 1 }, (waitUs, index) => {
    if (lead === 0) start = index;
    const differs = isSlow ? waitUs < usualUs * RECOVERED_FACTOR : waitUs > usualUs * SLOW_FACTOR;
    lead = differs ? lead + 1 : Math.max(0, lead - 1);
    if (lead === CHANGE_LEAD << (verdicts.length - 1)) {
      [isSlow, lead] = [!isSlow, 0];
      verdicts.push(verdict());
    }
    return false;
  });
  return verdicts;
}

/** Only the last stretch grows while a run plays, so the others are kept under their first request. */
const cache = new WeakMap<object, { inputs: readonly unknown[]; parts: readonly Part[] }>();

/** Divides requests into parts of one pace. There is at least one part. */
export function divideByPace(requests: Requests, usualUs: Micros): readonly Part[] {
  const { waits, start, end, heldUs } = requests;
  const first = waits.at(start);
  if (!first || start >= end)
    return [{ start, kind: 'none', count: 0, medianWaitUs: null, judgedUs: null }];
  const inputs = [waits.at(end - 1), heldUs, usualUs];
  const cached = cache.get(first);
  if (cached && areSameInputs(cached.inputs, inputs)) return cached.parts;
  const parts = verdictsOf(requests, usualUs).map((verdict, i, all) => {
    const own = { ...requests, start: verdict.start, end: all[i + 1]?.start ?? end };
    return {
      ...verdict,
      count: own.end - own.start,
      medianWaitUs: medianOf(own, roundTripUs),
      judgedUs: medianOf(own, ({ value }) => value),
    };
  });
  cache.set(first, { inputs, parts });
  return parts;
}
