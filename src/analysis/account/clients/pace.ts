/**
 * Decides whether requests are slower than usual, with a sequential sign test: each wait votes, and a
 * verdict needs a lead. A verdict is final, so it cannot flicker. If the waits change later without an
 * action, as after a repair, a new part begins.
 */
import { median, range } from 'd3-array';
import type { Micros } from '../../../sim/engine/time.ts';
import type { Stretch } from './experience.ts';
import type { Sample, Series } from './series.ts';

/** These are multiples of the usual wait. A slowdown ends well below where it begins. */
const SLOW_FACTOR = 2;
const RECOVERED_FACTOR = 1.6;
const FIRST_LEAD = 3;
/** The lead that starts a new part. It doubles each time, so erratic waits make few parts. */
const CHANGE_LEAD = 8;
/** A longer part takes its median from this many evenly spaced requests. */
const MAX_MEDIAN_SAMPLES = 2_000;

/** The requests from index `start` up to `end`. An outage held up those that began before `heldUs`. */
export interface Requests {
  readonly waits: Series<Micros>;
  readonly start: number;
  readonly end: number;
  readonly heldUs: Micros;
}

interface Verdict {
  readonly start: number;
  readonly kind: Stretch['kind'];
}

type Part = Verdict & Pick<Stretch, 'count' | 'medianWaitUs'>;

const beganUs = ({ timeUs, value }: Sample<Micros>): Micros => timeUs - value;

function medianWaitOf({ waits, start, end, heldUs }: Requests): Micros | null {
  const indexes = range(start, end, Math.ceil((end - start) / MAX_MEDIAN_SAMPLES));
  const waitUs = median(indexes, (index) => {
    const sample = waits.at(index);
    return sample && beganUs(sample) >= heldUs ? sample.value : null;
  });
  return waitUs === undefined ? null : Math.round(waitUs);
}

/** Requests that overlap share their delays, so only one of them votes. */
function forEachVote(requests: Requests, vote: (waitUs: Micros, index: number) => void): void {
  let freeUs = requests.heldUs;
  for (let index = requests.start; index < requests.end; index++) {
    const sample = requests.waits.at(index);
    if (!sample || beganUs(sample) < freeUs) continue;
    freeUs = sample.timeUs;
    vote(sample.value, index);
  }
}

function verdictsOf(requests: Requests, usualUs: Micros): readonly Verdict[] {
  const verdicts: Verdict[] = [];
  let [lead, start] = [0, requests.start];
  forEachVote(requests, (waitUs, index) => {
    const kind = verdicts.at(-1)?.kind;
    const isSlow = waitUs > usualUs * (kind === 'slower' ? RECOVERED_FACTOR : SLOW_FACTOR);
    const vote = isSlow ? 'slower' : 'normal';
    if (kind && lead === 0) start = index;
    lead += vote === (kind ?? 'normal') ? -1 : 1;
    if (kind) lead = Math.max(0, lead);
    if (Math.abs(lead) < (kind ? CHANGE_LEAD << (verdicts.length - 1) : FIRST_LEAD)) return;
    verdicts.push({ start, kind: vote });
    lead = 0;
  });
  return verdicts.length > 0 ? verdicts : [{ start, kind: 'few' }];
}

/** Only the last stretch grows while a run plays, so the others are kept under their first request. */
const cache = new WeakMap<object, { inputs: readonly unknown[]; parts: readonly Part[] }>();

/** Divides requests into parts of one pace. There is at least one part. */
export function divideByPace(requests: Requests, usualUs: Micros): readonly Part[] {
  const { waits, start, end, heldUs } = requests;
  const first = waits.at(start);
  if (!first || start >= end) return [{ start, kind: 'none', count: 0, medianWaitUs: null }];
  const inputs = [waits.at(end - 1), heldUs, usualUs];
  const cached = cache.get(first);
  if (cached?.inputs.every((input, i) => input === inputs[i])) return cached.parts;
  const parts = verdictsOf(requests, usualUs).map((verdict, i, all) => {
    const own = { ...requests, start: verdict.start, end: all[i + 1]?.start ?? end };
    return { ...verdict, count: own.end - own.start, medianWaitUs: medianWaitOf(own) };
  });
  cache.set(first, { inputs, parts });
  return parts;
}
