import type { Lsn } from '../../database/ids.ts';
import type { Effect } from '../../engine/effect.ts';
import { note } from '../notes/note.ts';
import type { MembershipStep } from '../notes/notes-membership.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hasMutation } from '../settings/mutations.ts';
import { formatQuorum, toMemberLetters } from '../volume/format-quorum.ts';
import { type Membership, readQuorumOf, writeQuorumOf } from '../volume/membership.ts';
import {
  beginQuorumChange,
  beginReplacement,
  cancelQuorumChange,
  cancelReplacement,
  completeQuorumChange,
  completeReplacement,
  setHydrationProgress,
} from '../volume/membership-steps.ts';
import { highestQuorumLsn, satisfiesQuorum } from '../volume/quorum.ts';
import type { GroupId } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { ControlPlaneState } from './control-state.ts';
import {
  currentMembership,
  type GroupRepairWork,
  type PendingReplacement,
  REPAIR_TIMEOUT_ROUNDS,
  updatePendingReplacements,
} from './repair-state.ts';

/**
 * The maximum number of concurrent replacements in one group. Each one doubles the size of the
 * quorum expressions (protocol choice).
 */
const MAX_CONCURRENT_REPLACEMENTS = 2;

interface ChangeStep {
  readonly membership: Membership;
  readonly work: GroupRepairWork;
  readonly noteEffect: Effect | null;
}

/**
 * Checks whether enough members have recorded the current membership epoch that no older epoch can
 * form a write quorum.
 *
 * Normally, this requires a write quorum of both the old and the new member set (SIGMOD'18 §4.1;
 * using this stricter quorum is a protocol choice). `settled` is true in that case.
 *
 * After a timeout, a read quorum is enough, since it also intersects every write quorum. Otherwise
 * a group that has lost its write quorum could never be repaired (SIGMOD'17 §2.1).
 */
export function checkEpochRecorded(
  membership: Membership,
  { reports, rounds }: GroupRepairWork,
): { readonly recorded: boolean; readonly settled: boolean } {
  const hasReported = (id: SegmentId): boolean => reports.some(({ segment }) => segment === id);
  const settled = satisfiesQuorum(writeQuorumOf(membership), hasReported);
  const fenced =
    rounds >= REPAIR_TIMEOUT_ROUNDS && satisfiesQuorum(readQuorumOf(membership), hasReported);
  return { recorded: settled || fenced, settled };
}

/**
 * Returns an upper bound on the highest LSN that could have become durable under `membership`. The
 * bound comes from the reports that members sent after they began rejecting older epochs.
 *
 * A member that has not reported is assumed to have every record, so the result is infinite until
 * enough members have reported. Under the `perRecord` rule, records after a gap also count.
 */
function maxDurableLsn(
  { repair }: ControlPlaneState,
  membership: Membership,
  { reports }: GroupRepairWork,
): Lsn {
  const lsnField = repair.settings.pgclRule === 'scl' ? 'scl' : 'highest';
  const reportedLsn = (id: SegmentId): Lsn =>
    reports.find(({ segment }) => segment === id)?.[lsnField] ?? Number.POSITIVE_INFINITY;
  return highestQuorumLsn(writeQuorumOf(membership), reportedLsn);
}

/**
 * Adjusts an LSN for later recoveries. No segment can reach an LSN in an annulled range, so such an
 * LSN is lowered to the group's last LSN at that recovery.
 */
function lsnAfterTruncations(
  { ranges, groupTails, settings }: ControlPlaneState,
  group: GroupId,
  lsn: Lsn,
): Lsn {
  const endOf = (recovery: number): Lsn => groupTails[recovery]?.[group] ?? settings.firstLsn;
  return ranges.reduce(
    (current, { above, upTo }, i) => (current > above && current <= upTo ? endOf(i) : current),
    lsn,
  );
}

/**
 * Returns the SCL that a segment must reach in order to hold every record of the group that may be
 * durable.
 */
const requiredLsn = (
  control: ControlPlaneState,
  membership: Membership,
  work: GroupRepairWork,
): Lsn =>
  lsnAfterTruncations(
    control,
    work.group,
    Math.max(work.durableBound, maxDurableLsn(control, membership, work)),
  );

/** Returns the next step of a group's membership change, or null if it must wait. */
export function nextMembershipStep(
  control: ControlPlaneState,
  work: GroupRepairWork,
): ChangeStep | null {
  const membership = currentMembership(control.repair, work.group);
  if (work.priorMembership !== null) {
    if (!work.recorded) return null;
    return recordDurableBound(control, membership, work);
  }
  for (const pending of work.replacements) {
    const step = nextReplacementStep(control, membership, work, pending);
    if (step !== null) return step;
  }
  return nextQuorumChangeStep(control, membership, work);
}

