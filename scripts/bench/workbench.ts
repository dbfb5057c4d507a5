import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { build, preview } from 'vite';
import {
  type BenchPage,
  benchmarkFrameRate,
  closeBenchPage,
  framesPerSecond,
  launchBrowser,
  openBenchPage,
  readCdpMetric,
  resultRow,
  type ServedSite,
  samplePerformance,
} from './bench-page.ts';
import { encodeLongRunLink } from './engine-measurements.ts';
import { latencyBudgetRow, measurePageLoads } from './page-loads.ts';
import { formatNumber, formatWithRange, type ResultRow, summarizeSamples } from './table.ts';

const LINK_REOPEN_COUNT = 5;
const SAMPLE_MS = 5_000;
const HEAP_SAMPLE_MS = 30_000;
const TARGET_IN_FLIGHT = 400;

/** Builds the app into `folder` and serves it while `measure` runs. */
export async function withServedSite<T>(
  folder: string,
  measure: (site: ServedSite) => Promise<T>,
): Promise<T> {
  const outDir = join(folder, 'page');
  await build({ logLevel: 'error', build: { outDir, emptyOutDir: true } });
  const server = await preview({
    logLevel: 'error',
    build: { outDir },
    preview: { port: 4_180, strictPort: false },
  });
  const url = server.resolvedUrls?.local[0] ?? '';
  const browser = await launchBrowser();
  try {
    // Settings from before the landing page existed, such as an empty object, make the app open the
    // workbench directly.
    return await measure({ browser, url, folder: outDir, settings: '{}' });
  } finally {
    await browser.close();
    await server.close();
  }
}

/** Benchmarks the workbench's load time, playback cost and command latency. */
export async function benchmarkWorkbench(site: ServedSite): Promise<readonly ResultRow[]> {
  return [
    ...(await benchmarkLoad(site)),
    ...(await benchmarkPlayback(site)),
    ...(await benchmarkBurst(site)),
    ...(await benchmarkPaused(site)),
    ...(await benchmarkCommands(site)),
  ];
}

async function benchmarkLoad(site: ServedSite): Promise<readonly ResultRow[]> {
  const timings = await measurePageLoads(site);
  const pluck = (read: (load: (typeof timings)[number]) => number): readonly number[] =>
    timings.map(read);
  return [
    latencyBudgetRow(
      'First contentful paint',
      250,
      pluck(({ firstPaintMs }) => firstPaintMs),
    ),
    latencyBudgetRow(
      'Live cluster',
      500,
      pluck(({ pictureMs }) => pictureMs),
    ),
    latencyBudgetRow(
      'Live cluster and the rest of the page',
      500,
      pluck(({ liveMs }) => liveMs),
    ),
    latencyBudgetRow(
      'Total blocking time',
      50,
      pluck(({ blockedMs }) => blockedMs),
    ),
  ];
}

async function benchmarkPlayback(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  await benchPage.page.evaluate(() => window.redoscope?.play());
  await benchPage.page.waitForTimeout(2_000);
  const rows = await benchmarkFrameRate('Workbench', benchPage);
  const growth = await measureHeapGrowth(benchPage);
  await closeBenchPage(benchPage);
  return [
    ...rows,
    resultRow(
      'Workbench: heap growth',
      '≤ 0.1 MB/min once history is full',
      growth,
      'MB/min',
      null,
    ),
  ];
}

async function measureHeapGrowth({ page, cdp }: BenchPage): Promise<number> {
  const usedHeapMb = async (): Promise<number> => {
    await cdp.send('HeapProfiler.collectGarbage');
    return (await readCdpMetric(cdp, 'JSHeapUsedSize')) / 1e6;
  };
  const before = await usedHeapMb();
  await page.waitForTimeout(HEAP_SAMPLE_MS);
  return ((await usedHeapMb()) - before) * (60_000 / HEAP_SAMPLE_MS);
}

/**
 * Measures rendering during a burst of writes, played so slowly that its messages stay in flight
 * for the whole sample.
 */
