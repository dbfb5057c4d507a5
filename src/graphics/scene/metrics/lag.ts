import { max, median } from 'd3-array';
import type { ReplicaLagSample } from '../../../analysis/history/metrics/frontier-history.ts';
import type { RunMetrics } from '../../../analysis/history/metrics/metrics-history.ts';
import { axisFromZero, lengthText, msOf } from './axis-words.ts';
import type { Plot, PlotMark } from './plot.ts';
import { samplesIn, type TimeRange, thinned } from './range.ts';

/** What Aurora's replicas usually stay under. */
const GUIDE_MS = 100;

/** How late each replica shows what is durable. */
export function lagPlot(metrics: RunMetrics, range: TimeRange, nowUs: number): Plot {
  const shown = samplesIn(metrics.lags, range).filter(({ at }) => at.timeUs >= range.fromUs);
  const replicas = [...new Set(shown.map(({ replica }) => replica))].toSorted();
  const drawn = thinned(shown, ({ lagUs }) => lagUs);
  const upToNow = shown.filter(({ at }) => at.timeUs <= nowUs);
  const axis = axisFromZero(
    drawn.map(({ lagUs }) => msOf(lagUs)),
    0.5,
    4,
  );
  return {
    id: 'lag',
    name: 'Replica lag',
    finding: findingOf(upToNow.length > 0 ? upToNow : shown),
    figure: {
      label: 'Replica lag',
      short: 'Lag',
      value: upToNow.length > 0 ? lengthText(median(upToNow, ({ lagUs }) => lagUs) ?? 0) : '–',
    },
    key: 'Each dot shows how far a read replica was behind the writer when it advanced its read point.',
    holds: false,
    panels: [
      {
        unit: 'ms',
        ...axis,
        guides: axis.domain[1] >= GUIDE_MS / 2 ? [{ value: GUIDE_MS, label: '100 ms' }] : [],
        ...(axis.domain[1] >= GUIDE_MS / 2 && axis.domain[1] < GUIDE_MS
          ? axisFromZero([GUIDE_MS], 1, 4)
          : {}),
        marks: replicas.flatMap((id, i) => marksOf(id, i, drawn)),
      },
    ],
    points: drawn.map(({ at, replica, lagUs }) => ({
      timeUs: at.timeUs,
      value: msOf(lagUs),
      at,
      txn: null,
      description: `Replica ${replica} advanced its read point, ${lengthText(lagUs)} behind the writer`,
    })),
  };
}

function marksOf(
  id: string,
  index: number,
  samples: readonly ReplicaLagSample[],
): readonly PlotMark[] {
  const series = index % 2 === 0 ? 'replica' : 'other replica';
  const points = samples
    .filter(({ replica }) => replica === id)
    .map(({ at, lagUs }) => [at.timeUs, msOf(lagUs)] as const);
  return [
    { kind: 'line', series, label: id, points, stepped: false },
    { kind: 'dots', series, label: null, points },
  ];
}

function findingOf(samples: readonly ReplicaLagSample[]): string {
  if (samples.length === 0) return 'No replica lag was measured in this time range';
  const half = median(samples, ({ lagUs }) => lagUs) ?? 0;
  const maxUs = max(samples, ({ lagUs }) => lagUs) ?? 0;
  return `Replica lag: median ${lengthText(half)}, max ${lengthText(maxUs)}`;
}
