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
import type { Promote } from '../messages/messages.ts';
import type { Heartbeat, TakeOver } from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { FailoverStep } from '../notes/notes-recovery.ts';
import { nextWriterId } from '../volume/topology.ts';
import { endpointOf } from './control-endpoint.ts';
import { type Control, type Failover, isZoneAvailableFor } from './control-state.ts';
import { failoverOrder } from './failover-order.ts';

/** An order to take over that is not followed is given again after this long (protocol choice). */
const TAKEOVER_RETRY_US = 500_000;
/** So often; then another instance is tried. */
const MAX_TAKEOVER_ATTEMPTS = 10;
/**
 * A new machine takes so many times as long as a failure takes to be noticed: two minutes by default,
 * where the service's documents say "typically less than ten" (protocol choice).
 */
const LAUNCH_FACTOR = 24;

export const launchUsOf = ({ detection }: Control): Micros => LAUNCH_FACTOR * detection.instanceUs;

const lastHeartbeatUsOf = ({ lastHeartbeatUs, instances }: Control, id: ActorId): Micros =>
  lastHeartbeatUs[instances.indexOf(id)] ?? 0;

const failoverNote = (step: FailoverStep, { from, target }: Failover): Effect =>
  note({ type: 'failover', step, from, to: target });

/**
 * An instance lives. One that takes itself for the writer, or follows one, in an epoch that is over is
 * told where the writer is now (SIGMOD'17 §5: an agent on each instance).
 */
export function heartbeat(
  control: Control,
  { message, atUs }: Delivery<Heartbeat>,
): RuleResult<Control> {
  const { instance, role, epoch } = message;
  const at = control.instances.indexOf(instance);
  if (at < 0) return [control, []];
  const updated: Control = { ...control, lastHeartbeatUs: control.lastHeartbeatUs.with(at, atUs) };
  const { failover } = control;
  const isBack = failover?.from === instance && failover.target === null;
  if (isBack && failover !== null)
    return [{ ...updated, failover: null }, [failoverNote('cancelled', failover)]];
  const isLate = epoch < control.endpointEpoch && instance !== failover?.target;
  if (!isLate || (role === 'writer' && instance === control.writer)) return [updated, []];
  return [updated, [send(instance, endpointOf(control))]];
}

/** A look at who has been silent for too long. */
export function watch(control: Control, { atUs }: Delivery<Signal<'WATCH'>>): RuleResult<Control> {
  const { detection, failover } = control;
  const effects: Effect[] = [arm('watch', detection.heartbeatUs, signal('WATCH'))];
  const silent = (id: ActorId): boolean =>
    atUs - lastHeartbeatUsOf(control, id) >= detection.instanceUs;
  if (failover === null || failover.phase === 'reconnecting') {
    const { writer } = control;
    const missed = atUs - lastHeartbeatUsOf(control, writer) > 2 * detection.heartbeatUs;
    if (!missed) return [control, effects];
    const begun = beginning(writer, 'detecting', atUs);
    effects.push(failoverNote('detecting', begun), disarm('reconnected'));
    return [{ ...control, failover: begun }, effects];
  }
  if (failover.phase === 'detecting') {
    if (!silent(failover.from)) return [control, effects];
    effects.push(failoverNote('electing', failover));
    return [{ ...control, failover: inPhase(failover, 'electing', atUs) }, effects];
  }
  if (failover.phase === 'electing') return elect(control, failover, atUs, effects);
  const { target, startsUntilUs } = failover;
  if (target === null || atUs < startsUntilUs || !silent(target)) return [control, effects];
  return electAnother(control, failover, atUs, effects);
}

const beginning = (from: ActorId, phase: Failover['phase'], atUs: Micros): Failover => ({
  phase,
  from,
  target: null,
  tried: [],
  attempts: 0,
  startsUntilUs: 0,
  claimed: false,
  isBlocked: false,
  sinceUs: atUs,
  phaseSinceUs: atUs,
});

const inPhase = (failover: Failover, phase: Failover['phase'], atUs: Micros): Failover => ({
  ...failover,
  phase,
  phaseSinceUs: atUs,
});

/** Somebody wants another writer, whatever the state of this one. */
export function promote(
  control: Control,
  { message, atUs }: Delivery<Promote>,
): RuleResult<Control> {
  const { target } = message;
  const { failover, writer } = control;
  const isBusy = failover !== null && failover.target !== null && failover.phase === 'recovering';
  const isUnknown = target !== null && !control.instances.includes(target);
  if (isBusy || isUnknown || target === writer) return [control, []];
  const effects: Effect[] = [disarm('reconnected')];
  const begun = beginning(writer, 'electing', atUs);
  if (target === null) return elect(control, begun, atUs, effects);
  return appoint(control, { ...begun, target }, 'promoting', atUs, effects);
}

function electAnother(
  control: Control,
  failover: Failover,
  atUs: Micros,
  effects: Effect[],
): RuleResult<Control> {
  const { target, tried } = failover;
  const others = target === null ? tried : [...tried, target];
  const again = { ...failover, target: null, tried: others, startsUntilUs: 0 };
  return elect(control, again, atUs, effects);
}

