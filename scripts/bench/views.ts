import type { Page } from '@playwright/test';
import { VIEW_TABS } from '../../src/app/store/views.ts';
import {
  type BenchPage,
  closeBenchPage,
  framesPerSecond,
  openBenchPage,
  recordFrameIntervals,
  type ServedSite,
  samplePerformance,
} from './bench-page.ts';
import { measureInteractionLatency } from './interactions.ts';
import { formatNumber, quantile, type ResultRow } from './table.ts';

const SAMPLE_MS = 4_000;

/** Benchmarks playback in every view, panning the largest fleet, and interaction latency. */
export async function benchmarkViews(site: ServedSite): Promise<readonly ResultRow[]> {
  return [
    ...(await benchmarkPlayback(site)),
    ...(await benchmarkLargestFleet(site)),
    ...(await benchmarkInteractions(site)),
  ];
}

async function openScenario(benchPage: BenchPage, source: string): Promise<void> {
  const { page } = benchPage;
  await page.evaluate((scenarioId) => window.redoscope?.open(scenarioId), source);
}

async function switchToView(page: Page, index: number): Promise<void> {
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await page.keyboard.press(String(index + 1));
  // A view's code is loaded when the view is first shown.
  await page.waitForTimeout(800);
}

async function benchmarkPlayback(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  await openScenario(benchPage, 'first-write');
  await benchPage.page.evaluate(() => window.redoscope?.seek(300_000));
  await benchPage.page.evaluate(() => window.redoscope?.play());
  const rows: ResultRow[] = [];
  for (const [index, { title }] of VIEW_TABS.entries()) {
    await switchToView(benchPage.page, index);
    const sample = await samplePerformance(benchPage, SAMPLE_MS);
    const script = sample.scriptMs / sample.frames;
    rows.push({
      label: `${title} view, playing: script per frame`,
      budget: '≤ 1.0 ms mean',
      measured: `${formatNumber(script)} ms at ${formatNumber(framesPerSecond(sample))} frames/s`,
      passes: script <= 1,
    });
  }
  await closeBenchPage(benchPage);
  return rows;
}

/**
 * Measures frame intervals while dragging the zoomed-in Fleet view at 128 TiB (13,108 groups,
 * 78,648 segments).
 */
async function benchmarkLargestFleet(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  const { page } = benchPage;
  await openScenario(benchPage, 'first-write');
  await switchToView(
    page,
    VIEW_TABS.findIndex(({ id }) => id === 'fleet'),
  );
  const sizes = page.getByLabel('Volume size');
  const largest = await sizes.locator('option').last().getAttribute('value');
  await sizes.selectOption(largest);
  await page.waitForTimeout(500);
  const box = await page.getByRole('group', { name: /^Fleet: one hexagon/ }).boundingBox();
  if (!box) return [];
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  await page.mouse.move(x, y);
  await page.keyboard.down('Control');
  for (let i = 0; i < 4; i++) await page.mouse.wheel(0, -120);
  await page.keyboard.up('Control');
  const frames = await recordFrameIntervals(page, async () => {
    await page.mouse.down();
    for (let i = 0; i < 120; i++)
      await page.mouse.move(x + 90 * Math.sin(i / 9), y + 60 * Math.cos(i / 7));
    await page.mouse.up();
  });
  await closeBenchPage(benchPage);
  const medianIntervalMs = quantileOf(frames, 0.5);
  return [
    {
      label: 'Fleet of 13,108 groups, dragged: frame interval',
      budget: '60 frames/s',
      measured: `p50 ${formatNumber(medianIntervalMs)} ms, p95 ${formatNumber(quantileOf(frames, 0.95))} ms`,
      passes: medianIntervalMs <= 17.5,
    },
  ];
}

const quantileOf = (values: readonly number[], rank: number): number =>
  quantile(
    values.toSorted((a, b) => a - b),
    rank,
  );

/** Measures Interaction to Next Paint for the most common interactions. */
async function benchmarkInteractions(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  const { page } = benchPage;
  await openScenario(benchPage, 'first-write');
  await page.evaluate(() => window.redoscope?.seek(400_000));
  const track = await page.getByRole('slider', { name: 'Time' }).boundingBox();
  const node = page.getByLabel(/^(Kill|Restart) B2$/);
  const cases: readonly (readonly [
    label: string,
    budgetMs: number,
    work: (i: number) => Promise<void>,
  ])[] = [
    [
      'kill or restore',
      50,
      async () => {
        await advancePastRestart(page);
        await node.first().click();
      },
    ],
    ['step', 50, (i) => page.keyboard.press(i % 2 === 0 ? ',' : '.')],
    ['view change', 50, (i) => page.keyboard.press(String(1 + (i % VIEW_TABS.length)))],
    [
      'seek',
      100,
      (i) =>
        track
          ? page.mouse.click(
              track.x + (track.width * (1 + (i % 7))) / 12,
              track.y + track.height / 2,
            )
          : Promise.resolve(),
    ],
  ];
  const rows: ResultRow[] = [];
  for (const [label, budgetMs, work] of cases) {
    const paints = await measureInteractionLatency(page, work);
    const p95 = quantileOf(paints, 0.95);
    rows.push({
      label: `Interaction to next paint: ${label}`,
      budget: `p95 ≤ ${budgetMs} ms`,
      measured: `p50 ${formatNumber(quantileOf(paints, 0.5))} ms, p95 ${formatNumber(p95)} ms`,
      passes: p95 <= budgetMs,
    });
  }
  await closeBenchPage(benchPage);
  return rows;
}

/**
 * Advances time until B2 has finished restarting, because a restarting node cannot be killed or
 * restarted.
 */
async function advancePastRestart(page: Page): Promise<void> {
  const restarting = page.getByRole('button', { name: 'Restart B2', disabled: true });
  while ((await restarting.count()) > 0)
    await page.evaluate(() => window.redoscope?.seek(window.redoscope.time() + 200_000));
}
