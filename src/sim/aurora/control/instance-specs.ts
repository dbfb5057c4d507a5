import { assert } from '../../engine/assert.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import { DEFAULT_TIER, type DeploymentConfig, type InstanceSpec } from '../settings/deployment.ts';
import { type Az, INITIAL_WRITER_ID, replicaId, zoneOfInstance } from '../volume/topology.ts';
import type { ControlPlaneState, DeployedControl, DeploymentState } from './control-state.ts';

/** Returns the zone, tier and size with which W or a replica starts a run. */
export function initialSpecOf(deployment: DeploymentConfig, id: ActorId): InstanceSpec {
  const [writer] = deployment.instances;
  assert(writer !== undefined, 'a deployment must describe its writer');
  const listed = id === INITIAL_WRITER_ID ? writer : deployment.instances[Number(id.slice(1))];
  return (
    listed ?? { az: zoneOfInstance(id, { deployment }), tier: DEFAULT_TIER, size: writer.size }
  );
}

export function specOf({ deployment }: DeployedControl, id: ActorId): InstanceSpec {
  const spec = deployment.specs[id];
  assert(spec !== undefined, 'every instance must have a zone, a tier and a size');
  return spec;
}

export const withDeployment = (
  control: DeployedControl,
  changes: Partial<DeploymentState>,
): DeployedControl => ({
  ...control,
  deployment: { ...control.deployment, ...changes },
});

export const withSpec = (
  control: DeployedControl,
  id: ActorId,
  spec: InstanceSpec,
): DeployedControl =>
  withDeployment(control, { specs: { ...control.deployment.specs, [id]: spec } });

/** Adds an instance to the cluster's metadata. */
export const withNewInstance = <C extends ControlPlaneState>(
  control: C,
  id: ActorId,
  atUs: Micros,
): C => ({
  ...control,
  instances: [...control.instances, id],
  lastHeartbeatUs: [...control.lastHeartbeatUs, atUs],
});

/** IDs are tied to zones and never reused, so a run needs more of them than a cluster has instances. */
export const MAX_INSTANCE_NUMBER = 99;

/** Every ID that an instance can have: W, R1 to R99, and W2 to W99. */
export const POSSIBLE_INSTANCE_IDS: readonly ActorId[] = [
  INITIAL_WRITER_ID,
  ...Array.from({ length: MAX_INSTANCE_NUMBER }, (_, i) => replicaId(i)),
  ...Array.from({ length: MAX_INSTANCE_NUMBER - 1 }, (_, i) => `${INITIAL_WRITER_ID}${i + 2}`),
];

/** Returns the first unused writer or replica ID that belongs to a zone, if one is left. */
export const unusedInstanceId = (
  deployment: DeploymentState,
  prefix: 'W' | 'R',
  az: Az,
): ActorId | undefined =>
  POSSIBLE_INSTANCE_IDS.find(
    (id) =>
      id.startsWith(prefix) &&
      !(id in deployment.specs) &&
      zoneOfInstance(id, { deployment }) === az,
  );
