/** Benchmarks of the wait from opening a link until the picture of its moment is on screen. */
import { COPIED_TALK_FRAGMENT } from '../../../src/app/tours/tour.testkit.ts';
import { type BenchPage, withPage } from '../bench-page.ts';
import type { Benchmark } from '../benchmark.ts';
import { emulateNetwork, LATENCY_MS, waitForIdleBrowser } from '../page-loads.ts';
import { LINKED_RUNS, sandboxLinkTo } from './link-runs.ts';

/** A frame in which a canvas drew text. */
interface Paint {
  readonly labels: Set<string>;
  readonly simulatedUs: number | undefined;
  shownMs: number;
}

declare global {
  interface Window {
    benchPaints?: Paint[];
  }
}

/** Runs in the page before any other script. It needs only the console API, so it fits any release. */
function recordPaints(): void {
  const paints: Paint[] = [];
  window.benchPaints = paints;
  let current: Paint | undefined;
  const startPaint = (): Paint => {
    const simulatedUs = window.redoscope?.time?.();
    const paint = { labels: new Set<string>(), simulatedUs, shownMs: Number.NaN };
    paints.push(paint);
    queueMicrotask(() => {
      current = undefined;
    });
    // Unlike an animation frame, this also gives the current frame's time to a script that runs in it.
    new IntersectionObserver(([entry], observer) => {
      paint.shownMs = entry?.time ?? Number.NaN;
      observer.disconnect();
    }).observe(document.documentElement);
    return paint;
  };
  for (const { prototype } of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D]) {
    const { fillText } = prototype;
    prototype.fillText = function (...args) {
      current ??= startPaint();
      current.labels.add(args[0]);
      fillText.apply(this, args);
    };
  }
}

/**
 * Runs in the page. The moment's picture is on screen once the player has been painted at its final
 * time, and every label of the final picture has been drawn. That includes MySQL's half in Compare.
 */
async function whenPictureShows(): Promise<number> {
  const delay = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  while (!window.redoscope) await delay(100);
  const { redoscope, benchPaints: paints = [] } = window;
  await redoscope.ready;
  const arrival = () => paints.find(({ simulatedUs }) => simulatedUs === redoscope.time());
  const isBusy = () =>
    !arrival() ||
    [...document.querySelectorAll('progress')].some((bar) => bar.checkVisibility()) ||
    redoscope.displayList().some((shape) => /^Simulating/.test(Object(shape).text));
  for (let count = -1; count < paints.length || isBusy(); await delay(1_000)) count = paints.length;
  const firstPaintOf = (shape: unknown) =>
    paints.find(({ labels }) => labels.has(Object(shape).text));
  const needed = [arrival(), ...redoscope.displayList().map(firstPaintOf)];
  return Math.max(...needed.map((paint) => paint?.shownMs ?? 0));
}

async function prepare(benchPage: BenchPage): Promise<void> {
  await benchPage.page.addInitScript(recordPaints);
  await emulateNetwork(benchPage, LATENCY_MS);
  await waitForIdleBrowser(benchPage);
}

const pictureBenchmark = (
  name: string,
  title: string,
  path: string,
  maxRatio?: number,
): Benchmark => ({
  id: `pictures/${name}`,
  measure: (build) =>
    withPage(build, { path, prepare }, async ({ page }) => {
      const value = await page.evaluate(whenPictureShows);
      return [{ label: `${title}: picture`, unit: 'ms', value, ...(maxRatio && { maxRatio }) }];
    }),
});

/** The budgets are ratios to release 2.0. The talk changes, so both builds open a copy of that release's. */
export const PICTURE_BENCHMARKS: readonly Benchmark[] = [
  pictureBenchmark(
    'failover',
    'A failover at 10 GB',
    sandboxLinkTo(LINKED_RUNS['10gb-failover']),
    0.85,
  ),
  pictureBenchmark(
    'compare',
    'The talk’s failover beside MySQL',
    `${COPIED_TALK_FRAGMENT}&m=12`,
    0.65,
  ),
  pictureBenchmark('repair', 'The talk’s repair at 1 TB', `${COPIED_TALK_FRAGMENT}&m=14`, 0.75),
  // Today's talk stops the workload before its repair, so this moment has fewer events.
  { ...pictureBenchmark('todays-talk', 'Today’s talk at 1 TB', '#q=talk&m=17'), soloRounds: 7 },
];
