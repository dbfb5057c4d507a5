/** Measures the frame rate of every question and incident on a slow CPU. */
import '../../src/scenario/load-all-modules.ts';
import { INCIDENTS } from '../../src/lessons/incidents/incidents.ts';
import { withApp } from './bench-page.ts';
import type { Benchmark } from './benchmark.ts';
import { sampleThrottledFrameRate } from './frames.ts';

const QUESTION_IDS = [
  ...['copies', 'write', 'page', 'reader', 'writer', 'zone'],
  ...['repair', 'growth', 'row', 'mysql', 'odds', 'three'],
];

/** Opens a lesson, and presses its first action button. A lesson without one plays by itself. */
const lessonBenchmark = (kind: string, id: string, buttonSelector: string): Benchmark => ({
  id: `${kind.toLowerCase()}s/${id}`,
  soloRounds: 3,
  measure: (build) =>
    withApp(build, { path: `#q=${id}` }, async (benchPage) => {
      const { page } = benchPage;
      await page.waitForTimeout(2_000);
      const [button] = await page.locator(buttonSelector).all();
      await button?.press('Enter');
      return [await sampleThrottledFrameRate(benchPage, `${kind} "${id}"`)];
    }),
});

export const LESSON_BENCHMARKS: readonly Benchmark[] = [
  ...QUESTION_IDS.map((id) => lessonBenchmark('Question', id, '[data-is=action]')),
  ...Object.keys(INCIDENTS).map((id) => lessonBenchmark('Incident', id, '[data-fix]')),
];
