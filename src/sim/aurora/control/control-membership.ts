import {
  type ActorId,
  type Delivery,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type {
  Erase,
  Joined,
  MembershipIs,
  Recorded,
  Retiring,
  Round,
  SuspectRespondingMessage,
} from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import { playsBy } from '../settings/engine-version.ts';
import { mutated } from '../settings/mutations.ts';
import { type Membership, membersOf, placeOf } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import { partsOf, type SegmentId } from '../volume/topology.ts';
import { withCandidate } from './control-candidates.ts';
import { reformIfComplete } from './control-geometry.ts';
import type { Control } from './control-state.ts';
import { nextStep, recordedBy } from './control-steps.ts';
import {
  type GroupWork,
  membershipIn,
  type Repair,
  roundSoon,
  withMembership,
  withoutWork,
  withPendingReplacement,
  withWork,
  workIn,
} from './control-work.ts';

/**
 * A look at a group that changes: hosts are asked to carry new members, members to record the present
 * epoch and to say how far they are complete. Everything is asked again until it is answered.
 */
export function round(control: Control, { message }: Delivery<Round>): RuleResult<Control> {
  const { group } = message;
  const work = workIn(control.repair, group);
  if (work === undefined) return [control, []];
  const effects: Effect[] = [];
  let repair = withWork(control.repair, { ...work, rounds: work.rounds + 1 });
  for (const { slot } of work.replacements) repair = withCandidate(repair, group, slot, effects);
  const membership = membershipIn(repair, group);
  effects.push(...sendMembership(membersOf(membership), membership, control));
  return proceed({ ...control, repair }, group, effects, true);
}

const sendMembership = (
  to: readonly ActorId[],
  membership: Membership,
  { geometryEpoch: geometry, volumeEpoch: volume }: Control,
): readonly Effect[] => {
  const message: MembershipIs = { type: 'MEMBERSHIP', membership, geometry, volume };
  return to.map((id) => send(id, message));
};

/** A new member has begun to copy: it can be written into the membership. */
export function joined(control: Control, { message }: Delivery<Joined>): RuleResult<Control> {
  const { group, segment } = message;
  const { repair } = control;
  const work = workIn(repair, group);
  const pending = work?.replacements.find(({ candidate }) => candidate === segment);
  if (work === undefined || pending === undefined) {
    // Said twice, and meanwhile it has become a member, or has been one.
    const mustRetain = playsBy(repair.settings.engine, 'a late word erases no former member')
      ? isHeld(repair, group, segment)
      : placeOf(membershipIn(repair, group), segment) !== undefined;
    return [control, mustRetain ? [] : [erase(segment)]];
  }
  const next = withPendingReplacement(repair, work, { ...pending, joined: true, silent: 0 });
  return proceed({ ...control, repair: next }, group, [], false);
}

const erase = (segment: SegmentId): Effect => {
  const message: Erase = { type: 'ERASE', group: partsOf(segment).group };
  return send(segment, message);
};

/** A member has recorded the present epoch, or says again how far it is complete. */
export function recorded(control: Control, { message }: Delivery<Recorded>): RuleResult<Control> {
  const { group, segment, epoch, scl, highest, based } = message;
  const { repair } = control;
  const work = workIn(repair, group);
  if (work === undefined || epoch !== membershipIn(repair, group).epoch) return [control, []];
  const others = work.reports.filter((report) => report.segment !== segment);
  const replacements = work.replacements.map((each) =>
    each.candidate === segment ? { ...each, silent: 0 } : each,
  );
  const next = { ...work, replacements, reports: [...others, { segment, scl, highest, based }] };
  return proceed({ ...control, repair: withWork(repair, next) }, group, [], false);
}

/** A suspected member acknowledges again: the change goes back, if it has not gone too far. */
export function onSuspectResponding(
  control: Control,
  { message }: Delivery<SuspectRespondingMessage>,
): RuleResult<Control> {
  const { group, segment } = message;
  const work = workIn(control.repair, group);
  const pending = work?.replacements.find((each) => each.segment === segment);
  if (work === undefined || pending === undefined || pending.reason !== 'suspected')
    return [control, []];
  const repair = withPendingReplacement(control.repair, work, { ...pending, isResponding: true });
  return proceed({ ...control, repair }, group, [], false);
}

/** A replaced member asks whether it may erase what it holds: not before others certainly have it. */
export function retiring(control: Control, { message }: Delivery<Retiring>): RuleResult<Control> {
  const { segment, group } = message;
  return [control, isHeld(control.repair, group, segment) ? [] : [erase(segment)]];
}

/** Whether a segment is a member, or was one and others have not yet recorded that it is gone. */
const isHeld = (repair: Repair, group: GroupId, segment: SegmentId): boolean =>
  placeOf(membershipIn(repair, group), segment) !== undefined ||
  (workIn(repair, group)?.retired.includes(segment) ?? false);

/** Goes as far as the reports allow: one step at a time, each recorded before the next begins. */
function proceed(
  control: Control,
  group: GroupId,
  effects: Effect[],
  isRound: boolean,
): RuleResult<Control> {
  let next = reformIfComplete(counted(control, group, effects), effects);
  const work = workIn(next.repair, group);
  if (work === undefined) return [next, effects];
  const step = nextStep(next, work);
  if (step === null) {
    if (isRound) next = restOrGoOn(next, work, effects);
    return [next, effects];
  }
  const { membership, work: after, noteEffect } = step;
  const before = membershipIn(next.repair, group);
  const repair = withWork(withMembership(next.repair, membership), after);
  next = { ...next, repair };
  if (noteEffect !== null) effects.push(noteEffect);
  if (mutated(repair.settings.mutations, 'erase-before-recorded'))
    effects.push(...after.retired.map(erase));
  if (membership.epoch !== before.epoch) {
    effects.push(
      ...sendMembership(membersOf(membership), membership, next),
      roundSoon(group, repair.settings.repairRoundUs),
    );
    return [next, effects];
  }
  if (noteEffect !== null) {
    const everyone = [...membersOf(membership), ...next.instances];
    effects.push(...sendMembership(everyone, membership, next));
  }
  return proceed(next, group, effects, isRound);
}

/** Counts the reports: when they are enough, the instances hear of the present epoch. */
function counted(control: Control, group: GroupId, effects: Effect[]): Control {
  const { repair } = control;
  const work = workIn(repair, group);
  if (work === undefined || work.settled) return control;
  const membership = membershipIn(repair, group);
  const { recorded: enough, settled } = recordedBy(membership, work);
  if (!enough) return control;
  if (!work.recorded) effects.push(...sendMembership(control.instances, membership, control));
  if (!work.recorded || settled)
    effects.push(
      note({
        type: 'membership-recorded',
        group,
        epoch: membership.epoch,
        segments: work.reports.map(({ segment }) => segment),
        byWriteQuorum: settled,
      }),
    );
  if (settled) effects.push(...work.retired.map(erase));
  const next = { ...work, recorded: true, settled, retired: settled ? [] : work.retired };
  return { ...control, repair: withWork(repair, next) };
}

/** Nothing to do at present: the next look is due, or all of it is over. */
function restOrGoOn(control: Control, work: GroupWork, effects: Effect[]): Control {
  const { group, replacements, reform, settled, before, retired } = work;
  const { towards } = membershipIn(control.repair, group);
  const isOver = replacements.length === 0 && reform === null && towards === null;
  if (isOver && settled && before === null) {
    effects.push(...retired.map(erase));
    return { ...control, repair: withoutWork(control.repair, group) };
  }
  effects.push(roundSoon(group, control.repair.settings.repairRoundUs));
  return control;
}

/** The control plane is back: it goes on with what it had begun. */
export const resumed = ({ works }: Repair): readonly Effect[] =>
  works.map(({ group }) => roundSoon(group, 0));
