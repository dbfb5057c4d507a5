/** Measures the frame rate of every question and incident while it plays on a slow CPU. */
import type { Page } from '@playwright/test';
import { INCIDENTS } from '../../src/lessons/incidents/incidents.ts';
import { throttleCpu, withApp } from './bench-page.ts';
import type { Benchmark } from './benchmark.ts';
import { frameRateSample, SAMPLE_MS } from './frames.ts';

/** The question `odds` is missing because its picture is still: it has sliders, but no playback. */
const QUESTION_IDS = [
  ...['copies', 'write', 'page', 'reader', 'writer', 'zone'],
  ...['repair', 'growth', 'row', 'mysql', 'three'],
];
/** The first question plays until the user acts. The other lessons pause after their opening. */
const ENDLESS_QUESTION_ID = 'copies';
/** Playback counts as paused once simulated time has stood still for this many frames. */
const PAUSE_FRAMES = 15;

/**
 * Returns the frames per second of up to `SAMPLE_MS` of playback, and clicks the button whenever the
 * lesson pauses. Only frames that advance simulated time count, because a paused page is always fast.
 */
const measurePlayingFrameRate = (page: Page, buttonSelector: string): Promise<number> =>
  page.evaluate(
    async ([selector, sampleMs, pauseFrames]) => {
      const nextFrame = async () => ({
        wallMs: await new Promise(requestAnimationFrame),
        simUs: window.redoscope?.time() ?? 0,
      });
      let [frames, playedMs, stillFrames] = [0, 0, 0];
      let previous = await nextFrame();
      while (playedMs < sampleMs && stillFrames < 4 * pauseFrames) {
        const current = await nextFrame();
        if (current.simUs > previous.simUs) {
          frames++;
          playedMs += current.wallMs - previous.wallMs;
          stillFrames = 0;
        } else if (++stillFrames === pauseFrames)
          document.querySelector<HTMLElement>(selector)?.click();
        previous = current;
      }
      if (frames === 0) throw new Error('The lesson did not play.');
      return (frames * 1_000) / playedMs;
    },
    [buttonSelector, SAMPLE_MS, PAUSE_FRAMES] as const,
  );

/** Opens a lesson, waits for its opening to end, and plays its actions with a slow CPU. */
const lessonBenchmark = (kind: string, id: string, buttonSelector: string): Benchmark => ({
  id: `${kind.toLowerCase()}s/${id}`,
  soloRounds: 3,
  measure: (build) =>
    withApp(build, { path: `#q=${id}` }, async ({ page, cdp }) => {
      await page.waitForTimeout(2_000);
      if (id !== ENDLESS_QUESTION_ID)
        await page.waitForFunction(
          () => Reflect.get(window.redoscope?.state() ?? {}, 'state') === 'paused',
          null,
          { polling: 250 },
        );
      await throttleCpu(cdp, 4);
      const value = await measurePlayingFrameRate(page, buttonSelector);
      return [frameRateSample(`${kind} "${id}": CPU 4× slower`, value)];
    }),
});

export const LESSON_BENCHMARKS: readonly Benchmark[] = [
  ...QUESTION_IDS.map((id) => lessonBenchmark('Question', id, '[data-is=action]')),
  ...Object.keys(INCIDENTS).map((id) => lessonBenchmark('Incident', id, '[data-fix]')),
];
