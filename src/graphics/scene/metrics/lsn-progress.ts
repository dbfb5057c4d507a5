import { extent, range } from 'd3-array';
import type { ChartSeries } from '../../../analysis/metrics/charts/chart-series.ts';
import type {
  LsnLine,
  LsnProgressSeries,
  LsnStep,
} from '../../../analysis/metrics/charts/lsn-progress.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import type { IntervalPoint } from '../chart-kit/marks.ts';
import { axisFromZero, niceTickStep } from '../chart-kit/ticks.ts';
import type { PlotSeriesKind } from './mark-styles.ts';
import { labelLastPart, type Plot, type PlotMark, type PlotPanel } from './plot.ts';
import { summaryWithTrouble } from './trouble.ts';

/** Plots the latest LSN, the VCL, the VDL and each replica's read point over time. */
export function lsnProgressPlot(series: ChartSeries): Plot {
  const { lsnProgress } = series;
  return {
    id: 'lsn-progress',
    name: 'Latest and durable LSN',
    ...summaryWithTrouble(series, summarize(lsnProgress)),
    keyMetric: keyMetricOf(series),
    legend:
      'Top: the latest LSN, the VCL, the VDL and each replica’s read point. Bottom: redo records that are not durable yet.',
    isStepwise: true,
    panels: [lsnPanel(lsnProgress), inFlightPanel(lsnProgress)],
    points: lsnProgress.samples.map((sample) => ({
      timeUs: sample.at.timeUs,
      value: sample.vdl,
      at: sample.at,
      txn: null,
      describe: () => describeSample(sample),
    })),
  };
}

/** Unlike the figures about commits, this one goes on measuring while a writer waits for storage. */
function keyMetricOf(series: ChartSeries): Plot['keyMetric'] {
  const { maxInFlight, nowInFlight } = series.lsnProgress;
  const value = maxInFlight === undefined ? '–' : formatNumber(maxInFlight);
  const figure = { label: 'Max records in flight', shortLabel: 'Max in flight', value };
  if (!series.period.blockage) return figure;
  return { ...figure, value: nowInFlight ? `${formatNumber(nowInFlight)} waiting` : 'stopped' };
}

const lineMarks = (series: PlotSeriesKind, label: string | null, line: LsnLine) =>
  labelLastPart(
    label,
    line.map(
      (part): PlotMark => ({
        kind: 'line',
        series,
        stepped: true,
        points: part.map(({ timeUs, value }) => [timeUs, value]),
      }),
    ),
  );

const areaMarks = (
  series: PlotSeriesKind,
  line: LsnLine,
  pointOf: (step: LsnStep) => IntervalPoint,
) =>
  line.map(
    (part): PlotMark => ({ kind: 'area', series, stepped: true, points: part.map(pointOf) }),
  );

function lsnPanel({ allocated, vcl, vdl, inFlight, readPoints }: LsnProgressSeries): PlotPanel {
  const lines = [allocated, vcl, vdl, ...readPoints.map(([, line]) => line)];
  const [lowest = 0, highest = 1] = extent(lines.flat(2), ({ value }) => value);
  const vclEqualsVdl = vcl.at(-1)?.at(-1)?.value === vdl.at(-1)?.at(-1)?.value;
  return {
    unit: '',
    ...lsnAxis(Math.min(lowest, highest - 1), highest),
    marks: [
      ...areaMarks('in flight', inFlight, ({ timeUs, sample }) => [
        timeUs,
        sample.vdl,
        sample.allocated,
      ]),
      ...lineMarks('allocated', 'latest', allocated),
      ...lineMarks('complete', vclEqualsVdl ? null : 'VCL', vcl),
      ...lineMarks('durable', vclEqualsVdl ? 'VCL = VDL' : 'VDL', vdl),
      ...readPoints.flatMap(([id, line]) => lineMarks('read point', id, line)),
    ],
  };
}

/**
 * Builds the lower panel, which shows the latest LSN minus the VDL. A gap of a few records is
 * invisible on an axis that spans a thousand LSNs.
 */
function inFlightPanel({ inFlight }: LsnProgressSeries): PlotPanel {
  const areas = areaMarks('redo', inFlight, ({ timeUs, value }) => [timeUs, 0, value]);
  return {
    unit: '',
    ...axisFromZero(
      inFlight.flat().map(({ value }) => value),
      4,
      2,
    ),
    marks: labelLastPart('in flight', areas),
  };
}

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

function summarize({ maxInFlight, nowInFlight }: LsnProgressSeries): string | null {
  if (maxInFlight === undefined || nowInFlight === undefined) return null;
  return nowInFlight === 0
    ? `All redo records are durable. At most ${formatCount(maxInFlight, 'was', 'were')} in flight at once`
    : `${formatCount(nowInFlight, 'redo record is', 'redo records are')} in flight. The maximum was ${formatNumber(maxInFlight)}`;
}

function describeSample(sample: LsnProgressSeries['samples'][number]): string {
  const { allocated, vcl, vdl, readPoints, inFlight } = sample;
  const known = Object.entries({ 'Latest LSN': allocated, VCL: vcl, VDL: vdl }).filter(
    ([, lsn]) => lsn > 0,
  );
  return [
    ...(known.length > 0 ? known.map((pair) => pair.join(' ')) : ['No writer']),
    ...(inFlight === undefined ? [] : [`${formatCount(inFlight, 'record')} in flight`]),
    ...[...readPoints].toSorted().map(([id, lsn]) => `${id} read point ${lsn}`),
  ].join(', ');
}
