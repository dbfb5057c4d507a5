import type { Lsn } from '../../database/ids.ts';
import type { Effect } from '../../engine/effect.ts';
import { note } from '../notes/note.ts';
import type { MembershipStep } from '../notes/notes-membership.ts';
import { playsBy } from '../settings/engine-version.ts';
import { mutated } from '../settings/mutations.ts';
import { type Membership, readSet, writeSet } from '../volume/membership.ts';
import {
  added,
  backwards,
  filled,
  forwards,
  reformed,
  reforming,
  unreformed,
} from '../volume/membership-steps.ts';
import { quorumPoint, satisfies } from '../volume/quorum.ts';
import type { GroupId } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';
import { lettered, quorumText } from '../volume/view-quorum.ts';
import type { Control } from './control-state.ts';
import {
  type GroupWork,
  membershipIn,
  type PendingReplacement,
  REPAIR_TIMEOUT_ROUNDS,
  replaced,
} from './control-work.ts';

/** Changes of one group that go on together: expressions double with each (protocol choice). */
const MAX_CONCURRENT_REPLACEMENTS = 2;

/** What the control plane does next in a group. */
interface Step {
  readonly membership: Membership;
  readonly work: GroupWork;
  readonly noteEffect: Effect | null;
}

/**
 * Whether the present epoch is recorded: by a write quorum of the stricter, conjunctive set, so that
 * nobody who does not know it can find a write quorum (SIGMOD'18 §4.1; which set is a protocol choice).
 * Where so many members are gone that no write quorum is left, a read quorum is enough after a while: it
 * meets every write quorum too, and without it nothing could be repaired (SIGMOD'17 §2.1).
 */
export function recordedBy(
  membership: Membership,
  { reports, rounds }: GroupWork,
): { readonly recorded: boolean; readonly settled: boolean } {
  const has = (id: SegmentId): boolean => reports.some(({ segment }) => segment === id);
  const settled = satisfies(writeSet(membership), has);
  const fenced = rounds >= REPAIR_TIMEOUT_ROUNDS && satisfies(readSet(membership), has);
  return { recorded: settled || fenced, settled };
}

/**
 * The greatest LSN that can have been durable under a membership, by those who said what they have after
 * they refused everything older: whoever said nothing may have anything. Where single records count, what
 * lies beyond a gap counts too. Infinite while too few have been heard.
 */
function maxDurableLsn({ repair }: Control, membership: Membership, { reports }: GroupWork): Lsn {
  const counts = repair.settings.pgclRule === 'scl' ? 'scl' : 'highest';
  const heldBy = (id: SegmentId): Lsn =>
    reports.find(({ segment }) => segment === id)?.[counts] ?? Number.POSITIVE_INFINITY;
  return quorumPoint(writeSet(membership), heldBy);
}

/**
 * An LSN of a group, or where recoveries that annulled it since let the group end: nobody will ever be
 * complete to more.
 */
function surviving({ ranges, ends, settings }: Control, group: GroupId, lsn: Lsn): Lsn {
  const endOf = (recovery: number): Lsn => ends[recovery]?.[group] ?? settings.firstLsn;
  return ranges.reduce(
    (left, { above, upTo }, i) => (left > above && left <= upTo ? endOf(i) : left),
    lsn,
  );
}

/** Whoever is complete to here holds everything of the group that can be durable. */
const neededOf = (control: Control, membership: Membership, work: GroupWork): Lsn =>
  surviving(control, work.group, Math.max(work.bound, maxDurableLsn(control, membership, work)));

/** The next step in a group, or null while there is nothing to do but wait. */
export function nextStep(control: Control, work: GroupWork): Step | null {
  const membership = membershipIn(control.repair, work.group);
  if (work.before !== null) {
    if (!work.recorded) return null;
    return recordDurableBound(control, membership, work);
  }
  for (const pending of work.replacements) {
    const step = stepFor(control, membership, work, pending);
    if (step !== null) return step;
  }
  return reformStep(control, membership, work);
}

