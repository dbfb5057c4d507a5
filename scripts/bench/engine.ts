/** Benchmarks of the engine without a UI. They run the npm package in Node and in Chromium. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { withApp, withPage } from './bench-page.ts';
import type { Benchmark, Build, Sample } from './benchmark.ts';
import { addReplica, busyRun, largeVolume, longRun, type Workload } from './engine-workloads.ts';

/** Returns an expression that imports the library and resolves to the workload's samples. */
const workloadSource = (workload: Workload, libraryUrl: string, link = ''): string =>
  `import(${JSON.stringify(libraryUrl)}).then(({ open }) => (${workload})(open, ${JSON.stringify(link)}))`;

async function runInNode(
  { libDir }: Build,
  workload: Workload,
  link?: string,
): Promise<readonly Sample[]> {
  const source = workloadSource(workload, pathToFileURL(join(libDir, 'redoscope.js')).href, link);
  const script = `${source}.then(JSON.stringify).then(console.log)`;
  return JSON.parse(execFileSync(process.execPath, ['--eval', script], { encoding: 'utf8' }));
}

const runInChromium = (build: Build, workload: Workload): Promise<readonly Sample[]> =>
  // Any document on the library's origin can import it.
  withPage(build, { path: `${build.libUrl}redoscope.js` }, async ({ page }) => {
    await page.waitForTimeout(1_000);
    return page.evaluate(workloadSource(workload, `${build.libUrl}redoscope.js`));
  });

const RUNTIMES = { Node: runInNode, Chromium: runInChromium };

const engineBenchmark = (
  runtime: keyof typeof RUNTIMES,
  name: string,
  workload: Workload,
): Benchmark => ({
  id: `engine/${runtime.toLowerCase()}/${name}`,
  measure: async (build) =>
    (await RUNTIMES[runtime](build, workload)).map((sample) => ({
      ...sample,
      label: `Engine in ${runtime}: ${sample.label}`,
    })),
});

/** Each build has its own run on the first screen, so the link to it comes from the page. */
const REPLICA_BENCHMARK: Benchmark = {
  id: 'engine/node/add-replica',
  maxRounds: 3,
  async measure(build) {
    const link = await withApp(build, { device: { reducedMotion: 'reduce' } }, ({ page }) =>
      page.evaluate(() => window.redoscope?.url()),
    );
    return runInNode(build, addReplica, link);
  },
};

export const ENGINE_BENCHMARKS: readonly Benchmark[] = [
  engineBenchmark('Chromium', 'busy', busyRun),
  engineBenchmark('Node', 'busy', busyRun),
  engineBenchmark('Chromium', 'one-group', longRun),
  engineBenchmark('Node', 'one-group', longRun),
  { ...engineBenchmark('Node', 'large-volume', largeVolume), soloRounds: 3 },
  REPLICA_BENCHMARK,
];
