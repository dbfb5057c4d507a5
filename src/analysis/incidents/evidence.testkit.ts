import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import {
  type ApplicationConfig,
  DEFAULT_APPLICATION,
} from '../../sim/aurora/settings/application-config.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import {
  DEFAULT_DEPLOYMENT_TUNING,
  type DeploymentConfig,
  type InstanceSpec,
} from '../../sim/aurora/settings/deployment.ts';
import { seconds } from '../../sim/engine/time.ts';
import type { OperationsRecord } from './record.ts';
import { recordRun } from './recorder.ts';

interface Setup {
  /** The zones of W, R1 and so on. Each instance has two vCPUs, and R1 is promoted first. */
  readonly zones?: readonly InstanceSpec['az'][];
  readonly application?: Partial<ApplicationConfig>;
  readonly deployment?: Partial<DeploymentConfig>;
  readonly config?: Partial<ClusterConfig>;
}

/** Records a small deployment. It has an application only if `setup` configures one. */
export function recordDeployment(
  lengthS: number,
  interventions: readonly Intervention[],
  { zones = ['A', 'B'], application, deployment, config: overrides }: Setup = {},
): OperationsRecord {
  const base = SIX_COPIES_PRESET.config;
  const instances = zones.map((az, tier) => ({ az, tier, size: 'r6g.large' }));
  const config: ClusterConfig = {
    ...base,
    replicas: zones.length - 1,
    cachePages: 64,
    workload: { ...base.workload, on: false },
    deployment: { ...DEFAULT_DEPLOYMENT_TUNING, ...deployment, instances },
    ...(application && { application: { ...DEFAULT_APPLICATION, ...application } }),
    ...overrides,
  };
  const scenario = { ...SIX_COPIES_PRESET, config, lengthUs: seconds(lengthS) };
  return recordRun({ scenario, seed: 1, interventions });
}