/** What was durable before the present epoch is known now: a new member has to hold it. */
function recordDurableBound(
  control: Control,
  membership: Membership,
  work: GroupWork,
): Step | null {
  const { before } = work;
  if (before === null) return null;
  const durable = maxDurableLsn(control, before, work);
  if (!Number.isFinite(durable)) return null;
  const bound = Math.max(work.bound, durable);
  const joining = membership.places.filter(
    ({ replacement }) => replacement !== null && replacement.joinedAt === null,
  );
  const next = joining.reduce(
    (changed, { slot }) => filled(changed, slot, { joinedAt: bound, hydrated: false }),
    membership,
  );
  return { membership: next, work: { ...work, before: null, bound }, noteEffect: null };
}

function stepFor(
  control: Control,
  membership: Membership,
  work: GroupWork,
  pending: PendingReplacement,
): Step | null {
  const { isResponding, joined, candidate, segment, reason, slot } = pending;
  if (!pending.added) {
    if (isResponding || isMistaken(control, work, pending))
      return dropped(membership, work, pending);
    const others = work.replacements.filter((each) => each.added).length;
    if (!joined || candidate === null || others >= MAX_CONCURRENT_REPLACEMENTS) return null;
    const next = added(membership, slot, candidate, reason);
    const after = {
      ...begun(work, membership),
      replacements: replaced(work, { ...pending, added: true }),
    };
    return {
      membership: next,
      work: after,
      noteEffect: stepNote(next, 'added', candidate, segment),
    };
  }
  if (candidate === null) return null;
  if (isResponding || pending.silent >= REPAIR_TIMEOUT_ROUNDS)
    return back(membership, work, pending);
  return fill(control, membership, work, pending) ?? finish(control, membership, work, pending);
}

/** A suspicion that had to wait, of a member that has answered the control plane meanwhile. */
function isMistaken(
  { repair }: Control,
  { reports }: GroupWork,
  { reason, joined, waited, segment, priorReport }: PendingReplacement,
): boolean {
  if (reason !== 'suspected' || joined || waited < REPAIR_TIMEOUT_ROUNDS) return false;
  const report = reports.find((each) => each.segment === segment);
  const isNews =
    report !== priorReport || !playsBy(repair.settings.engine, 'old words clear nobody');
  return isNews && (report?.based ?? false);
}

const isHydrated = ({ places }: Membership, id: SegmentId): boolean =>
  places.some(({ replacement }) => replacement?.segment === id && replacement.hydrated);

/** A suspicion that is over before anything was changed. */
function dropped(
  membership: Membership,
  work: GroupWork,
  { slot, candidate }: PendingReplacement,
): Step {
  const replacements = work.replacements.filter((each) => each.slot !== slot);
  const retired = candidate === null ? work.retired : [...work.retired, candidate];
  return { membership, work: { ...work, replacements, retired }, noteEffect: null };
}

/** The member is back, or the new one is gone: the old one keeps its place (SIGMOD'18 §4.1). */
function back(membership: Membership, work: GroupWork, pending: PendingReplacement): Step {
  const { slot, candidate, segment, isResponding } = pending;
  const next = backwards(membership, slot);
  const again = {
    ...pending,
    number: null,
    candidate: null,
    joined: false,
    added: false,
    silent: 0,
  };
  const left = isResponding
    ? work.replacements.filter((each) => each.slot !== slot)
    : replaced(work, again);
  const retired = candidate === null ? work.retired : [...work.retired, candidate];
  return {
    membership: next,
    work: { ...begun(work, membership), replacements: left, retired },
    noteEffect: stepNote(next, 'back', segment, candidate),
  };
}

