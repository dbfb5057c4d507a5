/**
 * Computes everything that the charts of Metrics show, with one file for each chart. The commits
 * and LSNs are recent ones, from `MetricsHistory`. Outages come from the run's account.
 */
import type { RunMetrics } from '../metrics-history.ts';
import { type CommitLatencySeries, commitLatencySeries } from './commit-latency.ts';
import { type LateAckSeries, lateAckSeries } from './late-acks.ts';
import { type LsnProgressSeries, lsnProgressSeries } from './lsn-progress.ts';
import {
  describePeriod,
  type Gap,
  gapsInRange,
  type Period,
  type PlotContext,
  periodOf,
} from './period.ts';
import type { TimeRange } from './time-range.ts';
import { type TrafficSeries, trafficSeries } from './traffic.ts';

export interface ChartSeries {
  readonly range: TimeRange;
  readonly period: Period;
  readonly periodText: string;
  /** The gaps, cut to the range. */
  readonly gaps: readonly Gap[];
  readonly latency: CommitLatencySeries;
  readonly lateAcks: LateAckSeries;
  readonly lsnProgress: LsnProgressSeries;
  readonly traffic: TrafficSeries;
}

export function computeChartSeries(
  metrics: RunMetrics,
  range: TimeRange,
  context: PlotContext,
): ChartSeries {
  const period = periodOf(metrics, range, context);
  const latency = commitLatencySeries(metrics, range, period, context);
  return {
    range,
    period,
    periodText: describePeriod(period),
    gaps: gapsInRange(context.gaps, range),
    latency,
    lateAcks: lateAckSeries(metrics, range, period, latency.slowUs),
    lsnProgress: lsnProgressSeries(metrics, range, period),
    traffic: trafficSeries(metrics, range, period, context.gaps),
  };
}
