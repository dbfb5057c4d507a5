/** Benchmarks of the workbench as a whole: loading it, a burst of messages, and staying paused. */
import { type BenchPage, withApp } from './bench-page.ts';
import type { Benchmark, Sample } from './benchmark.ts';
import { sampleFrameCost } from './frames.ts';
import { samplePageLoads } from './page-loads.ts';

const MESSAGES_IN_FLIGHT = 400;

/**
 * Measures rendering during a burst of writes, played so slowly that its messages stay in flight
 * for the whole sample.
 */
async function sampleBurst(benchPage: BenchPage): Promise<readonly Sample[]> {
  await benchPage.page.evaluate(async (target) => {
    const api = window.redoscope;
    await api?.open('busy');
    await api?.intervene({ at: { timeUs: 20_000, n: 0 }, act: { op: 'write', count: 400 } });
    const count = (): number =>
      (api?.state() as { readonly flights: readonly unknown[] } | undefined)?.flights.length ?? 0;
    for (let timeUs = 20_100; timeUs < 40_000 && count() < target; timeUs += 50)
      await api?.seek(timeUs);
    if (count() < target) throw new Error(`The burst never has ${target} messages in flight.`);
    await api?.play(50);
  }, MESSAGES_IN_FLIGHT);
  await benchPage.page.waitForTimeout(2_000);
  return sampleFrameCost(benchPage, `${MESSAGES_IN_FLIGHT} messages in flight`);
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
  { id: 'workbench/load', measure: (build) => samplePageLoads(build, 'Workbench', WORKBENCH) },
  { id: 'workbench/burst', measure: (build) => withApp(build, WORKBENCH, sampleBurst) },
  {
    id: 'workbench/paused',
    soloRounds: 1,
    measure: (build) => withApp(build, WORKBENCH, samplePaused),
  },
];
