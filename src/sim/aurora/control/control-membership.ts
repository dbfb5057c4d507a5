import { type ActorId, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type {
  EraseSegmentMessage,
  MemberJoinedMessage,
  MemberRetiringMessage,
  MembershipMessage,
  MembershipRecordedMessage,
  RepairRoundMessage,
  SuspectRespondingMessage,
} from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hasMutation } from '../settings/mutations.ts';
import { findSlotAssignment, type Membership, membersOf } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import { parseSegmentId, type SegmentId } from '../volume/topology.ts';
import { advanceQuorumChange } from './control-quorum-change.ts';
import { advanceCandidateSearch } from './control-repair-hosts.ts';
import type { ControlPlaneState, ControlRule } from './control-state.ts';
import { checkEpochRecorded, nextMembershipStep } from './control-steps.ts';
import {
  currentMembership,
  findRepairWork,
  type GroupRepairWork,
  type RepairState,
  scheduleRepairRound,
  updatePendingReplacements,
  withMembership,
  withoutRepairWork,
  withPendingReplacement,
  withRepairWork,
  withReport,
} from './repair-state.ts';

/**
 * Runs one repair round for a group whose membership is changing. It asks hosts to create
 * replacement segments, and asks members to record the current epoch and report their SCL. Each
 * round resends these requests, which covers lost messages.
 */
export const runRepairRound: ControlRule<RepairRoundMessage> = (control, { message }) => {
  const { group } = message;
  const work = findRepairWork(control.repair, group);
  if (work === undefined) return [control, []];
  const effects: Effect[] = [];
  let repair = withRepairWork(control.repair, { ...work, rounds: work.rounds + 1 });
  for (const { slot } of work.replacements)
    repair = advanceCandidateSearch(repair, group, slot, effects);
  const membership = currentMembership(repair, group);
  effects.push(...sendMembership(membersOf(membership), membership, control));
  return advanceMembershipChange({ ...control, repair }, group, effects, true);
};

const sendMembership = (
  to: readonly ActorId[],
  membership: Membership,
  { geometryEpoch: geometry, volumeEpoch: volume }: ControlPlaneState,
): readonly Effect[] => {
  const message: MembershipMessage = { type: 'MEMBERSHIP', membership, geometry, volume };
  return to.map((id) => send(id, message));
};

/**
 * Handles a replacement segment's report that it has started copying, which allows it to be added
 * to the membership.
 */
export const onMemberJoined: ControlRule<MemberJoinedMessage> = (control, { message }) => {
  const { group, segment } = message;
  const { repair } = control;
  const work = findRepairWork(repair, group);
  const pending = work?.replacements.find(({ candidate }) => candidate === segment);
  if (work === undefined || pending === undefined) {
    // This may be a duplicate message from a segment that has since become a member, or a former
    // member. Such a segment must not be erased.
    const mustRetain = engineHasRule(
      repair.settings.engine,
      'erasure waits for the recorded removal',
    )
      ? mustRetainSegment(repair, group, segment)
      : findSlotAssignment(currentMembership(repair, group), segment) !== undefined;
    return [control, mustRetain ? [] : [sendErase(segment)]];
  }
  const next = withPendingReplacement(repair, work, { ...pending, joined: true, silentRounds: 0 });
  return advanceMembershipChange({ ...control, repair: next }, group, [], false);
};

const sendErase = (segment: SegmentId): Effect => {
  const message: EraseSegmentMessage = { type: 'ERASE', group: parseSegmentId(segment).group };
  return send(segment, message);
};

/**
 * Handles a member's report that it has recorded the current epoch. Repeated reports update its
 * SCL.
 */
export const onMembershipRecorded: ControlRule<MembershipRecordedMessage> = (
  control,
  { message },
) => {
  const { group, segment, epoch, scl, highest, based: hasBasePages } = message;
  const { repair } = control;
  const work = findRepairWork(repair, group);
  if (work === undefined || epoch !== currentMembership(repair, group).epoch) return [control, []];
  const reported = withReport(work, { segment, scl, highest, hasBasePages });
  // The writer may have nothing to send to this group, so this report is the sign that a node is back.
  const returned = work.replacements.find((each) => each.isNodeSilent && each.segment === segment);
  const next =
    returned && hasBasePages
      ? {
          ...reported,
          replacements: updatePendingReplacements(reported, { ...returned, isResponding: true }),
        }
      : reported;
  return advanceMembershipChange(
    { ...control, repair: withRepairWork(repair, next) },
    group,
    [],
    false,
  );
};

/**
 * Handles a suspected member that is acknowledging again. Its replacement is rolled back unless it
 * has already completed.
 */
