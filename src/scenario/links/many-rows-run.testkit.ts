import type { Position } from '../../sim/engine/time.ts';
import { findPreset } from '../presets.ts';
import type { Run } from '../run.ts';

/** The first screen's run in release 1.2, which links still open. It changes many rows, without pauses. */
export const MANY_ROWS_RUN: Run = {
  scenario: findPreset('writes-and-reads')!,
  seed: 576_739_151,
  interventions: [],
};

export const MANY_ROWS_START: Position = { timeUs: 10_700, n: 0 };
