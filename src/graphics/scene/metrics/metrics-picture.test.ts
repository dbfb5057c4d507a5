import { beforeAll, describe, expect, it } from 'vitest';
import { seriesAt } from '../../../analysis/metrics/charts/series.testkit.ts';
import { MetricsHistory } from '../../../analysis/metrics/metrics-history.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { millis } from '../../../sim/engine/time.ts';
import type { Scene } from '../drawing/display-list.ts';
import { serializeScene } from '../scene-snapshot.testkit.ts';
import { findIllegibleTexts, sceneItems, testViewport, VIEWPORT_SIZES } from '../texts.testkit.ts';
import { describeCostComparison } from './bill-text.ts';
import {
  type MetricsChartData,
  type MetricsDisplayOptions,
  renderChartGrid,
  renderMetricsPicture,
} from './metrics-picture.ts';
import type { Plot } from './plot.ts';
import { buildMetricsPlots } from './plots.ts';

const UNTIL_US = millis(60);
const BILL = { finding: 'Aurora Standard is cheaper', origin: 'Prices: published' };

const displayOptions = (expanded: MetricsDisplayOptions['expanded']): MetricsDisplayOptions => ({
  expanded,
  readout: null,
  selected: null,
});

describe('the display list of the metrics charts', () => {
  let plots: readonly Plot[];
  let chartData: MetricsChartData;
  let draw: (widthPx: number, heightPx: number) => Scene;
  beforeAll(() => {
    const { config } = DEFAULT_RUN.scenario;
    const kernel = new Kernel(createAuroraModel(config), 1, []);
    const history = new MetricsHistory();
    while ((kernel.nextUs() ?? Number.POSITIVE_INFINITY) <= UNTIL_US) {
      const event = kernel.step();
      if (event) history.read(event);
    }
    const series = seriesAt(history, UNTIL_US);
    plots = buildMetricsPlots(series);
    chartData = { plots, series };
    draw = (widthPx, heightPx) =>
      renderChartGrid({ ...chartData, bill: BILL }, testViewport({ widthPx, heightPx })).scene;
  });

  it('contains the name and marks of every chart, and the bill', () => {
    const { actors } = draw(900, 700);
    const texts = actors.flatMap((item) => (item.kind === 'text' ? [item.text] : []));
    for (const { name } of plots) expect(texts.some((text) => text.startsWith(name))).toBe(true);
    expect(texts).toEqual(expect.arrayContaining(Object.values(BILL)));
    expect(texts).toContain('Figures cover 0.000 ms to 60.000 ms.');
    const drawn = actors.filter(({ kind }) => kind === 'path').length;
    const marks = plots
      .flatMap(({ panels }) => panels.flatMap((panel) => panel.marks))
      .filter(({ points }) => points.length > 0);
    expect(drawn).toBe(marks.length);
  });

  it('gives every item a unique ID', () => {
    const ids = draw(900, 700).actors.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('clips every mark to an area inside the picture', () => {
    const { actors, width, height } = draw(900, 700);
    for (const item of actors) {
      if (item.kind !== 'path') continue;
      const { clip } = item;
      expect(clip).toBeDefined();
      expect(clip!.x).toBeGreaterThanOrEqual(0);
      expect(clip!.x + clip!.w).toBeLessThanOrEqual(width);
      expect(clip!.y + clip!.h).toBeLessThanOrEqual(height);
    }
  });

  it('matches the snapshot', () => {
    expect(
      serializeScene(
        renderMetricsPicture(chartData, displayOptions('late-acks'), testViewport()).scene,
      ),
    ).toMatchSnapshot();
  });

  it.each(VIEWPORT_SIZES)(
    'keeps all text legible for each expanded chart and for the grid at $widthPx × $heightPx',
    (size) => {
      for (const expanded of [...plots.map(({ id }) => id), 'all'] as const) {
        const { scene } = renderMetricsPicture(
          chartData,
          displayOptions(expanded),
          testViewport(size),
        );
        expect(scene.height).toBeCloseTo(size.heightPx);
        expect([expanded, findIllegibleTexts(scene)]).toEqual([expanded, []]);
      }
    },
  );

  it.each(VIEWPORT_SIZES)('truncates no summary or cost line at $widthPx × $heightPx', (size) => {
    const bill = {
      ...BILL,
      finding: describeCostComparison({ standard: 1_742, optimized: 1_774 }),
    };
    const { actors } = renderMetricsPicture(
      { ...chartData, bill },
      displayOptions('all'),
      testViewport(size),
    ).scene;
    const lines = actors.flatMap((item) =>
      item.kind === 'text' && /head 0|footer/.test(item.id) ? item.text : [],
    );
    expect(lines.join(' ')).toContain(bill.finding);
    expect(lines.filter((text) => text.endsWith('…'))).toEqual([]);
  });

  it.each([
    { widthPx: 1_167, heightPx: 256 },
    { widthPx: 430, heightPx: 320 },
  ])('titles a small chart by what it draws, and names its figure at $widthPx px', (size) => {
    const { scene } = renderMetricsPicture(chartData, displayOptions('all'), testViewport(size));
    const textOf = (id: string) => sceneItems(scene).find((item) => item.id === id);
    for (const { id, name, keyMetric } of plots) {
      const { label, shortLabel, value } = keyMetric;
      const named = [label, shortLabel].map((each) => `${each}: ${value}`);
      const titles = [name, name.replace(' at the writer', '')];
      expect(textOf(`${id}.name`)).toMatchObject({ text: expect.toBeOneOf(titles) });
      expect(textOf(`${id}.figure`)).toMatchObject({ text: expect.toBeOneOf(named) });
    }
  });

  it('hit-tests to a data point in the large chart, and to the whole chart in a small one', () => {
    const { hitTest } = renderMetricsPicture(
      chartData,
      displayOptions('late-acks'),
      testViewport(),
    );
    expect(hitTest?.(500, 200)?.name).toMatch(/^At .*: Transaction \d+ committed in/);
    expect(hitTest?.(200, VIEWPORT_SIZES[0].heightPx - 44)).toMatchObject({
      plotId: 'latency',
      readout: null,
    });
    const { widthPx, heightPx } = VIEWPORT_SIZES[0];
    expect(hitTest?.(widthPx - 40, heightPx - 44)).toMatchObject({ plotId: 'traffic' });
  });

  it.each([390, 688, 1_400])(
    'grows tall enough to fit every chart at a width of %i pixels',
    (widthPx) => {
      const { height, actors } = draw(widthPx, 100);
      expect(height).toBeGreaterThan(340);
      const lowest = Math.max(...actors.map((item) => ('y' in item ? item.y : 0)));
      expect(lowest).toBeLessThanOrEqual(height);
    },
  );
});
