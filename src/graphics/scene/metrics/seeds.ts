import type {
  LatencyPercentiles,
  LatencySummary,
  PercentileBand,
} from '../../../analysis/metrics/latency-summary.ts';
import { formatCount } from '../../../text/format.ts';
import type { IntervalPoint, ValuePoint } from '../chart-kit/marks.ts';
import { axisFromZero } from '../chart-kit/ticks.ts';
import { formatLatency, formatThreeDigits, usToMs } from './number-format.ts';
import type { Plot, PlotMark, PlotPanel } from './plot.ts';

/** Latency statistics from repeating the run with other seeds. */
export interface MultiSeedResults {
  readonly summary: LatencySummary;
  /** The number of seeds. */
  readonly count: number;
}

/** The maximum factor by which a value axis is enlarged to fit the results of other seeds. */
const MAX_AXIS_GROWTH = 3;

/**
 * Returns the plots with percentile bands from other seeds overlaid on the latency and lag charts.
 */
export const overlaySeedBands = (
  plots: readonly Plot[],
  seeds: MultiSeedResults,
): readonly Plot[] =>
  plots.map((plot) => {
    const bands = bandsOf(plot.id, seeds.summary);
    const summaryText = summarize(plot.id, seeds);
    const [panel, ...others] = plot.panels;
    if (summaryText === null || !panel) return plot;
    const bandLegend = `The band spans p5 to p95 over ${formatCount(seeds.count, 'seed')}, and its line is the median.`;
    return {
      ...plot,
      seedSummary: summaryText,
      legend: `${plot.legend} ${bandLegend}`,
      panels: [overlayPanel(panel, bands), ...others],
    };
  });

function bandsOf(id: Plot['id'], { waits, lags }: LatencySummary): readonly PercentileBand[] {
  if (id === 'late-acks' || id === 'latency') return waits.bands;
  return id === 'lag' ? lags.bands : [];
}

function overlayPanel(panel: PlotPanel, bands: readonly PercentileBand[]): PlotPanel {
  const [, top] = panel.domain;
  const highest = Math.max(0, ...bands.map(({ p95Us }) => usToMs(p95Us)));
  const axis =
    highest > top ? axisFromZero([Math.min(highest, MAX_AXIS_GROWTH * top)], 0.5, 4) : {};
  const parts = splitAtGaps(bands);
  const lines = parts.map((part) => medianLine(part, part === parts.at(-1) ? 'seeds' : null));
  return { ...panel, ...axis, marks: [...parts.map(bandArea), ...panel.marks, ...lines] };
}

/**
 * Splits the time slices into consecutive series. Slices with too few samples are absent, and
 * nothing is drawn across those gaps.
 */
function splitAtGaps(bands: readonly PercentileBand[]): readonly (readonly PercentileBand[])[] {
  const starts = bands.flatMap(({ fromUs }, i) => (fromUs === bands[i - 1]?.toUs ? [] : [i]));
  return starts.map((from, i) => bands.slice(from, starts[i + 1]));
}

/** Returns the area between p5 and p95, with one flat step per time slice. */
const bandArea = (bands: readonly PercentileBand[]): PlotMark => ({
  kind: 'area',
  series: 'seeds',
  points: bands.flatMap(({ fromUs, toUs, p5Us, p95Us }): readonly IntervalPoint[] => [
    [fromUs, usToMs(p5Us), usToMs(p95Us)],
    [toUs, usToMs(p5Us), usToMs(p95Us)],
  ]),
});

const medianLine = (bands: readonly PercentileBand[], label: string | null): PlotMark => ({
  kind: 'line',
  series: 'seeds median',
  label,
  points: bands.flatMap(({ fromUs, toUs, p50Us }): readonly ValuePoint[] => [
    [fromUs, usToMs(p50Us)],
    [toUs, usToMs(p50Us)],
  ]),
});

function summarize(id: Plot['id'], { summary, count }: MultiSeedResults): string | null {
  const seedCount = formatCount(count, 'seed');
  const { waits, lags } = summary;
  if ((id === 'late-acks' || id === 'latency') && waits.all) {
    const { p50Us, p95Us, p99Us } = waits.all;
    const [p50, p95, p99] = [p50Us, p95Us, p99Us].map((us) => formatThreeDigits(usToMs(us)));
    return `Over ${seedCount}: median ${p50} ms, p95 ${p95} ms, p99 ${p99} ms at the writer`;
  }
  if (id === 'lag' && lags.all) {
    const { p50Us, p95Us } = lags.all;
    return `Over ${seedCount}: median ${formatLatency(p50Us)}, p95 ${formatLatency(p95Us)} while replicas applied redo`;
  }
  return null;
}

type Row = readonly (string | number)[];

/** The column headers for `seedTableRows`. */
export const SEED_TABLE_HEADERS = ['Metric', 'p5', 'Median', 'p95', 'p99', 'Samples'] as const;

/** Returns one table row of percentiles per metric, in milliseconds. */
export function seedTableRows({ summary }: MultiSeedResults): readonly Row[] {
  const { waits, quorums, acks, lags } = summary;
  return [
    ...percentileRow('Commit latency at the writer', waits.all),
    ...acks.flatMap((ack, i) => percentileRow(`Ack ${i + 1}`, ack)),
    ...percentileRow('Time to write quorum', quorums.all),
    ...percentileRow('Replica lag', lags.all),
  ];
}

function percentileRow(name: string, percentiles: LatencyPercentiles | null): readonly Row[] {
  if (percentiles === null) return [];
  const { p5Us, p50Us, p95Us, p99Us, count } = percentiles;
  return [[name, ...[p5Us, p50Us, p95Us, p99Us].map((us) => formatThreeDigits(usToMs(us))), count]];
}