/** Promotes a live instance, or else waits for one that is being created, or else creates one. */
export function elect(
  control: Control,
  failover: Failover,
  atUs: Micros,
  effects: Effect[],
): RuleResult<Control> {
  const { detection, instances, launches } = control;
  const lives = (id: ActorId): boolean =>
    !detection.on || atUs - lastHeartbeatUsOf(control, id) < detection.instanceUs;
  const able = instances.filter(
    (id) =>
      id !== failover.from &&
      !failover.tried.includes(id) &&
      lives(id) &&
      isZoneAvailableFor(control, id),
  );
  const [target] = failoverOrder(
    able.filter((id) => !launches.some(({ instance }) => instance === id)),
  );
  if (target !== undefined)
    return appoint(control, { ...failover, target }, 'promoting', atUs, effects);
  const coming = launches.find(({ instance }) => able.includes(instance));
  if (coming === undefined) return launch(control, failover, atUs, effects);
  const startsUntilUs = coming.readyUs + detection.instanceUs;
  return appoint(
    control,
    { ...failover, target: coming.instance, startsUntilUs },
    'launching',
    atUs,
    effects,
  );
}

/** As on AWS, the control plane does not pick another zone by itself. Every instance gets a new chance meanwhile. */
function block(
  control: Control,
  failover: Failover,
  atUs: Micros,
  effects: Effect[],
): RuleResult<Control> {
  if (failover.isBlocked) return [control, effects];
  const blocked = { ...inPhase(failover, 'electing', atUs), tried: [], isBlocked: true };
  return [{ ...control, failover: blocked }, [...effects, failoverNote('blocked', blocked)]];
}

function launch(
  control: Control,
  failover: Failover,
  atUs: Micros,
  effects: Effect[],
): RuleResult<Control> {
  const target = nextWriterId(control.instances);
  if (!isZoneAvailableFor(control, target)) return block(control, failover, atUs, effects);
  const launchUs = launchUsOf(control);
  const next: Control = {
    ...control,
    instances: [...control.instances, target],
    lastHeartbeatUs: [...control.lastHeartbeatUs, atUs],
  };
  // It is not missed before it can have started.
  const startsUntilUs = atUs + launchUs + control.detection.instanceUs;
  return appoint(next, { ...failover, target, startsUntilUs }, 'launching', atUs, effects);
}

function appoint(
  control: Control,
  failover: Failover,
  step: 'promoting' | 'launching',
  atUs: Micros,
  effects: Effect[],
): RuleResult<Control> {
  const chosen = {
    ...inPhase(failover, 'recovering', atUs),
    attempts: 0,
    claimed: false,
    isBlocked: false,
  };
  effects.push(failoverNote(step, chosen));
  return sendTakeover({ ...control, failover: chosen }, chosen, effects);
}

function sendTakeover(
  control: Control,
  failover: Failover,
  effects: Effect[],
): RuleResult<Control> {
  const { target } = failover;
  if (target === null) return [control, effects];
  const order: TakeOver = {
    type: 'TAKE_OVER',
    epoch: control.volumeEpoch,
    launchUs: launchUsOf(control),
  };
  effects.push(send(target, order), arm('take over', TAKEOVER_RETRY_US, signal('ASK_AGAIN')));
  return [{ ...control, failover: { ...failover, attempts: failover.attempts + 1 } }, effects];
}

/** The order may have been lost. Whoever does not follow it for long is passed over. */
export function retryTakeover(
  control: Control,
  { atUs }: Delivery<Signal<'ASK_AGAIN'>>,
): RuleResult<Control> {
  const { failover } = control;
  if (failover === null || failover.target === null || failover.claimed) return [control, []];
  const isPatient = failover.attempts < MAX_TAKEOVER_ATTEMPTS || atUs < failover.startsUntilUs;
  if (isPatient && isZoneAvailableFor(control, failover.target))
    return sendTakeover(control, failover, []);
  return electAnother(control, failover, atUs, []);
}

/** The control plane after somebody got the volume. */
export function claimed(control: Control, instance: ActorId, atUs: Micros): Control {
  const { failover, writer } = control;
  if (failover === null) return control;
  if (failover.target === null && instance === writer) return { ...control, failover: null };
  const next = failover.phase === 'recovering' ? failover : inPhase(failover, 'recovering', atUs);
  return { ...control, failover: { ...next, target: instance, claimed: true, isBlocked: false } };
}

/** The volume is open again: a failover ends when clients have looked the endpoint up. */
export function settledOn(
  control: Control,
  instance: ActorId,
  atUs: Micros,
  effects: Effect[],
): RuleResult<Control> {
  const { failover, detection } = control;
  if (failover === null) return [control, effects];
  // Somebody passed over may have had the volume open before the one that was chosen then.
  const next = { ...inPhase(failover, 'reconnecting', atUs), target: instance, isBlocked: false };
  effects.push(
    failoverNote('reconnecting', next),
    arm('reconnected', detection.endpointUs, signal('RECONNECTED')),
  );
  return [{ ...control, failover: next }, effects];
}

/** Every address that a client may know has expired. */
export function reconnected(control: Control): RuleResult<Control> {
  const { failover } = control;
  if (failover?.phase !== 'reconnecting') return [control, []];
  return [{ ...control, failover: null }, [failoverNote('done', failover)]];
}

/** The control plane is back: nobody is blamed for what it did not hear meanwhile. */
export function watchAgain(control: Control, atUs: Micros): RuleResult<Control> {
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