async function benchmarkBurst(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  const { page } = benchPage;
  await page.evaluate(async () => {
    const api = window.redoscope;
    await api?.open('busy');
    await api?.intervene({ at: { timeUs: 20_000, n: 0 }, act: { op: 'write', count: 400 } });
  });
  const flights = await page.evaluate(async (target) => {
    const api = window.redoscope;
    const count = (): number =>
      (api?.state() as { readonly flights: readonly unknown[] } | undefined)?.flights.length ?? 0;
    for (let timeUs = 20_100; timeUs < 40_000 && count() < target; timeUs += 50)
      await api?.seek(timeUs);
    const reached = count();
    await api?.play(50);
    return reached;
  }, TARGET_IN_FLIGHT);
  await page.waitForTimeout(2_000);
  const sample = await samplePerformance(benchPage, SAMPLE_MS);
  const stats = await page.evaluate(() => window.redoscope?.frameStats());
  await closeBenchPage(benchPage);
  const [p50, p95] = [stats?.p50Ms ?? Number.NaN, stats?.p95Ms ?? Number.NaN];
  return [
    {
      label: `${flights} messages in flight: script per frame`,
      budget: 'p50 ≤ 3 ms, p95 ≤ 8 ms',
      measured: `p50 ${formatNumber(p50)} ms, p95 ${formatNumber(p95)} ms`,
      passes: flights >= TARGET_IN_FLIGHT ? p50 <= 3 && p95 <= 8 : null,
    },
    resultRow(
      `${flights} messages in flight: frames`,
      '60 frames/s',
      framesPerSecond(sample),
      '/s',
      framesPerSecond(sample) >= 59,
    ),
  ];
}

async function benchmarkPaused(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  const { page } = benchPage;
  await page.evaluate(async () => {
    await window.redoscope?.play();
    await window.redoscope?.pause();
  });
  await page.waitForTimeout(500);
  const before = await page.evaluate(() => window.redoscope?.frameStats());
  await page.waitForTimeout(2_000);
  const after = await page.evaluate(() => window.redoscope?.frameStats());
  await closeBenchPage(benchPage);
  const requestedFrames =
    (after?.requestedWhilePaused ?? 0) + (after?.frames ?? 0) - (before?.frames ?? 0);
  return [
    resultRow('Animation frames while paused', '0', requestedFrames, '', requestedFrames === 0),
  ];
}

/** Measures the latency of common commands by timing the promises of the console API. */
async function benchmarkCommands(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  const timings = await benchPage.page.evaluate(async () => {
    const api = window.redoscope;
    const timed = async (work: () => Promise<unknown> | undefined): Promise<number> => {
      const startMs = performance.now();
      await work();
      return performance.now() - startMs;
    };
    await api?.seek(500_000);
    await api?.seek(250_000);
    const kill = await timed(() => api?.intervene({ op: 'crash', target: 'B2' }));
    const seeks: number[] = [];
    const steps: number[] = [];
    for (let i = 0; i < 40; i++) {
      seeks.push(await timed(() => api?.seek(((i * 97) % 250) * 1_000)));
      steps.push(await timed(() => api?.step('event', i % 2 === 0 ? 1 : -1)));
    }
    return { kill, seeks, steps };
  });
  const reopened: number[] = [];
  for (let i = 0; i < LINK_REOPEN_COUNT; i++)
    reopened.push(await measureReopenMs(benchPage.page, encodeLongRunLink()));
  await closeBenchPage(benchPage);
  const seeks = summarizeSamples(timings.seeks);
  const steps = summarizeSamples(timings.steps);
  return [
    resultRow('Kill a node', '', timings.kill, 'ms', null),
    {
      label: 'Seek, in the page',
      budget: '',
      measured: formatWithRange(seeks, 'ms'),
      passes: null,
    },
    {
      label: 'Step ±1, in the page',
      budget: '≤ 8 ms',
      measured: formatWithRange(steps, 'ms'),
      passes: steps.median <= 8,
    },
    latencyBudgetRow('Link for 30 interventions reopened', 300, reopened),
  ];
}

const measureReopenMs = (page: Page, link: string): Promise<number> =>
  page.evaluate(async (source) => {
    await window.redoscope?.open('quiet');
    const startMs = performance.now();
    await window.redoscope?.open(source);
    return performance.now() - startMs;
  }, link);