/** The new member holds what was durable when it joined, in pages and log: it counts for reads. */
function fill(
  control: Control,
  membership: Membership,
  work: GroupWork,
  { slot, candidate }: PendingReplacement,
): Step | null {
  const place = membership.places.find((each) => each.slot === slot);
  const replacement = place?.replacement ?? null;
  if (replacement === null || replacement.hydrated || replacement.joinedAt === null) return null;
  const { joinedAt } = replacement;
  const report = work.reports.find(({ segment }) => segment === candidate);
  const isFull =
    report?.based === true && report.scl >= surviving(control, membership.group, joinedAt);
  const early = mutated(control.repair.settings.mutations, 'count-empty-member');
  if (!isFull && !early) return null;
  const noteEffect = note({
    type: 'hydrated',
    group: membership.group,
    segment: replacement.segment,
    scl: report?.scl ?? 0,
    joinedAt,
  });
  return { membership: filled(membership, slot, { joinedAt, hydrated: true }), work, noteEffect };
}

/** The new member holds everything that can be durable: it takes the place. */
function finish(
  control: Control,
  membership: Membership,
  work: GroupWork,
  { slot, candidate, segment }: PendingReplacement,
): Step | null {
  if (candidate === null) return null;
  const scl = work.reports.find((report) => report.segment === candidate)?.scl ?? 0;
  const complete =
    isHydrated(membership, candidate) &&
    work.recorded &&
    scl >= neededOf(control, membership, work);
  if (!complete && !mutated(control.repair.settings.mutations, 'retire-before-hydrated'))
    return null;
  const next = forwards(membership, slot);
  return {
    membership: next,
    work: {
      ...begun(work, membership),
      replacements: work.replacements.filter((each) => each.slot !== slot),
      retired: [...work.retired, segment],
    },
    noteEffect: stepNote(next, 'forward', candidate, segment),
  };
}

/** A zone is given up for long, or taken back: another model, with the other one in force until then. */
function reformStep(control: Control, membership: Membership, work: GroupWork): Step | null {
  const { reform } = work;
  const { towards } = membership;
  const leaves = (reform?.away ?? membership.away).length > 0;
  if (reform === null && towards === null) return null;
  if (reform === null) {
    const next = unreformed(membership);
    return {
      membership: next,
      work: begun(work, membership),
      noteEffect: stepNote(next, 'keeping the zone'),
    };
  }
  if (towards === null) {
    const next = reforming(membership, reform);
    const step = leaves ? 'leaving the zone' : 'returning to the zone';
    return { membership: next, work: begun(work, membership), noteEffect: stepNote(next, step) };
  }
  if (!isComplete(control, membership, work) || control.repair.reform?.done !== true) return null;
  const next = reformed(membership);
  const step = leaves ? 'without the zone' : 'with the zone';
  return {
    membership: next,
    work: { ...begun(work, membership), reform: null },
    noteEffect: stepNote(next, step),
  };
}

/**
 * Whether everyone who will count under the new model is complete to what can be durable: else a smaller
 * read quorum could miss it, in 6 of 90 cases.
 */
export function isComplete(control: Control, membership: Membership, work: GroupWork): boolean {
  const { towards, places } = membership;
  if (towards === null || work.before !== null || !work.recorded) return false;
  if (mutated(control.repair.settings.mutations, 'shrink-before-complete')) return true;
  const needed = neededOf(control, membership, work);
  return places
    .filter(({ slot }) => !towards.away.includes(slot))
    .every(({ member }) =>
      work.reports.some(({ segment, scl, based }) => segment === member && based && scl >= needed),
    );
}

/** The work after a step: nobody has recorded the new epoch yet. */
const begun = (work: GroupWork, before: Membership): GroupWork => ({
  ...work,
  before,
  reports: [],
  recorded: false,
  settled: false,
  rounds: 0,
});

function stepNote(
  membership: Membership,
  step: MembershipStep,
  subject: SegmentId | null = null,
  instead: SegmentId | null = null,
): Effect {
  const { group, epoch } = membership;
  const write = quorumText(lettered(writeSet(membership)));
  const read = quorumText(lettered(readSet(membership)));
  return note({ type: 'membership', group, epoch, step, subject, instead, write, read });
}
