import { type Position, START_POSITION } from '../sim/engine/time.ts';
import { DEMONSTRATIONS } from './demonstrations/demonstrations.ts';
import { DEFAULT_RUN, findPreset } from './presets.ts';
import type { Run } from './run.ts';

export interface PositionedRun {
  readonly run: Run;
  readonly at: Position;
}

/**
 * Returns the run for a preset ID, or undefined if there is no such preset. A demonstration comes
 * with its own seed, interventions and opening position. Any other preset starts at the beginning
 * with the default seed.
 */
export function findPresetRun(id: string): PositionedRun | undefined {
  const demo = DEMONSTRATIONS.find(({ scenario }) => scenario.id === id);
  if (demo !== undefined) {
    const { scenario, seed, interventions, at } = demo;
    return { run: { scenario, seed, interventions }, at };
  }
  const scenario = findPreset(id);
  return scenario && { run: { ...DEFAULT_RUN, scenario }, at: START_POSITION };
}

/** True for a demonstration that opens at the moment that it describes, where it must stay paused. */
export const opensAtResult = (id: string): boolean =>
  DEMONSTRATIONS.some((each) => each.scenario.id === id && each.opensAtResult);
