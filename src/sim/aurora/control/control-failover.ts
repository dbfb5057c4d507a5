import {
  type ActorId,
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { FallenBehindMessage, PromoteRequest } from '../messages/messages.ts';
import type { HeartbeatMessage } from '../messages/recovery-messages.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import {
  isReplicaId,
  nextWriterId,
  recreatesInOwnZone,
  zoneOfInstance,
} from '../volume/topology.ts';
import { endpointMessageOf } from './control-endpoint.ts';
import type { ControlRule } from './control-state.ts';
import {
  type ControlPlaneState,
  type DeployedControl,
  type FailoverState,
  isZoneAvailableFor,
  placementOf,
  recreationZoneOf,
} from './control-state.ts';
import { cancelDemotion } from './demotion.ts';
import {
  isAlive,
  isAwaitingCreation,
  isWriterDemoted,
  prefersLiveInstances,
  startDueUs,
} from './failover/candidates.ts';
import {
  appointTarget,
  blockFailover,
  failoverNote,
  lastHeartbeatUsOf,
  launchTarget,
  newFailover,
  sendTakeover,
  TAKEOVER_RETRY_US,
  targetRestartUs,
  withPhase,
} from './failover/steps.ts';
import { sortByFailoverPriority } from './failover-order.ts';
import { POSSIBLE_INSTANCE_IDS, withNewInstance } from './instance-specs.ts';
import { electByTier, promoteInDeployment } from './tier-election.ts';

/** After this many takeover requests, the control plane tries another instance. */
const MAX_TAKEOVER_ATTEMPTS = 10;
/**
 * Records a heartbeat from an instance's agent (SIGMOD'17 §5). If the instance is still in an old
 * volume epoch, replies with the ID of the current writer. A heartbeat from the writer that was
 * presumed dead cancels the failover, unless a target has already been chosen.
 */
export const onHeartbeat: ControlRule<HeartbeatMessage> = (control, { message, atUs }) => {
  const { instance, role, epoch } = message;
  const index = control.instances.indexOf(instance);
  if (index < 0) return [control, []];
  const updated: ControlPlaneState = {
    ...control,
    lastHeartbeatUs: control.lastHeartbeatUs.with(index, atUs),
  };
  const { failover } = control;
  const isWriterBack =
    failover?.from === instance && failover.target === null && !isWriterDemoted(control);
  if (isWriterBack && failover !== null)
    return [{ ...updated, failover: null }, [failoverNote('cancelled', failover)]];
  const hasStaleEpoch = epoch < control.endpointEpoch && instance !== failover?.target;
  if (!hasStaleEpoch || (role === 'writer' && instance === control.writer))
    return [updated, notifyFallenBehind(control, message, atUs)];
  return [updated, [send(instance, endpointMessageOf(control))]];
};

/** Passes the writer's report on to the live replicas that it names, which it may be unable to reach. */
const notifyFallenBehind = (
  control: ControlPlaneState,
  { behind = [], epoch }: HeartbeatMessage,
  atUs: Micros,
): readonly Effect[] =>
  behind
    .filter(({ id }) => isAlive(control, id, atUs))
    .map(({ id, lagUs }) => {
      const notice: FallenBehindMessage = { type: 'FALLEN_BEHIND', epoch, lagUs };
      return send(id, notice);
    });

/** Checks periodically for missed heartbeats, and starts or advances a failover accordingly. */
export const checkHeartbeats: ControlRule<Signal<'WATCH'>> = (control, { atUs }) => {
  const { detection, failover } = control;
  const effects: Effect[] = [arm('watch', detection.heartbeatUs, signal('WATCH'))];
  const hasTimedOut = (id: ActorId): boolean =>
    atUs - lastHeartbeatUsOf(control, id) >= detection.instanceUs;
  if (failover === null || failover.phase === 'reconnecting') {
    const { writer } = control;
    const missed = atUs - lastHeartbeatUsOf(control, writer) > 2 * detection.heartbeatUs;
    if (!missed) return [control, effects];
    const started = newFailover(writer, 'detecting', atUs);
    effects.push(failoverNote('detecting', started), disarm('reconnected'));
    return [{ ...control, failover: started }, effects];
  }
  if (failover.phase === 'detecting') {
    const hasRejoined = isWriterDemoted(control) && !control.deployment;
    if (!hasTimedOut(failover.from) && !hasRejoined) return [control, effects];
    effects.push(failoverNote('electing', failover));
    return [{ ...control, failover: withPhase(failover, 'electing', atUs) }, effects];
  }
  if (failover.phase === 'electing') return electFailoverTarget(control, failover, atUs, effects);
  const { target, bootDeadlineUs } = failover;
  if (target === null || atUs < bootDeadlineUs || !hasTimedOut(target)) return [control, effects];
  return electNextTarget(control, failover, atUs, effects);
};

