import type { Act } from '../../sim/aurora/intervention.ts';
import { LAST_ENGINE_WITH_FAILOVER_BUGS } from '../../sim/aurora/settings/engine-version.ts';
import { isInstanceId } from '../../sim/aurora/volume/topology.ts';
import { isFault } from '../acts/acts.ts';
import type { Run } from '../run.ts';

export const OLDER_ENGINE_NOTICE =
  'This run was made with an older version of the simulator, and keeps its bugs.';

/** Today's practice problems use an older engine on purpose, so that a seed keeps its problem. */
export const PRACTICE_RUN_TITLE = 'Practice problem';

function mayCauseFailover(act: Act, { scenario }: Run): boolean {
  if (act.op === 'promote') return true;
  if (!isFault(act)) return false;
  // Only a deployment can start the writer outside zone A.
  if ('az' in act) return act.az === 'A' || !!scenario.config.deployment;
  return !('target' in act) || isInstanceId(`${act.target}`);
}

/** True if the notice appears unasked. Every other older run has it in the scenario's settings. */
export const needsEngineNotice = (run: Run): boolean =>
  run.scenario.config.engine <= LAST_ENGINE_WITH_FAILOVER_BUGS &&
  run.scenario.title !== PRACTICE_RUN_TITLE &&
  run.interventions.some(({ act }) => mayCauseFailover(act, run));
