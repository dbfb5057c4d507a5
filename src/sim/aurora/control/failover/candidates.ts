/** Determines which instances a failover can promote. */
import type { ActorId } from '../../../engine/effect.ts';
import type { Micros } from '../../../engine/time.ts';
import { engineHasRule } from '../../settings/engine-version.ts';
import { type ControlPlaneState, isZoneAvailableFor } from '../control-state.ts';
import { lastHeartbeatUsOf } from './steps.ts';

export const prefersLiveInstances = ({ repair }: ControlPlaneState): boolean =>
  engineHasRule(repair.settings.engine, 'a live instance is preferred');

/** True unless the instance's heartbeats have timed out or its zone is unavailable. */
export function isAlive(control: ControlPlaneState, id: ActorId, atUs: Micros): boolean {
  const { on, instanceUs } = control.detection;
  const isSilent = on && atUs - lastHeartbeatUsOf(control, id) >= instanceUs;
  return !isSilent && isZoneAvailableFor(control, id);
}

/** True if the instance that the cluster endpoint points to was shut down or is now a replica. */
export const isWriterDemoted = ({ demotedEpoch, endpointEpoch }: ControlPlaneState): boolean =>
  demotedEpoch === endpointEpoch;

/** Returns when an instance that is being created or demoted is due to start, or 0 for any other. */
export const startDueUs = ({ launches, deployment }: ControlPlaneState, id: ActorId): Micros =>
  [...launches, ...(deployment?.demotions ?? [])].find(({ instance }) => instance === id)
    ?.readyUs ?? 0;

/** True if an instance other than the `excluded` ones could be promoted at once. */
export const hasLiveCandidate = (
  control: ControlPlaneState,
  excluded: readonly ActorId[],
  atUs: Micros,
): boolean =>
  control.instances.some(
    (id) =>
      !excluded.includes(id) &&
      (id !== control.writer || isWriterDemoted(control)) &&
      startDueUs(control, id) === 0 &&
      isAlive(control, id, atUs),
  );

/** True if the failover's target is still being created, so that a live instance can replace it. */
export const isAwaitingCreation = (control: ControlPlaneState): boolean =>
  control.launches.some(({ instance }) => instance === control.failover?.target) &&
  prefersLiveInstances(control);
