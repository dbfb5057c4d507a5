/** The steps of a failover that do not depend on how its target is chosen. */

import { type ActorId, arm, type Effect, type RuleResult, send } from '../../../engine/effect.ts';
import { signal } from '../../../engine/signal.ts';
import type { Micros } from '../../../engine/time.ts';
import type { TakeoverRequest } from '../../messages/recovery-messages.ts';
import { note } from '../../notes/note.ts';
import type { FailoverReason, FailoverStep } from '../../notes/notes-recovery.ts';
import { engineHasRule } from '../../settings/engine-version.ts';
import { promotionTimeUs } from '../../settings/promotion.ts';
import type { ControlPlaneState, FailoverState } from '../control-state.ts';
/** The interval at which an unanswered takeover request is resent (protocol choice). */
export const TAKEOVER_RETRY_US = 500_000;

/**
 * The time to launch a new instance, as a multiple of the failure detection timeout. This gives two
 * minutes by default, while the AWS documentation says "typically less than ten" minutes (protocol
 * choice).
 */
const LAUNCH_TIME_FACTOR = 24;

export const instanceLaunchTimeUs = ({ detection }: Pick<ControlPlaneState, 'detection'>): Micros =>
  LAUNCH_TIME_FACTOR * detection.instanceUs;

export const targetRestartUs = ({ repair, detection, deployment }: ControlPlaneState): Micros =>
  promotionTimeUs({ engine: repair.settings.engine, detection, ...(deployment && { deployment }) });

export const lastHeartbeatUsOf = (
  { lastHeartbeatUs, instances }: ControlPlaneState,
  id: ActorId,
): Micros => lastHeartbeatUs[instances.indexOf(id)] ?? 0;

export const failoverNote = (step: FailoverStep, { from, target }: FailoverState): Effect =>
  note({ type: 'failover', step, from, to: target });

/** Adds to an election's note why it has replaced the previous target. */
export const withReason = (
  [control, effects]: RuleResult<ControlPlaneState>,
  reason: FailoverReason,
  replaced: ActorId,
): RuleResult<ControlPlaneState> => [
  control,
  effects.map((effect) =>
    effect.kind === 'note' && effect.note.type === 'failover'
      ? { ...effect, note: { ...effect.note, reason, replaced } }
      : effect,
  ),
];

/** Makes an earlier target of the failover a candidate again. */
export function withoutTried(control: ControlPlaneState, id: ActorId): ControlPlaneState {
  const { failover } = control;
  if (failover === null) return control;
  return {
    ...control,
    failover: { ...failover, tried: failover.tried.filter((each) => each !== id) },
  };
}

export const newFailover = (
  from: ActorId,
  phase: FailoverState['phase'],
  atUs: Micros,
): FailoverState => ({
  phase,
  from,
  target: null,
  tried: [],
  created: null,
  attempts: 0,
  bootDeadlineUs: 0,
  claimed: false,
  isBlocked: false,
  sinceUs: atUs,
  phaseSinceUs: atUs,
});

export const withPhase = (
  failover: FailoverState,
  phase: FailoverState['phase'],
  atUs: Micros,
): FailoverState => ({
  ...failover,
  phase,
  phaseSinceUs: atUs,
});

/**
 * Blocks the failover because the new writer's zone is unavailable. As on AWS, the control plane
 * does not choose another zone by itself. Clearing `tried` makes every instance eligible again.
 */
export function blockFailover(
  control: ControlPlaneState,
  failover: FailoverState,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  if (failover.isBlocked) return [control, effects];
  const blocked = { ...withPhase(failover, 'electing', atUs), tried: [], isBlocked: true };
  return [{ ...control, failover: blocked }, [...effects, failoverNote('blocked', blocked)]];
}

export function appointTarget(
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

/** Launches an instance that has just been added to the cluster's metadata, as the target. */
export function launchTarget(
  control: ControlPlaneState,
  failover: FailoverState,
  target: ActorId,
  atUs: Micros,
  effects: Effect[],
): RuleResult<ControlPlaneState> {
  const readyUs = atUs + instanceLaunchTimeUs(control);
  // Do not time out the new instance before it has had time to boot.
  const bootDeadlineUs = readyUs + control.detection.instanceUs;
  const launches = engineHasRule(control.repair.settings.engine, 'a live instance is preferred')
    ? [...control.launches, { instance: target, readyUs }]
    : control.launches;
  const chosen = { ...failover, target, created: target, bootDeadlineUs };
  return appointTarget({ ...control, launches }, chosen, 'launching', atUs, effects);
}

export function sendTakeover(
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
    ...control.deployment?.specs[target],
  };
  effects.push(send(target, order), arm('take over', TAKEOVER_RETRY_US, signal('ASK_AGAIN')));
  return [{ ...control, failover: { ...failover, attempts: failover.attempts + 1 } }, effects];
}
