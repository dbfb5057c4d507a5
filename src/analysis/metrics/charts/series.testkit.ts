import type { Micros } from '../../../sim/engine/time.ts';
import type { TimeRangeLength } from '../chart-options.ts';
import type { RunMetrics } from '../metrics-history.ts';
import { type ChartSeries, computeChartSeries } from './chart-series.ts';
import type { PlotContext } from './period.ts';
import { computeTimeRange } from './time-range.ts';

/** Computes the series at the end of a run. By default, it has no gaps and no pending commits. */
export const seriesAt = (
  metrics: RunMetrics,
  nowUs: Micros,
  span: TimeRangeLength = 'all',
  context: Partial<PlotContext> = {},
): ChartSeries =>
  computeChartSeries(metrics, computeTimeRange(metrics, { nowUs, edgeUs: nowUs }, span), {
    ...{ nowUs, pendingCommits: [], gaps: [], countSlowCommits: () => null, knownUntilUs: nowUs },
    ...context,
  });
