/** Benchmarks of the workbench's views, and of the most common interactions with them. */
import type { Page } from '@playwright/test';
import { mean } from 'd3-array';
import { VIEW_TABS, type ViewTab } from '../../src/app/store/views.ts';
import { ADD_PAIRED_REPLICA } from '../../src/scenario/acts/click-action.ts';
import { burstAct } from '../../src/scenario/compare/burst.ts';
import type { Position } from '../../src/sim/engine/time.ts';
import { type BenchPage, readCdpMetric, withApp } from './bench-page.ts';
import type { Benchmark, Sample } from './benchmark.ts';
import { sampleFrameCost, sampleThrottledFrameRate } from './frames.ts';
import { sampleInteraction } from './interactions.ts';

/** Defines a benchmark that starts in the workbench, paused 300 ms into `first-write`. */
const viewBenchmark = (
  name: string,
  measure: (benchPage: BenchPage) => Promise<readonly Sample[]>,
): Benchmark => ({
  id: `views/${name}`,
  measure: (build) =>
    withApp(build, { workbench: true }, async (benchPage) => {
      await benchPage.page.evaluate(async () => {
        await window.redoscope?.open('first-write');
        await window.redoscope?.seek(300_000);
      });
      // Wait for the modules that load when the browser is idle.
      await benchPage.page.waitForTimeout(2_000);
      return measure(benchPage);
    }),
});

/** In a build of version 1, Fleet has the key 4, so the later views have higher keys. */
async function pressViewKey(page: Page, view: ViewTab): Promise<void> {
  const key = 1 + VIEW_TABS.findIndex(({ id }) => id === view);
  const hasFleet = await page.evaluate(() => window.redoscope?.version.startsWith('1.'));
  await page.keyboard.press(String(hasFleet && key >= 4 ? key + 1 : key));
}

/** Runs in the page. Resolves to the time from the next key press until a new canvas is painted. */
async function timeNextPicture(): Promise<number> {
  const findCanvas = () => document.querySelector('[role=tabpanel] canvas[data-surface]');
  const previous = findCanvas();
  const { timeStamp } = await new Promise<Event>((resolve) =>
    addEventListener('keydown', resolve, { capture: true, once: true }),
  );
  do await new Promise(requestAnimationFrame);
  while ([null, previous].includes(findCanvas()));
  // A task that a frame callback queues runs just after the paint.
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - timeStamp;
}

/**
 * Opens each view for the first time. The next paint may show only the highlighted tab, so this
 * waits for the view's picture.
 */
async function sampleFirstOpenings({ page }: BenchPage): Promise<readonly Sample[]> {
  const timesMs: number[] = [];
  for (const { id } of VIEW_TABS.slice(1)) {
    const timeMs = page.evaluate(timeNextPicture);
    await page.waitForTimeout(250);
    await pressViewKey(page, id);
    timesMs.push(await timeMs);
  }
  const value = mean(timesMs) ?? Number.NaN;
  return [{ label: 'First opening of a view: mean time to its picture', unit: 'ms', value }];
}

/** Kills or restarts B2. A node that is restarting accepts neither, so time advances first. */
async function toggleNode(page: Page): Promise<void> {
  const name = /^(Kill|Restart|Crash|Restore) B2$/;
  while ((await page.getByRole('button', { name, disabled: true }).count()) > 0)
    await page.evaluate(() => window.redoscope?.seek(window.redoscope.time() + 200_000));
  await page.getByLabel(name).or(page.getByRole('button', { name })).first().click();
}

async function sampleSeeks({ page }: BenchPage): Promise<readonly Sample[]> {
  const track = await page.getByRole('slider', { name: 'Time' }).boundingBox();
  if (!track) throw new Error('The timeline is not visible.');
  return sampleInteraction(page, 'Seek', (i) =>
    page.mouse.click(track.x + (track.width * (1 + (i % 7))) / 12, track.y + track.height / 2),
  );
}

interface CheckedState {
  readonly checker: { readonly upTo: Position };
  readonly edge: Position;
}

