import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { build, preview } from 'vite';
import { longLink } from './engine-runs.ts';
import { latencyBudgetRow, loads } from './loads.ts';
import {
  close,
  frameRows,
  launch,
  metric,
  open,
  perSecond,
  row,
  type Served,
  type Subject,
  watch,
} from './subject.ts';
import { figure, type Row, spreadOf, withSpread } from './table.ts';

const LINKS = 5;
const WATCH_MS = 5_000;
const HEAP_MS = 30_000;
const TARGET_IN_FLIGHT = 400;

/** Builds the page as it is now into a folder, and serves it while something is measured. */
export async function withPage<T>(
  folder: string,
  measure: (served: Served) => Promise<T>,
): Promise<T> {
  const outDir = join(folder, 'page');
  await build({ logLevel: 'error', build: { outDir, emptyOutDir: true } });
  const server = await preview({
    logLevel: 'error',
    build: { outDir },
    preview: { port: 4_180, strictPort: false },
  });
  const address = server.resolvedUrls?.local[0] ?? '';
  const browser = await launch();
  try {
    // Settings from before there was a simple stage: the workbench opens.
    return await measure({ browser, address, folder: outDir, settings: '{}' });
  } finally {
    await browser.close();
    await server.close();
  }
}

/** The workbench: how soon it is there, what it costs, and how soon it does what it is told. */
export async function workbenchRows(served: Served): Promise<readonly Row[]> {
  return [
    ...(await loading(served)),
    ...(await running(served)),
    ...(await crowded(served)),
    ...(await paused(served)),
    ...(await used(served)),
  ];
}

async function loading(served: Served): Promise<readonly Row[]> {
  const seen = await loads(served);
  const each = (read: (load: (typeof seen)[number]) => number): readonly number[] => seen.map(read);
  return [
    latencyBudgetRow(
      'First contentful paint',
      250,
      each(({ firstMs }) => firstMs),
    ),
    latencyBudgetRow(
      'Live cluster',
      500,
      each(({ pictureMs }) => pictureMs),
    ),
    latencyBudgetRow(
      'Live cluster, and the whole page around it',
      500,
      each(({ liveMs }) => liveMs),
    ),
    latencyBudgetRow(
      'Total blocking time',
      50,
      each(({ blockedMs }) => blockedMs),
    ),
  ];
}

async function running(served: Served): Promise<readonly Row[]> {
  const subject = await open(served);
  await subject.page.evaluate(() => window.redoscope?.play());
  await subject.page.waitForTimeout(2_000);
  const rows = await frameRows('Default page', subject);
  const growth = await heapGrowth(subject);
  await close(subject);
  return [
    ...rows,
    row('Default page: heap growth', '≤ 0.1 MB/min once history is full', growth, 'MB/min', null),
  ];
}

async function heapGrowth({ page, cdp }: Subject): Promise<number> {
  const used = async (): Promise<number> => {
    await cdp.send('HeapProfiler.collectGarbage');
    return (await metric(cdp, 'JSHeapUsedSize')) / 1e6;
  };
  const before = await used();
  await page.waitForTimeout(HEAP_MS);
  return ((await used()) - before) * (60_000 / HEAP_MS);
}

/** A burst, played so slowly that its messages stay in the air while frames are counted. */
async function crowded(served: Served): Promise<readonly Row[]> {
  const subject = await open(served);
  const { page } = subject;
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
  const seen = await watch(subject, WATCH_MS);
  const stats = await page.evaluate(() => window.redoscope?.frameStats());
  await close(subject);
  const [p50, p95] = [stats?.p50Ms ?? Number.NaN, stats?.p95Ms ?? Number.NaN];
  return [
    {
      what: `${flights} messages in flight: script per frame`,
      budget: 'p50 ≤ 3 ms, p95 ≤ 8 ms',
      measured: `p50 ${figure(p50)} ms, p95 ${figure(p95)} ms`,
      passes: flights >= TARGET_IN_FLIGHT ? p50 <= 3 && p95 <= 8 : null,
    },
    row(
      `${flights} messages in flight: frames`,
      '60 frames/s',
      perSecond(seen),
      '/s',
      perSecond(seen) >= 59,
    ),
  ];
}

async function paused(served: Served): Promise<readonly Row[]> {
  const subject = await open(served);
  const { page } = subject;
  await page.evaluate(async () => {
    await window.redoscope?.play();
    await window.redoscope?.pause();
  });
  await page.waitForTimeout(500);
  const before = await page.evaluate(() => window.redoscope?.frameStats());
  await page.waitForTimeout(2_000);
  const after = await page.evaluate(() => window.redoscope?.frameStats());
  await close(subject);
  const requestedFrames =
    (after?.requestedWhilePaused ?? 0) + (after?.frames ?? 0) - (before?.frames ?? 0);
  return [row('Animation frames while paused', '0', requestedFrames, '', requestedFrames === 0)];
}

/** How long what people do takes to be done, as the console's promises tell it. */
async function used(served: Served): Promise<readonly Row[]> {
  const subject = await open(served);
  const seen = await subject.page.evaluate(async () => {
    const api = window.redoscope;
    const timed = async (work: () => Promise<unknown> | undefined): Promise<number> => {
      const begun = performance.now();
      await work();
      return performance.now() - begun;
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
  for (let i = 0; i < LINKS; i++) reopened.push(await reopenMs(subject.page, longLink()));
  await close(subject);
  const seeks = spreadOf(seen.seeks);
  const steps = spreadOf(seen.steps);
  return [
    row('Kill a node', '', seen.kill, 'ms', null),
    { what: 'Seek, in the page', budget: '', measured: withSpread(seeks, 'ms'), passes: null },
    {
      what: 'Step ±1, in the page',
      budget: '≤ 8 ms',
      measured: withSpread(steps, 'ms'),
      passes: steps.median <= 8,
    },
    latencyBudgetRow('Link for 30 interventions reopened', 300, reopened),
  ];
}

const reopenMs = (page: Page, link: string): Promise<number> =>
  page.evaluate(async (source) => {
    await window.redoscope?.open('quiet');
    const begun = performance.now();
    await window.redoscope?.open(source);
    return performance.now() - begun;
  }, link);
