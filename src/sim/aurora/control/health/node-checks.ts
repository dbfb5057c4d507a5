/**
 * Detects dead storage nodes, if `detection.checksNodes` is set. In a large volume, the writer may send
 * a group nothing for a long time, so missing acks reveal only some of a dead node's segments. The
 * control plane checks every node instead, and replaces all segments of a silent one together
 * (SIGMOD'17 §2.2; the checks are a protocol choice).
 */

import { arm, NO_EFFECTS, type RuleResult, send } from '../../../engine/effect.ts';
import { signal } from '../../../engine/signal.ts';
import type { Micros } from '../../../engine/time.ts';
import type {
  MembershipRecordedMessage,
  SuspectSegmentMessage,
} from '../../messages/messages-membership.ts';
import { membersOf } from '../../volume/membership.ts';
import {
  type Az,
  CONTROL_PLANE_ID,
  type HostId,
  hostIds,
  hostOfSegment,
  zoneOfHost,
} from '../../volume/topology.ts';
import { onMembershipRecorded } from '../control-membership.ts';
import type { ControlPlaneState, ControlRule } from '../control-state.ts';
import { requestReplacements } from '../control-suspects.ts';
import { currentMemberships } from '../repair-state.ts';

/**
 * The number of unanswered checks before a node is suspected, so that one lost message does not
 * start a repair.
 */
export const HEALTH_CHECK_ATTEMPTS = 5;

export const checkIntervalUs = ({ detection }: ControlPlaneState): Micros =>
  Math.ceil(detection.segmentUs / HEALTH_CHECK_ATTEMPTS);

/** Replies are counted soon after a check, so that a node that has since returned is not suspected. */
const replyTimeoutUs = (control: ControlPlaneState): Micros =>
  Math.min(checkIntervalUs(control), control.repair.settings.repairRoundUs);

const armCheckTimer = (delayUs: Micros) => arm('health check', delayUs, signal('HEALTH_CHECK_DUE'));

export function checkAllNodes(control: ControlPlaneState): RuleResult<ControlPlaneState> {
  const silent = hostIds(control.repair.settings.hostsPerZone);
  const checks = silent.map((host) => send(host, signal('HEALTH_CHECK')));
  return [
    { ...control, healthCheck: { silent, attempt: 1 } },
    [...checks, armCheckTimer(replyTimeoutUs(control))],
  ];
}

/** Counts the replies to the current check, or else starts the next check. */
export function onNodeCheckDue(control: ControlPlaneState): RuleResult<ControlPlaneState> {
  const check = control.healthCheck;
  if (check === null || check.isCounted) return checkAllNodes(control);
  const healthCheck = { ...check, isCounted: true };
  const [next, effects] = countMissedCheck({ ...control, healthCheck }, check.silent);
  return [next, [...effects, armCheckTimer(checkIntervalUs(control) - replyTimeoutUs(control))]];
}

const withMissedChecks = (
  control: ControlPlaneState,
  missedChecks: ReadonlyMap<HostId, number>,
): ControlPlaneState => ({ ...control, repair: { ...control.repair, missedChecks } });

/** A replacement stays in its zone, so it needs a node there that answers. */
const canRepairIn = ({ repair, unavailableZones }: ControlPlaneState, zone: Az): boolean =>
  !unavailableZones.includes(zone) &&
  hostIds(repair.settings.hostsPerZone).some(
    (host) => zoneOfHost(host) === zone && !repair.missedChecks.has(host),
  );

/**
 * Counts a check that the `silent` nodes did not answer, and starts replacing the segments of those
 * that have missed too many. The count stays at one in a zone that is down, so that its nodes get the
 * whole timeout to restart when it returns.
 */
function countMissedCheck(
  before: ControlPlaneState,
  silent: readonly HostId[],
): RuleResult<ControlPlaneState> {
  const { missedChecks } = before.repair;
  const probed = withMissedChecks(before, new Map(silent.map((host) => [host, 1])));
  const counts = silent.map((host): [HostId, number] => [
    host,
    1 + (canRepairIn(probed, zoneOfHost(host)) ? (missedChecks.get(host) ?? 0) : 0),
  ]);
  // The first and the last of these checks are `segmentUs` apart.
  const dead = counts.filter(([, count]) => count > HEALTH_CHECK_ATTEMPTS).map(([host]) => host);
  return replaceNodes(withMissedChecks(before, new Map(counts)), dead);
}

/** Marks a storage node as having responded. */
export function recordNodeReply(before: ControlPlaneState, host: HostId): ControlPlaneState {
  const check = before.healthCheck;
  const control = check?.silent.includes(host)
    ? { ...before, healthCheck: { ...check, silent: check.silent.filter((each) => each !== host) } }
    : before;
  if (!control.repair.missedChecks.has(host)) return control;
  const missedChecks = new Map(control.repair.missedChecks);
  missedChecks.delete(host);
  return withMissedChecks(control, missedChecks);
}

/** A segment's report during a repair also shows that its node is back, sooner than the next check. */
export const onSegmentReport: ControlRule<MembershipRecordedMessage> = (control, report) => {
  const { settings, missedChecks } = control.repair;
  const next =
    missedChecks.size === 0
      ? control
      : recordNodeReply(control, hostOfSegment(settings, report.message.segment));
  return onMembershipRecorded(next, report);
};

function replaceNodes(
  control: ControlPlaneState,
  hosts: readonly HostId[],
): RuleResult<ControlPlaneState> {
  if (hosts.length === 0) return [control, NO_EFFECTS];
  const { repair } = control;
  const segments = currentMemberships(repair)
    .flatMap(membersOf)
    .filter((id) => hosts.includes(hostOfSegment(repair.settings, id)));
  return requestReplacements(control, segments, 'suspected', CONTROL_PLANE_ID, true);
}

/**
 * Starts replacing a member that the writer suspects has failed (SIGMOD'18 §4.1). If its node is
 * missing the checks too, they decide, so that all of the node's segments are replaced together.
 */
export const onSegmentSuspected: ControlRule<SuspectSegmentMessage> = (
  control,
  { message: { segment }, from },
) => {
  const { repair, detection } = control;
  const host = hostOfSegment(repair.settings, segment);
  const isLeftToChecks =
    detection.checksNodes &&
    (repair.missedChecks.has(host) || !canRepairIn(control, zoneOfHost(host)));
  return isLeftToChecks
    ? [control, NO_EFFECTS]
    : requestReplacements(control, [segment], 'suspected', from);
};
