import type { Micros } from '../../../sim/engine/time.ts';
import { formatCount } from '../../../text/format.ts';

const REPORT_INTERVAL_MS = 3_000;
const EVENTS_PER_CLOCK_CHECK = 256;

interface EventProgress {
  readonly count: number;
  readonly timeUs: Micros;
}

/**
 * Returns a callback to call with every event of a run. It prints the progress to standard error
 * every few seconds, so a short run prints nothing.
 */
export function createProgressReporter(untilUs: () => Micros): (progress: EventProgress) => void {
  let lastReportMs = performance.now();
  return ({ count, timeUs }) => {
    if (count % EVENTS_PER_CLOCK_CHECK > 0) return;
    const nowMs = performance.now();
    if (nowMs - lastReportMs < REPORT_INTERVAL_MS) return;
    lastReportMs = nowMs;
    const percent = Math.floor((100 * timeUs) / Math.max(1, untilUs()));
    console.error(`${percent}% done, ${formatCount(count, 'event')}`);
  };
}
