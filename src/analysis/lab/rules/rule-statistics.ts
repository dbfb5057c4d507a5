import { sum } from 'd3-array';
import type { Micros } from '../../../sim/engine/time.ts';
import { STUDENT_T_95 } from '../samples.ts';
import { histogramEntries, histogramValueCount } from './histogram.ts';
import { mergeSamples, type QuorumRuleResult, type RuleSample } from './rules-experiment.ts';

export interface IntervalEstimate {
  /**
   * Null if there were no commits, or if the quantile falls among commits that were never
   * acknowledged.
   */
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

/** Commit latency, availability and data loss under one quorum rule, over all runs. */
export interface RuleStatistics {
  readonly runs: number;
  readonly commits: number;
  readonly p50Us: IntervalEstimate;
  readonly p99Us: IntervalEstimate;
  readonly p999Us: IntervalEstimate;
  /** The fraction of time during which writes were possible. */
  readonly writable: IntervalEstimate;
  /**
   * The writable fraction of each sample. All rules use the same seeds, so these allow a paired
   * comparison.
   */
  readonly writableIn: readonly number[];
  readonly readable: IntervalEstimate;
  readonly lost: number;
  readonly lossyRuns: number;
}

/** Returns the standard error of a sum, given each term's difference from its expected value. */
const standardErrorOfSum = (differences: readonly number[]): number => {
  const squares = sum(differences, (difference) => difference * difference);
  return Math.sqrt((squares * differences.length) / (differences.length - 1));
};

const countCommits = ({ waits, unanswered }: RuleSample): number =>
  histogramValueCount(waits) + unanswered;

type HistogramEntries = ReturnType<typeof histogramEntries>;

/**
 * Returns the latency at `rank` in ascending order, or null if that rank falls among the
 * unacknowledged commits.
 */
function quantile(values: HistogramEntries, rank: number): number | null {
  let below = 0;
  const found = values.find(([, count]) => {
    below += count;
    return below >= rank;
  });
  return found?.[0] ?? null;
}

/**
 * Estimates a quantile of commit latency. Commits within a run are correlated, so the interval is
 * derived from the variance between samples (Woodruff's method). It is never narrower than it would
 * be for independent commits.
 */
function estimateLatencyQuantile(
  samples: readonly RuleSample[],
  all: RuleSample,
  level: number,
): IntervalEstimate {
  const values = histogramEntries(all.waits);
  const total = countCommits(all);
  if (total === 0) return { value: null, low: null, high: null };
  const value = quantile(values, level * total);
  const counted = samples.map((sample) => {
    const within = histogramEntries(sample.waits).filter(([wait]) => wait <= (value ?? Infinity));
    return { below: sum(within.map(([, count]) => count)), commits: countCommits(sample) };
  });
  const fraction = sum(counted.map(({ below }) => below)) / total;
  const betweenSampleError =
    standardErrorOfSum(counted.map(({ below, commits }) => below - fraction * commits)) / total;
  const margin =
    STUDENT_T_95 * Math.max(betweenSampleError, Math.sqrt((level * (1 - level)) / total));
  return {
    value,
    low: quantile(values, Math.max(0, level - margin) * total),
    high: level + margin >= 1 ? null : quantile(values, (level + margin) * total),
  };
}

/** Estimates a duration as a fraction of the total run time. */
function estimateTimeFraction(
  samples: readonly RuleSample[],
  untilUs: Micros,
  durationOf: (sample: RuleSample) => Micros,
): IntervalEstimate {
  const runs = sum(samples.map((sample) => sample.runs));
  const value = sum(samples.map(durationOf)) / (runs * untilUs);
  const differences = samples.map((sample) => durationOf(sample) / untilUs - value * sample.runs);
  const margin = (STUDENT_T_95 * standardErrorOfSum(differences)) / runs;
  // Rule of three: an event seen in none of n runs may still have a probability of up to 3/n.
  const low = value === 1 ? 1 - Math.min(1, 3 / runs) : Math.max(0, value - margin);
  return { value, low, high: Math.min(1, value + margin) };
}

/**
 * True if the write availability of two rules differs significantly, by a paired t-test at the 95%
 * level.
 */
export function availabilityDiffersSignificantly(a: RuleStatistics, b: RuleStatistics): boolean {
  const differences = a.writableIn.map((fraction, i) => fraction - (b.writableIn[i] ?? 0));
  const total = sum(differences);
  const meanDifference = total / differences.length;
  const error = standardErrorOfSum(differences.map((difference) => difference - meanDifference));
  return Math.abs(total) > STUDENT_T_95 * error;
}

/** Summarizes the results of one rule. Returns null until every sample has at least one run. */
export function computeRuleStatistics(
  { samples }: QuorumRuleResult,
  untilUs: Micros,
): RuleStatistics | null {
  const all = samples.reduce(mergeSamples);
  if (samples.some(({ runs }) => runs === 0)) return null;
  return {
    runs: all.runs,
    commits: countCommits(all),
    p50Us: estimateLatencyQuantile(samples, all, 0.5),
    p99Us: estimateLatencyQuantile(samples, all, 0.99),
    p999Us: estimateLatencyQuantile(samples, all, 0.999),
    writable: estimateTimeFraction(samples, untilUs, ({ writableUs }) => writableUs),
    writableIn: samples.map((sample) => sample.writableUs / (sample.runs * untilUs)),
    readable: estimateTimeFraction(samples, untilUs, ({ readableUs }) => readableUs),
    lost: all.lost,
    lossyRuns: all.lossy,
  };
}