/**
 * Records the highest LSN that may have been durable before the current epoch, which new members
 * must catch up to. Returns null if too few members have reported.
 */
function recordDurableBound(
  control: ControlPlaneState,
  membership: Membership,
  work: GroupRepairWork,
): ChangeStep | null {
  const { priorMembership } = work;
  if (priorMembership === null) return null;
  const durable = maxDurableLsn(control, priorMembership, work);
  if (!Number.isFinite(durable)) return null;
  const durableBound = Math.max(work.durableBound, durable);
  const joining = membership.places.filter(
    ({ replacement }) => replacement !== null && replacement.joinedAt === null,
  );
  const next = joining.reduce(
    (changed, { slot }) =>
      setHydrationProgress(changed, slot, { joinedAt: durableBound, hydrated: false }),
    membership,
  );
  return {
    membership: next,
    work: { ...work, priorMembership: null, durableBound },
    noteEffect: null,
  };
}

function nextReplacementStep(
  control: ControlPlaneState,
  membership: Membership,
  work: GroupRepairWork,
  pending: PendingReplacement,
): ChangeStep | null {
  const { isResponding, joined, candidate, segment, reason, slot } = pending;
  if (!pending.added) {
    if (isResponding || isFalseSuspicion(control, work, pending))
      return dropPendingStep(membership, work, pending);
    const inProgress = work.replacements.filter((each) => each.added).length;
    if (!joined || candidate === null || inProgress >= MAX_CONCURRENT_REPLACEMENTS) return null;
    const next = beginReplacement(membership, slot, candidate, reason);
    const replacements = updatePendingReplacements(work, { ...pending, added: true });
    return newEpochStep(membership, next, { ...work, replacements }, 'added', candidate, segment);
  }
  if (candidate === null) return null;
  if (isResponding || pending.silentRounds >= REPAIR_TIMEOUT_ROUNDS)
    return revertReplacementStep(membership, work, pending);
  return (
    markHydratedStep(control, membership, work, pending) ??
    completeReplacementStep(control, membership, work, pending)
  );
}

/**
 * True if a suspected member has reported to the control plane while its replacement was stalled.
 */
function isFalseSuspicion(
  { repair }: ControlPlaneState,
  { reports }: GroupRepairWork,
  { reason, joined, waitedRounds, segment, priorReport }: PendingReplacement,
): boolean {
  if (reason !== 'suspected' || joined || waitedRounds < REPAIR_TIMEOUT_ROUNDS) return false;
  const report = reports.find((each) => each.segment === segment);
  const isNewReport =
    report !== priorReport ||
    !engineHasRule(repair.settings.engine, 'only a new report clears a suspect');
  return isNewReport && (report?.hasBasePages ?? false);
}

const isHydrated = ({ places }: Membership, id: SegmentId): boolean =>
  places.some(({ replacement }) => replacement?.segment === id && replacement.hydrated);

/** Cancels a replacement before the membership has changed, because the suspicion was cleared. */
function dropPendingStep(
  membership: Membership,
  work: GroupRepairWork,
  { slot, candidate }: PendingReplacement,
): ChangeStep {
  const replacements = work.replacements.filter((each) => each.slot !== slot);
  const retired = candidate === null ? work.retired : [...work.retired, candidate];
  return { membership, work: { ...work, replacements, retired }, noteEffect: null };
}

/**
 * Rolls back a replacement because the old member has recovered or the new one has stopped
 * responding. The old member keeps its slot (SIGMOD'18 §4.1).
 */
function revertReplacementStep(
  membership: Membership,
  work: GroupRepairWork,
  pending: PendingReplacement,
): ChangeStep {
  const { slot, candidate, segment, isResponding } = pending;
  const next = cancelReplacement(membership, slot);
  const reset = {
    ...pending,
    memberNumber: null,
    candidate: null,
    joined: false,
    added: false,
    silentRounds: 0,
  };
  const remaining = isResponding
    ? work.replacements.filter((each) => each.slot !== slot)
    : updatePendingReplacements(work, reset);
  const retired = candidate === null ? work.retired : [...work.retired, candidate];
  const after = { ...work, replacements: remaining, retired };
  return newEpochStep(membership, next, after, 'back', segment, candidate);
}

/**
 * Marks the new member as hydrated once it has the pages and redo that were durable when it joined.
 * It then counts toward read quorums.
 */
