import type { Page } from '@playwright/test';
import {
  type BenchPage,
  closeBenchPage,
  openBenchPage,
  readCdpMetric,
  recordFrameIntervals,
  resultRow,
  type ServedSite,
} from './bench-page.ts';
import { formatNumber, quantile, type ResultRow } from './table.ts';

const SAMPLE_MS = 5_000;
const EMBED_COUNT = 10;

/**
 * An article with stacked embeds that autoplay when visible, followed by enough space to scroll
 * them all off screen.
 */
const articleHtml = (embedCount: number): string => `<!doctype html><title>Article</title>
  <script src="redo-scope.js"></script>
  <body style="margin: 0 auto; max-inline-size: 720px">
  ${'<redo-scope autoplay></redo-scope><p>What it shows.</p>'.repeat(embedCount)}
  <p style="block-size: 200vh">The end.</p>`;

/** Opens the article on the app's own origin, so that all embeds share one main thread. */
async function openArticle(site: ServedSite, embedCount: number): Promise<BenchPage> {
  const benchPage = await openBenchPage({ ...site, settings: null });
  const { page } = benchPage;
  const url = new URL('article.html', site.url).href;
  await page.route(url, (route) =>
    route.fulfill({ contentType: 'text/html', body: articleHtml(embedCount) }),
  );
  await page.goto(url);
  await page.waitForTimeout(3_000);
  return benchPage;
}

interface FrameSample {
  /** Intervals between frames in milliseconds, sorted in ascending order. */
  readonly intervalsMs: readonly number[];
  /** Main-thread busy time, in milliseconds per second. */
  readonly taskMsPerSecond: number;
}

/** Returns the main thread's busy time while `work` runs, in milliseconds per second. */
async function measureMainThreadLoad(
  { cdp }: BenchPage,
  work: () => Promise<void>,
): Promise<number> {
  const before = await readCdpMetric(cdp, 'TaskDuration');
  const startMs = performance.now();
  await work();
  const seconds = (performance.now() - startMs) / 1_000;
  return (((await readCdpMetric(cdp, 'TaskDuration')) - before) * 1_000) / seconds;
}

async function sampleFrames(benchPage: BenchPage, work: () => Promise<void>): Promise<FrameSample> {
  let intervalsMs: readonly number[] = [];
  const taskMsPerSecond = await measureMainThreadLoad(benchPage, async () => {
    intervalsMs = await recordFrameIntervals(benchPage.page, work);
  });
  return { intervalsMs: intervalsMs.toSorted((a, b) => a - b), taskMsPerSecond };
}

async function scrollThrough(page: Page): Promise<void> {
  await page.mouse.move(700, 400);
  const startMs = performance.now();
  while (performance.now() - startMs < SAMPLE_MS) {
    await page.mouse.wheel(0, 60);
    await page.waitForTimeout(50);
  }
}

/**
 * Measures the cost of embedded runs in an article: while playing, while scrolling, and off screen.
 */
export async function benchmarkEmbeds(site: ServedSite): Promise<readonly ResultRow[]> {
  const singlePage = await openArticle(site, 1);
  const single = await sampleFrames(singlePage, () => singlePage.page.waitForTimeout(SAMPLE_MS));
  await closeBenchPage(singlePage);
  const benchPage = await openArticle(site, EMBED_COUNT);
  const wait = (): Promise<void> => benchPage.page.waitForTimeout(SAMPLE_MS);
  const playing = await sampleFrames(benchPage, wait);
  const scrolled = await sampleFrames(benchPage, () => scrollThrough(benchPage.page));
  await benchPage.page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  // Wait for the embeds that the scroll brought near the viewport to finish loading.
  await benchPage.page.waitForTimeout(4_000);
  // Do not record frame intervals here, because requesting frames would itself add main-thread
  // load.
  const offscreenLoad = await measureMainThreadLoad(benchPage, wait);
  await closeBenchPage(benchPage);
  const frameRow = (label: string, { intervalsMs, taskMsPerSecond }: FrameSample): ResultRow => ({
    label,
    budget: '60 frames/s',
    measured: `p50 ${formatNumber(quantile(intervalsMs, 0.5))} ms, p95 ${formatNumber(quantile(intervalsMs, 0.95))} ms, max ${formatNumber(quantile(intervalsMs, 1))} ms, ${formatNumber(taskMsPerSecond)} ms/s`,
    passes: quantile(intervalsMs, 0.5) <= 17.5,
  });
  return [
    frameRow('One embed in an article: frame interval, main thread', single),
    frameRow(`${EMBED_COUNT} embeds in an article`, playing),
    frameRow(`${EMBED_COUNT} embeds, while scrolling`, scrolled),
    resultRow(
      `${EMBED_COUNT} embeds off screen: main thread`,
      '≤ 10 ms/s',
      offscreenLoad,
      'ms/s',
      offscreenLoad <= 10,
    ),
  ];
}
