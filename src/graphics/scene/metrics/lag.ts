import { sort } from 'd3-array';
import type { ChartSeries } from '../../../analysis/metrics/charts/chart-series.ts';
import type {
  ReplicaLagLine,
  ReplicaLagSeries,
} from '../../../analysis/metrics/charts/replica-lag.ts';
import { axisFromZero } from '../chart-kit/ticks.ts';
import { formatLatency, usToMs } from './number-format.ts';
import { labelLastPart, type Plot, type PlotMark } from './plot.ts';
import { commitFigure, summaryWithTrouble } from './trouble.ts';

/** Plots the lag of each read replica over time. */
export function replicaLagPlot(series: ChartSeries, lag: ReplicaLagSeries): Plot {
  const { replicas, worst } = lag;
  const samples = replicas
    .flatMap(({ id, parts }) => parts.flat().map((sample) => ({ id, ...sample })))
    .sort((a, b) => a.timeUs - b.timeUs);
  const axis = axisFromZero(
    samples.map(({ value }) => usToMs(value)),
    0.5,
    4,
  );
  const absences = replicas.flatMap(({ id, absences }) =>
    absences.map((each) => ({ id, ...each })),
  );
  const nowUs = series.period.toUs;
  const past = absences.filter(({ fromUs }) => fromUs <= nowUs);
  const notes = replicas
    .flatMap(({ id }) => past.find((each) => each.id === id) ?? [])
    .map(describeAbsence);
  const maxLag = worst?.maxUs === undefined ? '–' : formatLatency(worst.maxUs);
  const finding = worst?.behindUs
    ? `${worst.id} is ${formatLatency(worst.behindUs)} behind`
    : worst && `Max replica lag: ${maxLag}, at ${worst.id}`;
  return {
    id: 'lag',
    name: 'Replica lag',
    ...summaryWithTrouble(
      series,
      [...notes, finding ?? 'No replica lag was measured in this time range'].join('. '),
    ),
    keyMetric: commitFigure(series, {
      label: ['Max replica lag', ...notes.slice(0, 1).map((note) => `(${note})`)].join(' '),
      shortLabel: notes[0] ? `Max lag (${notes[0]})` : 'Max lag',
      value: maxLag,
    }),
    legend:
      'Each line shows how far a read replica was behind the writer. It climbs while the replica applies no redo.',
    isStepwise: false,
    panels: [
      {
        unit: 'ms',
        ...axis,
        // A restart has several stages, and the first names its cause.
        annotations: absences
          .filter(
            ({ id, fromUs }, i) => id !== absences[i - 1]?.id || fromUs !== absences[i - 1]?.toUs,
          )
          .map((each) => ({
            at: [Math.max(series.range.fromUs, each.fromUs), axis.domain[1] / 2],
            text: describeAbsence(each),
            isFailure: true,
          })),
        marks: sort(replicas, ({ isFeatured }) => isFeatured).flatMap(replicaMarks),
      },
    ],
    points: samples.map(({ id, timeUs, n, value }) => ({
      timeUs,
      value: usToMs(value),
      at: { timeUs, n },
      txn: null,
      describe: () => `Replica ${id} was ${formatLatency(value)} behind the writer`,
    })),
  };
}

const describeAbsence = ({ id, cause }: { readonly id: string; readonly cause: string }): string =>
  `${id} was ${cause}`;

function replicaMarks(
  { id, isFeatured, parts }: ReplicaLagLine,
  index: number,
): readonly PlotMark[] {
  const series = index % 2 === 0 ? 'replica' : 'other replica';
  const lines = parts.map((part) =>
    part.map(({ timeUs, value }) => [timeUs, usToMs(value)] as const),
  );
  if (!isFeatured)
    return lines.map((points) => ({ kind: 'line', series: 'unnamed replica', points }));
  return [
    ...labelLastPart(
      id,
      lines.map((points) => ({ kind: 'line', series, points })),
    ),
    { kind: 'dots', series, points: lines.flat() },
  ];
}
