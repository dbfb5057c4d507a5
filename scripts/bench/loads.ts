import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { close, open, type Served } from './subject.ts';
import { type Row, spreadOf, withSpread } from './table.ts';

const LOADS = 9;

/** What one load of the page took. */
interface Load {
  readonly firstMs: number;
  readonly pictureMs: number;
  readonly liveMs: number;
  readonly blockedMs: number;
  /** What was asked for before the picture, by address; the page itself comes with it. */
  readonly before: readonly string[];
}

/** Opens the page again and again, each time in a browser that has never seen it. */
export async function loads(served: Served): Promise<readonly Load[]> {
  const seen: Load[] = [];
  for (let i = 0; i < LOADS; i++) {
    const subject = await open(served);
    await subject.page.waitForTimeout(1_000);
    seen.push(
      await subject.page.evaluate(() => {
        const at = (name: string): number =>
          performance.getEntriesByName(name)[0]?.startTime ?? Number.NaN;
        const pictureMs = at('redoscope:first-picture');
        return {
          firstMs: at('first-contentful-paint'),
          pictureMs,
          liveMs: window.benchTimes?.liveMs ?? Number.NaN,
          blockedMs: window.benchTimes?.blockedMs ?? Number.NaN,
          before: performance
            .getEntriesByType('resource')
            .filter(({ startTime }) => startTime < pictureMs)
            .map(({ name }) => new URL(name).pathname),
        };
      }),
    );
    await close(subject);
  }
  return seen;
}

/** How much script these files are, compressed as a server would. */
export const scriptKb = ({ folder }: Served, paths: readonly string[]): number =>
  paths
    .filter((path) => path.endsWith('.js'))
    .reduce((sum, path) => sum + gzipSync(readFileSync(join(folder, path))).length / 1_000, 0);

export function latencyBudgetRow(what: string, budgetMs: number, values: readonly number[]): Row {
  const spread = spreadOf(values);
  const passes = spread.median <= budgetMs;
  return { what, budget: `≤ ${budgetMs} ms`, measured: withSpread(spread, 'ms'), passes };
}
