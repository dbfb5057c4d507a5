import type { Micros, Position } from '../sim/engine/time.ts';
import type { Run } from './run.ts';
import { SIX_COPIES_PRESET } from './six-copies.ts';

const SEED = 114;
/** A write begins a moment later, every page it needs is at hand, and a replica lacks one. */
export const LANDING_START_POSITION: Position = { timeUs: 2_450, n: 0 };
/** One write takes about three seconds to watch. */
export const LANDING_SIM_US_PER_SECOND: Micros = 500;

/** What somebody sees who comes for the first time. */
export const createLandingRun = (): Run => ({
  scenario: SIX_COPIES_PRESET,
  seed: SEED,
  interventions: [],
});
