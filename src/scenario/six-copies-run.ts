import type { Micros, Position } from '../sim/engine/time.ts';
import type { Run } from './run.ts';
import { SIX_COPIES_PRESET } from './six-copies.ts';

const SEED = 114;
/**
 * The position at which this run opens, just before a write begins. At this point the
 * writer has cached every page that the write needs, and the replica is missing one of those pages.
 */
export const SIX_COPIES_START_POSITION: Position = { timeUs: 2_450, n: 0 };
/** The playback speed. At this speed, one write takes about three seconds to watch. */
export const SANDBOX_SIM_US_PER_SECOND: Micros = 500;

/**
 * Returns the run of `#q=1`, and of an embed or a standalone page that names none. Published links
 * rely on it, so it never changes. A visitor without a link gets `createHomeRun`.
 */
export const createSixCopiesRun = (): Run => ({
  scenario: SIX_COPIES_PRESET,
  seed: SEED,
  interventions: [],
});
