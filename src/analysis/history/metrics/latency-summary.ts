import type { Micros } from '../../../sim/engine/time.ts';
import { type Histogram, histogramQuantiles, mergeHistogram, totalCount } from './histogram.ts';
import type { LatencyHistograms, TimeSlices } from './latency-histograms.ts';

/** What most values of one kind lie between, in microseconds. */
export interface LatencyPercentiles {
  readonly p5Us: Micros;
  readonly p50Us: Micros;
  readonly p95Us: Micros;
  readonly p99Us: Micros;
  /** Of so many values. */
  readonly count: number;
}

/** The same of one slice of time. */
export interface PercentileBand extends LatencyPercentiles {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** One kind of value: over time, and of the whole stretch; null when there was none. */
interface MetricSummary {
  readonly bands: readonly PercentileBand[];
  readonly all: LatencyPercentiles | null;
}

/** What many runs did between two moments, in figures. */
export interface LatencySummary {
  readonly waits: MetricSummary;
  readonly quorums: MetricSummary;
  readonly lags: MetricSummary;
  /** The first acknowledgement, the second …, of the whole stretch. */
  readonly acks: readonly LatencyPercentiles[];
}

/** Fewer values than this say nothing about five per cent of them. */
const MIN_BAND_SAMPLES = 20;

/** Puts what was counted into figures. */
export function summarizeLatencies(
  latencies: LatencyHistograms,
  slices: TimeSlices,
): LatencySummary {
  const summarize = (series: readonly Histogram[]): MetricSummary => ({
    bands: series.flatMap((each, i) => bandOf(each, slices, i)),
    all: percentilesOf(mergeAll(series)),
  });
  return {
    waits: summarize(latencies.waits),
    quorums: summarize(latencies.quorums),
    lags: summarize(latencies.lags),
    acks: latencies.acks.flatMap((series) => percentilesOf(mergeAll(series)) ?? []),
  };
}

function mergeAll(series: readonly Histogram[]): Histogram {
  const all: Histogram = new Map();
  for (const each of series) mergeHistogram(all, each);
  return all;
}

function percentilesOf(histogram: Histogram): LatencyPercentiles | null {
  const [p5Us = 0, p50Us = 0, p95Us = 0, p99Us = 0] =
    histogramQuantiles(histogram, [0.05, 0.5, 0.95, 0.99]) ?? [];
  const count = totalCount(histogram);
  return count === 0 ? null : { p5Us, p50Us, p95Us, p99Us, count };
}

function bandOf(
  histogram: Histogram,
  { fromUs, toUs, sliceUs }: TimeSlices,
  i: number,
): readonly PercentileBand[] {
  const percentiles = percentilesOf(histogram);
  if (percentiles === null || percentiles.count < MIN_BAND_SAMPLES) return [];
  const beginUs = fromUs + i * sliceUs;
  return [{ ...percentiles, fromUs: beginUs, toUs: Math.min(toUs, beginUs + sliceUs) }];
}
