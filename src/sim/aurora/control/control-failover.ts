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
import type { PromoteRequest } from '../messages/messages.ts';
import type { HeartbeatMessage, TakeoverRequest } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { FailoverStep } from '../notes/notes-recovery.ts';
import { nextWriterId } from '../volume/topology.ts';
import { endpointMessageOf } from './control-endpoint.ts';
import { type ControlPlaneState, type FailoverState, isZoneAvailableFor } from './control-state.ts';
import { sortByFailoverPriority } from './failover-order.ts';

/** An order to take over that is not followed is given again after this long (protocol choice). */
const TAKEOVER_RETRY_US = 500_000;
/** So often; then another instance is tried. */
const MAX_TAKEOVER_ATTEMPTS = 10;
/**
 * A new machine takes so many times as long as a failure takes to be noticed: two minutes by default,
 * where the service's documents say "typically less than ten" (protocol choice).
 */
const LAUNCH_TIME_FACTOR = 24;

export const instanceLaunchTimeUs = ({ detection }: ControlPlaneState): Micros =>
  LAUNCH_TIME_FACTOR * detection.instanceUs;

const lastHeartbeatUsOf = (
  { lastHeartbeatUs, instances }: ControlPlaneState,
  id: ActorId,
): Micros => lastHeartbeatUs[instances.indexOf(id)] ?? 0;

const failoverNote = (step: FailoverStep, { from, target }: FailoverState): Effect =>
  note({ type: 'failover', step, from, to: target });

/**
 * An instance lives. One that takes itself for the writer, or follows one, in an epoch that is over is
 * told where the writer is now (SIGMOD'17 §5: an agent on each instance).
 */
export function onHeartbeat(
  control: ControlPlaneState,
  { message, atUs }: Delivery<HeartbeatMessage>,
): RuleResult<ControlPlaneState> {
  const { instance, role, epoch } = message;
  const index = control.instances.indexOf(instance);
  if (index < 0) return [control, []];
  const updated: ControlPlaneState = {
    ...control,
    lastHeartbeatUs: control.lastHeartbeatUs.with(index, atUs),
  };
  const { failover } = control;
  const isWriterBack = failover?.from === instance && failover.target === null;
  if (isWriterBack && failover !== null)
    return [{ ...updated, failover: null }, [failoverNote('cancelled', failover)]];
  const hasStaleEpoch = epoch < control.endpointEpoch && instance !== failover?.target;
  if (!hasStaleEpoch || (role === 'writer' && instance === control.writer)) return [updated, []];
  return [updated, [send(instance, endpointMessageOf(control))]];
}

/** A look at who has been silent for too long. */
export function checkHeartbeats(
  control: ControlPlaneState,
  { atUs }: Delivery<Signal<'WATCH'>>,
): RuleResult<ControlPlaneState> {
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
    if (!hasTimedOut(failover.from)) return [control, effects];
    effects.push(failoverNote('electing', failover));
    return [{ ...control, failover: withPhase(failover, 'electing', atUs) }, effects];
  }
  if (failover.phase === 'electing') return electFailoverTarget(control, failover, atUs, effects);
  const { target, bootDeadlineUs } = failover;
  if (target === null || atUs < bootDeadlineUs || !hasTimedOut(target)) return [control, effects];
  return electNextTarget(control, failover, atUs, effects);
}

const newFailover = (
  from: ActorId,
  phase: FailoverState['phase'],
  atUs: Micros,
): FailoverState => ({
  phase,
  from,
  target: null,
  tried: [],
  attempts: 0,
  bootDeadlineUs: 0,
  claimed: false,
  isBlocked: false,
  sinceUs: atUs,
  phaseSinceUs: atUs,
});

const withPhase = (
  failover: FailoverState,
  phase: FailoverState['phase'],
  atUs: Micros,
): FailoverState => ({
  ...failover,
  phase,
  phaseSinceUs: atUs,
});

