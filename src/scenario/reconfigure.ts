import type { ClusterConfig } from '../sim/aurora/settings/config.ts';
import type { Result } from '../sim/engine/result.ts';
import { deepDiff } from './json-diff.ts';
import { basePresetOf, configDiffFromPreset, scenarioMetadata } from './links/payload.ts';
import type { Run } from './run.ts';
import { validateRun } from './validate-run.ts';
import type { Validated } from './validation.ts';

/**
 * Returns a run with the same seed and interventions but a new configuration, or an error if that
 * combination is invalid.
 */
export function reconfigureRun(run: Run, config: ClusterConfig): Result<Validated<Run>> {
  const { scenario, seed, interventions } = run;
  const base = basePresetOf(scenario);
  return validateRun({
    preset: base.id,
    metadata: deepDiff(scenarioMetadata(base), scenarioMetadata(scenario)),
    changes: configDiffFromPreset(base, config),
    engineVersion: config.engine,
    seed,
    interventions,
  });
}

/**
 * Returns the configuration of the run's base preset, with the run's own engine version. The run
 * also keeps its deployment and its application, which no preset has.
 */
export const presetConfig = ({ scenario }: Run): ClusterConfig => ({
  ...scenario.config,
  ...basePresetOf(scenario).config,
  engine: scenario.config.engine,
});
