/** Measures the cost and the frame rate of a page that is playing. */
import type { Page } from '@playwright/test';
import { type BenchPage, readCdpMetric, throttleCpu } from './bench-page.ts';
import type { Sample } from './benchmark.ts';

export const SAMPLE_MS = 3_000;

const readFrameCount = (page: Page): Promise<number> =>
  page.evaluate(() => window.redoscope?.frameStats().frames ?? Number.NaN);

/** Measures the script time and the total main-thread time per drawn frame. */
export async function sampleFrameCost(
  { page, cdp }: BenchPage,
  name: string,
  durationMs = SAMPLE_MS,
): Promise<readonly [script: Sample, mainThread: Sample]> {
  const read = async () => ({
    frames: await readFrameCount(page),
    scriptMs: (await readCdpMetric(cdp, 'ScriptDuration')) * 1_000,
    taskMs: (await readCdpMetric(cdp, 'TaskDuration')) * 1_000,
  });
  const before = await read();
  await page.waitForTimeout(durationMs);
  const after = await read();
  const perFrame = (key: 'scriptMs' | 'taskMs'): number =>
    (after[key] - before[key]) / (after.frames - before.frames);
  return [
    {
      label: `${name}: script per frame`,
      unit: 'ms',
      value: perFrame('scriptMs'),
    },
    { label: `${name}: main thread per frame`, unit: 'ms', value: perFrame('taskMs') },
  ];
}

/** Counts the browser's animation frames for `SAMPLE_MS`, and returns their number per second. */
export const measureFrameRate = (page: Page): Promise<number> =>
  page.evaluate(async (sampleMs) => {
    const startMs = await new Promise(requestAnimationFrame);
    let [frames, nowMs] = [0, startMs];
    for (; nowMs - startMs < sampleMs; frames++) nowMs = await new Promise(requestAnimationFrame);
    return (frames * 1_000) / (nowMs - startMs);
  }, SAMPLE_MS);

export const frameRateSample = (label: string, value: number): Sample => ({
  label,
  unit: 'frames/s',
  value,
});

export async function sampleThrottledFrameRate(
  { page, cdp }: BenchPage,
  name: string,
): Promise<Sample> {
  await throttleCpu(cdp, 4);
  const value = await measureFrameRate(page);
  await throttleCpu(cdp, 1);
  return frameRateSample(`${name}: CPU 4× slower`, value);
}
