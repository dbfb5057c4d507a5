import type { WorkloadConfig } from '../../sim/database/workload.ts';
import { comparePositions } from '../../sim/engine/time.ts';
import type { RunPlayer } from './run-player.ts';

/**
 * Returns the background workload at the current position: the last one that the user set, or else
 * the scenario's.
 */
export function currentWorkload(player: Pick<RunPlayer, 'run' | 'position'>): WorkloadConfig {
  const { scenario, interventions } = player.run();
  const position = player.position();
  for (const { at, act } of interventions.toReversed()) {
    if (act.op === 'workload' && comparePositions(at, position) < 0) return act.workload;
  }
  return scenario.config.workload;
}
