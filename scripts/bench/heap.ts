/**
 * Measures the heap of a tab that plays through a whole lecture. The page runs on a fake clock, so
 * the lecture takes a few minutes.
 */
import { type BenchPage, readCdpMetric, withApp } from './bench-page.ts';
import type { Benchmark, Sample } from './benchmark.ts';

/** The longest frame that the player accepts without slowing down playback. */
const FRAME_MS = 100;
const CHECKPOINTS = 6;

export async function installFakeClock({ page }: BenchPage): Promise<void> {
  await page.clock.install();
  await page.addInitScript((frameMs) => {
    window.requestAnimationFrame = (callback) =>
      window.setTimeout(() => callback(performance.now()), frameMs);
    window.cancelAnimationFrame = (id) => clearTimeout(id);
  }, FRAME_MS);
}

async function sampleHeap(
  { page, cdp }: BenchPage,
  name: string,
  minutes: number,
  hasActions: boolean,
): Promise<readonly Sample[]> {
  const intervalMinutes = minutes / CHECKPOINTS;
  const samples: Sample[] = [];
  for (let i = 1; i <= CHECKPOINTS; i++) {
    const act = { op: i % 2 === 1 ? 'crash' : 'restore', target: 'A1' } as const;
    if (hasActions) await page.evaluate((each) => window.redoscope?.intervene(each), act);
    await page.evaluate(() => window.redoscope?.play());
    await page.clock.runFor(intervalMinutes * 60_000);
    await cdp.send('HeapProfiler.collectGarbage');
    const value = (await readCdpMetric(cdp, 'JSHeapUsedSize')) / 1e6;
    samples.push({
      label: `${name}: heap after ${Number((i * intervalMinutes).toFixed(1))} min`,
      unit: 'MB',
      value,
    });
  }
  const heapMbAt = (index: number): number => samples.at(index)?.value ?? Number.NaN;
  return [
    ...samples,
    {
      label: `${name}: heap growth in the last third`,
      unit: 'MB/min',
      value: (heapMbAt(-1) - heapMbAt(-3)) / (2 * intervalMinutes),
      limit: { max: 0.1 },
    },
  ];
}

export const heapBenchmarks = (minutes: number): readonly Benchmark[] =>
  [
    { id: 'heap/simple', name: 'First screen', workbench: false },
    // The list of what happened and the strip's lanes appear with the first action.
    { id: 'heap/account', name: 'First screen with actions', workbench: false, hasActions: true },
    { id: 'heap/workbench', name: 'Workbench', workbench: true },
  ].map(({ id, name, workbench, hasActions = false }) => ({
    id,
    maxRounds: 1,
    measure: (build) =>
      withApp(build, { workbench, prepare: installFakeClock }, (benchPage) =>
        sampleHeap(benchPage, name, minutes, hasActions),
      ),
  }));
