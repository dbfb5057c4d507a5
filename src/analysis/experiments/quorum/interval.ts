import type { RuleId } from '../rules/rule.ts';
import { SAMPLES, STUDENT_T } from '../samples.ts';
import { type Failures, ratesOf } from './failures.ts';
import { courseOf, type Exposure, firstPerYear } from './fleet.ts';
import { byLoss, type Loss } from './group.ts';
import type { Samples } from './quorum-experiment.ts';
import { nothingSeen, type SimulatedYears, sumOfYears } from './simulation.ts';

/** How often a year it comes to a loss, by simulation: the true number lies between these 95 times in 100. */
export interface Interval {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

/** Samples that differ by more have seen too little to be trusted even with that. */
const LOOSEST = 0.5;

/** How often a fleet loses what, as simulated; null for what was not seen often enough. */
export function intervalsUnder(
  rule: RuleId,
  samples: Samples,
  failures: Failures,
  groups: number,
): Readonly<Record<Loss, Interval | null>> {
  const seen = samples.map((sample) => sample[rule]);
  const rates = ratesOf(failures);
  const [all, without] = leftOut(rule, seen);
  return byLoss((loss) => {
    const perYear = (each: SimulatedYears): number =>
      firstPerYear(courseOf(exposuresOf(each, loss), rates, groups));
    if (seen.length < SAMPLES || seen.some(({ years }) => years === 0)) return null;
    const value = perYear(all);
    // How much it would change without one of the samples (jackknife).
    const others = without.map(perYear);
    const mean = others.reduce((sum, other) => sum + other, 0) / SAMPLES;
    const squares = others.reduce((sum, other) => sum + (other - mean) * (other - mean), 0);
    const off = STUDENT_T * Math.sqrt((squares * (SAMPLES - 1)) / SAMPLES);
    return off > value * LOOSEST ? null : { value, low: value - off, high: value + off };
  });
}

/** All samples together, and all but each. */
function leftOut(
  rule: RuleId,
  seen: readonly SimulatedYears[],
): readonly [SimulatedYears, readonly SimulatedYears[]] {
  const sums = (samples: readonly SimulatedYears[]): readonly SimulatedYears[] => {
    let sum = nothingSeen(rule);
    return [sum, ...samples.map((sample) => (sum = sumOfYears(sum, sample)))];
  };
  const before = sums(seen);
  const after = sums(seen.toReversed()).toReversed();
  const nothing = nothingSeen(rule);
  const without = seen.map((_, i) => sumOfYears(before[i] ?? nothing, after[i + 1] ?? nothing));
  return [before.at(-1) ?? nothing, without];
}

const exposuresOf = ({ years, exposures }: SimulatedYears, loss: Loss): readonly Exposure[] =>
  exposures[loss].map((each) => ({
    well: each.well / years,
    lost: each.lost / years,
    byNodePerYear: each.byNodePerYear / years,
    byZonePerYear: each.byZonePerYear / years,
  }));
