/** Benchmarks of the waits in a long run of the first screen. */
import { createHomeRun } from '../../../src/scenario/home-run.ts';
import { endOfInstant, seconds } from '../../../src/sim/engine/time.ts';
import { withPage } from '../bench-page.ts';
import type { Benchmark } from '../benchmark.ts';
import { firstScreenLinkTo, killsAndRestarts, withBaselineEngine } from './link-runs.ts';
import { whenCaptionShows } from './waits.ts';

function linkTo(actCount: number, minutes: number): string {
  const lengthUs = seconds(60 * minutes);
  const interventions = killsAndRestarts(actCount, lengthUs);
  const run = { ...withBaselineEngine(createHomeRun()), interventions };
  return firstScreenLinkTo({ title: '', run, at: endOfInstant(lengthUs) });
}

export const LONG_RUN_BENCHMARKS: readonly Benchmark[] = [
  {
    id: 'long-run/link',
    maxRounds: 5,
    measure: (build) =>
      withPage(build, { path: linkTo(6, 100) }, async ({ page }) => {
        const value = await page.evaluate(whenCaptionShows, 'summary.');
        return [{ label: 'A link into the 100th minute: summary', unit: 'ms', value }];
      }),
  },
  {
    id: 'long-run/without',
    measure: (build) =>
      withPage(build, { path: linkTo(200, 10) }, async ({ page }) => {
        const openedMs = await page.evaluate(whenCaptionShows, 'summary.');
        const firstAction = page.getByRole('button', { name: /^Without it/ }).first();
        const pressedMs = await firstAction.evaluate((button: HTMLElement) => {
          const nowMs = performance.now();
          button.click();
          return nowMs;
        });
        const shownMs = await page.evaluate(whenCaptionShows, 'without.');
        return [
          { label: 'A link to 200 actions, with their account', unit: 'ms', value: openedMs },
          { label: '“Without it” on the first of them', unit: 'ms', value: shownMs - pressedMs },
        ];
      }),
  },
];
