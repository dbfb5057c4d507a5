/** Compares the first screen at 1 TB with the same screen at 10 GB, and its frame with another revision's. */
import { createHomeRun, HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../src/scenario/terabyte-run.ts';
import {
  type BenchPage,
  type PageOptions,
  readCdpMetric,
  throttleCpu,
  withApp,
} from './bench-page.ts';
import type { Benchmark, Build, Sample } from './benchmark.ts';
import { sampleFrameCost } from './frames.ts';
import { installFakeClock } from './heap.ts';
import { outputOf } from './processes/processes.ts';

const SIZES = {
  home: { run: createHomeRun(), at: HOME_START_POSITION },
  terabyte: { run: createTerabyteRun(), at: TERABYTE_START_POSITION },
};
type Size = keyof typeof SIZES;

function sizeBenchmark(
  name: string,
  measureSize: (size: Size, build: Build) => Promise<readonly Sample[]>,
): Benchmark {
  const measureAt = (size: Size) => async (build: Build) =>
    (await measureSize(size, build)).map((sample) => ({
      ...sample,
      label: `1 TB against 10 GB: ${sample.label}`,
    }));
  return {
    id: `terabyte/${name}`,
    measure: measureAt('terabyte'),
    measureBaseline: measureAt('home'),
  };
}

const pageBenchmark = (
  name: string,
  options: PageOptions,
  sample: (benchPage: BenchPage) => Promise<Sample>,
): Benchmark =>
  sizeBenchmark(name, (size, build) => {
    const path = encodeLink({ ...SIZES[size], play: true, title: '', ui: {} });
    return withApp(build, { ...options, path }, async (benchPage) => {
      await benchPage.page.evaluate(() => window.redoscope?.play());
      return [await sample(benchPage)];
    });
  });

async function sampleFrame(benchPage: BenchPage): Promise<Sample> {
  // Wait for the modules that load when the browser is idle.
  await benchPage.page.waitForTimeout(3_000);
  await throttleCpu(benchPage.cdp, 4);
  const [, mainThread] = await sampleFrameCost(benchPage, '', 10_000);
  return { ...mainThread, label: 'main thread per frame', maxRatio: 1.5 };
}

async function sampleHeap({ page, cdp }: BenchPage): Promise<Sample> {
  await page.clock.runFor(10 * 60_000);
  await cdp.send('HeapProfiler.collectGarbage');
  const value = (await readCdpMetric(cdp, 'JSHeapUsedSize')) / 1e6;
  return { label: 'heap after ten minutes', unit: 'MB', value, maxRatio: 3 };
}

export const TERABYTE_BENCHMARKS: readonly Benchmark[] = [
  sizeBenchmark('cpu', async (size) =>
    JSON.parse(await outputOf('scripts/bench/processes/size-process.ts', size)),
  ),
  pageBenchmark('frame', {}, sampleFrame),
  {
    id: 'cluster-picture/terabyte',
    measure: (build) =>
      withApp(build, { path: '#q=terabyte' }, async (benchPage) => {
        await benchPage.page.evaluate(() => window.redoscope?.play());
        const sample = await sampleFrame(benchPage);
        return [{ ...sample, label: `1 TB: ${sample.label}`, maxRatio: 1.1 }];
      }),
  },
  { ...pageBenchmark('heap', { prepare: installFakeClock }, sampleHeap), maxRounds: 1 },
];
