/**
 * Normally the writer reports storage nodes that stop acknowledging. When there is no writer, the
 * control plane checks the nodes itself. Otherwise a group that is down to a read quorum would
 * never be repaired, and recovery, which needs a write quorum, could not finish (SIGMOD'17 §2.1;
 * the health checks are a protocol choice). With `detection.checksNodes`, `node-checks.ts` takes
 * their place.
 */

import { arm, type Effect, NO_EFFECTS, type RuleResult, send } from '../../../engine/effect.ts';
import { signal } from '../../../engine/signal.ts';
import type { HealthyMessage } from '../../messages/recovery-messages.ts';
import { engineHasRule } from '../../settings/engine-version.ts';
import {
  CONTROL_PLANE_ID,
  type HostId,
  hostOfSegment,
  type SegmentId,
} from '../../volume/topology.ts';
import type { ControlRule } from '../control-state.ts';
import { type ControlPlaneState, isZoneAvailableFor } from '../control-state.ts';
import { requestReplacements } from '../control-suspects.ts';
import { recordAvailableSegments } from '../recovery-timeout.ts';
import { currentMemberships, findRepairWork } from '../repair-state.ts';
import {
  checkAllNodes,
  checkIntervalUs,
  HEALTH_CHECK_ATTEMPTS,
  onNodeCheckDue,
  recordNodeReply,
} from './node-checks.ts';

function lacksWriter(control: ControlPlaneState): boolean {
  const { failover, volumeEpoch, endpointEpoch, writer } = control;
  const isFailingOver = failover !== null && failover.phase !== 'reconnecting';
  return isFailingOver || volumeEpoch !== endpointEpoch || !isZoneAvailableFor(control, writer);
}

/** Returns the members that are not already being replaced. */
const unsuspectedMembers = ({ repair }: ControlPlaneState): readonly SegmentId[] =>
  currentMemberships(repair).flatMap(({ group, places }) => {
    const replacements = findRepairWork(repair, group)?.replacements ?? [];
    return places
      .map(({ member }) => member)
      .filter((id) => !replacements.some(({ segment }) => segment === id));
  });

const hostOf = ({ repair }: ControlPlaneState, segment: SegmentId): HostId =>
  hostOfSegment(repair.settings, segment);

/** Extends a rule's result to start health checks, if they are needed and not already running. */
export function withHealthChecks([
  control,
  effects,
]: RuleResult<ControlPlaneState>): RuleResult<ControlPlaneState> {
  if (control.healthCheck !== null || !control.detection.on) return [control, effects];
  const { checksNodes } = control.detection;
  const isNeeded =
    engineHasRule(control.repair.settings.engine, 'repair needs no writer') && lacksWriter(control);
  if (!checksNodes && !isNeeded) return [control, effects];
  const [next, checkEffects] = checksNodes ? checkAllNodes(control) : startHealthCheck(control);
  return [next, [...effects, ...checkEffects]];
}

function startHealthCheck(control: ControlPlaneState): RuleResult<ControlPlaneState> {
  const hosts = new Set(unsuspectedMembers(control).map((id) => hostOf(control, id)));
  return sendHealthChecks(control, [...hosts], 1);
}

function sendHealthChecks(
  control: ControlPlaneState,
  silent: readonly HostId[],
  attempt: number,
): RuleResult<ControlPlaneState> {
  const effects: Effect[] = silent.map((host) => send(host, signal('HEALTH_CHECK')));
  effects.push(arm('health check', checkIntervalUs(control), signal('HEALTH_CHECK_DUE')));
  return [{ ...control, healthCheck: { silent, attempt } }, effects];
}

/** Marks a storage node as having responded to the current health check. */
export const onHealthCheckReply: ControlRule<HealthyMessage> = (before, reply) => [
  recordNodeReply(recordAvailableSegments(before, reply), reply.from),
  NO_EFFECTS,
];

/**
 * Resends the check to nodes that have not responded. After the last attempt, starts replacing
 * their segments and begins a new check.
 */
export function onHealthCheckDue(control: ControlPlaneState): RuleResult<ControlPlaneState> {
  const check = control.healthCheck;
  if (control.detection.checksNodes) return onNodeCheckDue(control);
  if (check === null || !lacksWriter(control))
    return [{ ...control, healthCheck: null }, NO_EFFECTS];
  if (check.attempt < HEALTH_CHECK_ATTEMPTS)
    return sendHealthChecks(control, check.silent, check.attempt + 1);
  const segments = unsuspectedMembers(control).filter((id) =>
    check.silent.includes(hostOf(control, id)),
  );
  return withHealthChecks(
    requestReplacements({ ...control, healthCheck: null }, segments, 'suspected', CONTROL_PLANE_ID),
  );
}
