import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { closeBenchPage, openBenchPage, type ServedSite } from './bench-page.ts';
import { formatWithRange, type ResultRow, summarizeSamples } from './table.ts';

const LOAD_COUNT = 9;

/** The timings of one page load. */
interface LoadTiming {
  readonly firstPaintMs: number;
  readonly pictureMs: number;
  readonly liveMs: number;
  readonly blockedMs: number;
  /** The URL paths requested before the first picture, excluding the document itself. */
  readonly earlyRequests: readonly string[];
}

/** Loads the page `LOAD_COUNT` times, each in a new browser context with an empty cache. */
export async function measurePageLoads(site: ServedSite): Promise<readonly LoadTiming[]> {
  const timings: LoadTiming[] = [];
  for (let i = 0; i < LOAD_COUNT; i++) {
    const benchPage = await openBenchPage(site);
    await benchPage.page.waitForTimeout(1_000);
    timings.push(
      await benchPage.page.evaluate(() => {
        const startTimeOf = (name: string): number =>
          performance.getEntriesByName(name)[0]?.startTime ?? Number.NaN;
        const pictureMs = startTimeOf('redoscope:first-picture');
        return {
          firstPaintMs: startTimeOf('first-contentful-paint'),
          pictureMs,
          liveMs: window.benchTimes?.liveMs ?? Number.NaN,
          blockedMs: window.benchTimes?.blockedMs ?? Number.NaN,
          earlyRequests: performance
            .getEntriesByType('resource')
            .filter(({ startTime }) => startTime < pictureMs)
            .map(({ name }) => new URL(name).pathname),
        };
      }),
    );
    await closeBenchPage(benchPage);
  }
  return timings;
}

/** Returns the total gzipped size of the scripts among `paths`, in kB. */
export const gzippedScriptKb = ({ folder }: ServedSite, paths: readonly string[]): number =>
  paths
    .filter((path) => path.endsWith('.js'))
    .reduce((sum, path) => sum + gzipSync(readFileSync(join(folder, path))).length / 1_000, 0);

export function latencyBudgetRow(
  label: string,
  budgetMs: number,
  values: readonly number[],
): ResultRow {
  const spread = summarizeSamples(values);
  const passes = spread.median <= budgetMs;
  return { label, budget: `≤ ${budgetMs} ms`, measured: formatWithRange(spread, 'ms'), passes };
}
