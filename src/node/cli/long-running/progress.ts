import type { Micros } from '../../../sim/engine/time.ts';
import { formatCount } from '../../../text/format.ts';

/** A terminal has a person waiting, whereas a log should stay short. */
const TERMINAL_INTERVAL_MS = 1_000;
const LOG_INTERVAL_MS = 3_000;
const EVENTS_PER_CLOCK_CHECK = 256;

/**
 * Returns a function that prints how much of a job is done to standard error. It prints only at
 * intervals, so a short job prints nothing.
 */
export function createProgressPrinter(): (fraction: number, detail?: string) => void {
  const intervalMs = process.stderr.isTTY ? TERMINAL_INTERVAL_MS : LOG_INTERVAL_MS;
  let lastReportMs = performance.now();
  return (fraction, detail = '') => {
    const nowMs = performance.now();
    if (nowMs - lastReportMs < intervalMs) return;
    lastReportMs = nowMs;
    console.error(`${Math.floor(100 * fraction)}% done${detail}`);
  };
}

/** Returns a callback that prints a run's progress. Call it with every event. */
export function createProgressReporter(untilUs: () => Micros) {
  const print = createProgressPrinter();
  return ({ count, timeUs }: { readonly count: number; readonly timeUs: Micros }): void => {
    if (count % EVENTS_PER_CLOCK_CHECK === 0)
      print(timeUs / Math.max(1, untilUs()), `, ${formatCount(count, 'event')}`);
  };
}
