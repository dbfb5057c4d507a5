/** Opening a link needs these settings, and must not load the experiment that reads them. */
import type { Run } from '../../scenario/run.ts';
import { timeForWritesUs } from './write-rate.ts';

/** The minimum, default and maximum of the setting `after`. */
export const AFTER_RANGE_MS = [10, 200, 10_000] as const;
/** Over the first 20 runs, this gives 1,000 commits, of which ten lie beyond the p99. */
const WRITES_AFTER_FAULTS = 50;

/** Returns the settings that replay the run's own faults, for long enough at its load. */
export function replaySettings(run: Run) {
  const [, defaultMs, maxMs] = AFTER_RANGE_MS;
  const neededMs = (timeForWritesUs(run, WRITES_AFTER_FAULTS) ?? 0) / 1_000;
  const after = neededMs > defaultMs ? String(Math.min(maxMs, Math.ceil(neededMs))) : null;
  return { fails: 'by-hand', after };
}
