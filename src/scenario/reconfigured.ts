import type { ClusterConfig } from '../sim/aurora/settings/config.ts';
import type { Result } from '../sim/engine/result.ts';
import { checkRun } from './check-run.ts';
import { aboutOf, baseOf, changesOf } from './links/payload.ts';
import { difference } from './plain.ts';
import type { Checked } from './problems.ts';
import type { Run } from './run.ts';

/** The same seed and interventions under another configuration, or why that cannot be. */
export function reconfigured(run: Run, config: ClusterConfig): Result<Checked<Run>> {
  const { scenario, seed, interventions } = run;
  const base = baseOf(scenario);
  return checkRun({
    preset: base.id,
    metadata: difference(aboutOf(base), aboutOf(scenario)),
    changes: changesOf(base, config),
    madeWith: config.engine,
    seed,
    interventions,
  });
}

/** The configuration of the preset that a run started from, for the engine that plays the run. */
export const presetConfig = ({ scenario }: Run): ClusterConfig => ({
  ...baseOf(scenario).config,
  engine: scenario.config.engine,
});
