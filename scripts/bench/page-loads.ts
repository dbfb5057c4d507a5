import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { closeBenchPage, openBenchPage, type ServedSite } from './bench-page.ts';
import { formatWithRange, type ResultRow, summarizeSamples } from './table.ts';

const LOAD_COUNT = 9;

/** What one load of the page took. */
interface LoadTiming {
  readonly firstPaintMs: number;
  readonly pictureMs: number;
  readonly liveMs: number;
  readonly blockedMs: number;
  /** What was asked for before the picture, by address; the page itself comes with it. */
  readonly earlyRequests: readonly string[];
}

/** Opens the page again and again, each time in a browser that has never seen it. */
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

/** How much script these files are, compressed as a server would. */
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
