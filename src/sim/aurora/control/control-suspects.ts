import {
  type ActorId,
  arm,
  type Delivery,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
} from '../../engine/effect.ts';
import { isSegment } from '../cluster/cluster.ts';
import type { Replace } from '../messages/messages.ts';
import type { HostLost, HostMissed, Suspect } from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { playsBy } from '../settings/engine-version.ts';
import { placeOf, type ReplaceReason } from '../volume/membership.ts';
import { CONTROL, type HostId, partsOf, type SegmentId } from '../volume/topology.ts';
import { withCandidate } from './control-candidates.ts';
import { forgetLostHost, withoutHost } from './control-geometry.ts';
import { segmentsAt } from './control-hosts.ts';
import type { Control } from './control-state.ts';
import {
  type GroupWork,
  membershipIn,
  newWork,
  type PendingReplacement,
  type Repair,
  type Report,
  roundSoon,
  withPendingReplacement,
  withWork,
  workIn,
} from './control-work.ts';

/** The writer suspects a member: the search for another begins (SIGMOD'18 §4.1). */
export const suspect = (
  control: Control,
  { message, from }: Delivery<Suspect>,
): RuleResult<Control> => want(control, [message.segment], 'suspected', from);

/** Somebody orders a segment, or all segments of a host, to be replaced (SIGMOD'17 §2.3). */
export function replace(
  control: Control,
  { message, from }: Delivery<Replace>,
): RuleResult<Control> {
  const { target, reason } = message;
  const segments = isSegment(target) ? [target] : segmentsAt(control.repair, target);
  return want(control, segments, reason, from);
}

/**
 * A machine is gone for good (SIGMOD'18 §4.1: a monitoring agent says so): after the time that any
 * suspicion takes, its members are replaced.
 */
export function hostLost(before: Control, { message }: Delivery<HostLost>): RuleResult<Control> {
  const { repair, detection } = before;
  const { host } = message;
  const control = forgetLostHost(before, host);
  if (!detection.on) return [control, NO_EFFECTS];
  const lostHosts = [...repair.lostHosts.filter((each) => each !== host), host];
  return [{ ...control, repair: { ...repair, lostHosts } }, [missedLater(control, host)]];
}

function missedLater({ detection }: Control, host: HostId): Effect {
  const missed: HostMissed = { type: 'HOST_MISSED', host };
  return arm(`lost ${host}`, detection.segmentUs, missed);
}

/** That time has passed: whatever the lost host carries now is to be replaced. */
export function hostMissed(
  control: Control,
  { message }: Delivery<HostMissed>,
): RuleResult<Control> {
  const { repair } = control;
  const { host } = message;
  const lostHosts = repair.lostHosts.filter((each) => each !== host);
  const growth = withoutHost(control.growth, host);
  const next = { ...control, repair: { ...repair, lostHosts }, growth };
  return want(next, segmentsAt(repair, host), 'suspected', CONTROL);
}

/** The control plane is back: the hosts it knew to be lost are missed once more. */
export const missedAgain = (control: Control): readonly Effect[] =>
  control.repair.lostHosts.map((host) => missedLater(control, host));

/** Members to be replaced, but for those of which that is under way or that take no part. */
export function want(
  control: Control,
  segments: readonly SegmentId[],
  reason: ReplaceReason,
  by: ActorId,
): RuleResult<Control> {
  const effects: Effect[] = [];
  let { repair } = control;
  for (const segment of segments) {
    repair = suspectedAnew(repair, segment);
    const pending = newPendingReplacement(repair, segment, reason);
    if (pending === null) continue;
    const { group } = partsOf(segment);
    const work = workIn(repair, group);
    effects.push(note({ type: 'suspected', group, segment, by }));
    if (work === undefined) effects.push(roundSoon(group, 0));
    const current = work ?? newWork(group);
    repair = withWork(repair, { ...current, replacements: [...current.replacements, pending] });
    if (work !== undefined && playsBy(repair.settings.engine, 'repair waits for no round'))
      repair = withCandidate(repair, group, pending.slot, effects);
  }
  return [repair === control.repair ? control : { ...control, repair }, effects];
}

const findReport = (work: GroupWork | undefined, segment: SegmentId): Report | null =>
  work?.reports.find((report) => report.segment === segment) ?? null;

/** Whoever is suspected once more has to answer once more. */
function suspectedAnew(repair: Repair, segment: SegmentId): Repair {
  const work = workIn(repair, partsOf(segment).group);
  const existing = work?.replacements.find((each) => each.segment === segment);
  if (work === undefined || existing === undefined) return repair;
  return withPendingReplacement(repair, work, {
    ...existing,
    priorReport: findReport(work, segment),
  });
}

/** What is wanted in the place of a member; null when that is under way, or it is not one. */
function newPendingReplacement(
  repair: Repair,
  segment: SegmentId,
  reason: ReplaceReason,
): PendingReplacement | null {
  const { group } = partsOf(segment);
  const place = placeOf(membershipIn(repair, group), segment);
  if (place === undefined || place.member !== segment) return null;
  const work = workIn(repair, group);
  const isPending = work?.replacements.some((each) => each.segment === segment) ?? false;
  if (isPending) return null;
  return {
    slot: place.slot,
    segment,
    reason,
    number: null,
    candidate: null,
    joined: false,
    added: false,
    tried: [],
    isResponding: false,
    silent: 0,
    waited: 0,
    priorReport: findReport(work, segment),
  };
}
