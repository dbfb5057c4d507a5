import { execFileSync, spawn } from 'node:child_process';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { swcCompressPlugin } from '../build/swc-compress.ts';
import { launchBrowser } from './bench-page.ts';
import type { EngineMetrics } from './engine-measurements.ts';
import { formatNumber, formatWithRange, type ResultRow, summarizeSamples } from './table.ts';

/** Bundles the engine and a measurement entry point into one file, and returns its path. */
async function bundleEngine(folder: string, entry: URL, ssr: boolean): Promise<string> {
  const outDir = join(folder, basename(entry.pathname, '.ts'));
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    // Minify as the production build does, so that the browser measures the code that users get.
    plugins: [swcCompressPlugin],
    ssr: { noExternal: true },
    build: {
      ssr,
      outDir,
      rolldownOptions: {
        input: fileURLToPath(entry),
        output: { entryFileNames: 'engine.mjs', codeSplitting: false },
      },
    },
  });
  return join(outDir, 'engine.mjs');
}

/** Measures the engine in a child process, so that nothing else uses its heap. */
async function measureInChildProcess(folder: string, minutes: number): Promise<EngineMetrics> {
  const file = await bundleEngine(folder, new URL('./engine-process.ts', import.meta.url), true);
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, ['--expose-gc', file, String(minutes)], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let stdout = '';
    child.stdout.on('data', (chunk: Buffer) => {
      stdout += chunk.toString();
    });
    child.on('error', reject);
    child.on('close', (code) => {
      if (code === 0) resolve(JSON.parse(stdout) as EngineMetrics);
      else reject(new Error(`the engine's process ended with ${code}`));
    });
  });
}

/** Measures the engine in Chromium, whose JavaScript engine may be much newer than Node's. */
async function measureInBrowser(folder: string) {
  const browser = await launchBrowser();
  try {
    const page = await browser.newPage();
    const path = await bundleEngine(folder, new URL('./engine-page.ts', import.meta.url), false);
    await page.addScriptTag({ type: 'module', path });
    await page.waitForFunction(() => window.engineSpeeds !== undefined);
    const speeds = await page.evaluate(() => window.engineSpeeds?.());
    if (speeds === undefined) throw new Error('the engine benchmark did not load in the page');
    return { ...speeds, version: browser.version() };
  } finally {
    await browser.close();
  }
}

/** A throughput row that is checked against the budget. */
function budgetedThroughputRow(runtime: string, eventsPerSecond: readonly number[]): ResultRow {
  const speed = summarizeSamples(eventsPerSecond);
  return {
    label: `Engine in ${runtime}, with event cache and keyframes`,
    budget: '≥ 450 000 events/s, aim 600 000',
    measured: formatWithRange(speed, 'events/s'),
    passes: speed.median >= 450_000,
  };
}

/** A throughput row without a budget, shown for comparison. */
const throughputRow = (label: string, eventsPerSecond: readonly number[]): ResultRow => ({
  label,
  budget: '',
  measured: formatWithRange(summarizeSamples(eventsPerSecond), 'events/s'),
  passes: null,
});

/** Compares the compiled state machines with XState's interpreter. */
export async function benchmarkDrivers(folder: string): Promise<readonly ResultRow[]> {
  const file = await bundleEngine(folder, new URL('./engine-drivers.ts', import.meta.url), true);
  const { compiled, interpreted }: Record<'compiled' | 'interpreted', number[]> = JSON.parse(
    execFileSync(process.execPath, [file], { encoding: 'utf8' }),
  );
  const speedup = summarizeSamples(compiled).median / summarizeSamples(interpreted).median;
  return [
    throughputRow('Kernel with compiled machines, by CPU time', compiled),
    throughputRow('Kernel with interpreted machines, by CPU time', interpreted),
    {
      label: 'Speedup from compiling the machines',
      budget: '',
      measured: `${formatNumber(speedup)}×`,
      passes: null,
    },
  ];
}

export async function benchmarkEngine(
  folder: string,
  minutes: number,
): Promise<readonly ResultRow[]> {
  const metrics = await measureInChildProcess(folder, minutes);
  const { events, byGroups, seekMs, stepMs, heap, linkCharacters } = metrics;
  const inBrowser = await measureInBrowser(folder);
  const costs = byGroups.map(({ usPerEvent }) => usPerEvent);
  const ratio = Math.max(...costs) / (costs[0] ?? Number.NaN);
  const step = Math.max(stepMs.forward.median, stepMs.back.median);
  const worst = Math.max(stepMs.forward.max, stepMs.back.max);
  return [
    budgetedThroughputRow(`Chromium ${inBrowser.version}`, inBrowser.withHistory),
    throughputRow('Kernel only, without history', inBrowser.kernelOnly),
    budgetedThroughputRow(`Node ${process.versions.node}`, metrics.withHistory.byWallTime),
    throughputRow('Same, by CPU time', metrics.withHistory.byCpuTime),
    throughputRow('Kernel only, without history', metrics.kernelOnly.byWallTime),
    throughputRow('Same, by CPU time', metrics.kernelOnly.byCpuTime),
    throughputRow('Kernel with all invariants checked', metrics.withChecker.byWallTime),
    throughputRow('Same, by CPU time', metrics.withChecker.byCpuTime),
    {
      label: 'Heap growth per million events, with history',
      budget: '< 200 MB',
      measured: `${formatNumber(metrics.megabytesAfterMillion)} MB`,
      passes: metrics.megabytesAfterMillion < 200,
    },
    {
      label: `Cost per event over ${byGroups.map(({ groups }) => groups).join(', ')} groups`,
      budget: 'flat within 1.5×',
      measured: `${formatNumber(ratio)}× (${costs.map(formatNumber).join(', ')} µs)`,
      passes: ratio <= 1.5,
    },
    {
      label: 'Full view, same group counts',
      budget: '',
      measured: `${byGroups.map(({ viewMs }) => formatNumber(viewMs)).join(', ')} ms`,
      passes: null,
    },
    {
      label: `Seek anywhere in ${formatNumber(events)} events`,
      budget: 'p50 ≤ 3 ms, p95 ≤ 15 ms',
      measured: `p50 ${formatNumber(seekMs.p50)} ms, p95 ${formatNumber(seekMs.p95)} ms`,
      passes: seekMs.p50 <= 3 && seekMs.p95 <= 15,
    },
    {
      label: 'Step one event, forward or back',
      budget: '≤ 8 ms',
      measured: `${formatNumber(step)} ms, max ${formatNumber(worst)} ms`,
      passes: step <= 8,
    },
    {
      label: `Heap after ${heap.minutes} simulated minutes at 200 tx/s`,
      budget: '< 200 MB, steady',
      measured: `${formatNumber(heap.megabytes)} MB (${heap.samplesMb.map((mb) => mb.toFixed(0)).join(' ')})`,
      passes: heap.megabytes < 200,
    },
    {
      label: 'Link for 30 interventions',
      budget: '≤ 600 characters',
      measured: `${linkCharacters} characters`,
      passes: linkCharacters <= 600,
    },
  ];
}
