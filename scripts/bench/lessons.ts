/** Measures the script per frame of the costliest lessons, and every lesson's frame rate on a slow CPU. */
import type { Page } from '@playwright/test';
import { INCIDENTS } from '../../src/lessons/incidents/incidents.ts';
import { readCdpMetric, throttleCpu, withApp } from './bench-page.ts';
import type { Benchmark } from './benchmark.ts';
import { frameRateSample, SAMPLE_MS } from './frames.ts';

/** The question `odds` is missing because its picture is still: it has sliders, but no playback. */
const QUESTION_IDS = [
  ...['copies', 'only-log', 'page', 'reader', 'writer'],
  ...['failures', 'row', 'three'],
];
/**
 * This opens the first screen, which plays until the user acts. The lessons pause after their
 * opening.
 */
const ENDLESS_QUESTION_ID = 'copies';
/** Playback counts as paused once simulated time has stood still for this many frames. */
const PAUSE_FRAMES = 15;
/** Lets the page finish prefetching code and checking the opening, which are not costs of a frame. */
const SETTLE_MS = 1_500;

/**
 * Counts the frames of up to `SAMPLE_MS` of playback, and clicks the button whenever the
 * lesson pauses. Only frames that advance simulated time count, because a paused page is always fast.
 */
const playLesson = (page: Page, buttonSelector: string) =>
  page.evaluate(
    async ([selector, sampleMs, pauseFrames]) => {
      const nextFrame = async () => ({
        wallMs: await new Promise(requestAnimationFrame),
        simUs: window.redoscope?.time() ?? 0,
      });
      // During playback, a question's button would skip ahead.
      const clickIfPaused = () =>
        Object(window.redoscope?.state()).state === 'paused' &&
        document.querySelector<HTMLElement>(selector)?.click();
      let [frames, playedMs, stillFrames] = [0, 0, 0];
      let previous = await nextFrame();
      while (playedMs < sampleMs && stillFrames < 4 * pauseFrames) {
        const current = await nextFrame();
        if (current.simUs > previous.simUs) {
          frames++;
          playedMs += current.wallMs - previous.wallMs;
          stillFrames = 0;
        } else if (++stillFrames % pauseFrames === 0) clickIfPaused();
        previous = current;
      }
      if (frames === 0) throw new Error('The lesson did not play.');
      return { frames, playedMs };
    },
    [buttonSelector, SAMPLE_MS, PAUSE_FRAMES] as const,
  );

async function waitForOpening(page: Page, id: string): Promise<void> {
  await page.waitForTimeout(2_000);
  if (id === ENDLESS_QUESTION_ID) return;
  await page.waitForFunction(
    () => Reflect.get(window.redoscope?.state() ?? {}, 'state') === 'paused',
    null,
    { polling: 250 },
  );
}

/** Earlier releases have a question's action in its caption. */
const BUTTON_SELECTORS = {
  Question: '[data-is=action], #main-button[data-answered=false]',
  Incident: '[data-fix]',
};
type LessonKind = keyof typeof BUTTON_SELECTORS;

/** Opens a lesson, waits for its opening to end, and plays its actions with a slow CPU. */
const frameRateBenchmark = (kind: LessonKind, id: string): Benchmark => ({
  id: `${kind.toLowerCase()}s/${id}`,
  soloRounds: 3,
  measure: (build) =>
    withApp(build, { path: `#q=${id}` }, async ({ page, cdp }) => {
      await waitForOpening(page, id);
      await throttleCpu(cdp, 4);
      const { frames, playedMs } = await playLesson(page, BUTTON_SELECTORS[kind]);
      return [frameRateSample(`${kind} "${id}": CPU 4× slower`, (frames * 1_000) / playedMs)];
    }),
});

/**
 * Measures the main thread's work from a lesson's first action on, per frame of playback. It includes
 * the work in the short pauses between actions.
 */
const frameCostBenchmark = (kind: LessonKind, id: string): Benchmark => ({
  id: `lesson-frames/${id}`,
  measure: (build) =>
    withApp(build, { path: `#q=${id}` }, async ({ page, cdp }) => {
      await waitForOpening(page, id);
      await page.waitForTimeout(SETTLE_MS);
      const read = async () => ({
        script: await readCdpMetric(cdp, 'ScriptDuration'),
        task: await readCdpMetric(cdp, 'TaskDuration'),
      });
      const before = await read();
      const { frames } = await playLesson(page, BUTTON_SELECTORS[kind]);
      const after = await read();
      const perFrame = (name: string, key: keyof typeof after) => ({
        label: `${kind} "${id}": ${name} per frame`,
        unit: 'ms',
        value: ((after[key] - before[key]) * 1_000) / frames,
      });
      return [perFrame('script', 'script'), perFrame('main thread', 'task')];
    }),
});

export const LESSON_BENCHMARKS: readonly Benchmark[] = [
  ...['reader', 'failures'].map((id) => frameCostBenchmark('Question', id)),
  ...Object.keys(INCIDENTS).map((id) => frameCostBenchmark('Incident', id)),
  ...QUESTION_IDS.map((id) => frameRateBenchmark('Question', id)),
  ...Object.keys(INCIDENTS).map((id) => frameRateBenchmark('Incident', id)),
];
