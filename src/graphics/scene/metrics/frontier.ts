import { max, min, range } from 'd3-array';
import type { LsnProgressSample } from '../../../analysis/history/metrics/frontier-history.ts';
import type { RunMetrics } from '../../../analysis/history/metrics/metrics-history.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import { axisFromZero, roundStep } from './axis-words.ts';
import type { Mark2, Mark3, Panel, Plot, PlotMark, PlotSeriesKind } from './plot.ts';
import { samplesIn, type TimeRange, thinned } from './range.ts';

/** What was given out, what of it is durable, and where replicas read. */
export function frontierPlot(metrics: RunMetrics, stretch: TimeRange, nowUs: number): Plot {
  const shown = samplesIn(metrics.lsnProgress, stretch);
  const drawn = thinned(shown, openOf);
  const last = shown.at(-1);
  const held = last ? [...drawn, { ...last, at: { timeUs: stretch.dataEndUs, n: 0 } }] : drawn;
  const upToNow = shown.filter(({ at }) => at.timeUs <= nowUs);
  return {
    id: 'frontier',
    name: 'Latest and durable LSN',
    finding: findingOf(upToNow.length > 0 ? upToNow : shown),
    figure: {
      label: 'Max records in flight',
      short: 'In flight',
      value: String(max(upToNow, openOf) ?? 0),
    },
    key: 'Top: the latest LSN, the VCL, the VDL and each replica’s read point. Bottom: redo records that are not durable yet.',
    holds: true,
    panels: [frontierPanel(held, stretch), flightPanel(held, stretch)],
    points: drawn
      .filter(({ at }) => at.timeUs >= stretch.fromUs)
      .map((sample) => ({
        timeUs: sample.at.timeUs,
        value: sample.vdl,
        at: sample.at,
        txn: null,
        description: describeSample(sample),
      })),
  };
}

/** How far allocated, VCL, VDL and every read point have come. */
function frontierPanel(samples: readonly LsnProgressSample[], stretch: TimeRange): Panel {
  const lowest = min(
    samples.flatMap(({ allocated, vcl, vdl, readPoints }) => [
      allocated,
      vcl,
      vdl,
      ...readPoints.values(),
    ]),
    (lsn) => lsn || undefined,
  );
  const highest = max(samples, ({ allocated }) => allocated) ?? 1;
  const last = samples.at(-1);
  const isOne = last?.vcl === last?.vdl;
  const line = (
    series: PlotSeriesKind,
    label: string | null,
    pointOf: (sample: LsnProgressSample) => number | undefined,
  ): PlotMark => ({
    kind: 'line',
    series,
    label,
    stepped: true,
    points: lineOf(samples, stretch, pointOf),
  });
  return {
    unit: '',
    ...lsnAxis(Math.min(lowest ?? 0, highest - 1), highest),
    guides: [],
    marks: [
      {
        kind: 'area',
        series: 'in flight',
        label: null,
        stepped: true,
        points: betweenOf(
          samples,
          stretch,
          ({ vdl }) => vdl,
          ({ allocated }) => allocated,
        ),
      },
      line('allocated', 'latest', ({ allocated }) => allocated || undefined),
      line('complete', isOne ? null : 'VCL', ({ vcl }) => vcl || undefined),
      line('durable', isOne ? 'VCL = VDL' : 'VDL', ({ vdl }) => vdl || undefined),
      ...[...(last?.readPoints.keys() ?? [])]
        .toSorted()
        .map((id) => line('read point', id, ({ readPoints }) => readPoints.get(id))),
    ],
  };
}

/** The same difference by itself: beside a thousand LSNs, three in flight cannot be seen. */
function flightPanel(samples: readonly LsnProgressSample[], stretch: TimeRange): Panel {
  return {
    unit: '',
    ...axisFromZero(samples.map(openOf), 4, 2),
    guides: [],
    marks: [
      {
        kind: 'area',
        series: 'redo',
        label: 'in flight',
        stepped: true,
        points: betweenOf(samples, stretch, () => 0, openOf),
      },
    ],
  };
}

const openOf = ({ allocated, vdl }: LsnProgressSample): number =>
  allocated > 0 && vdl > 0 ? Math.max(0, allocated - vdl) : 0;

/** Values as they hold from the range's beginning to its last sample. */
function lineOf(
  samples: readonly LsnProgressSample[],
  { fromUs }: TimeRange,
  pointOf: (sample: LsnProgressSample) => number | undefined,
): readonly Mark2[] {
  return samples.flatMap((sample): readonly Mark2[] => {
    const value = pointOf(sample);
    return value === undefined ? [] : [[Math.max(fromUs, sample.at.timeUs), value]];
  });
}

/** What lies between two values, once both are known. */
const betweenOf = (
  samples: readonly LsnProgressSample[],
  { fromUs }: TimeRange,
  lowOf: (sample: LsnProgressSample) => number,
  highOf: (sample: LsnProgressSample) => number,
): readonly Mark3[] =>
  samples
    .filter(({ allocated, vdl }) => allocated > 0 && vdl > 0)
    .map((sample) => [Math.max(fromUs, sample.at.timeUs), lowOf(sample), highOf(sample)]);

/** LSNs are names: round ones are marked, and the axis ends where the values do. */
function lsnAxis(from: number, to: number) {
  const step = Math.max(1, roundStep(to - from, 3));
  const first = Math.ceil(from / step);
  const ticks = range(first, Math.floor(to / step) + 1).map((i) => i * step);
  return { domain: [from, to + Math.max(1, (to - from) * 0.06)] as const, ticks };
}

function findingOf(samples: readonly LsnProgressSample[]): string {
  const last = samples.at(-1);
  if (!last) return 'No writes in this time range';
  const maxInFlight = max(samples, openOf) ?? 0;
  const now = openOf(last);
  return now === 0
    ? `All redo records are durable. At most ${formatCount(maxInFlight, 'was', 'were')} in flight at once`
    : `${formatCount(now, 'redo record is', 'redo records are')} in flight. The maximum was ${formatNumber(maxInFlight)}`;
}

function describeSample(sample: LsnProgressSample): string {
  const { allocated, vcl, vdl, readPoints } = sample;
  const read = [...readPoints].toSorted().map(([id, lsn]) => `${id} read point ${lsn}`);
  return [
    `Latest LSN ${allocated || 'unchanged'}, VCL ${vcl || 'unchanged'}, VDL ${vdl || 'unchanged'}`,
    formatCount(openOf(sample), 'record').concat(' in flight'),
    ...read,
  ].join(', ');
}
