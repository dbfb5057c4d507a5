import type { Page } from '@playwright/test';

const REPETITIONS = 12;

/** The Event Timing API does not report interactions shorter than this. */
const MIN_REPORTED_MS = 16;

/**
 * Repeats an interaction and returns the browser's Interaction to Next Paint for each, in
 * milliseconds. Interactions too fast to be reported count as `MIN_REPORTED_MS`.
 */
export async function measureInteractionLatency(
  page: Page,
  interact: (i: number) => Promise<void>,
): Promise<readonly number[]> {
  await page.evaluate((minMs) => {
    const longest = new Map<number, number>();
    Object.assign(window, { benchInteractions: longest });
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) {
        const { interactionId, duration } = entry as PerformanceEventTiming & {
          readonly interactionId: number;
        };
        if (interactionId)
          longest.set(interactionId, Math.max(duration, longest.get(interactionId) ?? 0));
      }
    }).observe({ type: 'event', durationThreshold: minMs } as PerformanceObserverInit);
  }, MIN_REPORTED_MS);
  for (let i = 0; i < REPETITIONS; i++) {
    await interact(i);
    await page.waitForTimeout(250);
  }
  const reported = await page.evaluate(() => [
    ...(
      window as unknown as { readonly benchInteractions: Map<number, number> }
    ).benchInteractions.values(),
  ]);
  const unreported = Array.from(
    { length: Math.max(0, REPETITIONS - reported.length) },
    () => MIN_REPORTED_MS,
  );
  return [...reported, ...unreported];
}