/**
 * Starts a manual failover, regardless of the current writer's health. Without failure detection, no
 * agent runs on the instances to shut the writer down, so only the new epoch stops it.
 */
export const onPromoteRequest: ControlRule<PromoteRequest> = (control, { message, atUs }) => {
  const { target } = message;
  const { failover, writer, detection } = control;
  const isBusy = failover !== null && failover.target !== null && failover.phase === 'recovering';
  const isUnknown = target !== null && !control.instances.includes(target);
  if (isBusy || isUnknown || target === writer) return [control, []];
  const [next, effects] = startRequestedFailover(control, target, atUs);
  // The writer serves on while its successor is being created.
  const stopsWriter =
    detection.on &&
    engineHasRule(control.repair.settings.engine, 'a requested failover restarts the writer') &&
    next.failover?.phase === 'recovering' &&
    !isAwaitingCreation(next);
  return [next, stopsWriter ? [...effects, send(writer, signal('SHUT_DOWN'))] : effects];
};

function startRequestedFailover(
  control: ControlPlaneState,
  target: ActorId | null,
  atUs: Micros,
): RuleResult<ControlPlaneState> {
  const effects: Effect[] = [disarm('reconnected')];
  const started = newFailover(control.writer, 'electing', atUs);
  if (target === null) return electFailoverTarget(control, started, atUs, effects);
  return prefersLiveInstances(control)
    ? promoteInstance(control, started, target, atUs, effects)
    : appointTarget(control, { ...started, target }, 'promoting', atUs, effects);
}

/** Makes an instance the failover's target, and waits for it if it is still being created. */
export function promoteInstance(
  control: ControlPlaneState,
  failover: FailoverState,
  target: ActorId,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const { deployment, detection } = control;
  if (deployment)
    return promoteInDeployment({ ...control, deployment }, failover, target, atUs, effects);
  const dueUs = startDueUs(control, target);
  const bootDeadlineUs = dueUs && dueUs + detection.instanceUs;
  const step = dueUs === 0 ? 'promoting' : 'launching';
  return appointTarget(control, { ...failover, target, bootDeadlineUs }, step, atUs, effects);
}

function electNextTarget(
  control: ControlPlaneState,
  failover: FailoverState,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const { target, tried } = failover;
  const others = target === null ? tried : [...tried, target];
  const reset = { ...failover, target: null, tried: others, bootDeadlineUs: 0 };
  return electFailoverTarget(control, reset, atUs, effects);
}

/**
 * Promotes a live instance if there is one. Otherwise waits for an instance that is launching, or
 * launches a new one.
 */
export function electFailoverTarget(
  control: ControlPlaneState,
  failover: FailoverState,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const { instances, launches, deployment } = control;
  if (deployment) return electByTier({ ...control, deployment }, failover, atUs, effects);
  const eligible = instances.filter(
    (id) => !failover.tried.includes(id) && isAlive(control, id, atUs),
  );
  const started = eligible.filter((id) => id !== failover.from && startDueUs(control, id) === 0);
  const target = [
    ...sortByFailoverPriority(started),
    ...(isWriterDemoted(control) ? [failover.from] : []),
    ...launches.map(({ instance }) => instance),
  ].find((id) => eligible.includes(id));
  return target === undefined
    ? launchNewWriter(control, failover, atUs, effects)
    : promoteInstance(control, failover, target, atUs, effects);
}

/** Returns the first unused writer ID in the zone where the writer is recreated, if one is left. */
function newWriterId(control: ControlPlaneState): ActorId | undefined {
  const { instances } = control;
  const placement = placementOf(control);
  if (!recreatesInOwnZone(placement)) return nextWriterId(instances);
  const az = recreationZoneOf(control);
  return POSSIBLE_INSTANCE_IDS.find(
    (id) => !isReplicaId(id) && !instances.includes(id) && zoneOfInstance(id, placement) === az,
  );
}

