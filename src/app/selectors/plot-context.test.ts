import { describe, expect, it } from 'vitest';
import { computeAccount } from '../../analysis/account/compute-account.ts';
import { replicaLagSeries } from '../../analysis/metrics/charts/replica-lag.ts';
import { seriesAt } from '../../analysis/metrics/charts/series.testkit.ts';
import { MetricsHistory } from '../../analysis/metrics/metrics-history.ts';
import { replicaLagPlot } from '../../graphics/scene/metrics/lag.ts';
import type { Plot } from '../../graphics/scene/metrics/plot.ts';
import { buildMetricsPlots } from '../../graphics/scene/metrics/plots.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { formatSpan } from '../../text/span.ts';
import { plotContextOf, replicaRecordsOf } from './plot-context.ts';

type Script = readonly (readonly [ms: number, act: Act])[];

const crash = (target: string): Act => ({ op: 'crash', target });
const restore = (target: string): Act => ({ op: 'restore', target });

/** `firstMs` is where the charts' history begins, as if the earlier events had left the cache. */
function simulate(script: Script, untilMs: number, { firstMs = 0, replicas = 1 } = {}) {
  const interventions = script.map(([ms, act]) => ({ at: endOfInstant(millis(ms)), act }));
  const { scenario, seed } = createHomeRun();
  const run = {
    scenario: { ...scenario, config: { ...scenario.config, replicas } },
    seed,
    interventions,
  };
  const [world, metrics, nowUs] = [createWorld(run), new MetricsHistory(), millis(untilMs)];
  while (world.hasEventBy(endOfInstant(nowUs))) {
    const event = world.step()!;
    if (event.timeUs >= millis(firstMs)) metrics.read(event);
  }
  const account = computeAccount(run, endOfInstant(nowUs));
  const view = buildClusterView(world);
  const context = plotContextOf(view, nowUs, { account, isBehind: false });
  const series = seriesAt(metrics, nowUs, 'all', context);
  const outage = account.writes.find(({ kind }) => kind === 'stopped');
  return { account, view, metrics, series, outage, plots: buildMetricsPlots(series) };
}

const linesOf = ({ panels }: Plot) =>
  panels.flatMap(({ marks }) => marks).filter(({ kind }) => kind === 'line' || kind === 'area');

const crossing = (plot: Plot, timeUs: number) =>
  linesOf(plot)
    .filter(({ points }) => points[0]![0] < timeUs && timeUs < points.at(-1)![0])
    .map(({ series }) => series);

const figuresOf = (plots: readonly Plot[]) => plots.map(({ keyMetric }) => keyMetric.value);

describe('after a failover', () => {
  const { series, outage, plots, view } = simulate([[1_000, crash('W')]], 23_000);
  const { fromUs, toUs } = outage!;

  it('the account’s outage is a gap with its cause, and no line runs through it', () => {
    const cause = expect.stringContaining('writer');
    expect(series.gaps.at(-1)).toMatchObject({ kind: 'outage', fromUs, toUs, cause });
    const others = plots.flatMap((plot) => crossing(plot, fromUs + millis(500)));
    // The replica is up until its promotion.
    expect(others).toEqual(['read point']);
  });

  it('every summary leads with the outage, and no figure hides it', () => {
    const length = formatSpan(toUs - fromUs);
    for (const { summary } of plots) expect(summary).toMatch(`Writes stopped for ${length}`);
    const [median, max, , traffic] = plots.map(({ keyMetric }) => keyMetric);
    expect(max!.value).toBe(`${length} outage`);
    for (const each of [median, traffic]) expect(each!.label).toMatch(/not counting the outage/);
  });

  it('only the figures that leave the outage out say so', () => {
    const [lateAcks, latency] = plots.map(({ caption }) => caption);
    expect(lateAcks).toMatch(
      /up to 18(\.\d+)?\ss\. (It|They|\d+ of them) waited through the outage$/,
    );
    expect(latency).toMatch(/not counting the outage$/);
  });

  it('the promoted replica’s read point ends', () => {
    expect(view.endpoint.writer).toBe('R1');
    const [, line] = series.lsnProgress.readPoints.find(([id]) => id === 'R1')!;
    expect(line.flat().at(-1)!.timeUs).toBeLessThan(toUs);
  });

  it('the recovery’s messages count toward no commit', () => {
    const [before, after] = series.traffic.byMessages.map((part) =>
      Math.max(...part.map(({ messages }) => messages)),
    );
    expect(after).toBeLessThanOrEqual(before!);
  });
});

