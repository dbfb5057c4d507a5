/** Benchmarks of the waits for Compare and Share, 200 simulated seconds into a run. */
import type { Page } from '@playwright/test';
import { createHomeRun } from '../../../src/scenario/home-run.ts';
import { encodeLink } from '../../../src/scenario/links/link.ts';
import { endOfInstant, seconds } from '../../../src/sim/engine/time.ts';
import { type BenchPage, withApp } from '../bench-page.ts';
import type { Benchmark } from '../benchmark.ts';
import { withBaselineEngine } from './link-runs.ts';

const LINK = encodeLink({
  run: withBaselineEngine(createHomeRun()),
  at: endOfInstant(seconds(200)),
  play: false,
  title: '',
  ui: {},
});

/** The invariant checks have caught up by then. */
const SETTLE_MS = 5_000;

/** Runs in the page. Returns the time from a click until an element matches `selector`. */
async function timeClick(control: HTMLElement, selector: string): Promise<number> {
  const startMs = performance.now();
  control.click();
  while (!document.querySelector(selector)) await new Promise((resolve) => setTimeout(resolve, 20));
  return performance.now() - startMs;
}

const prepare = async ({ page }: BenchPage) => page.setDefaultTimeout(120_000);

const tabNamed = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });

const defineWait = (
  id: string,
  label: string,
  time: (page: Page) => Promise<number>,
): Benchmark => ({
  id: `tools/${id}`,
  measure: (build) =>
    withApp(build, { workbench: true, path: LINK, prepare }, async ({ page }) => {
      await page.waitForTimeout(SETTLE_MS);
      return [{ label, unit: 'ms', value: await time(page) }];
    }),
});

export const TOOL_BENCHMARKS: readonly Benchmark[] = [
  defineWait('compare', 'Compare at 200 s: until MySQL has caught up', (page) =>
    tabNamed(page, 'Compare').evaluate(
      timeClick,
      '[data-caption^="compare."]:not([data-caption$=".behind"])',
    ),
  ),
  defineWait('video', 'Share at 200 s: from the Video tab to its first frame', async (page) => {
    for (const name of ['Share', 'More options'])
      await page.getByRole('button', { name, exact: true }).click();
    const formMs = await tabNamed(page, 'Video').evaluate(
      timeClick,
      '[role=dialog] input[value$=" s"], [role=dialog] input[value$=" ms"]',
    );
    const preview = page.getByRole('dialog').getByText('Preview', { exact: true });
    return formMs + (await preview.evaluate(timeClick, '[role=img][aria-busy=false]'));
  }),
];
