import type { Micros } from '../../sim/engine/time.ts';
import {
  type Histogram,
  histogramQuantiles,
  histogramValueCount,
  mergeHistogram,
} from './histogram.ts';
import type { LatencyHistograms, TimeSlices } from './latency-histograms.ts';

/** The percentiles of a latency distribution, in microseconds. */
export interface LatencyPercentiles {
  readonly p5Us: Micros;
  readonly p50Us: Micros;
  readonly p95Us: Micros;
  readonly p99Us: Micros;
  readonly count: number;
}

/** The percentiles of one time slice. */
export interface PercentileBand extends LatencyPercentiles {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/**
 * The percentiles of one metric per time slice (`bands`) and over the whole interval (`all`, which
 * is null if there are no values).
 */
interface MetricSummary {
  readonly bands: readonly PercentileBand[];
  readonly all: LatencyPercentiles | null;
}

/** Latency percentiles over many runs, for one interval of simulated time. */
export interface LatencySummary {
  readonly waits: MetricSummary;
  readonly quorums: MetricSummary;
  readonly lags: MetricSummary;
  /** The time until the first ack, the second ack and so on, over the whole interval. */
  readonly acks: readonly LatencyPercentiles[];
}

/** A slice with fewer values than this cannot support a 5th or 95th percentile, and is omitted. */
const MIN_BAND_SAMPLES = 20;

/** Converts latency histograms to percentiles. */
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
  const count = histogramValueCount(histogram);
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
