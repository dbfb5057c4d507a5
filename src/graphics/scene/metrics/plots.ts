import type { RunMetrics } from '../../../analysis/history/metrics/metrics-history.ts';
import { lateAcksPlot } from './answers.ts';
import { type Needs, segmentHealthPlot } from './copies.ts';
import { fanPlot } from './fan.ts';
import { frontierPlot } from './frontier.ts';
import { lagPlot } from './lag.ts';
import { latencyPlot, type UnansweredCommit } from './latency.ts';
import type { Plot } from './plot.ts';
import type { TimeRange } from './range.ts';
import { trafficPlot } from './traffic.ts';

/** The present moment, as the charts need it. */
export interface ChartedMoment {
  readonly nowUs: number;
  readonly needs: Needs;
  readonly waiting: readonly UnansweredCommit[];
}

/** The charts of a stretch of time, in reading order. What they find is true of the present moment. */
export const plotsOf = (
  metrics: RunMetrics,
  range: TimeRange,
  { nowUs, needs, waiting }: ChartedMoment,
): readonly Plot[] => [
  lateAcksPlot(metrics, range, nowUs, waiting),
  latencyPlot(metrics, range, nowUs, waiting),
  fanPlot(metrics, range, nowUs),
  frontierPlot(metrics, range, nowUs),
  lagPlot(metrics, range, nowUs),
  segmentHealthPlot(metrics, range, nowUs, needs),
  trafficPlot(metrics, range, nowUs),
];