function launchNewWriter(
  control: ControlPlaneState,
  failover: FailoverState,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const target = newWriterId(control);
  if (target === undefined || !isZoneAvailableFor(control, target))
    return blockFailover(control, failover, atUs, effects);
  return launchTarget(withNewInstance(control, target, atUs), failover, target, atUs, effects);
}

/**
 * Resends the takeover request, which may have been lost. After too many attempts, chooses another
 * target.
 */
export const retryTakeover: ControlRule<Signal<'ASK_AGAIN'>> = (control, { atUs }) => {
  const { failover } = control;
  if (failover === null || failover.target === null || failover.claimed) return [control, []];
  // The target cannot respond until it has restarted.
  const restartAttempts = targetRestartUs(control) / TAKEOVER_RETRY_US;
  const canRetry =
    failover.attempts < MAX_TAKEOVER_ATTEMPTS + restartAttempts || atUs < failover.bootDeadlineUs;
  if (canRetry && isZoneAvailableFor(control, failover.target))
    return sendTakeover(control, failover, []);
  return electNextTarget(control, failover, atUs, []);
};

/** Updates a failover in progress after `instance` has claimed the volume. */
export function recordVolumeClaim(
  control: ControlPlaneState,
  instance: ActorId,
  atUs: Micros,
): ControlPlaneState {
  const { failover, writer } = control;
  if (failover === null) return control;
  if (failover.target === null && instance === writer) return { ...control, failover: null };
  const next = failover.phase === 'recovering' ? failover : withPhase(failover, 'recovering', atUs);
  return { ...control, failover: { ...next, target: instance, claimed: true, isBlocked: false } };
}

/**
 * Enters the last phase of a failover once the volume is open again. The phase lasts until clients
 * have had time to resolve the new endpoint.
 */
export function enterReconnectingPhase(
  control: ControlPlaneState,
  instance: ActorId,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const { failover, detection } = control;
  if (failover === null) return [control, effects];
  // Set the target to `instance`, because an earlier failover target may have opened the volume
  // before the latest target did.
  const next = { ...withPhase(failover, 'reconnecting', atUs), target: instance, isBlocked: false };
  effects.push(
    failoverNote('reconnecting', next),
    arm('reconnected', detection.endpointUs, signal('RECONNECTED')),
  );
  return [{ ...control, failover: next }, effects];
}

/** Ends the failover once every endpoint address that a client may have cached has expired. */
export function completeFailover(control: ControlPlaneState): RuleResult<ControlPlaneState> {
  const { failover } = control;
  if (failover?.phase !== 'reconnecting') return [control, []];
  return [{ ...control, failover: null }, [failoverNote('done', failover)]];
}

/**
 * Rearms the failover timers after a control plane outage. Also resets the heartbeat times, so that
 * heartbeats missed during the outage do not trigger a failover.
 */
export function resumeFailoverTimers(
  control: ControlPlaneState,
  atUs: Micros,
): RuleResult<ControlPlaneState> {
  const { detection, failover } = control;
  const effects: Effect[] = [];
  if (detection.on) effects.push(arm('watch', detection.heartbeatUs, signal('WATCH')));
  if (failover?.phase === 'recovering' && !failover.claimed)
    effects.push(arm('take over', TAKEOVER_RETRY_US, signal('ASK_AGAIN')));
  if (failover?.phase === 'reconnecting')
    effects.push(arm('reconnected', detection.endpointUs, signal('RECONNECTED')));
  return [
    {
      ...control,
      lastHeartbeatUs: control.lastHeartbeatUs.map((lastUs) => Math.max(lastUs, atUs)),
    },
    effects,
  ];
}

/**
 * Records a heartbeat. If the old writer responds while a failover has no target, it either is still
 * the writer, which cancels the failover, or has restarted as a reader, which makes it a candidate.
 */
export function onDeployedHeartbeat(
  control: DeployedControl,
  heartbeat: Delivery<HeartbeatMessage>,
): RuleResult<ControlPlaneState> {
  const { failover, instances, lastHeartbeatUs } = control;
  const { message, atUs } = heartbeat;
  if (failover?.from !== message.instance || failover.target !== null)
    return onHeartbeat(control, heartbeat);
  if (message.role === 'writer') return onHeartbeat(cancelDemotion(control), heartbeat);
  const updated = lastHeartbeatUs.with(instances.indexOf(failover.from), atUs);
  return electByTier({ ...control, lastHeartbeatUs: updated }, failover, atUs, []);
}
