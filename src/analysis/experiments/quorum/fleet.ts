import type { Rates } from './failures.ts';
import { type Flows, sharesOf } from './stationary.ts';

/** What is known of one group while so many of its zones are down, from none on. */
export interface Exposure {
  /** Share of all time that it is so, with nothing lost. */
  readonly well: number;
  /** How often a year a node then fails, and something is lost by it. */
  readonly byNodePerYear: number;
  /** How often a year another zone then fails, and something is lost by it. */
  readonly byZonePerYear: number;
  /** Share of all time that it is so, and something is lost. */
  readonly lost: number;
}

/** Every single loss. */
export interface Toll {
  /** How many times a year something more is lost. Groups that one zone takes at once count once. */
  readonly timesPerYear: number;
  /** For how long a group that is struck has lost it, about. */
  readonly lastsYears: number;
}

/** Counts every loss of a fleet whose groups are like this one. */
export function tollOf(exposures: readonly Exposure[], rates: Rates, groups: number): Toll {
  const zones = exposures.length - 1;
  const shares = sharesDown(zones, rates);
  let timesPerYear = 0;
  let lostYears = 0;
  // Those that the last zone took, and those that a node takes now, are lost with so many zones down.
  let taken = 0;
  let takenOfOne = 0;
  for (const [down, { lost, byNodePerYear, byZonePerYear }] of exposures.entries()) {
    taken += groups * byNodePerYear;
    takenOfOne += byNodePerYear;
    timesPerYear += taken;
    if (takenOfOne > 0) lostYears += (taken * lost) / takenOfOne;
    const failures = (shares[down] ?? 0) * (zones - down) * rates.zonePerYear;
    taken = failures * anyOf(groups, over(byZonePerYear, failures));
    takenOfOne = byZonePerYear;
  }
  return { timesPerYear, lastsYears: over(lostYears, timesPerYear) };
}

/**
 * What a fleet goes through until something is lost in it: from so many zones down to so many, a year. The last state
 * is the loss, and nothing leads away from it.
 *
 * Groups share their zones; while the same number of zones is down, each goes its own way. That they also share for how
 * long it has been so is neglected. Losses that long outages bring in numbers are spread out by it, so it errs towards too often.
 */
export function courseOf(exposures: readonly Exposure[], rates: Rates, groups: number): Flows {
  const zones = exposures.length - 1;
  const lost = zones + 1;
  const course = exposures.map(({ well, byNodePerYear, byZonePerYear }, down) => {
    const failPerYear = (zones - down) * rates.zonePerYear;
    const atOnce = anyOf(groups, over(byZonePerYear, well * failPerYear));
    const flows = new Float64Array(lost + 1);
    if (down < zones) flows[down + 1] = failPerYear * (1 - atOnce);
    if (down > 0) flows[down - 1] = down * rates.zoneBackPerYear;
    flows[lost] = failPerYear * atOnce + groups * over(byNodePerYear, well);
    return flows;
  });
  return [...course, new Float64Array(lost + 1)];
}

/** How often a year it would come to a loss if all were well again at once. */
export function firstPerYear(course: Flows): number {
  const losses = course.slice(0, -1).map((flows) => flows.at(-1) ?? 0);
  const shares = sharesOf(
    losses.map((loss, down) => {
      const flows = course[down]?.slice(0, -1) ?? new Float64Array();
      if (down > 0) flows[0] = (flows[0] ?? 0) + loss;
      return flows;
    }),
  );
  return losses.reduce((sum, loss, down) => sum + loss * (shares[down] ?? 0), 0);
}

/** A part of a whole that may be nothing, and is not to exceed it by rounding or by chance. */
const over = (part: number, denominator: number): number => (part === 0 ? 0 : part / denominator);

/** How much of the time so many zones are down. */
function sharesDown(zones: number, { zonePerYear, zoneBackPerYear }: Rates): readonly number[] {
  let weight = 1;
  const weights = Array.from({ length: zones + 1 }, (_, down) => {
    if (down > 0) weight *= ((zones - down + 1) * zonePerYear) / (down * zoneBackPerYear);
    return weight;
  });
  const all = sum(weights);
  return weights.map((each) => each / all);
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

const either = (a: number, b: number): number => a + b * (1 - a);

/** The chance that something of this chance happens to one of so many. Small ones keep their digits. */
function anyOf(count: number, probability: number): number {
  let found = 0;
  let ofPower = Math.min(1, probability);
  for (let left = count; left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) found = either(found, ofPower);
    ofPower = either(ofPower, ofPower);
  }
  return found;
}

/** Steps in which nothing happens but for one time in a thousand million. */
const STILL = 1e-9;

/**
 * The chance to have come from all being well to a loss within a year: the step of a moment, doubled until it is
 * a year. What stays is what does not go, so that nothing small is ever a difference.
 */
export function lossProbabilityWithinYear(course: Flows): number {
  const flows = course.map((row) => [...row]);
  const fastest = Math.max(...flows.map(sum));
  let years = 1;
  let doublings = 0;
  for (; fastest * years > STILL; years /= 2) doublings++;
  let step = flows.map((row) => row.map((flow) => flow * years));
  for (; doublings > 0; doublings--) step = doubled(step);
  // Rounding may lead a little above.
  return Math.min(1, step[0]?.at(-1) ?? 0);
}

function doubled(step: readonly (readonly number[])[]): number[][] {
  const stays = step.map((row) => Math.max(0, 1 - sum(row)));
  return step.map((row, from) =>
    row.map((direct, to) => {
      if (from === to) return 0;
      const atOnce = direct * ((stays[from] ?? 0) + (stays[to] ?? 0));
      return row.reduce(
        (probability, first, by) => probability + first * (step[by]?.[to] ?? 0),
        atOnce,
      );
    }),
  );
}