export const onSuspectResponding: ControlRule<SuspectRespondingMessage> = (
  control,
  { message },
) => {
  const { group, segment } = message;
  const work = findRepairWork(control.repair, group);
  const pending = work?.replacements.find((each) => each.segment === segment);
  if (work === undefined || pending === undefined || pending.reason !== 'suspected')
    return [control, []];
  const repair = withPendingReplacement(control.repair, work, { ...pending, isResponding: true });
  return advanceMembershipChange({ ...control, repair }, group, [], false);
};

/**
 * Handles a replaced member's request to erase its data, which is granted only once other members
 * are certain to have that data.
 */
export const onMemberRetiring: ControlRule<MemberRetiringMessage> = (control, { message }) => {
  const { segment, group } = message;
  return [control, mustRetainSegment(control.repair, group, segment) ? [] : [sendErase(segment)]];
};

/**
 * True if the segment is a member, or is a former member whose removal a write quorum has not
 * recorded yet.
 */
const mustRetainSegment = (repair: RepairState, group: GroupId, segment: SegmentId): boolean =>
  findSlotAssignment(currentMembership(repair, group), segment) !== undefined ||
  (findRepairWork(repair, group)?.retired.includes(segment) ?? false);

/**
 * Advances a group's membership change as far as the members' reports allow. Each step's epoch must
 * be recorded before the next step begins.
 */
function advanceMembershipChange(
  control: ControlPlaneState,
  group: GroupId,
  effects: Effect[],
  isRound: boolean,
): RuleResult<ControlPlaneState> {
  let next = advanceQuorumChange(tallyReports(control, group, effects), effects);
  const work = findRepairWork(next.repair, group);
  if (work === undefined) return [next, effects];
  const step = nextMembershipStep(next, work);
  if (step === null) {
    if (isRound) next = finishOrScheduleRound(next, work, effects);
    return [next, effects];
  }
  const { membership, work: after, noteEffect } = step;
  const before = currentMembership(next.repair, group);
  const repair = withRepairWork(withMembership(next.repair, membership), after);
  next = { ...next, repair };
  if (noteEffect !== null) effects.push(noteEffect);
  if (hasMutation(repair.settings.mutations, 'erase-before-recorded'))
    effects.push(...after.retired.map(sendErase));
  if (membership.epoch !== before.epoch) {
    effects.push(
      ...sendMembership(membersOf(membership), membership, next),
      scheduleRepairRound(group, repair.settings.repairRoundUs),
    );
    return [next, effects];
  }
  if (noteEffect !== null) {
    const recipients = [...membersOf(membership), ...next.instances];
    effects.push(...sendMembership(recipients, membership, next));
  }
  return advanceMembershipChange(next, group, effects, isRound);
}

/**
 * Checks whether enough members have recorded the current epoch, and if so sends the membership to
 * the instances. Once a write quorum has recorded it, erases the retired segments.
 */
function tallyReports(
  control: ControlPlaneState,
  group: GroupId,
  effects: Effect[],
): ControlPlaneState {
  const { repair } = control;
  const work = findRepairWork(repair, group);
  if (work === undefined || work.hasWriteQuorum) return control;
  const membership = currentMembership(repair, group);
  const { recorded: isRecorded, settled: hasWriteQuorum } = checkEpochRecorded(membership, work);
  if (!isRecorded) return control;
  if (!work.recorded) effects.push(...sendMembership(control.instances, membership, control));
  if (!work.recorded || hasWriteQuorum)
    effects.push(
      note({
        type: 'membership-recorded',
        group,
        epoch: membership.epoch,
        segments: work.reports.map(({ segment }) => segment),
        byWriteQuorum: hasWriteQuorum,
      }),
    );
  if (hasWriteQuorum) effects.push(...work.retired.map(sendErase));
  const next = {
    ...work,
    recorded: true,
    hasWriteQuorum,
    retired: hasWriteQuorum ? [] : work.retired,
  };
  return { ...control, repair: withRepairWork(repair, next) };
}

/** Removes the group's repair work if it is finished, and otherwise schedules the next round. */
function finishOrScheduleRound(
  control: ControlPlaneState,
  work: GroupRepairWork,
  effects: Effect[],
): ControlPlaneState {
  const { group, replacements, quorumChange, hasWriteQuorum, priorMembership, retired } = work;
  const { towards } = currentMembership(control.repair, group);
  const isOver = replacements.length === 0 && quorumChange === null && towards === null;
  if (isOver && hasWriteQuorum && priorMembership === null) {
    effects.push(...retired.map(sendErase));
    return { ...control, repair: withoutRepairWork(control.repair, group) };
  }
  effects.push(scheduleRepairRound(group, control.repair.settings.repairRoundUs));
  return control;
}

/** Resumes all unfinished repairs after a control plane outage. */
export const resumeRepairRounds = ({ groupWork }: RepairState): readonly Effect[] =>
  groupWork.map(({ group }) => scheduleRepairRound(group, 0));
