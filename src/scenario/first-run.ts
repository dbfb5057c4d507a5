import type { Micros, Position } from '../sim/engine/time.ts';
import type { Run } from './run.ts';
import { SIX_COPIES } from './six-copies.ts';

const SEED = 114;
/** A write begins a moment later, every page it needs is at hand, and a replica lacks one. */
export const FIRST_MOMENT: Position = { timeUs: 2_450, n: 0 };
/** One write takes about three seconds to watch. */
export const FIRST_RATE_US: Micros = 500;

/** What somebody sees who comes for the first time. */
export const firstRun = (): Run => ({ scenario: SIX_COPIES, seed: SEED, interventions: [] });
