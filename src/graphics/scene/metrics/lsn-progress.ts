import { max, min, range } from 'd3-array';
import type { LsnProgressSample } from '../../../analysis/metrics/lsn-history.ts';
import type { RunMetrics } from '../../../analysis/metrics/metrics-history.ts';
import type { TimeRange } from '../../../analysis/metrics/time-range.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import { axisFromZero, niceTickStep } from './axis-format.ts';
import type { PlotSeriesKind } from './mark-styles.ts';
import type { Plot, PlotMark, PlotPanel, TimeIntervalPoint, TimeValuePoint } from './plot.ts';
import { downsampleByMax, samplesInRange } from './time-range.ts';

/** Plots the latest LSN, the VCL, the VDL and each replica's read point over time. */
export function lsnProgressPlot(metrics: RunMetrics, timeRange: TimeRange, nowUs: number): Plot {
  const inRange = samplesInRange(metrics.lsnProgress, timeRange);
  const sampled = downsampleByMax(inRange, inFlightCount);
  const last = inRange.at(-1);
  const extended = last
    ? [...sampled, { ...last, at: { timeUs: timeRange.dataEndUs, n: 0 } }]
    : sampled;
  const upToNow = inRange.filter(({ at }) => at.timeUs <= nowUs);
  return {
    id: 'lsn-progress',
    name: 'Latest and durable LSN',
    summary: summarize(upToNow.length > 0 ? upToNow : inRange),
    keyMetric: {
      label: 'Max records in flight',
      shortLabel: 'In flight',
      value: String(max(upToNow, inFlightCount) ?? 0),
    },
    legend:
      'Top: the latest LSN, the VCL, the VDL and each replica’s read point. Bottom: redo records that are not durable yet.',
    isStepwise: true,
    panels: [lsnPanel(extended, timeRange), inFlightPanel(extended, timeRange)],
    points: sampled
      .filter(({ at }) => at.timeUs >= timeRange.fromUs)
      .map((sample) => ({
        timeUs: sample.at.timeUs,
        value: sample.vdl,
        at: sample.at,
        txn: null,
        describe: () => describeSample(sample),
      })),
  };
}

/**
 * Builds the upper panel, which has a line for the latest LSN, the VCL, the VDL and each read
 * point.
 */
function lsnPanel(samples: readonly LsnProgressSample[], timeRange: TimeRange): PlotPanel {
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
  const vclEqualsVdl = last?.vcl === last?.vdl;
  const line = (
    series: PlotSeriesKind,
    label: string | null,
    valueFor: (sample: LsnProgressSample) => number | undefined,
  ): PlotMark => ({
    kind: 'line',
    series,
    label,
    stepped: true,
    points: linePoints(samples, timeRange, valueFor),
  });
  return {
    unit: '',
    ...lsnAxis(Math.min(lowest ?? 0, highest - 1), highest),
    guides: [],
    marks: [
      {
        kind: 'area',
        series: 'in flight',
        stepped: true,
        points: areaPoints(
          samples,
          timeRange,
          ({ vdl }) => vdl,
          ({ allocated }) => allocated,
        ),
      },
      line('allocated', 'latest', ({ allocated }) => allocated || undefined),
      line('complete', vclEqualsVdl ? null : 'VCL', ({ vcl }) => vcl || undefined),
      line('durable', vclEqualsVdl ? 'VCL = VDL' : 'VDL', ({ vdl }) => vdl || undefined),
      ...[...(last?.readPoints.keys() ?? [])]
        .toSorted()
        .map((id) => line('read point', id, ({ readPoints }) => readPoints.get(id))),
    ],
  };
}

/**
 * Builds the lower panel, which shows the latest LSN minus the VDL. A gap of a few records is
 * invisible on an axis that spans a thousand LSNs.
 */
function inFlightPanel(samples: readonly LsnProgressSample[], timeRange: TimeRange): PlotPanel {
  return {
    unit: '',
    ...axisFromZero(samples.map(inFlightCount), 4, 2),
    guides: [],
    marks: [
      {
        kind: 'area',
        series: 'redo',
        label: 'in flight',
        stepped: true,
        points: areaPoints(samples, timeRange, () => 0, inFlightCount),
      },
    ],
  };
}

const inFlightCount = ({ allocated, vdl }: LsnProgressSample): number =>
  allocated > 0 && vdl > 0 ? Math.max(0, allocated - vdl) : 0;

/**
 * Returns a line point for each sample that has a value. A sample from before the range is moved to
 * the start of the range.
 */
function linePoints(
  samples: readonly LsnProgressSample[],
  { fromUs }: TimeRange,
  valueFor: (sample: LsnProgressSample) => number | undefined,
): readonly TimeValuePoint[] {
  return samples.flatMap((sample): readonly TimeValuePoint[] => {
    const value = valueFor(sample);
    return value === undefined ? [] : [[Math.max(fromUs, sample.at.timeUs), value]];
  });
}

/**
 * Returns the points of an area between two values, skipping samples in which the latest LSN or the
 * VDL is not known yet.
 */
const areaPoints = (
  samples: readonly LsnProgressSample[],
  { fromUs }: TimeRange,
  lowOf: (sample: LsnProgressSample) => number,
  highOf: (sample: LsnProgressSample) => number,
): readonly TimeIntervalPoint[] =>
  samples
    .filter(({ allocated, vdl }) => allocated > 0 && vdl > 0)
    .map((sample) => [Math.max(fromUs, sample.at.timeUs), lowOf(sample), highOf(sample)]);

/**
 * Returns an axis that fits the given LSNs, with ticks at round numbers. LSNs are identifiers
 * rather than amounts, so the axis need not start at zero.
 */
function lsnAxis(from: number, to: number) {
  const step = Math.max(1, niceTickStep(to - from, 3));
  const first = Math.ceil(from / step);
  const ticks = range(first, Math.floor(to / step) + 1).map((i) => i * step);
  return { domain: [from, to + Math.max(1, (to - from) * 0.06)] as const, ticks };
}

function summarize(samples: readonly LsnProgressSample[]): string {
  const last = samples.at(-1);
  if (!last) return 'No writes in this time range';
  const maxInFlight = max(samples, inFlightCount) ?? 0;
  const inFlight = inFlightCount(last);
  return inFlight === 0
    ? `All redo records are durable. At most ${formatCount(maxInFlight, 'was', 'were')} in flight at once`
    : `${formatCount(inFlight, 'redo record is', 'redo records are')} in flight. The maximum was ${formatNumber(maxInFlight)}`;
}

function describeSample(sample: LsnProgressSample): string {
  const { allocated, vcl, vdl, readPoints } = sample;
  const read = [...readPoints].toSorted().map(([id, lsn]) => `${id} read point ${lsn}`);
  return [
    `Latest LSN ${allocated || 'unchanged'}, VCL ${vcl || 'unchanged'}, VDL ${vdl || 'unchanged'}`,
    formatCount(inFlightCount(sample), 'record').concat(' in flight'),
    ...read,
  ].join(', ');
}
