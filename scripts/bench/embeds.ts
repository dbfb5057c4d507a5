/** Measures ten embeds in an article: while playing, while scrolling, and out of sight. */
import { type BenchPage, readCdpMetric, withPage } from './bench-page.ts';
import type { Benchmark, Sample } from './benchmark.ts';
import { frameRateSample, measureFrameRate, SAMPLE_MS } from './frames.ts';

const EMBED_COUNT = 10;
const NAME = `${EMBED_COUNT} embeds`;

/**
 * An article with stacked embeds that autoplay when visible, followed by enough space to scroll
 * them all off screen.
 */
const ARTICLE_HTML = `<!doctype html><title>Article</title>
  <script src="redo-scope.js"></script>
  <body style="margin: 0 auto; max-inline-size: 720px">
  ${'<redo-scope autoplay></redo-scope><p>What it shows.</p>'.repeat(EMBED_COUNT)}
  <p style="block-size: 200vh">The end.</p>`;

/** Serves the article on the app's own origin, so that all embeds share one main thread. */
const serveArticle = ({ page }: BenchPage) =>
  page.route('**/article.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: ARTICLE_HTML }),
  );

async function sampleMainThread({ page, cdp }: BenchPage, label: string): Promise<Sample> {
  const before = await readCdpMetric(cdp, 'TaskDuration');
  await page.waitForTimeout(SAMPLE_MS);
  const busyMs = ((await readCdpMetric(cdp, 'TaskDuration')) - before) * 1_000;
  return { label: `${label}: main thread`, unit: 'ms/s', value: busyMs / (SAMPLE_MS / 1_000) };
}

async function sampleArticle(benchPage: BenchPage): Promise<readonly Sample[]> {
  const { page } = benchPage;
  await page.waitForTimeout(3_000);
  const playing = await sampleMainThread(benchPage, `${NAME}, playing`);
  await page.mouse.move(700, 400);
  const frameRate = measureFrameRate(page);
  for (let i = 0; i < 100; i++) {
    await page.mouse.wheel(0, 60);
    await page.waitForTimeout(30);
  }
  const scrolling = frameRateSample(`${NAME}, scrolling`, await frameRate);
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  // Wait for the embeds that the scroll brought near the viewport to finish loading.
  await page.waitForTimeout(4_000);
  // This row has no budget. Hidden embeds run no code, so it shows only the cost of measuring.
  return [playing, scrolling, await sampleMainThread(benchPage, `${NAME}, out of sight`)];
}

export const EMBED_BENCHMARKS: readonly Benchmark[] = [
  {
    id: 'embeds/article',
    measure: (build) =>
      withPage(build, { path: 'article.html', prepare: serveArticle }, sampleArticle),
  },
];