/** Somebody wants another writer, whatever the state of this one. */
export function onPromoteRequest(
  control: ControlPlaneState,
  { message, atUs }: Delivery<PromoteRequest>,
): RuleResult<ControlPlaneState> {
  const { target } = message;
  const { failover, writer } = control;
  const isBusy = failover !== null && failover.target !== null && failover.phase === 'recovering';
  const isUnknown = target !== null && !control.instances.includes(target);
  if (isBusy || isUnknown || target === writer) return [control, []];
  const effects: Effect[] = [disarm('reconnected')];
  const started = newFailover(writer, 'electing', atUs);
  if (target === null) return electFailoverTarget(control, started, atUs, effects);
  return appointTarget(control, { ...started, target }, 'promoting', atUs, effects);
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

/** Promotes a live instance, or else waits for one that is being created, or else creates one. */
export function electFailoverTarget(
  control: ControlPlaneState,
  failover: FailoverState,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const { detection, instances, launches } = control;
  const isAlive = (id: ActorId): boolean =>
    !detection.on || atUs - lastHeartbeatUsOf(control, id) < detection.instanceUs;
  const eligible = instances.filter(
    (id) =>
      id !== failover.from &&
      !failover.tried.includes(id) &&
      isAlive(id) &&
      isZoneAvailableFor(control, id),
  );
  const [target] = sortByFailoverPriority(
    eligible.filter((id) => !launches.some(({ instance }) => instance === id)),
  );
  if (target !== undefined)
    return appointTarget(control, { ...failover, target }, 'promoting', atUs, effects);
  const pendingLaunch = launches.find(({ instance }) => eligible.includes(instance));
  if (pendingLaunch === undefined) return launchNewWriter(control, failover, atUs, effects);
  const bootDeadlineUs = pendingLaunch.readyUs + detection.instanceUs;
  return appointTarget(
    control,
    { ...failover, target: pendingLaunch.instance, bootDeadlineUs },
    'launching',
    atUs,
    effects,
  );
}

/** As on AWS, the control plane does not pick another zone by itself. Every instance gets a new chance meanwhile. */
function blockFailover(
  control: ControlPlaneState,
  failover: FailoverState,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  if (failover.isBlocked) return [control, effects];
  const blocked = { ...withPhase(failover, 'electing', atUs), tried: [], isBlocked: true };
  return [{ ...control, failover: blocked }, [...effects, failoverNote('blocked', blocked)]];
}

function launchNewWriter(
  control: ControlPlaneState,
  failover: FailoverState,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const target = nextWriterId(control.instances);
  if (!isZoneAvailableFor(control, target)) return blockFailover(control, failover, atUs, effects);
  const launchUs = instanceLaunchTimeUs(control);
  const next: ControlPlaneState = {
    ...control,
    instances: [...control.instances, target],
    lastHeartbeatUs: [...control.lastHeartbeatUs, atUs],
  };
  // It is not missed before it can have started.
  const bootDeadlineUs = atUs + launchUs + control.detection.instanceUs;
  return appointTarget(next, { ...failover, target, bootDeadlineUs }, 'launching', atUs, effects);
}

function appointTarget(
  control: ControlPlaneState,
  failover: FailoverState,
  step: 'promoting' | 'launching',
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const chosen = {
    ...withPhase(failover, 'recovering', atUs),
    attempts: 0,
    claimed: false,
    isBlocked: false,
  };
  effects.push(failoverNote(step, chosen));
  return sendTakeover({ ...control, failover: chosen }, chosen, effects);
}

function sendTakeover(
  control: ControlPlaneState,
  failover: FailoverState,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const { target } = failover;
  if (target === null) return [control, effects];
  const order: TakeoverRequest = {
    type: 'TAKE_OVER',
    epoch: control.volumeEpoch,
    launchUs: instanceLaunchTimeUs(control),
  };
  effects.push(send(target, order), arm('take over', TAKEOVER_RETRY_US, signal('ASK_AGAIN')));
  return [{ ...control, failover: { ...failover, attempts: failover.attempts + 1 } }, effects];
}

/** The order may have been lost. Whoever does not follow it for long is passed over. */
export function retryTakeover(
  control: ControlPlaneState,
  { atUs }: Delivery<Signal<'ASK_AGAIN'>>,
): RuleResult<ControlPlaneState> {
  const { failover } = control;
  if (failover === null || failover.target === null || failover.claimed) return [control, []];
  const canRetry = failover.attempts < MAX_TAKEOVER_ATTEMPTS || atUs < failover.bootDeadlineUs;
  if (canRetry && isZoneAvailableFor(control, failover.target))
    return sendTakeover(control, failover, []);
  return electNextTarget(control, failover, atUs, []);
}

/** The control plane after somebody got the volume. */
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

/** The volume is open again: a failover ends when clients have looked the endpoint up. */
export function enterReconnectingPhase(
  control: ControlPlaneState,
  instance: ActorId,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const { failover, detection } = control;
  if (failover === null) return [control, effects];
  // Somebody passed over may have had the volume open before the one that was chosen then.
  const next = { ...withPhase(failover, 'reconnecting', atUs), target: instance, isBlocked: false };
  effects.push(
    failoverNote('reconnecting', next),
    arm('reconnected', detection.endpointUs, signal('RECONNECTED')),
  );
  return [{ ...control, failover: next }, effects];
}

/** Every address that a client may know has expired. */
export function completeFailover(control: ControlPlaneState): RuleResult<ControlPlaneState> {
  const { failover } = control;
  if (failover?.phase !== 'reconnecting') return [control, []];
  return [{ ...control, failover: null }, [failoverNote('done', failover)]];
}

/** The control plane is back: nobody is blamed for what it did not hear meanwhile. */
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