/** Plays Metrics late in a run with a failover. Its frames must not cost more as the run grows. */
async function sampleLongMetrics(benchPage: BenchPage): Promise<readonly Sample[]> {
  const { page, cdp } = benchPage;
  await page.evaluate(async () => {
    await window.redoscope?.open('one-row');
    await window.redoscope?.seek(1_000_000);
    await window.redoscope?.intervene({ op: 'crash', target: 'W' });
  });
  await pressViewKey(page, 'metrics');
  const samples: Sample[] = [];
  for (const minutes of [1, 10]) {
    await page.evaluate((us) => window.redoscope?.seek(us), minutes * 60_000_000);
    // The invariant checker must have caught up, or its work would count as the frames'.
    await page.waitForFunction(
      () => {
        const state = window.redoscope?.state() as CheckedState | undefined;
        return state && state.checker.upTo.timeUs >= state.edge.timeUs;
      },
      undefined,
      { timeout: 0, polling: 500 },
    );
    await page.evaluate(() => window.redoscope?.play(100_000));
    await page.waitForTimeout(1_500);
    samples.push((await sampleFrameCost(benchPage, `Metrics at ${minutes} min`, 6_000))[1]);
    await page.evaluate(() => window.redoscope?.pause());
  }
  await cdp.send('HeapProfiler.collectGarbage');
  const heapMb = (await readCdpMetric(cdp, 'JSHeapUsedSize')) / 1e6;
  const [early = Number.NaN, late = Number.NaN] = samples.map(({ value }) => value);
  return [
    ...samples,
    { label: 'Metrics: a frame at 10 min, divided by one at 1 min', unit: '', value: late / early },
    { label: 'Metrics at 10 min: heap', unit: 'MB', value: heapMb },
  ];
}

/** Plays the same seconds of one run in Cluster and in Compare, which draws both databases. */
async function sampleTwoClusters(benchPage: BenchPage): Promise<readonly Sample[]> {
  const { page } = benchPage;
  const samples: Sample[] = [];
  for (const run of ['one-row', 'terabyte']) {
    await page.evaluate((id) => window.redoscope?.open(id), run);
    for (const view of ['cluster', 'compare'] as const) {
      await pressViewKey(page, view);
      await page.evaluate(() => window.redoscope?.seek(200_000));
      await page.waitForTimeout(1_500);
      await page.evaluate(() => window.redoscope?.play(2_000));
      samples.push((await sampleFrameCost(benchPage, `${run} in ${view}`, 10_000))[1]);
      await page.evaluate(() => window.redoscope?.pause());
    }
    const [cluster = Number.NaN, both = Number.NaN] = samples.slice(-2).map(({ value }) => value);
    const label = `${run}: a frame of Compare, divided by one of Cluster`;
    samples.push({ label, unit: '', value: both / cluster, limit: { max: 1.5 } });
  }
  return samples;
}

/** Plays Compare with both replicas, and then in a burst. A build that refuses those acts plays its plain picture. */
async function sampleTwoReplicas(benchPage: BenchPage): Promise<readonly Sample[]> {
  const { page } = benchPage;
  await page.evaluate(() => window.redoscope?.open('one-row'));
  await pressViewKey(page, 'compare');
  const samples: Sample[] = [];
  for (const [name, act, toUs] of [
    ['Compare with both replicas', ADD_PAIRED_REPLICA, 25_000_000],
    ['Compare in the largest burst', burstAct(1_500, 1), 25_300_000],
  ] as const) {
    await page.evaluate((each) => Promise.allSettled([window.redoscope?.intervene(each)]), act);
    await page.evaluate((us) => window.redoscope?.seek(us), toUs);
    await page.waitForTimeout(3_000);
    await page.evaluate(() => window.redoscope?.play(2_000));
    samples.push({ ...(await sampleFrameCost(benchPage, name, 8_000))[1], maxRatio: 1.2 });
    await page.evaluate(() => window.redoscope?.pause());
  }
  return samples;
}

export const VIEW_BENCHMARKS: readonly Benchmark[] = [
  ...VIEW_TABS.map(({ id, title }) =>
    viewBenchmark(id, async (benchPage) => {
      const { page } = benchPage;
      await page.evaluate(() => window.redoscope?.play());
      await pressViewKey(page, id);
      await page.waitForTimeout(1_500);
      return [
        ...(await sampleFrameCost(benchPage, `${title} view`)),
        await sampleThrottledFrameRate(benchPage, `${title} view`),
      ];
    }),
  ),
  viewBenchmark('two-clusters', sampleTwoClusters),
  viewBenchmark('two-replicas', sampleTwoReplicas),
  viewBenchmark('long-metrics', sampleLongMetrics),
  viewBenchmark('change', ({ page }) => {
    const pressNextKey = (i: number) => page.keyboard.press(String(1 + (i % VIEW_TABS.length)));
    return sampleInteraction(page, 'Change of view', pressNextKey);
  }),
  viewBenchmark('open', sampleFirstOpenings),
  viewBenchmark('kill', ({ page }) =>
    sampleInteraction(page, 'Kill a node', () => toggleNode(page)),
  ),
  viewBenchmark('step', ({ page }) =>
    sampleInteraction(page, 'Step', (i) => page.keyboard.press(i % 2 === 0 ? ',' : '.')),
  ),
  viewBenchmark('seek', sampleSeeks),
];
