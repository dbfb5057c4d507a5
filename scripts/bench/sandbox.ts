/** Benchmarks of the first screen, as seen on a first visit. */
import { type BenchPage, throttleCpu, withApp, withPage } from './bench-page.ts';
import type { Benchmark, Build, Sample } from './benchmark.ts';
import { sampleFrameCost, sampleThrottledFrameRate } from './frames.ts';
import { sampleInteraction } from './interactions.ts';
import { gzippedScriptKb, waitForIdleBrowser } from './page-loads.ts';

const NAME = 'First screen';

/** The step button's label changes with the next step, and has changed between releases. */
const STEP_BUTTON_NAME =
  /^(Step( through a write)?|Next (step|write)|Crash the writer|Read it (back|again)|Follow it to the page|Resume|Write another|Go on)$/;

/** Clicks a node from the moment that it appears, while the rest of the app is still loading. */
async function sampleEarlyClicks({ page }: BenchPage): Promise<readonly Sample[]> {
  const box = await page.getByRole('button', { name: 'Kill B2' }).boundingBox();
  if (!box) throw new Error('The first screen does not show node B2.');
  return sampleInteraction(page, `${NAME}: first clicks, CPU 4× slower`, () =>
    page.mouse.click(box.x + box.width / 2, box.y + box.height / 2),
  );
}

/** Returns the script that an untouched page and its service worker download, in kB. */
function measureIdleDownloadKb(build: Build, saveData: boolean): Promise<number> {
  const paths = new Set<string>();
  const prepare = async ({ page }: BenchPage) => {
    page.context().on('request', (request) => paths.add(new URL(request.url()).pathname));
    await page.addInitScript((value) => {
      Object.defineProperty(Reflect.get(navigator, 'connection'), 'saveData', { value });
    }, saveData);
  };
  return withPage(build, { serviceWorker: true, prepare }, async ({ page }) => {
    await page.waitForTimeout(15_000);
    return gzippedScriptKb(build, paths);
  });
}

export const SANDBOX_BENCHMARKS: readonly Benchmark[] = [
  {
    id: 'simple/playing',
    measure: (build) =>
      withApp(build, {}, async (benchPage) => {
        // Wait for the modules that load when the browser is idle.
        await benchPage.page.waitForTimeout(3_000);
        return [
          ...(await sampleFrameCost(benchPage, NAME)),
          await sampleThrottledFrameRate(benchPage, NAME),
        ];
      }),
  },
  {
    id: 'simple/first-clicks',
    measure(build) {
      const prepare = async (benchPage: BenchPage) => {
        await waitForIdleBrowser(benchPage);
        await throttleCpu(benchPage.cdp, 4);
      };
      return withPage(build, { serviceWorker: true, prepare }, sampleEarlyClicks);
    },
  },
  {
    id: 'simple/step',
    measure: (build) =>
      withApp(build, {}, async ({ page }) => {
        const step = page.getByRole('button', { name: STEP_BUTTON_NAME });
        await step.click();
        return sampleInteraction(page, `${NAME}: step`, () => step.click());
      }),
  },
  {
    id: 'simple/downloads',
    soloRounds: 1,
    measure: async (build) => [
      {
        label: `${NAME}: all script, including the offline copy`,
        unit: 'kB',
        value: await measureIdleDownloadKb(build, false),
      },
      {
        label: `${NAME}: all script, with Save-Data`,
        unit: 'kB',
        value: await measureIdleDownloadKb(build, true),
      },
    ],
  },
];
