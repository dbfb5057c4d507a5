import type { RunMetrics } from '../../../analysis/metrics/metrics-history.ts';
import type { TimeRange } from '../../../analysis/metrics/time-range.ts';
import { replicaLagPlot } from './lag.ts';
import { lateAcksPlot } from './late-acks.ts';
import { commitLatencyPlot, type PendingCommit } from './latency.ts';
import { lsnProgressPlot } from './lsn-progress.ts';
import type { Plot } from './plot.ts';
import { type QuorumSizes, type SegmentHealthSample, segmentHealthPlot } from './segment-health.ts';
import { trafficPlot } from './traffic.ts';

/** The current time and the cluster state that the plots need. */
export interface PlotContext {
  readonly nowUs: number;
  readonly quorums: QuorumSizes;
  readonly segmentHealth: readonly SegmentHealthSample[];
  readonly pendingCommits: readonly PendingCommit[];
}

/**
 * Builds all plots for a time range, in display order. Their summaries describe the run as of
 * `nowUs`.
 */
export const buildMetricsPlots = (
  metrics: RunMetrics,
  range: TimeRange,
  { nowUs, quorums, pendingCommits, segmentHealth }: PlotContext,
): readonly Plot[] => [
  lateAcksPlot(metrics, range, nowUs, pendingCommits),
  commitLatencyPlot(metrics, range, nowUs, pendingCommits),
  lsnProgressPlot(metrics, range, nowUs),
  replicaLagPlot(metrics, range, nowUs),
  segmentHealthPlot(segmentHealth, range, nowUs, quorums),
  trafficPlot(metrics, range, nowUs),
];
