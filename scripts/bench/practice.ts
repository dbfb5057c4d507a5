/** Measures the time from a click on “Try another” until the new problem has been painted. */
import { median } from 'd3-array';
import { PRACTICE_NAMES } from '../../src/lessons/questions/names.ts';
import { withApp } from './bench-page.ts';
import type { Benchmark } from './benchmark.ts';

const PROBLEM_COUNT = 30;

async function timeClicks(button: HTMLElement, count: number): Promise<number[]> {
  const times: number[] = [];
  for (let seed = 1; seed <= count; seed++) {
    const startMs = performance.now();
    button.click();
    do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    while (!document.getElementById('problem')?.textContent.endsWith(` ${seed}`));
    times.push(performance.now() - startMs);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  return times;
}

export const PRACTICE_BENCHMARKS: readonly Benchmark[] = PRACTICE_NAMES.map((name) => ({
  id: name.replace('-', '/'),
  soloRounds: 1,
  measure: (build) =>
    withApp(build, { path: `#q=${name}&seed=0` }, async ({ page }) => {
      const button = page.getByRole('button', { name: 'Try another' });
      const times = await button.evaluate(timeClicks, PROBLEM_COUNT);
      return [
        { label: `${name}: new problem, median`, unit: 'ms', value: median(times) ?? 0 },
        { label: `${name}: new problem, max`, unit: 'ms', value: Math.max(...times) },
      ];
    }),
}));
