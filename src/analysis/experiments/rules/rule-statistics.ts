import type { Micros } from '../../../sim/engine/time.ts';
import { histogramEntries, totalCount } from '../../history/metrics/histogram.ts';
import { STUDENT_T_95 } from '../samples.ts';
import { mergeSamples, type QuorumRuleResult, type RuleSample } from './rules-experiment.ts';

/** A figure, and what it lies between 95 times in 100. */
export interface IntervalEstimate {
  /** Null for longer than anybody waited, and where nobody asked. */
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

/** What clients had under one rule. */
export interface RuleStatistics {
  readonly runs: number;
  readonly commits: number;
  readonly p50Us: IntervalEstimate;
  readonly p99Us: IntervalEstimate;
  readonly p999Us: IntervalEstimate;
  /** Parts of the time. */
  readonly writable: IntervalEstimate;
  /** The same in each sample: rules are compared on the same seeds. */
  readonly writableIn: readonly number[];
  readonly readable: IntervalEstimate;
  readonly lost: number;
  readonly lossyRuns: number;
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Of a sum whose parts differ from what was expected by so much each. */
const standardErrorOfSum = (differences: readonly number[]): number => {
  const squares = sum(differences.map((difference) => difference * difference));
  return Math.sqrt((squares * differences.length) / (differences.length - 1));
};

const countCommits = ({ waits, unanswered }: RuleSample): number => totalCount(waits) + unanswered;

type HistogramEntries = ReturnType<typeof histogramEntries>;

/** The value below which so much of all lies; null where that was never answered. */
function quantile(values: HistogramEntries, rank: number): number | null {
  let below = 0;
  const found = values.find(([, count]) => {
    below += count;
    return below >= rank;
  });
  return found?.[0] ?? null;
}

/**
 * A quantile of waits. Commits of one run resemble each other, so its interval comes from how the samples differ
 * (Woodruff's method), and is at least as wide as if each commit had been a run of its own.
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
    const within = histogramEntries(sample.waits).filter(
      ([wait]) => value === null || wait <= value,
    );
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

/** A part of the time that is known from each run. */
function estimateTimeFraction(
  samples: readonly RuleSample[],
  untilUs: Micros,
  durationOf: (sample: RuleSample) => Micros,
): IntervalEstimate {
  const runs = sum(samples.map((sample) => sample.runs));
  const value = sum(samples.map(durationOf)) / (runs * untilUs);
  const margin =
    (STUDENT_T_95 *
      standardErrorOfSum(
        samples.map((sample) => durationOf(sample) / untilUs - value * sample.runs),
      )) /
    runs;
  // What happened in none of many runs may still happen in three of as many.
  const low = value === 1 ? 1 - Math.min(1, 3 / runs) : Math.max(0, value - margin);
  return { value, low, high: Math.min(1, value + margin) };
}

/** Whether writes were possible longer under one rule than under another, and not by chance. */
export function availabilityDiffersSignificantly(a: RuleStatistics, b: RuleStatistics): boolean {
  const differences = a.writableIn.map((fraction, i) => fraction - (b.writableIn[i] ?? 0));
  const total = sum(differences);
  const meanDifference = total / differences.length;
  return (
    Math.abs(total) >
    STUDENT_T_95 * standardErrorOfSum(differences.map((difference) => difference - meanDifference))
  );
}

/** What was counted, in figures; null before a few runs have come. */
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
