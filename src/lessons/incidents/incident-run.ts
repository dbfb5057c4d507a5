/** Builds an incident's run, and the changes that fixes make to it. */
import type { Run } from '../../scenario/run.ts';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { interventionAt } from '../../sim/aurora/script-builders.ts';
import {
  type ApplicationConfig,
  DEFAULT_APPLICATION,
} from '../../sim/aurora/settings/application-config.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import {
  DEFAULT_DEPLOYMENT_TUNING,
  DEFAULT_TIER,
  type DeploymentConfig,
  type InstanceSpec,
} from '../../sim/aurora/settings/deployment.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { comparePositions, seconds } from '../../sim/engine/time.ts';
import type { IncidentName } from './names.ts';
import { INCIDENT_SUMMARIES } from './summaries.ts';

/** When an incident's failure strikes, in seconds. */
export const FAILURE_AT_S = 20;

export const instanceIn = (
  az: InstanceSpec['az'],
  size = 'r6g.2xlarge',
  tier = DEFAULT_TIER,
): InstanceSpec => ({ az, tier, size });

export const actAtSecond = (second: number, act: Act): Intervention =>
  interventionAt(seconds(second), act);

export const sqlAct = (
  session: number,
  endpoint: string,
  statements: readonly Statement[],
): Act => ({
  op: 'sql',
  session,
  endpoint,
  statements,
  text: statements.map(printStatement).join('; '),
});

interface IncidentSetup {
  readonly lengthS: number;
  readonly instances: readonly InstanceSpec[];
  readonly deployment?: Partial<DeploymentConfig>;
  readonly application: Partial<ApplicationConfig>;
  readonly interventions: readonly Intervention[];
}

export function incidentRun(name: IncidentName, setup: IncidentSetup): Run {
  const { lengthS, instances, deployment, application, interventions } = setup;
  const { title, symptom } = INCIDENT_SUMMARIES[name];
  const base = SIX_COPIES_PRESET.config;
  const config: ClusterConfig = {
    ...base,
    replicas: instances.length - 1,
    // The data fits in the cache and the undo log rarely grows, so storage stays out of the story.
    cachePages: 64,
    undoEntries: 256,
    workload: { ...base.workload, on: false },
    deployment: { ...DEFAULT_DEPLOYMENT_TUNING, ...deployment, instances },
    application: { ...DEFAULT_APPLICATION, ...application },
  };
  return {
    scenario: { id: `incident-${name}`, title, says: symptom, config, lengthUs: seconds(lengthS) },
    seed: 1,
    interventions,
  };
}

type RunChange = (run: Run) => Run;

const withConfig = (run: Run, changes: Partial<ClusterConfig>): Run => ({
  ...run,
  scenario: { ...run.scenario, config: { ...run.scenario.config, ...changes } },
});

export const changeApplication =
  (changes: Partial<ApplicationConfig>): RunChange =>
  (run) =>
    withConfig(run, {
      application: { ...DEFAULT_APPLICATION, ...run.scenario.config.application, ...changes },
    });

const changeInstances =
  (change: (instances: readonly InstanceSpec[]) => readonly InstanceSpec[]): RunChange =>
  (run) => {
    const { deployment } = run.scenario.config;
    const instances = change(deployment?.instances ?? []);
    return withConfig(run, {
      replicas: instances.length - 1,
      deployment: { ...DEFAULT_DEPLOYMENT_TUNING, ...deployment, instances },
    });
  };

export const addReplica = (replica: InstanceSpec): RunChange =>
  changeInstances((instances) => [...instances, replica]);

/** Changes the instance at `index`, where 0 is W and 1 is R1. */
export const changeInstance = (index: number, changes: Partial<InstanceSpec>): RunChange =>
  changeInstances((instances) =>
    instances.map((instance, i) => (i === index ? { ...instance, ...changes } : instance)),
  );

/** Adds interventions to a run. Unlike an act in the player, they do not replace later ones. */
export const withInterventions = (run: Run, added: readonly Intervention[]): Run => ({
  ...run,
  interventions: [...run.interventions, ...added].sort((a, b) => comparePositions(a.at, b.at)),
});

export const addIntervention =
  (intervention: Intervention): RunChange =>
  (run) =>
    withInterventions(run, [intervention]);
