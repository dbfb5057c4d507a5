import { beforeAll, describe, expect, it } from 'vitest';
import { seriesAt } from '../../../analysis/metrics/charts/series.testkit.ts';
import { MetricsHistory } from '../../../analysis/metrics/metrics-history.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { millis } from '../../../sim/engine/time.ts';
import { formatLatency, formatThreeDigits } from './number-format.ts';
import type { Plot, PlotMark } from './plot.ts';
import { buildMetricsPlots } from './plots.ts';

const { config } = DEFAULT_RUN.scenario;
const UNTIL_US = millis(400);

function recordMetrics(interventions: readonly Intervention[] = []): MetricsHistory {
  const kernel = new Kernel(createAuroraModel(config), 1, interventions);
  const history = new MetricsHistory();
  while ((kernel.nextUs() ?? Number.POSITIVE_INFINITY) <= UNTIL_US) {
    const event = kernel.step();
    if (event) history.read(event);
  }
  return history;
}

const pointsOf = (plot: Plot, kind: PlotMark['kind'], series: PlotMark['series']) =>
  plot.panels
    .flatMap(({ marks }) => marks)
    .filter((mark) => mark.kind === kind && mark.series === series)
    .flatMap(({ points }): readonly (readonly number[])[] => points);

describe('the charts of a run without faults', () => {
  let history: MetricsHistory;
  let plots: Readonly<Record<Plot['id'], Plot>>;
  beforeAll(() => {
    history = recordMetrics();
    const all = buildMetricsPlots(seriesAt(history, UNTIL_US));
    plots = Object.fromEntries(all.map((plot) => [plot.id, plot])) as typeof plots;
  });

  it('have summaries that agree with the plotted data', () => {
    const waits = history.commits.map(({ waitedUs }) => waitedUs).toSorted((a, b) => a - b);
    const medianUs = waits[Math.floor(waits.length / 2)]!;
    const [, reportedMedianMs] =
      /^Commit latency at the writer: median ([\d.]+) ms, p99 [\d.]+ ms$/.exec(
        plots.latency.summary,
      )!;
    expect(Math.abs(Number(reportedMedianMs) - medianUs / 1_000)).toBeLessThan(0.05);
    expect(plots['lsn-progress'].summary).toMatch(/in flight/);
    expect(plots.traffic.summary).toMatch(
      /^Each commit takes [\d.]+ messages and [\d.]+\sKB of redo records$/,
    );
  });

  it('have a dot and a stem for every commit, and a ring for every late ack', () => {
    const { commits } = history;
    expect(pointsOf(plots.latency, 'dots', 'commit')).toHaveLength(commits.length);
    expect(pointsOf(plots['late-acks'], 'stems', 'commit')).toHaveLength(commits.length);
    const late = commits.flatMap(({ acks, returned }) =>
      acks.filter(({ atUs }) => atUs > returned.timeUs),
    );
    expect(pointsOf(plots['late-acks'], 'rings', 'late answer')).toHaveLength(late.length);
  });

  it('give every point a description and a position in the run', () => {
    for (const { points, name } of Object.values(plots)) {
      expect(points.length, name).toBeGreaterThan(0);
      expect(points.length, name).toBeLessThanOrEqual(302);
      for (const point of points) {
        const { at, value } = point;
        expect(point.describe()).toMatch(/\d/);
        expect(point.describe()).not.toMatch(/NaN|undefined|null/);
        expect(at.timeUs).toBeLessThanOrEqual(UNTIL_US);
        expect(value).toBeGreaterThanOrEqual(0);
      }
    }
    expect(plots['late-acks'].points[0]!.describe()).toMatch(
      /in ms: ([ABC]\d.[\d.]+ · ){3}[ABC]\d.[\d.]+ \(write quorum\)( · [ABC]\d.[\d.]+){2}$/,
    );
  });

  it.each(['late-acks', 'latency', 'lsn-progress', 'traffic'] as const)(
    'keep all marks within the axis range: %s',
    (id) => {
      for (const { domain, marks, ticks } of plots[id].panels) {
        const [from, to] = domain;
        expect(ticks.filter((tick) => tick < from || tick > to)).toEqual([]);
        const values = marks.flatMap(valuesOf);
        expect(Math.max(...values)).toBeLessThanOrEqual(to);
        expect(Math.min(...values)).toBeGreaterThanOrEqual(from);
      }
    },
  );
});

const valuesOf = ({ points }: PlotMark): readonly number[] =>
  points.flatMap(([, ...values]: readonly number[]) => values);

describe('the charts of a run with crashed nodes', () => {
  const crash = (ms: number, target: string): Intervention => ({
    at: { timeUs: millis(ms), n: 0 },
    act: { op: 'crash', target },
  });

  it('report that commits are waiting, and for how long', () => {
    const history = recordMetrics(['A1', 'B1', 'C1'].map((host) => crash(300, host)));
    const pendingCommits = [{ txn: 7, sinceUs: millis(310) }];
    const [, latency] = buildMetricsPlots(seriesAt(history, UNTIL_US, 'auto', { pendingCommits }));
    expect(latency!.summary).toBe('1 commit is waiting at the writer, the oldest for 90.0 ms');
  });

  it('show fewer late acks while one segment is down', () => {
    const history = recordMetrics([crash(100, 'A1')]);
    const [answers] = buildMetricsPlots(seriesAt(history, UNTIL_US, millis(200)));
    const late = pointsOf(answers!, 'rings', 'late answer');
    expect(late.length).toBeLessThan(2 * answers!.points.length);
  });
});

describe('chart numbers', () => {
  it('are formatted with about three digits and one unit', () => {
    expect([0.934, 12.34, 456.7].map(formatThreeDigits)).toEqual(['0.93', '12.3', '457']);
    expect([930, 12_340, 1_280_000].map(formatLatency)).toEqual(['0.93 ms', '12.3 ms', '1.28 s']);
  });
});
