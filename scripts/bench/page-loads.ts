import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { median, sum } from 'd3-array';
import { type BenchPage, type PageOptions, withPage } from './bench-page.ts';
import type { Bound, Build, Sample } from './benchmark.ts';

/** A single load is noisy, so each round uses the median of several. */
const LOADS_PER_ROUND = 3;

const FIRST_PICTURE_MARK = 'redoscope:first-picture';

declare global {
  interface Window {
    benchBlockedMs?: number;
  }
}

/** Runs in the page before any other script. */
function recordBlockingTime(): void {
  let blockedMs = 0;
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) blockedMs += duration - 50;
    window.benchBlockedMs = blockedMs;
  }).observe({ type: 'longtask', buffered: true });
}

/** A new window first loads the browser's own UI, which would compete with the page for the CPU. */
export const waitForIdleBrowser = ({ page }: BenchPage): Promise<void> =>
  page.waitForTimeout(1_000);

/** Runs in the page. */
function readLoadTimings(mark: string) {
  const startTimeOf = (name: string): number =>
    performance.getEntriesByName(name)[0]?.startTime ?? Number.NaN;
  const pictureMs = startTimeOf(mark);
  return {
    firstPaintMs: startTimeOf('first-contentful-paint'),
    pictureMs,
    blockedMs: window.benchBlockedMs ?? 0,
    /** The paths requested before the first picture, excluding the document itself. */
    earlyPaths: performance
      .getEntriesByType('resource')
      .filter(({ startTime }) => startTime < pictureMs)
      .map(({ name }) => new URL(name).pathname),
  };
}

/** Returns the total gzipped size of the scripts among `paths`, in kB. */
export const gzippedScriptKb = ({ siteDir }: Build, paths: Iterable<string>): number =>
  sum(paths, (path) =>
    path.endsWith('.js') ? gzipSync(readFileSync(join(siteDir, path))).length / 1_000 : 0,
  );

export async function samplePageLoads(
  build: Build,
  name: string,
  options: PageOptions,
  pictureTarget?: Bound,
): Promise<readonly Sample[]> {
  const prepare = async (benchPage: BenchPage) => {
    await benchPage.page.addInitScript(recordBlockingTime);
    await waitForIdleBrowser(benchPage);
  };
  const loads: ReturnType<typeof readLoadTimings>[] = [];
  for (let i = 0; i < LOADS_PER_ROUND; i++)
    await withPage(build, { ...options, prepare }, async ({ page }) => {
      // Polling would add work to the load that is being measured.
      await page.waitForTimeout(1_500);
      await page.waitForFunction(
        (mark) => performance.getEntriesByName(mark).length > 0,
        FIRST_PICTURE_MARK,
      );
      loads.push(await page.evaluate(readLoadTimings, FIRST_PICTURE_MARK));
    });
  const sample = (label: string, unit: string, read: (load: (typeof loads)[0]) => number) => ({
    label: `${name}: ${label}`,
    unit,
    value: median(loads, read) ?? Number.NaN,
  });
  return [
    {
      ...sample('first live picture', 'ms', ({ pictureMs }) => pictureMs),
      ...(pictureTarget && { ratioTarget: pictureTarget }),
    },
    sample('first contentful paint', 'ms', ({ firstPaintMs }) => firstPaintMs),
    sample('total blocking time', 'ms', ({ blockedMs }) => blockedMs),
    sample('requests before the picture', '', ({ earlyPaths }) => earlyPaths.length + 1),
    sample('script before the picture', 'kB', (load) => gzippedScriptKb(build, load.earlyPaths)),
  ];
}
