/**
 * Detects dead storage nodes, if `detection.checksNodes` is set. In a large volume, the writer may send
 * a group nothing for a long time, so missing acks reveal only some of a dead node's segments. The
 * control plane checks every node instead, and replaces all segments of a silent one together
 * (SIGMOD'17 §2.2; the checks are a protocol choice). `control-health.ts` sends the checks.
 */
import { type Delivery, NO_EFFECTS, type RuleResult } from '../../../engine/effect.ts';
import type { SuspectSegmentMessage } from '../../messages/messages-membership.ts';
import { membersOf } from '../../volume/membership.ts';
import {
  type Az,
  CONTROL_PLANE_ID,
  type HostId,
  hostIds,
  hostOfSegment,
  zoneOfHost,
} from '../../volume/topology.ts';
import type { ControlPlaneState } from '../control-state.ts';
import { requestReplacements } from '../control-suspects.ts';
import { currentMemberships } from '../repair-state.ts';

/**
 * The number of unanswered checks before a node is suspected, so that one lost message does not
 * start a repair.
 */
export const HEALTH_CHECK_ATTEMPTS = 5;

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
export function countMissedCheck(
  before: ControlPlaneState,
  silent: readonly HostId[],
): RuleResult<ControlPlaneState> {
  const { missedChecks } = before.repair;
  const probed = withMissedChecks(before, new Map(silent.map((host) => [host, 1])));
  const counts = silent.map((host): [HostId, number] => [
    host,
    1 + (canRepairIn(probed, zoneOfHost(host)) ? (missedChecks.get(host) ?? 0) : 0),
  ]);
  const dead = counts.filter(([, count]) => count >= HEALTH_CHECK_ATTEMPTS).map(([host]) => host);
  return replaceNodes(withMissedChecks(before, new Map(counts)), dead);
}

export function recordNodeReply(control: ControlPlaneState, host: HostId): ControlPlaneState {
  if (!control.repair.missedChecks.has(host)) return control;
  const missedChecks = new Map(control.repair.missedChecks);
  missedChecks.delete(host);
  return withMissedChecks(control, missedChecks);
}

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
export function onSegmentSuspected(
  control: ControlPlaneState,
  { message: { segment }, from }: Delivery<SuspectSegmentMessage>,
): RuleResult<ControlPlaneState> {
  const { repair, detection } = control;
  const host = hostOfSegment(repair.settings, segment);
  const isLeftToChecks =
    detection.checksNodes &&
    (repair.missedChecks.has(host) || !canRepairIn(control, zoneOfHost(host)));
  return isLeftToChecks
    ? [control, NO_EFFECTS]
    : requestReplacements(control, [segment], 'suspected', from);
}
