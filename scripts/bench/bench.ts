/**
 * Compares the speed of the working tree with that of another revision, and prints a table of
 * ratios. See docs/performance.md.
 *
 * The benchmarks use only interfaces that releases keep stable (the npm package, the console API,
 * links and keys), so the same code measures both builds.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError } from '@commander-js/extra-typings';
import type { Browser } from '@playwright/test';
import { type PreviewServer, preview } from 'vite';
import { launchBrowser } from './bench-page.ts';
import { type Benchmark, type Build, runAlternating } from './benchmark.ts';
import { BLANK_CANVAS_BENCHMARK } from './blank-canvas.ts';
import { buildCommit, buildWorkingTree, resolveCommit } from './builds.ts';
import { CLUSTER_PICTURE_BENCHMARKS } from './cluster-picture.ts';
import { DRAG_BENCHMARKS } from './drag.ts';
import { EMBED_BENCHMARKS } from './embeds.ts';
import { ENGINE_BENCHMARKS } from './engine.ts';
import { heapBenchmarks } from './heap.ts';
import { LAB_BENCHMARKS } from './lab.ts';
import { LESSON_BENCHMARKS } from './lessons.ts';
import { ROUTE_BENCHMARKS } from './page-loads.ts';
import { PRACTICE_BENCHMARKS } from './practice.ts';
import { ACCOUNT_BENCHMARK, DRIVERS_BENCHMARK, PASS_BENCHMARKS } from './processes/processes.ts';
import { REPLICA_BENCHMARKS } from './replicas.ts';
import { formatHeader, formatRow } from './report.ts';
import { SANDBOX_BENCHMARKS } from './sandbox.ts';
import { SLOW_PRESS_BENCHMARKS } from './slow-presses.ts';
import { STORY_BENCHMARK } from './story.ts';
import { TERABYTE_BENCHMARKS } from './terabyte.ts';
import { VIEW_BENCHMARKS } from './views.ts';
import { BURST_BENCHMARKS } from './waits/burst.ts';
import { INTERFACE_BENCHMARKS } from './waits/interfaces.ts';
import { LONG_RUN_BENCHMARKS } from './waits/long-runs.ts';
import { PICTURE_BENCHMARKS } from './waits/pictures.ts';
import { TOOL_BENCHMARKS } from './waits/tools.ts';
import { WAIT_BENCHMARKS } from './waits/waits.ts';
import { WORKBENCH_BENCHMARKS } from './workbench.ts';

function parseCount(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Use a positive whole number.');
  return Number(text);
}

const program = new Command('npm run bench --')
  .option('--against <revision>', 'the git revision to compare with', 'HEAD')
  .option('--only <names>', 'suites or benchmarks, separated by commas', 'all')
  .option('--rounds <count>', 'how many times to measure each build', parseCount, 7)
  .option('--minutes <count>', 'how long the heap benchmarks play', parseCount, 90)
  .option('--prebuilt', 'measure the existing dist and lib folders instead of building')
  .option('--list', 'print the names of the benchmarks')
  .parse();
const options = program.opts();

const pageBenchmarks = [
  ...ROUTE_BENCHMARKS,
  BLANK_CANVAS_BENCHMARK,
  ...SANDBOX_BENCHMARKS,
  STORY_BENCHMARK,
  ...SLOW_PRESS_BENCHMARKS,
  ...DRAG_BENCHMARKS,
  ...CLUSTER_PICTURE_BENCHMARKS,
  ...REPLICA_BENCHMARKS,
  ...WORKBENCH_BENCHMARKS,
  ...VIEW_BENCHMARKS,
  ...EMBED_BENCHMARKS,
  ...LESSON_BENCHMARKS,
  ...PRACTICE_BENCHMARKS,
];
const allBenchmarks = [
  ...ENGINE_BENCHMARKS,
  DRIVERS_BENCHMARK,
  ACCOUNT_BENCHMARK,
  ...TERABYTE_BENCHMARKS,
  ...PICTURE_BENCHMARKS,
  ...WAIT_BENCHMARKS,
  ...INTERFACE_BENCHMARKS,
  ...PASS_BENCHMARKS,
  ...LONG_RUN_BENCHMARKS,
  ...BURST_BENCHMARKS,
  ...TOOL_BENCHMARKS,
  ...LAB_BENCHMARKS,
  ...pageBenchmarks,
  ...heapBenchmarks(options.minutes),
];

function findBenchmarks(name: string): readonly Benchmark[] {
  if (name === 'all') return allBenchmarks;
  if (name === 'page') return pageBenchmarks;
  const found = allBenchmarks.filter(({ id }) => `${id}/`.startsWith(`${name}/`));
  return found.length > 0 ? found : program.error(`No benchmark is named "${name}". Try --list.`);
}

const servers: PreviewServer[] = [];

async function serve(outDir: string): Promise<string> {
  const server = await preview({
    configFile: false,
    logLevel: 'error',
    build: { outDir },
    preview: { host: '127.0.0.1', port: 4_180 },
  });
  servers.push(server);
  return server.resolvedUrls?.local[0] ?? '';
}

async function serveBuild(dir: string, browser: Browser): Promise<Build> {
  const [siteDir, libDir] = [resolve(dir, 'dist'), resolve(dir, 'lib')];
  return { siteDir, libDir, url: await serve(siteDir), libUrl: await serve(libDir), browser };
}

async function compare(benchmarks: readonly Benchmark[], commit: string, tempDir: string) {
  const usesRevision = benchmarks.some((each) => !each.soloRounds && !each.measureBaseline);
  if (usesRevision || !options.prebuilt) console.error('Building…');
  const baselineDir = usesRevision ? buildCommit(commit, tempDir) : tempDir;
  if (!options.prebuilt) await buildWorkingTree(tempDir);
  // The libraries are ES modules, and they are now outside the package that declares this.
  for (const dir of [baselineDir, tempDir])
    writeFileSync(join(dir, 'package.json'), '{ "type": "module" }');
  const browser = await launchBrowser();
  try {
    const current = await serveBuild(options.prebuilt ? '.' : tempDir, browser);
    const builds = {
      current,
      baseline: usesRevision ? await serveBuild(baselineDir, browser) : current,
    };
    console.log(`Chromium ${browser.version()}, Node ${process.versions.node}\n`);
    console.log(formatHeader(usesRevision ? commit.slice(0, 8) : 'Baseline'));
    for (const benchmark of benchmarks)
      for (const series of await runAlternating(benchmark, builds, options.rounds))
        console.log(formatRow(series));
  } finally {
    await browser.close();
    await Promise.all(servers.map((server) => server.close()));
  }
}

const selected = [
  ...new Set(options.only.split(',').flatMap((name) => findBenchmarks(name.trim()))),
];
if (options.list) console.log(selected.map(({ id }) => id).join('\n'));
else {
  const commit =
    resolveCommit(options.against) ??
    program.error(
      `Git cannot find the revision "${options.against}". A shallow clone needs "git fetch --unshallow".`,
    );
  const tempDir = mkdtempSync(join(tmpdir(), 'redoscope-bench-'));
  process.on('exit', () => rmSync(tempDir, { recursive: true, force: true }));
  await compare(selected, commit, tempDir);
}
