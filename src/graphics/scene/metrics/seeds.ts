import type {
  LatencyPercentiles,
  LatencySummary,
  PercentileBand,
} from '../../../analysis/history/metrics/seed-summary.ts';
import { formatCount } from '../../../text/format.ts';
import { axisFromZero, figure, lengthText, msOf } from './axis-words.ts';
import type { Mark2, Mark3, Panel, Plot, PlotMark } from './plot.ts';

/** What other seeds of the same run did. */
export interface Seeds {
  readonly summary: LatencySummary;
  /** How many. */
  readonly count: number;
}

/** The scale of a chart grows no more than so many times to show what other seeds did. */
const MAX_AXIS_GROWTH = 3;

/** The charts with what other seeds did laid upon those that show lengths of time. */
export const withSeeds = (plots: readonly Plot[], seeds: Seeds): readonly Plot[] =>
  plots.map((plot) => {
    const bands = bandsOf(plot.id, seeds.summary);
    const found = findingOf(plot.id, seeds);
    const [panel, ...others] = plot.panels;
    if (found === null || !panel) return plot;
    const shade = `The band spans p5 to p95 over ${formatCount(seeds.count, 'seed')}, and its line is the median.`;
    return {
      ...plot,
      seeds: found,
      key: `${plot.key} ${shade}`,
      panels: [overlaid(panel, bands), ...others],
    };
  });

function bandsOf(
  id: Plot['id'],
  { waits, quorums, lags }: LatencySummary,
): readonly PercentileBand[] {
  if (id === 'answers' || id === 'latency') return waits.bands;
  if (id === 'lag') return lags.bands;
  return id === 'fan' ? quorums.bands : [];
}

function overlaid(panel: Panel, bands: readonly PercentileBand[]): Panel {
  const [, top] = panel.domain;
  const highest = Math.max(0, ...bands.map(({ p95Us }) => msOf(p95Us)));
  const axis =
    highest > top ? axisFromZero([Math.min(highest, MAX_AXIS_GROWTH * top)], 0.5, 4) : {};
  const parts = unbroken(bands);
  const lines = parts.map((part) => lineOf(part, part === parts.at(-1) ? 'seeds' : null));
  return { ...panel, ...axis, marks: [...parts.map(shadeOf), ...panel.marks, ...lines] };
}

/** Slices that follow upon each other; where there was too little to show, nothing is drawn. */
function unbroken(bands: readonly PercentileBand[]): readonly (readonly PercentileBand[])[] {
  const begins = bands.flatMap(({ fromUs }, i) => (fromUs === bands[i - 1]?.toUs ? [] : [i]));
  return begins.map((from, i) => bands.slice(from, begins[i + 1]));
}

/** Each slice is a step as wide as itself. */
const shadeOf = (bands: readonly PercentileBand[]): PlotMark => ({
  kind: 'area',
  series: 'seeds',
  label: null,
  stepped: false,
  points: bands.flatMap(({ fromUs, toUs, p5Us, p95Us }): readonly Mark3[] => [
    [fromUs, msOf(p5Us), msOf(p95Us)],
    [toUs, msOf(p5Us), msOf(p95Us)],
  ]),
});

const lineOf = (bands: readonly PercentileBand[], label: string | null): PlotMark => ({
  kind: 'line',
  series: 'seeds median',
  label,
  stepped: false,
  points: bands.flatMap(({ fromUs, toUs, p50Us }): readonly Mark2[] => [
    [fromUs, msOf(p50Us)],
    [toUs, msOf(p50Us)],
  ]),
});

function findingOf(id: Plot['id'], { summary, count }: Seeds): string | null {
  const of = formatCount(count, 'seed');
  const { waits, lags, acks } = summary;
  if ((id === 'answers' || id === 'latency') && waits.all) {
    const { p50Us, p95Us, p99Us } = waits.all;
    const [half, p95, nearlyAll] = [p50Us, p95Us, p99Us].map((us) => figure(msOf(us)));
    return `Over ${of}: median ${half} ms, p95 ${p95} ms, p99 ${nearlyAll} ms`;
  }
  if (id === 'lag' && lags.all) {
    const { p50Us, p95Us } = lags.all;
    return `Over ${of}: median ${lengthText(p50Us)}, p95 ${lengthText(p95Us)}`;
  }
  if (id !== 'fan' || acks.length === 0) return null;
  const halves = acks.map(({ p50Us }) => figure(msOf(p50Us)));
  return `Over ${of}, median ack times: ${halves.join(' · ')} ms`;
}

type Row = readonly (string | number)[];

/** Heads of the rows below. */
export const SEED_HEADS = ['Metric', 'p5', 'Median', 'p95', 'p99', 'Samples'] as const;

/** What other seeds did, as rows of a table, in milliseconds. */
export function seedRows({ summary }: Seeds): readonly Row[] {
  const { waits, quorums, acks, lags } = summary;
  return [
    ...rowOf('Commit latency', waits.all),
    ...acks.flatMap((ack, i) => rowOf(`Ack ${i + 1}`, ack)),
    ...rowOf('Time to write quorum', quorums.all),
    ...rowOf('Replica lag', lags.all),
  ];
}

function rowOf(name: string, found: LatencyPercentiles | null): readonly Row[] {
  if (found === null) return [];
  const { p5Us, p50Us, p95Us, p99Us, count } = found;
  return [[name, ...[p5Us, p50Us, p95Us, p99Us].map((us) => figure(msOf(us))), count]];
}
