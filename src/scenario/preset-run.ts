import { type Position, START_POSITION } from '../sim/engine/time.ts';
import { DEMONSTRATIONS } from './demonstrations/demonstrations.ts';
import { DEFAULT_RUN, findPreset } from './presets.ts';
import type { Run } from './run.ts';

/** A run as it opens, and where. */
export interface PositionedRun {
  readonly run: Run;
  readonly at: Position;
}

/** What opens under the name of a preset: a demonstration with its script, any other as it is. */
export function findPresetRun(id: string): PositionedRun | undefined {
  const demo = DEMONSTRATIONS.find(({ scenario }) => scenario.id === id);
  if (demo !== undefined) {
    const { scenario, seed, interventions, at } = demo;
    return { run: { scenario, seed, interventions }, at };
  }
  const scenario = findPreset(id);
  return scenario && { run: { ...DEFAULT_RUN, scenario }, at: START_POSITION };
}
