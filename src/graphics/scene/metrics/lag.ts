import { max, median } from 'd3-array';
import type { ReplicaLagSample } from '../../../analysis/metrics/lsn-history.ts';
import type { RunMetrics } from '../../../analysis/metrics/metrics-history.ts';
import type { TimeRange } from '../../../analysis/metrics/time-range.ts';
import { axisFromZero, formatLatency, usToMs } from './axis-format.ts';
import type { Plot, PlotMark } from './plot.ts';
import { downsampleByMax, samplesInRange } from './time-range.ts';

/** Aurora's replica lag is usually below this value. */
const TYPICAL_MAX_LAG_MS = 100;

/** Plots the lag of each read replica over time. */
export function replicaLagPlot(metrics: RunMetrics, range: TimeRange, nowUs: number): Plot {
  const inRange = samplesInRange(metrics.lags, range).filter(({ at }) => at.timeUs >= range.fromUs);
  const replicas = [...new Set(inRange.map(({ replica }) => replica))].toSorted();
  const sampled = downsampleByMax(inRange, ({ lagUs }) => lagUs);
  const upToNow = inRange.filter(({ at }) => at.timeUs <= nowUs);
  const axis = axisFromZero(
    sampled.map(({ lagUs }) => usToMs(lagUs)),
    0.5,
    4,
  );
  return {
    id: 'lag',
    name: 'Replica lag',
    summary: summarize(upToNow.length > 0 ? upToNow : inRange),
    keyMetric: {
      label: 'Replica lag',
      shortLabel: 'Lag',
      value: upToNow.length > 0 ? formatLatency(median(upToNow, ({ lagUs }) => lagUs) ?? 0) : '–',
    },
    legend:
      'Each dot shows how far a read replica was behind the writer when it advanced its read point.',
    isStepwise: false,
    panels: [
      {
        unit: 'ms',
        ...axis,
        guides:
          axis.domain[1] >= TYPICAL_MAX_LAG_MS / 2
            ? [{ value: TYPICAL_MAX_LAG_MS, label: '100 ms' }]
            : [],
        ...(axis.domain[1] >= TYPICAL_MAX_LAG_MS / 2 && axis.domain[1] < TYPICAL_MAX_LAG_MS
          ? axisFromZero([TYPICAL_MAX_LAG_MS], 1, 4)
          : {}),
        marks: replicas.flatMap((id, i) => replicaMarks(id, i, sampled)),
      },
    ],
    points: sampled.map(({ at, replica, lagUs }) => ({
      timeUs: at.timeUs,
      value: usToMs(lagUs),
      at,
      txn: null,
      describe: () =>
        `Replica ${replica} advanced its read point, ${formatLatency(lagUs)} behind the writer`,
    })),
  };
}

function replicaMarks(
  id: string,
  index: number,
  samples: readonly ReplicaLagSample[],
): readonly PlotMark[] {
  const series = index % 2 === 0 ? 'replica' : 'other replica';
  const points = samples
    .filter(({ replica }) => replica === id)
    .map(({ at, lagUs }) => [at.timeUs, usToMs(lagUs)] as const);
  return [
    { kind: 'line', series, label: id, points },
    { kind: 'dots', series, points },
  ];
}

function summarize(samples: readonly ReplicaLagSample[]): string {
  if (samples.length === 0) return 'No replica lag was measured in this time range';
  const medianUs = median(samples, ({ lagUs }) => lagUs) ?? 0;
  const maxUs = max(samples, ({ lagUs }) => lagUs) ?? 0;
  return `Replica lag: median ${formatLatency(medianUs)}, max ${formatLatency(maxUs)}`;
}
