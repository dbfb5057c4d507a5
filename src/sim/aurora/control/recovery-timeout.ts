/**
 * An instance that is partitioned from storage still sends heartbeats, but cannot finish its
 * recovery. The control plane then tries another instance. It first checks storage itself, because
 * without a write quorum no other instance would do better (protocol choice).
 */
import {
  type ActorId,
  type Delivery,
  disarm,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { HealthyMessage } from '../messages/recovery-messages.ts';
import { writeQuorumOf } from '../volume/membership.ts';
import { satisfiesQuorum } from '../volume/quorum.ts';
import { hostIds, type SegmentId } from '../volume/topology.ts';
import { RECOVERY_RETRY_US } from '../writer/recovery.ts';
import { electFailoverTarget } from './control-failover.ts';
import { type ControlPlaneState, isZoneAvailableFor } from './control-state.ts';
import { hasLiveCandidate, isAlive } from './failover/candidates.ts';
import { newFailover, withReason } from './failover/steps.ts';
import { currentMemberships } from './repair-state.ts';

/** A recovery is left alone until it has had time to retry a lost request. */
const CHECK_AFTER_US = 2 * RECOVERY_RETRY_US;
const MIN_TIMEOUT_US = 5 * RECOVERY_RETRY_US;

/** Each further attempt gets longer, so that a recovery that is merely slow eventually finishes. */
const recoveryTimeoutUs = ({ detection, volumeEpoch, endpointEpoch }: ControlPlaneState): Micros =>
  Math.max(detection.instanceUs, MIN_TIMEOUT_US) * (volumeEpoch - endpointEpoch);

/** Records the segments of a storage node that has answered the check. */
export function recordAvailableSegments(
  control: ControlPlaneState,
  { message, atUs }: Delivery<HealthyMessage>,
): ControlPlaneState {
  const check = control.recoveryCheck;
  // A node that returns late in the timeout would leave the recovery too little time to use it.
  if (check === null || atUs - check.sinceUs > CHECK_AFTER_US) return control;
  const available = [...new Set([...check.available, ...message.segments])];
  return { ...control, recoveryCheck: { ...check, available } };
}

/** Replacements do not count, because recovery has to wait until they are hydrated. */
const hasWriteQuorums = ({ repair }: ControlPlaneState, available: readonly SegmentId[]): boolean =>
  currentMemberships(repair).every((membership) =>
    satisfiesQuorum(
      writeQuorumOf(membership),
      (id) => available.includes(id) && membership.places.some(({ member }) => member === id),
    ),
  );

/** Handles a heartbeat from the instance that has been recovering the volume since `sinceUs`. */
export function watchRecovery(
  control: ControlPlaneState,
  instance: ActorId,
  sinceUs: Micros,
  atUs: Micros,
): RuleResult<ControlPlaneState> {
  const check = control.recoveryCheck;
  const dueUs = check ? check.sinceUs + recoveryTimeoutUs(control) : sinceUs + CHECK_AFTER_US;
  if (atUs < dueUs) return [control, NO_EFFECTS];
  const isAtFault = check !== null && hasWriteQuorums(control, check.available);
  const replaced = isAtFault ? replaceStuckInstance(control, instance, atUs) : null;
  return (
    replaced ?? [
      { ...control, recoveryCheck: { sinceUs: atUs, available: [] } },
      hostIds(control.repair.settings.hostsPerZone).map((id) => send(id, signal('HEALTH_CHECK'))),
    ]
  );
}

/**
 * Promotes an instance that has not been tried, or else creates one, or else starts over with those
 * that have been tried. Returns null if none of these is possible. The stuck instance keeps trying
 * until another has claimed the volume.
 */
function replaceStuckInstance(
  control: ControlPlaneState,
  stuck: ActorId,
  atUs: Micros,
): RuleResult<ControlPlaneState> | null {
  const failover =
    control.failover?.phase === 'recovering'
      ? control.failover
      : newFailover(control.writer, 'electing', atUs);
  const { created, from } = failover;
  const allTried = [...failover.tried, stuck];
  const canCreate =
    isZoneAvailableFor(control, from) && (created === null || !isAlive(control, created, atUs));
  const hasUntried = canCreate || hasLiveCandidate(control, allTried, atUs);
  if (!hasUntried && !hasLiveCandidate(control, [stuck], atUs)) return null;
  const tried = hasUntried ? allTried : [stuck];
  const reset = { ...failover, target: null, tried, bootDeadlineUs: 0 };
  const elected = electFailoverTarget(control, reset, atUs, [disarm('reconnected')]);
  return withReason(elected, 'recovery-timeout', stuck);
}
