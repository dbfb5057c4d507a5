import {
  type ActorId,
  type Delivery,
  disarm,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
} from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { PromoteRequest } from '../messages/messages.ts';
import {
  type ControlPlaneState,
  type DeployedControl,
  type FailoverState,
  isZoneAvailableFor,
} from './control-state.ts';
import { demoteWriter } from './demotion.ts';
import { isWriterDemoted, startDueUs } from './failover/candidates.ts';
import {
  appointTarget,
  blockFailover,
  lastHeartbeatUsOf,
  launchTarget,
  newFailover,
} from './failover/steps.ts';
import { promotionOrder } from './failover-order.ts';
import { specOf, unusedInstanceId, withNewInstance, withSpec } from './instance-specs.ts';

/** True if the instance is sending heartbeats or is due to start, and its zone is available. */
export function isCandidate(control: DeployedControl, id: ActorId, atUs: Micros): boolean {
  const { on, instanceUs } = control.detection;
  const silentUs = atUs - Math.max(lastHeartbeatUsOf(control, id), startDueUs(control, id));
  return (!on || silentUs < instanceUs) && isZoneAvailableFor(control, id);
}

/**
 * Promotes the first candidate in the promotion order. If earlier targets have failed and no other
 * is left, promotes the demoted writer again. With no candidate at all, recreates the writer.
 */
export function electByTier(
  control: DeployedControl,
  failover: FailoverState,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const { from, tried } = failover;
  const readers = promotionOrder(control, control.deployment.seed).filter((id) => id !== from);
  const target = [...readers, ...(isWriterDemoted(control) ? [from] : [])]
    .filter((id) => !tried.includes(id) && isCandidate(control, id, atUs))
    .toSorted((a, b) => startDueUs(control, a) - startDueUs(control, b))[0];
  return target === undefined
    ? recreateWriter(control, failover, atUs, effects)
    : promoteInDeployment(control, failover, target, atUs, effects);
}

export function promoteInDeployment(
  control: DeployedControl,
  failover: FailoverState,
  target: ActorId,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const dueUs = startDueUs(control, target);
  const bootDeadlineUs = dueUs === 0 ? 0 : dueUs + control.detection.instanceUs;
  const chosen = { ...failover, target, bootDeadlineUs };
  if (control.launches.some(({ instance }) => instance === target))
    return appointTarget(control, chosen, 'launching', atUs, effects);
  const [next, demotion] = demoteWriter(control, atUs);
  return appointTarget(next, chosen, 'promoting', atUs, [...effects, ...demotion]);
}

/** Creates an instance with the writer's zone, tier and size (AWS documentation: High availability). */
function recreateWriter(
  control: DeployedControl,
  failover: FailoverState,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const spec = specOf(control, failover.from);
  const target = unusedInstanceId(control.deployment, 'W', spec.az);
  if (target === undefined || !isZoneAvailableFor(control, target))
    return blockFailover(control, failover, atUs, effects);
  const next = withNewInstance(withSpec(control, target, spec), target, atUs);
  return launchTarget(next, failover, target, atUs, effects);
}

/** Starts a planned failover, unless another failover is already promoting an instance. */
export function onPlannedFailover(
  control: DeployedControl,
  { message: { target }, atUs }: Delivery<PromoteRequest>,
): RuleResult<ControlPlaneState> {
  const { failover, writer, instances } = control;
  const isUnknown = target !== null && !instances.includes(target);
  if (failover?.phase === 'recovering' || isUnknown || target === writer)
    return [control, NO_EFFECTS];
  return startPlannedFailover(control, target, atUs);
}

export function startPlannedFailover(
  control: DeployedControl,
  target: ActorId | null,
  atUs: Micros,
): RuleResult<ControlPlaneState> {
  const started = newFailover(control.writer, 'electing', atUs);
  const effects = [disarm('reconnected')];
  return target === null
    ? electByTier(control, started, atUs, effects)
    : promoteInDeployment(control, started, target, atUs, effects);
}