it('leaves a gap in the read point of a replica while it is down', () => {
  const script: Script = [
    [500, crash('R1')],
    [2_500, restore('R1')],
  ];
  const { series, plots } = simulate(script, 4_000);
  expect(series.lsnProgress.readPoints[0]![1]).toHaveLength(2);
  expect(crossing(plots[2]!, millis(1_500))).not.toContain('read point');
});

it('keeps no figure from before an outage that lasts', () => {
  const noWriter = simulate([[1_000, crash('W')]], 3_000);
  expect(figuresOf(noWriter.plots)).toEqual([
    'stopped',
    expect.stringMatching(/s outage$/),
    'stopped',
    'stopped',
  ]);
  const noQuorum = simulate(
    ['A1', 'B1', 'C1'].map((id) => [1_000, crash(id)]),
    4_000,
  );
  const [max, inFlight] = [/^over [\d.]+ s$/, /^\d+ waiting$/].map((each) =>
    expect.stringMatching(each),
  );
  expect(figuresOf(noQuorum.plots)).toEqual(['stopped', max, inFlight, 'stopped']);
  for (const { summary } of noQuorum.plots) expect(summary).toMatch(/waiting at the writer/);
});

it('reports a slowdown that most commits share', () => {
  const script: Script = [
    [1_000, { op: 'crash-zone', az: 'C' }],
    [1_000, { op: 'slow', target: 'A1', on: true }],
  ];
  expect(simulate(script, 4_000).plots[0]!.summary).toMatch(/^4\d of 61 commits were slow/);
});

it('names the period, and an outage before it, once earlier data is gone', () => {
  const { series } = simulate([[1_000, crash('W')]], 23_000, { firstMs: 21_000 });
  expect(series.periodText).toMatch(
    /^Figures cover (21\.\d+.s) to 23\.0+.s\. Writes stopped before that\. Data before \1 is no longer kept\.$/,
  );
});

it('shows no figure about commits while the account is behind', () => {
  const { account, view, metrics } = simulate([], 1_000);
  const context = plotContextOf(view, millis(2_000), { account, isBehind: true });
  const [median, max, , traffic] = figuresOf(
    buildMetricsPlots(seriesAt(metrics, millis(2_000), 'all', context)),
  );
  expect([median, max, traffic]).toEqual(['–', '–', '–']);
});

describe('the lag chart', () => {
  function lagPlotOf(script: Script, untilMs: number, replicas: number): Plot {
    const { account, series } = simulate(script, untilMs, { replicas });
    return replicaLagPlot(series, replicaLagSeries(replicaRecordsOf(account), series));
  }
  const labelsOf = (plot: Plot) => linesOf(plot).flatMap(({ label }) => label ?? []);

  it('climbs for a replica that is cut off', () => {
    const plot = lagPlotOf([[1_000, { op: 'isolate', target: 'R1', on: true }]], 4_000, 2);
    expect(plot.summary).toMatch(/^R1 is 2\.\d+ s behind$/);
    expect(plot.keyMetric.value).toMatch(/^2\.\d+ s$/);
    expect(linesOf(plot)[0]!.points.at(-1)![1]).toBeGreaterThan(2_000);
  });

  it('draws every replica, and names the slow one', () => {
    const plot = lagPlotOf([[0, { op: 'slow', target: 'R1', on: true }]], 3_000, 3);
    expect(labelsOf(plot)).toEqual(['R1', 'R2', 'R3']);
    expect(plot.summary).toMatch(/at R1$/);
    expect(Number.parseFloat(plot.keyMetric.value)).toBeGreaterThan(3);
  });

  it('has a gap, with its cause, while a replica is down', () => {
    const plot = lagPlotOf(
      [
        [500, crash('R1')],
        [2_500, restore('R1')],
      ],
      4_000,
      1,
    );
    expect(linesOf(plot)).toHaveLength(2);
    expect(crossing(plot, millis(1_500))).toEqual([]);
    const texts = [plot.summary, plot.keyMetric.label, plot.panels[0]!.annotations![0]!.text];
    for (const text of texts) expect(text).toContain('R1 was down');
  });
});

it('claims to leave out no outage that commits waited through at the writer', () => {
  const nodes = ['A1', 'B1', 'C1'];
  const { plots } = simulate(
    [
      ...nodes.map((target) => [1_000, crash(target)] as const),
      ...nodes.map((target) => [3_000, { op: 'restore', target }] as const),
    ],
    6_000,
  );
  const captions = plots.map(({ caption }) => caption);
  expect(captions[0]).toMatch(/waited through the outage$/);
  for (const caption of captions) expect(caption).not.toMatch(/not counting/);
});
