/**
 * Measures every budget and prints one table. Figures depend on the machine and on what else it does:
 * they are medians to compare, and nothing asserts them.
 * `npm run bench -- [--only engine|page|simple|workbench|views|embeds] [--minutes 30]`
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { embedRows } from './embeds.ts';
import { engineRows } from './engine.ts';
import { withPage, workbenchRows } from './page.ts';
import { benchmarkLanding } from './simple.ts';
import { printTable, type Row } from './table.ts';
import { viewRows } from './views.ts';

const { values } = parseArgs({
  options: { only: { type: 'string' }, minutes: { type: 'string', default: '30' } },
});
const inBrowser = {
  simple: benchmarkLanding,
  workbench: workbenchRows,
  views: viewRows,
  embeds: embedRows,
};
const parts = ['engine', ...Object.keys(inBrowser)];
const { only = 'all' } = values;
if (!['all', 'page', ...parts].includes(only)) throw new Error(`--only is one of page, ${parts}`);
/** `page` is everything in a browser. */
const isSelected = (part: string): boolean =>
  only === 'all' || only === part || (only === 'page' && part !== 'engine');

const folder = mkdtempSync(join(tmpdir(), 'redoscope-bench-'));
try {
  const rows: Row[] = [];
  if (isSelected('engine')) rows.push(...(await engineRows(folder, Number(values.minutes))));
  const measures = Object.entries(inBrowser).filter(([part]) => isSelected(part));
  if (measures.length > 0) {
    await withPage(folder, async (served) => {
      for (const [, measure] of measures) rows.push(...(await measure(served)));
    });
  }
  printTable(rows);
} finally {
  rmSync(folder, { recursive: true });
}
