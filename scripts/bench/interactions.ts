import type { Page } from '@playwright/test';
import { median, quantile } from 'd3-array';
import type { Sample } from './benchmark.ts';

const REPETITIONS = 12;

/** The Event Timing API does not report interactions shorter than this. */
const MIN_REPORTED_MS = 16;

declare global {
  interface Window {
    /** The longest event of each interaction, in milliseconds, by interaction ID. */
    benchInteractions?: Map<number, number>;
  }
}

/** Runs in the page. */
function observeInteractions(minMs: number): void {
  const longest = new Map<number, number>();
  window.benchInteractions = longest;
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) {
      const { interactionId, duration } = entry as PerformanceEventTiming & {
        readonly interactionId: number;
      };
      if (interactionId)
        longest.set(interactionId, Math.max(duration, longest.get(interactionId) ?? 0));
    }
  }).observe({ type: 'event', durationThreshold: minMs } as PerformanceObserverInit);
}

/**
 * Repeats an interaction and measures the browser's Interaction to Next Paint, which it rounds to
 * 8 ms. Interactions that are too fast to be reported count as `MIN_REPORTED_MS`.
 */
export async function sampleInteraction(
  page: Page,
  name: string,
  interact: (i: number) => Promise<void>,
): Promise<readonly Sample[]> {
  await page.evaluate(observeInteractions, MIN_REPORTED_MS);
  for (let i = 0; i < REPETITIONS; i++) {
    await interact(i);
    await page.waitForTimeout(250);
  }
  const latenciesMs = await page.evaluate(() => [...(window.benchInteractions?.values() ?? [])]);
  while (latenciesMs.length < REPETITIONS) latenciesMs.push(MIN_REPORTED_MS);
  return [
    {
      label: `${name}: median to the next paint`,
      unit: 'ms',
      value: median(latenciesMs) ?? Number.NaN,
    },
    {
      label: `${name}: p95 to the next paint`,
      unit: 'ms',
      value: quantile(latenciesMs, 0.95) ?? Number.NaN,
    },
  ];
}
