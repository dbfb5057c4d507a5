/** Benchmarks of the workbench as a whole: a burst of messages, and staying paused. */
import { type BenchPage, withApp } from './bench-page.ts';
import type { Benchmark, Sample } from './benchmark.ts';
import { sampleFrameCost } from './frames.ts';

/** Plays an overloaded cluster so slowly that about 100 messages stay in flight. */
async function sampleBurst(benchPage: BenchPage): Promise<readonly Sample[]> {
  await benchPage.page.evaluate(async () => {
    const config = { replicas: 15, connections: 64, workload: { perSecond: 50_000 } };
    await window.redoscope?.open({ id: 'busy', config });
    await window.redoscope?.seek(1_800);
    await window.redoscope?.play(50);
  });
  await benchPage.page.waitForTimeout(2_000);
  return sampleFrameCost(benchPage, 'Overloaded cluster');
}

async function samplePaused({ page }: BenchPage): Promise<readonly Sample[]> {
  await page.evaluate(async () => {
    await window.redoscope?.play();
    await window.redoscope?.pause();
  });
  await page.waitForTimeout(500);
  const before = await page.evaluate(() => window.redoscope?.frameStats());
  await page.waitForTimeout(2_000);
  const after = await page.evaluate(() => window.redoscope?.frameStats());
  const value = before && after ? after.requestedWhilePaused + after.frames - before.frames : NaN;
  return [{ label: 'Animation frames while paused', unit: '', value, limit: { max: 0 } }];
}

const WORKBENCH = { workbench: true };

export const WORKBENCH_BENCHMARKS: readonly Benchmark[] = [
  { id: 'workbench/burst', measure: (build) => withApp(build, WORKBENCH, sampleBurst) },
  {
    id: 'workbench/paused',
    soloRounds: 1,
    measure: (build) => withApp(build, WORKBENCH, samplePaused),
  },
];
