/** Benchmarks the largest burst of Compare's race to the replicas. */
import type { Page } from '@playwright/test';
import { ADD_PAIRED_REPLICA } from '../../../src/scenario/acts/click-action.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../src/scenario/home-run.ts';
import { encodeLink } from '../../../src/scenario/links/link.ts';
import { seconds } from '../../../src/sim/engine/time.ts';
import { readCdpMetric, withApp } from '../bench-page.ts';
import type { Benchmark, Sample } from '../benchmark.ts';

/** The modules that load when the browser is idle have arrived by then. */
const IDLE_LOAD_MS = 3_000;

declare global {
  interface Window {
    benchLongestTaskMs?: number;
  }
}

/** Runs in the page. The browser reports only tasks of 50 ms or more. */
function observeLongTasks(): void {
  window.benchLongestTaskMs = 0;
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries())
      window.benchLongestTaskMs = Math.max(duration, window.benchLongestTaskMs ?? 0);
  }).observe({ type: 'longtask' });
}

/** Playwright's own locators would add their searches to the page's time. */
async function pressAndAwait(page: Page, label: string, captionId: string): Promise<void> {
  await page.evaluate((start) => {
    const buttons = [...document.querySelectorAll<HTMLElement>('[data-burst-controls] button')];
    buttons.find(({ textContent }) => textContent.startsWith(start))?.click();
  }, label);
  await page.waitForFunction(
    (id) => document.querySelector(`[data-caption="compare.${id}"]`),
    captionId,
    { polling: 50, timeout: 120_000 },
  );
}

/** With reduced motion, a burst is one seek. Otherwise it is a time-lapse, which also draws. */
const measureBurst =
  (reducedMotion: 'reduce' | 'no-preference'): Benchmark['measure'] =>
  (build) => {
    const interventions = [{ at: HOME_START_POSITION, act: ADD_PAIRED_REPLICA }];
    const run = { ...createHomeRun(), interventions };
    const at = { timeUs: seconds(24), n: 0 };
    const path = encodeLink({ run, at, play: false, title: '', ui: { view: 'compare' } });
    return withApp(build, { path, device: { reducedMotion } }, async ({ page, cdp }) => {
      await page.locator('[data-caption="compare.replica-ready"]').waitFor({ timeout: 120_000 });
      await page.waitForTimeout(IDLE_LOAD_MS);
      await pressAndAwait(page, 'one', 'replica-sent');
      await page.locator('#main-button').click();
      await page.locator('[data-caption="compare.replica-aurora-committed"]').waitFor();
      await page.evaluate(observeLongTasks);
      const before = await readCdpMetric(cdp, 'TaskDuration');
      await pressAndAwait(page, '1,500', 'replica-sent');
      const busyMs = ((await readCdpMetric(cdp, 'TaskDuration')) - before) * 1_000;
      const longestMs = await page.evaluate(() => window.benchLongestTaskMs ?? 0);
      const name = `1,500 writes per second, one applier${reducedMotion === 'reduce' ? '' : ', as a time-lapse'}`;
      const samples: Sample[] = [
        { label: `${name}: main thread`, unit: 'ms', value: busyMs },
        { label: `${name}: longest task`, unit: 'ms', value: longestMs },
      ];
      return samples;
    });
  };

export const BURST_BENCHMARKS: readonly Benchmark[] = [
  { id: 'burst/seek', measure: measureBurst('reduce'), soloRounds: 3 },
  { id: 'burst/time-lapse', measure: measureBurst('no-preference'), soloRounds: 3 },
];
