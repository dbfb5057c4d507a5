import type { ChartSeries } from '../../../analysis/metrics/charts/chart-series.ts';
import { lateAcksPlot } from './late-acks.ts';
import { commitLatencyPlot } from './latency.ts';
import { lsnProgressPlot } from './lsn-progress.ts';
import type { Plot } from './plot.ts';
import { trafficPlot } from './traffic.ts';

/** Builds the plots in display order. */
export const buildMetricsPlots = (series: ChartSeries): readonly Plot[] =>
  [lateAcksPlot, commitLatencyPlot, lsnProgressPlot, trafficPlot].map((build) => build(series));
