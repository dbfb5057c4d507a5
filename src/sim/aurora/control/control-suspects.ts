import {
  type ActorId,
  arm,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
} from '../../engine/effect.ts';
import { isSegment } from '../cluster/cluster.ts';
import type { ReplaceSegmentsRequest } from '../messages/messages.ts';
import type { HostLostMessage, LostHostTimeoutMessage } from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { findSlotAssignment, type ReplaceReason } from '../volume/membership.ts';
import {
  CONTROL_PLANE_ID,
  type HostId,
  parseSegmentId,
  type SegmentId,
} from '../volume/topology.ts';
import { forgetLostHost, removeHostFromGrowth } from './control-growth.ts';
import { currentSegmentsOnHost } from './control-hosts.ts';
import { advanceCandidateSearch } from './control-repair-hosts.ts';
import type { ControlPlaneState, ControlRule } from './control-state.ts';
import {
  currentMembership,
  findRepairWork,
  type GroupRepairWork,
  type MemberReport,
  newRepairWork,
  type PendingReplacement,
  type RepairState,
  scheduleRepairRound,
  withPendingReplacement,
  withRepairWork,
} from './repair-state.ts';

/** Handles a user's request to replace a segment, or all segments on a host (SIGMOD'17 §2.3). */
export const onReplaceRequest: ControlRule<ReplaceSegmentsRequest> = (
  control,
  { message, from },
) => {
  const { target, reason } = message;
  const segments = isSegment(target) ? [target] : currentSegmentsOnHost(control.repair, target);
  return requestReplacements(control, segments, reason, from);
};

/**
 * Handles a monitoring agent's report that a host is permanently lost (SIGMOD'18 §4.1). Its
 * segments are replaced after the usual failure detection timeout.
 */
export const onHostLost: ControlRule<HostLostMessage> = (before, { message }) => {
  const { repair, detection } = before;
  const { host } = message;
  const control = forgetLostHost(before, host);
  if (!detection.on) return [control, NO_EFFECTS];
  const lostHosts = [...repair.lostHosts.filter((each) => each !== host), host];
  return [{ ...control, repair: { ...repair, lostHosts } }, [armLostHostTimer(control, host)]];
};

function armLostHostTimer({ detection }: ControlPlaneState, host: HostId): Effect {
  const missed: LostHostTimeoutMessage = { type: 'HOST_MISSED', host };
  return arm(`lost ${host}`, detection.segmentUs, missed);
}

/** Starts replacing every segment on a lost host once the detection timeout has expired. */
export const onLostHostTimeout: ControlRule<LostHostTimeoutMessage> = (control, { message }) => {
  const { repair } = control;
  const { host } = message;
  const lostHosts = repair.lostHosts.filter((each) => each !== host);
  const growth = removeHostFromGrowth(control.growth, host);
  const next = { ...control, repair: { ...repair, lostHosts }, growth };
  return requestReplacements(
    next,
    currentSegmentsOnHost(repair, host),
    'suspected',
    CONTROL_PLANE_ID,
  );
};

/** Restarts the detection timers of lost hosts after a control plane outage. */
export const rearmLostHostTimers = (control: ControlPlaneState): readonly Effect[] =>
  control.repair.lostHosts.map((host) => armLostHostTimer(control, host));

/**
 * Starts replacing the given segments, skipping any that are not members or are already being
 * replaced.
 */
export function requestReplacements(
  control: ControlPlaneState,
  segments: readonly SegmentId[],
  reason: ReplaceReason,
  by: ActorId,
  isNodeSilent = false,
): RuleResult<ControlPlaneState> {
  const effects: Effect[] = [];
  let { repair } = control;
  for (const segment of segments) {
    repair = renewSuspicion(repair, segment);
    const pending = newPendingReplacement(repair, segment, reason);
    if (pending === null) continue;
    const { group } = parseSegmentId(segment);
    const work = findRepairWork(repair, group);
    effects.push(note({ type: 'suspected', group, segment, by }));
    if (work === undefined) effects.push(scheduleRepairRound(group, 0));
    const current = work ?? newRepairWork(group);
    repair = withRepairWork(repair, {
      ...current,
      replacements: [
        ...current.replacements,
        isNodeSilent ? { ...pending, isNodeSilent } : pending,
      ],
    });
    if (
      work !== undefined &&
      engineHasRule(repair.settings.engine, 'repair proceeds between rounds')
    )
      repair = advanceCandidateSearch(repair, group, pending.slot, effects);
  }
  return [repair === control.repair ? control : { ...control, repair }, effects];
}

const findReport = (work: GroupRepairWork | undefined, segment: SegmentId): MemberReport | null =>
  work?.reports.find((report) => report.segment === segment) ?? null;

/**
 * If the segment is already being replaced, marks its latest report as stale, so that only a newer
 * report can clear the suspicion.
 */
function renewSuspicion(repair: RepairState, segment: SegmentId): RepairState {
  const work = findRepairWork(repair, parseSegmentId(segment).group);
  const existing = work?.replacements.find((each) => each.segment === segment);
  if (work === undefined || existing === undefined) return repair;
  return withPendingReplacement(repair, work, {
    ...existing,
    priorReport: findReport(work, segment),
  });
}

/**
 * Creates the replacement state for a segment. Returns null if it is not a member or is already
 * being replaced.
 */
function newPendingReplacement(
  repair: RepairState,
  segment: SegmentId,
  reason: ReplaceReason,
): PendingReplacement | null {
  const { group } = parseSegmentId(segment);
  const place = findSlotAssignment(currentMembership(repair, group), segment);
  if (place === undefined || place.member !== segment) return null;
  const work = findRepairWork(repair, group);
  const isPending = work?.replacements.some((each) => each.segment === segment) ?? false;
  if (isPending) return null;
  return {
    slot: place.slot,
    segment,
    reason,
    memberNumber: null,
    candidate: null,
    joined: false,
    added: false,
    tried: [],
    isResponding: false,
    silentRounds: 0,
    waitedRounds: 0,
    priorReport: findReport(work, segment),
  };
}
