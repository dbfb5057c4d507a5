import type { Micros } from '../../../sim/engine/time.ts';
import { countedValues, totalOf } from '../../history/metrics/histogram.ts';
import { STUDENT_T } from '../samples.ts';
import { type RuleResult, type Sample, sumOfSamples } from './rules-experiment.ts';

/** A figure, and what it lies between 95 times in 100. */
export interface Estimate {
  /** Null for longer than anybody waited, and where nobody asked. */
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

/** What clients had under one rule. */
export interface Figures {
  readonly runs: number;
  readonly commits: number;
  readonly p50Us: Estimate;
  readonly p99Us: Estimate;
  readonly p999Us: Estimate;
  /** Parts of the time. */
  readonly writable: Estimate;
  /** The same in each sample: rules are compared on the same seeds. */
  readonly writableIn: readonly number[];
  readonly readable: Estimate;
  readonly lost: number;
  readonly lossyRuns: number;
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Of a sum whose parts differ from what was expected by so much each. */
const deviation = (differences: readonly number[]): number => {
  const squares = sum(differences.map((difference) => difference * difference));
  return Math.sqrt((squares * differences.length) / (differences.length - 1));
};

const commitsIn = ({ waits, unanswered }: Sample): number => totalOf(waits) + unanswered;

type Values = ReturnType<typeof countedValues>;

/** The value below which so much of all lies; null where that was never answered. */
function quantile(values: Values, rank: number): number | null {
  let below = 0;
  const found = values.find(([, times]) => {
    below += times;
    return below >= rank;
  });
  return found?.[0] ?? null;
}

/**
 * A quantile of waits. Commits of one run resemble each other, so its interval comes from how the samples differ
 * (Woodruff's method), and is at least as wide as if each commit had been a run of its own.
 */
function waitOf(samples: readonly Sample[], all: Sample, part: number): Estimate {
  const values = countedValues(all.waits);
  const total = commitsIn(all);
  if (total === 0) return { value: null, low: null, high: null };
  const value = quantile(values, part * total);
  const counted = samples.map((sample) => {
    const within = countedValues(sample.waits).filter(([wait]) => value === null || wait <= value);
    return { below: sum(within.map(([, times]) => times)), commits: commitsIn(sample) };
  });
  const share = sum(counted.map(({ below }) => below)) / total;
  const between = deviation(counted.map(({ below, commits }) => below - share * commits)) / total;
  const off = STUDENT_T * Math.max(between, Math.sqrt((part * (1 - part)) / total));
  return {
    value,
    low: quantile(values, Math.max(0, part - off) * total),
    high: part + off >= 1 ? null : quantile(values, (part + off) * total),
  };
}

/** A part of the time that is known from each run. */
function shareOf(
  samples: readonly Sample[],
  untilUs: Micros,
  of: (sample: Sample) => Micros,
): Estimate {
  const runs = sum(samples.map((sample) => sample.runs));
  const value = sum(samples.map(of)) / (runs * untilUs);
  const off =
    (STUDENT_T * deviation(samples.map((sample) => of(sample) / untilUs - value * sample.runs))) /
    runs;
  // What happened in none of many runs may still happen in three of as many.
  const low = value === 1 ? 1 - Math.min(1, 3 / runs) : Math.max(0, value - off);
  return { value, low, high: Math.min(1, value + off) };
}

/** Whether writes were possible longer under one rule than under another, and not by chance. */
export function isApart(a: Figures, b: Figures): boolean {
  const differences = a.writableIn.map((share, i) => share - (b.writableIn[i] ?? 0));
  const total = sum(differences);
  const each = total / differences.length;
  return (
    Math.abs(total) > STUDENT_T * deviation(differences.map((difference) => difference - each))
  );
}

/** What was counted, in figures; null before a few runs have come. */
export function ruleFigures({ samples }: RuleResult, untilUs: Micros): Figures | null {
  const all = samples.reduce(sumOfSamples);
  if (samples.some(({ runs }) => runs === 0)) return null;
  return {
    runs: all.runs,
    commits: commitsIn(all),
    p50Us: waitOf(samples, all, 0.5),
    p99Us: waitOf(samples, all, 0.99),
    p999Us: waitOf(samples, all, 0.999),
    writable: shareOf(samples, untilUs, ({ writableUs }) => writableUs),
    writableIn: samples.map((sample) => sample.writableUs / (sample.runs * untilUs)),
    readable: shareOf(samples, untilUs, ({ readableUs }) => readableUs),
    lost: all.lost,
    lossyRuns: all.lossy,
  };
}