function markHydratedStep(
  control: ControlPlaneState,
  membership: Membership,
  work: GroupRepairWork,
  { slot, candidate }: PendingReplacement,
): ChangeStep | null {
  const place = membership.places.find((each) => each.slot === slot);
  const replacement = place?.replacement ?? null;
  if (replacement === null || replacement.hydrated || replacement.joinedAt === null) return null;
  const { joinedAt } = replacement;
  const report = work.reports.find(({ segment }) => segment === candidate);
  const isCaughtUp =
    report?.hasBasePages === true &&
    report.scl >= lsnAfterTruncations(control, membership.group, joinedAt);
  const countsEarly = hasMutation(control.repair.settings.mutations, 'count-empty-member');
  if (!isCaughtUp && !countsEarly) return null;
  const noteEffect = note({
    type: 'hydrated',
    group: membership.group,
    segment: replacement.segment,
    scl: report?.scl ?? 0,
    joinedAt,
  });
  return {
    membership: setHydrationProgress(membership, slot, { joinedAt, hydrated: true }),
    work,
    noteEffect,
  };
}

/**
 * Completes a replacement once the new member holds every record that may be durable. The new
 * member takes over the slot.
 */
function completeReplacementStep(
  control: ControlPlaneState,
  membership: Membership,
  work: GroupRepairWork,
  { slot, candidate, segment }: PendingReplacement,
): ChangeStep | null {
  if (candidate === null) return null;
  const scl = work.reports.find((report) => report.segment === candidate)?.scl ?? 0;
  const complete =
    isHydrated(membership, candidate) &&
    work.recorded &&
    scl >= requiredLsn(control, membership, work);
  if (!complete && !hasMutation(control.repair.settings.mutations, 'retire-before-hydrated'))
    return null;
  const next = completeReplacement(membership, slot);
  const replacements = work.replacements.filter((each) => each.slot !== slot);
  const after = { ...work, replacements, retired: [...work.retired, segment] };
  return newEpochStep(membership, next, after, 'forward', candidate, segment);
}

/**
 * Returns the next step in excluding a lost zone from the quorum, or readmitting it. The old quorum
 * model stays in force until the change completes.
 */
function nextQuorumChangeStep(
  control: ControlPlaneState,
  membership: Membership,
  work: GroupRepairWork,
): ChangeStep | null {
  const { quorumChange } = work;
  const { towards } = membership;
  const excludesZone = (quorumChange?.away ?? membership.away).length > 0;
  if (quorumChange === null && towards === null) return null;
  if (quorumChange === null) {
    const next = cancelQuorumChange(membership);
    return newEpochStep(membership, next, work, 'keeping the zone');
  }
  if (towards === null) {
    const next = beginQuorumChange(membership, quorumChange);
    const step = excludesZone ? 'leaving the zone' : 'returning to the zone';
    return newEpochStep(membership, next, work, step);
  }
  if (
    !isReadyForQuorumChange(control, membership, work) ||
    control.repair.quorumChange?.done !== true
  )
    return null;
  const next = completeQuorumChange(membership);
  const step = excludesZone ? 'without the zone' : 'with the zone';
  return newEpochStep(membership, next, { ...work, quorumChange: null }, step);
}

/**
 * True if every member that counts under the new quorum model holds all records that may be
 * durable. Without this check, the smaller read quorum could miss a durable record: 6 of the 90
 * pairs of an old write quorum and a new read quorum do not overlap.
 */
export function isReadyForQuorumChange(
  control: ControlPlaneState,
  membership: Membership,
  work: GroupRepairWork,
): boolean {
  const { towards, places } = membership;
  if (towards === null || work.priorMembership !== null || !work.recorded) return false;
  if (hasMutation(control.repair.settings.mutations, 'shrink-before-complete')) return true;
  const needed = requiredLsn(control, membership, work);
  return places
    .filter(({ slot }) => !towards.away.includes(slot))
    .every(({ member }) =>
      work.reports.some(
        ({ segment, scl, hasBasePages }) => segment === member && hasBasePages && scl >= needed,
      ),
    );
}

/** Returns the step to a new membership epoch, which no member has recorded yet. */
function newEpochStep(
  priorMembership: Membership,
  membership: Membership,
  work: GroupRepairWork,
  step: MembershipStep,
  subject: SegmentId | null = null,
  instead: SegmentId | null = null,
): ChangeStep {
  const { group, epoch } = membership;
  const write = formatQuorum(toMemberLetters(writeQuorumOf(membership)));
  const read = formatQuorum(toMemberLetters(readQuorumOf(membership)));
  const unrecorded = { reports: [], recorded: false, hasWriteQuorum: false, rounds: 0 };
  return {
    membership,
    work: { ...work, ...unrecorded, priorMembership },
    noteEffect: note({ type: 'membership', group, epoch, step, subject, instead, write, read }),
  };
}
