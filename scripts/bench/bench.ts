/**
 * Runs the benchmarks and prints one table of results against their budgets. The results are
 * medians for comparison. They depend on the machine and its load, so no test asserts them.
 *
 * `engine.ts` measures the simulation engine alone. `landing.ts`, `workbench.ts`, `views.ts` and
 * `embeds.ts` measure a production build in Chromium, using the helpers in `bench-page.ts`.
 *
 * `npm run bench -- [--only engine|drivers|page|simple|workbench|views|embeds] [--minutes 30]`
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { benchmarkEmbeds } from './embeds.ts';
import { benchmarkDrivers, benchmarkEngine } from './engine.ts';
import { benchmarkLanding } from './landing.ts';
import { printTable, type ResultRow } from './table.ts';
import { benchmarkViews } from './views.ts';
import { benchmarkWorkbench, withServedSite } from './workbench.ts';

const { values } = parseArgs({
  options: { only: { type: 'string' }, minutes: { type: 'string', default: '30' } },
});
const browserSuites = {
  simple: benchmarkLanding,
  workbench: benchmarkWorkbench,
  views: benchmarkViews,
  embeds: benchmarkEmbeds,
};
const suiteNames = ['engine', 'drivers', ...Object.keys(browserSuites)];
const { only = 'all' } = values;
if (!['all', 'page', ...suiteNames].includes(only))
  throw new Error(`--only must be one of page, ${suiteNames}`);
/** True if `--only` includes the suite. The value `page` selects every browser suite. */
const isSelected = (suite: string): boolean =>
  only === 'all' || only === suite || (only === 'page' && suite in browserSuites);

const tempDir = mkdtempSync(join(tmpdir(), 'redoscope-bench-'));
try {
  const rows: ResultRow[] = [];
  if (isSelected('engine')) rows.push(...(await benchmarkEngine(tempDir, Number(values.minutes))));
  if (isSelected('drivers')) rows.push(...(await benchmarkDrivers(tempDir)));
  const selectedSuites = Object.entries(browserSuites).filter(([suite]) => isSelected(suite));
  if (selectedSuites.length > 0) {
    await withServedSite(tempDir, async (site) => {
      for (const [, measure] of selectedSuites) rows.push(...(await measure(site)));
    });
  }
  printTable(rows);
} finally {
  rmSync(tempDir, { recursive: true });
}
