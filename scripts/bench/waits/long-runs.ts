/** Benchmarks of the waits in a long run of the first screen. */
import { createHomeRun } from '../../../src/scenario/home-run.ts';
import { endOfInstant, seconds } from '../../../src/sim/engine/time.ts';
import { type BenchPage, withPage } from '../bench-page.ts';
import type { Benchmark } from '../benchmark.ts';
import { killsAndRestarts, sandboxLinkTo, withBaselineEngine } from './link-runs.ts';
import { longestTask, whenCaptionShows } from './waits.ts';

function linkTo(actCount: number, minutes: number): string {
  const lengthUs = seconds(60 * minutes);
  const interventions = killsAndRestarts(actCount, lengthUs);
  const run = { ...withBaselineEngine(createHomeRun()), interventions };
  return sandboxLinkTo({ title: '', run, at: endOfInstant(lengthUs) });
}

/** Serves a page with one embed, which sets `readyMs` when the embed reports that it is ready. */
const serveEmbed =
  (link: string) =>
  ({ page }: BenchPage) =>
    page.route('**/host.html', (route) =>
      route.fulfill({
        contentType: 'text/html',
        body: `<!doctype html>
          <script>onmessage = ({ data }) => { if (data.type === 'ready') window.readyMs = performance.now() }</script>
          <iframe width="1200" height="700" src="./${link}&embed=1"></iframe>`,
      }),
    );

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
    id: 'long-run/embed',
    measure: (build) =>
      withPage(
        build,
        { path: 'host.html', prepare: serveEmbed(linkTo(6, 10)) },
        async ({ page }) => {
          const readyMs = Number(await (await page.waitForFunction('window.readyMs')).jsonValue());
          const longestMs = await page.evaluate(longestTask);
          return [
            { label: 'An embed of the 10th minute: ready', unit: 'ms', value: readyMs },
            { label: 'An embed of the 10th minute: longest task', unit: 'ms', value: longestMs },
          ];
        },
      ),
  },
  {
    id: 'long-run/without',
    measure: (build) =>
      withPage(build, { path: linkTo(200, 10) }, async ({ page }) => {
        const openedMs = await page.evaluate(whenCaptionShows, 'summary.');
        const timePress = async (name: RegExp, captionId: string): Promise<number> => {
          const first = page.getByRole('button', { name }).first();
          const pressedMs = await first.evaluate((button: HTMLElement) => {
            const nowMs = performance.now();
            button.click();
            return nowMs;
          });
          return (await page.evaluate(whenCaptionShows, captionId)) - pressedMs;
        };
        const withoutMs = await timePress(/^Without it/, 'without.');
        const includeMs = await timePress(/^Include it/, 'summary.');
        return [
          { label: 'A link to 200 actions, with their account', unit: 'ms', value: openedMs },
          { label: '“Without it” on the first of them', unit: 'ms', value: withoutMs },
          { label: '“Include it” after that', unit: 'ms', value: includeMs },
        ];
      }),
  },
];
