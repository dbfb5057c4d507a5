/** Benchmarks of opening an address with a cold cache, on a connection like a good mobile one. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { sum } from 'd3-array';
import { exampleTourFragment } from '../example-tour.ts';
import { type BenchPage, withPage } from './bench-page.ts';
import type { Benchmark, Build } from './benchmark.ts';

const BYTES_PER_SECOND = 9_000_000 / 8;
export const LATENCY_MS = 100;

/** The first screen's run, with node B2 killed. */
const RUN_LINK = '#v1.d.g6opzqzQTc4vyAS2OOBKDIGNMogjjExMDXSA7sfiEHOY7RB_mgIbnLUA&t=2.450ms.3';

declare global {
  interface Window {
    benchFirstDrawMs?: Promise<number>;
  }
}

/** Runs in the page before any other script. It needs no help from the app, so it fits any release. */
function watchFirstDraw(): void {
  const { prototype } = CanvasRenderingContext2D;
  const { fillText } = prototype;
  window.benchFirstDrawMs = new Promise((resolve) => {
    prototype.fillText = function (...args) {
      prototype.fillText = fillText;
      // Read the clock when the script that draws has finished.
      queueMicrotask(() => resolve(performance.now()));
      fillText.apply(this, args);
    };
  });
}

/** Runs in the page. */
async function readFirstDraw() {
  const drawnMs = (await window.benchFirstDrawMs) ?? Number.NaN;
  const paths = performance
    .getEntriesByType('resource')
    .filter(({ startTime, duration }) => startTime + duration < drawnMs)
    .map(({ name }) => new URL(name).pathname);
  return { drawnMs, paths };
}

/** A new window first loads the browser's own UI, which would compete with the page for the CPU. */
export const waitForIdleBrowser = ({ page }: BenchPage): Promise<void> =>
  page.waitForTimeout(1_000);

/** Returns the total gzipped size of the scripts among `paths`, in kB. */
export const gzippedScriptKb = ({ siteDir }: Build, paths: Iterable<string>): number =>
  sum(paths, (path) =>
    path.endsWith('.js') ? gzipSync(readFileSync(join(siteDir, path))).length / 1_000 : 0,
  );

export async function emulateNetwork({ cdp }: BenchPage, latencyMs: number): Promise<void> {
  await cdp.send('Network.enable');
  await cdp.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: latencyMs,
    downloadThroughput: BYTES_PER_SECOND,
    uploadThroughput: BYTES_PER_SECOND,
  });
}

async function prepare(benchPage: BenchPage): Promise<void> {
  await benchPage.page.addInitScript(watchFirstDraw);
  await emulateNetwork(benchPage, LATENCY_MS);
  await waitForIdleBrowser(benchPage);
}

const routeBenchmark = (name: string, title: string, path: string): Benchmark => ({
  id: `routes/${name}`,
  measure: (build) =>
    withPage(build, { path, prepare }, async ({ page }) => {
      const { drawnMs, paths } = await page.evaluate(readFirstDraw);
      return [
        { label: `${title}: first draw`, unit: 'ms', value: drawnMs },
        { label: `${title}: files by then`, unit: '', value: paths.length },
        { label: `${title}: script by then`, unit: 'kB', value: gzippedScriptKb(build, paths) },
      ];
    }),
});

const firstDrawMs = (build: Build, path: string): Promise<number> =>
  withPage(
    build,
    { path, prepare },
    async ({ page }) => (await page.evaluate(readFirstDraw)).drawnMs,
  );

/** Compares tours with a lesson link of the same build, which is opened between them. */
const TOUR_BENCHMARK: Benchmark = {
  id: 'routes/tour',
  soloRounds: 7,
  measure: async (build) => {
    const exampleMs = await firstDrawMs(build, exampleTourFragment());
    const lessonMs = await firstDrawMs(build, '#q=page');
    const lessonTourMs = await firstDrawMs(build, exampleTourFragment('#q=page'));
    const ratio = { unit: '', limit: { max: 1.2 } };
    return [
      { label: 'Example tour: first draw, to #q=page', value: exampleMs / lessonMs, ...ratio },
      {
        label: 'Tour from #q=page: first draw, to #q=page',
        value: lessonTourMs / lessonMs,
        ...ratio,
      },
    ];
  },
};

/** Returns when a link has been drawn, and has reached its position. */
const arrivalMs = (build: Build, path: string): Promise<number> =>
  withPage(build, { path, prepare }, ({ page }) =>
    page.evaluate(async () => {
      await window.benchFirstDrawMs;
      await window.redoscope?.ready;
      return performance.now();
    }),
  );

/** Compares the talk's moment beside MySQL, and one at 1 TB, with the bare address of the same build. */
const TALK_BENCHMARK: Benchmark = {
  id: 'routes/talk',
  soloRounds: 7,
  measure: async (build) => {
    const bareMs = await firstDrawMs(build, '');
    const measureMoment = async (moment: number) => ({
      label: `Moment ${moment} of the talk: open, to the bare address`,
      unit: '',
      value: (await arrivalMs(build, `#q=talk&m=${moment}`)) / bareMs,
      limit: { max: 2 },
    });
    return [await measureMoment(14), await measureMoment(17)];
  },
};

export const ROUTE_BENCHMARKS: readonly Benchmark[] = [
  routeBenchmark('bare', 'Bare address', ''),
  routeBenchmark('first-screen', 'First-screen link', `${RUN_LINK}&simple=1`),
  routeBenchmark('question', '#q=page', '#q=page'),
  routeBenchmark('incident', '#q=read-only', '#q=read-only'),
  routeBenchmark('workbench', 'Workbench link', RUN_LINK),
  TOUR_BENCHMARK,
  TALK_BENCHMARK,
];
