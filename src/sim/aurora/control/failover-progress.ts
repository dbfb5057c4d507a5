/**
 * Keeps a failover from waiting on its target while another instance could serve. AWS does not
 * publish what happens in these cases, so they are protocol choices. Each function extends a rule of
 * the control plane, with or without a deployment.
 */
import {
  type ActorId,
  type Delivery,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { PromoteRequest } from '../messages/messages.ts';
import type { EndpointMessage, HeartbeatMessage } from '../messages/recovery-messages.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { designatedWriter, endpointMessageOf } from './control-endpoint.ts';
import { electFailoverTarget, promoteInstance } from './control-failover.ts';
import type { ControlPlaneState } from './control-state.ts';
import { refuseVolumeClaim } from './control-volume.ts';
import {
  hasLiveCandidate,
  isAlive,
  isAwaitingCreation,
  isWriterDemoted,
  prefersLiveInstances,
} from './failover/candidates.ts';
import { failoverNote, targetRestartUs, withoutTried, withReason } from './failover/steps.ts';
import { watchRecovery } from './recovery-timeout.ts';

type Result = RuleResult<ControlPlaneState>;

/** Extends a rule's result to promote a live instance instead of one that is still being created. */
export function preferLiveInstance(result: Result, atUs: Micros): Result {
  const [control, effects] = result;
  const { failover, writer, volumeEpoch, endpointEpoch } = control;
  if (!failover?.target || !isAwaitingCreation(control)) return result;
  // In a planned failover, the writer serves until the new instance is ready.
  const isServing =
    volumeEpoch === endpointEpoch && !isWriterDemoted(control) && isAlive(control, writer, atUs);
  if (isServing || !hasLiveCandidate(control, failover.tried, atUs)) return result;
  const reset = { ...failover, target: null, bootDeadlineUs: 0 };
  const elected = electFailoverTarget(control, reset, atUs, [...effects]);
  return withReason(elected, 'live-instance', failover.target);
}

/** Lets the user replace a target that is still being created or whose recovery is overdue. */
export const withTargetOverride =
  <C extends ControlPlaneState>(rule: (control: C, request: Delivery<PromoteRequest>) => Result) =>
  (control: C, request: Delivery<PromoteRequest>): Result =>
    overrideTarget(control, request.message.target, request.atUs) ?? rule(control, request);

/** Returns the targets that a manual failover would request in vain, because one is being promoted. */
export const listIgnoredTargets = (control: ControlPlaneState, atUs: Micros) =>
  control.failover?.phase === 'recovering' && control.failover.target
    ? [null, ...control.instances].filter((target) => !overrideTarget(control, target, atUs))
    : [];

function overrideTarget(
  control: ControlPlaneState,
  target: ActorId | null,
  atUs: Micros,
): Result | null {
  const { failover, detection, instances, writer } = control;
  if (!prefersLiveInstances(control)) return null;
  if (failover?.phase !== 'recovering' || !failover.target || target === failover.target)
    return null;
  const limitUs = detection.instanceUs + targetRestartUs(control);
  const isOverdue = failover.claimed && atUs - failover.phaseSinceUs >= limitUs;
  if (!isOverdue && !isAwaitingCreation(control)) return null;
  const tried = isOverdue ? [failover.target] : [];
  const reset = { ...failover, target: null, tried, bootDeadlineUs: 0 };
  if (target === null && hasLiveCandidate(control, tried, atUs))
    return electFailoverTarget(control, reset, atUs, []);
  const named = instances.find(
    (id) => id === target && (id !== writer || isWriterDemoted(control)),
  );
  return named ? promoteInstance(control, reset, named, atUs, []) : null;
}

/** Extends the heartbeat rule to act on instances that have returned, are stuck or were replaced. */
export const withInstanceChecks =
  <C extends ControlPlaneState>(rule: (control: C, beat: Delivery<HeartbeatMessage>) => Result) =>
  (before: C, heartbeat: Delivery<HeartbeatMessage>): Result => {
    const { message, atUs } = heartbeat;
    const result = rule(before, heartbeat);
    const isChecked = engineHasRule(before.repair.settings.engine, 'a stuck recovery times out');
    if (!isChecked || !before.instances.includes(message.instance)) return result;
    const effects = [...result[1]];
    const hasReturned = !isAlive(before, message.instance, atUs);
    const control = hasReturned ? onInstanceReturned(result[0], message, effects) : result[0];
    const [next, checks] = checkInstance(control, message, atUs);
    return [next, [...effects, ...checks]];
  };

/** Makes an instance a candidate again. If it is still the writer, no new instance has to replace it. */
function onInstanceReturned(
  control: ControlPlaneState,
  { instance, role, epoch }: HeartbeatMessage,
  effects: Effect[],
): ControlPlaneState {
  const { failover, volumeEpoch } = control;
  const isStillWriter = role === 'writer' && epoch === volumeEpoch && !isWriterDemoted(control);
  if (failover?.from !== instance || !isStillWriter || !isAwaitingCreation(control))
    return withoutTried(control, instance);
  effects.push(failoverNote('cancelled', failover));
  return { ...control, failover: null };
}

function checkInstance(
  control: ControlPlaneState,
  heartbeat: HeartbeatMessage,
  atUs: Micros,
): Result {
  const { instance, epoch, recovery } = heartbeat;
  const writer = designatedWriter(control);
  if (recovery === null) {
    const correction = correctionFor(control, heartbeat, writer);
    return [control, correction ? [send(instance, correction)] : NO_EFFECTS];
  }
  const { boot, sinceUs } = recovery;
  // Segments normally fence a replaced instance, but this one cannot reach them, so the control
  // plane rejects its epoch instead.
  if (epoch < control.volumeEpoch)
    return refuseVolumeClaim(control, { type: 'OPEN_VOLUME', instance, boot, expected: epoch });
  const isAwaited = instance === writer && epoch > control.endpointEpoch;
  return isAwaited ? watchRecovery(control, instance, sinceUs, atUs) : [control, NO_EFFECTS];
}

/**
 * Returns the message that redirects a replica that is waiting for an abandoned target, or that
 * fences an old writer so that it becomes a candidate for a delayed failover.
 */
function correctionFor(
  control: ControlPlaneState,
  { instance, epoch, follows }: HeartbeatMessage,
  writer: ActorId,
): EndpointMessage | null {
  const { volumeEpoch, endpointEpoch, recoveryCheck } = control;
  if (instance === writer) return null;
  if (follows !== null) {
    const isSettled = writer === control.writer && epoch === endpointEpoch;
    return isSettled && follows !== writer ? endpointMessageOf(control) : null;
  }
  const isDelayed = recoveryCheck !== null || isAwaitingCreation(control);
  return isDelayed && epoch < volumeEpoch ? { type: 'ENDPOINT', writer, epoch: volumeEpoch } : null;
}
