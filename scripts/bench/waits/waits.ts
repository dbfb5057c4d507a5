/** Benchmarks of the sandbox's longest waits: opening a link, a repair, and switching to 1 TB. */
import { REPAIR_LABEL } from '../../../src/app/run/repair-settings.ts';
import { type BenchPage, readCdpMetric, throttleCpu, withApp, withPage } from '../bench-page.ts';
import type { Benchmark } from '../benchmark.ts';
import { emulateNetwork, waitForIdleBrowser } from '../page-loads.ts';
import {
  BEFORE_REPAIR,
  LARGEST_VOLUME,
  LINKED_RUNS,
  type LinkedRun,
  sandboxLinkTo,
} from './link-runs.ts';

/** Without latency, scripts arrive so soon that the cost of a late one would not show. */
const LATENCY_MS = 50;
/** The modules that load when the browser is idle have arrived by then. */
const IDLE_LOAD_MS = 3_000;

/** Runs in the page. Resolves to the time of the frame that first shows such a caption. */
export const whenCaptionShows = (idPrefix: string): Promise<number> =>
  new Promise((resolve) => {
    const check = (): void => {
      // An empty prefix would match nothing.
      const selector = idPrefix ? `[data-caption^="${idPrefix}"]` : '[data-caption]';
      if (!document.querySelector(selector)) return;
      observer.disconnect();
      requestAnimationFrame(() => resolve(performance.now()));
    };
    const observer = new MutationObserver(check);
    observer.observe(document, { subtree: true, childList: true, attributes: true });
    check();
  });

/** Runs in the page. Clicks, and resolves to the time until the frame that first draws the last tile. */
const timeUntilTiles = (button: HTMLElement): Promise<number> =>
  new Promise((resolve) => {
    const startMs = performance.now();
    for (const { prototype } of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D]) {
      const { fillText } = prototype;
      prototype.fillText = function (...args) {
        fillText.apply(this, args);
        if (args[0] === 'C16') requestAnimationFrame(() => resolve(performance.now() - startMs));
      };
    }
    button.click();
  });

/** Runs in the page. Returns the longest task so far, in milliseconds. */
export const longestTask = (): number => {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: 'longtask', buffered: true });
  return Math.max(0, ...observer.takeRecords().map(({ duration }) => duration));
};

/** The slowdown spares workers, so each wait is also measured without it. */
function waitBenchmarks(suite: string, slowdown: number): readonly Benchmark[] {
  const samples = (label: string, value: number) => [
    { label: slowdown > 1 ? `${label}, CPU ${slowdown}× slower` : label, unit: 'ms', value },
  ];
  const slowDown = async (benchPage: BenchPage): Promise<void> => {
    await emulateNetwork(benchPage, LATENCY_MS);
    await waitForIdleBrowser(benchPage);
    await throttleCpu(benchPage.cdp, slowdown);
  };
  const linkBenchmark = ([name, linked]: [string, LinkedRun]): Benchmark => ({
    id: `${suite}/${name}`,
    measure: (build) =>
      withPage(build, { path: sandboxLinkTo(linked), prepare: slowDown }, async ({ page }) =>
        samples(`${linked.title}: summary`, await page.evaluate(whenCaptionShows, 'summary.')),
      ),
  });
  const pressBenchmark = (
    name: string,
    label: string,
    path: string,
    press: (benchPage: BenchPage) => Promise<number>,
  ): Benchmark => ({
    id: `${suite}/${name}`,
    measure: (build) =>
      withApp(build, { path }, async (benchPage) => {
        await benchPage.page.waitForTimeout(IDLE_LOAD_MS);
        await slowDown(benchPage);
        return samples(label, await press(benchPage));
      }),
  });
  return [
    ...Object.entries(LINKED_RUNS).map(linkBenchmark),
    {
      id: `${suite}/largest-volume`,
      measure: (build) =>
        withPage(
          build,
          { path: sandboxLinkTo(LARGEST_VOLUME), prepare: slowDown },
          async ({ page }) => [
            ...samples('13,108 groups: caption', await page.evaluate(whenCaptionShows, '')),
            ...samples('13,108 groups: longest task', await page.evaluate(longestTask)),
          ],
        ),
    },
    pressBenchmark('skip', 'A repair at 1 TB: main thread', sandboxLinkTo(BEFORE_REPAIR), repair),
    pressBenchmark('switch', 'From pressing “1 TB” to its first frame', '', ({ page }) =>
      page.getByRole('button', { name: '1 TB' }).evaluate(timeUntilTiles),
    ),
  ];
}

/** A repair's phases stay on screen for fixed times, so this returns CPU time, in milliseconds. */
async function repair({ page, cdp }: BenchPage): Promise<number> {
  const before = await readCdpMetric(cdp, 'TaskDuration');
  await page.getByRole('button', { name: REPAIR_LABEL }).click();
  await page.evaluate(whenCaptionShows, 'repair.done');
  return ((await readCdpMetric(cdp, 'TaskDuration')) - before) * 1_000;
}

export const WAIT_BENCHMARKS: readonly Benchmark[] = [
  ...waitBenchmarks('waits', 4),
  ...waitBenchmarks('waits-unslowed', 1),
];
