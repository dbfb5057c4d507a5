/** Goes through the talk and the story on a slow device, and measures what each press waits for. */
import { max, sum } from 'd3-array';
import { type BenchPage, throttleCpu, withApp } from './bench-page.ts';
import type { Benchmark, Sample } from './benchmark.ts';

const CPU_SLOWDOWN = 4;
const READING_MS = 8_000;

interface Press {
  /** How long the page showed a progress bar. */
  readonly waitMs: number;
  /** True if the canvas showed a placeholder in place of its picture. */
  readonly isEmpty: boolean;
  readonly longestTaskMs: number;
}

/** Runs in the page. Watches it until the simulated time has stood still for `readingMs`. */
async function watch(readingMs: number): Promise<Press> {
  const seen = { waitMs: 0, isEmpty: false, longestTaskMs: 0 };
  const observer = new PerformanceObserver((list) => {
    seen.longestTaskMs = Math.max(
      seen.longestTaskMs,
      ...list.getEntries().map((it) => it.duration),
    );
  });
  observer.observe({ type: 'longtask' });
  const canvas = CanvasRenderingContext2D.prototype;
  const { fillText } = canvas;
  canvas.fillText = function (...args) {
    seen.isEmpty ||= args[0].startsWith('Simulating');
    fillText.apply(this, args);
  };
  let [polledMs, movedMs, place] = [performance.now(), performance.now(), ''];
  while (polledMs - movedMs < readingMs) {
    await new Promise((resolve) => setTimeout(resolve, 100));
    if (document.querySelector('[role=progressbar], progress'))
      seen.waitMs += performance.now() - polledMs;
    polledMs = performance.now();
    const now = JSON.stringify(window.redoscope?.position());
    if (now !== place) [place, movedMs] = [now, polledMs];
  }
  observer.disconnect();
  canvas.fillText = fillText;
  return seen;
}

async function samplePresses(
  { page, cdp }: BenchPage,
  name: string,
  counts: Readonly<Record<'PageDown' | 'PageUp', number>>,
): Promise<readonly Sample[]> {
  await throttleCpu(cdp, CPU_SLOWDOWN);
  await page.waitForTimeout(READING_MS);
  const presses: Press[] = [];
  for (const [key, count] of Object.entries(counts))
    for (let i = 0; i < count; i++) {
      const watched = page.evaluate(watch, READING_MS);
      await page.keyboard.press(key);
      presses.push(await watched);
    }
  const longestMs = max(presses, ({ longestTaskMs }) => longestTaskMs) ?? Number.NaN;
  return [
    { label: `${name}: progress bars`, unit: 'ms', value: sum(presses, ({ waitMs }) => waitMs) },
    {
      label: `${name}: empty pictures`,
      unit: 'presses',
      value: presses.filter(({ isEmpty }) => isEmpty).length,
    },
    { label: `${name}: longest task`, unit: 'ms', value: longestMs },
  ];
}

const benchmarkOf = (name: string, path: string, PageDown: number, PageUp: number): Benchmark => ({
  id: `slow-presses/${name.toLowerCase()}`,
  maxRounds: 1,
  measure: (build) =>
    withApp(build, { path }, (page) => samplePresses(page, name, { PageDown, PageUp })),
});

/** Each starts a few stops before its first expensive one. */
export const SLOW_PRESS_BENCHMARKS: readonly Benchmark[] = [
  benchmarkOf('Talk', '#q=talk&m=9', 9, 7),
  benchmarkOf('Story', '#q=sooner', 11, 2),
];
