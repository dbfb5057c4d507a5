import { type Effect, NO_EFFECTS } from '../../engine/effect.ts';
import type { ExtendedZoneLossMessage } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import type { QuorumChange } from '../volume/membership.ts';
import {
  type EffectiveQuorumModel,
  effectiveQuorumModel,
  slotsOfModel,
} from '../volume/quorum-model.ts';
import type { GroupId } from '../volume/record.ts';
import { type Az, azOfSlot } from '../volume/topology.ts';
import type { ControlPlaneState, ControlRule } from './control-state.ts';
import { isReadyForQuorumChange } from './control-steps.ts';
import {
  currentMembership,
  currentMemberships,
  findRepairWork,
  newRepairWork,
  type RepairState,
  scheduleRepairRound,
  withRepairWork,
  type ZoneQuorumChange,
} from './repair-state.ts';

/**
 * Starts changing the write quorum from 4 of 6 to 3 of 4 after the extended loss of a zone
 * (SIGMOD'18 §4.1), or back again. Applies only to volumes with the 4/6 model.
 *
 * Each group first requires both the old and the new quorum, until its remaining members have
 * caught up. Then the geometry changes for all groups at once. This order is a protocol choice.
 */
export const onExtendedZoneLoss: ControlRule<ExtendedZoneLossMessage> = (control, { message }) => {
  const { az, on } = message;
  const { repair } = control;
  const { quorumModel, mutations } = repair.settings;
  const isZoneExcluded = repair.quorumChange !== null;
  if (quorumModel !== '4/6' || isZoneExcluded !== !on) return [control, NO_EFFECTS];
  if (!on && repair.quorumChange?.az !== az) return [control, NO_EFFECTS];
  const model = effectiveQuorumModel(quorumModel, mutations);
  const target: QuorumChange = on ? quorumWithoutZone(model, az) : { model, away: [] };
  const quorumChange: ZoneQuorumChange = { az, goal: on ? 'given up' : 'taken back', done: false };
  return [
    { ...control, repair: setTargetQuorum(repair, quorumChange, target) },
    scheduleAllRounds(repair.groups),
  ];
};

const quorumWithoutZone = (model: EffectiveQuorumModel, az: Az): QuorumChange => ({
  model: '3/4',
  away: slotsOfModel(model).filter((slot) => azOfSlot(slot) === az),
});

/** If a zone is currently excluded, starts the same quorum change for a newly added group. */
export function applyQuorumChangeToNewGroup(
  repair: RepairState,
  group: GroupId,
  effects: Effect[],
): RepairState {
  const { quorumChange } = repair;
  if (quorumChange?.goal !== 'given up') return repair;
  effects.push(scheduleRepairRound(group, 0));
  const { model } = currentMembership(repair, group);
  return withRepairWork(repair, {
    ...newRepairWork(group),
    quorumChange: quorumWithoutZone(model, quorumChange.az),
  });
}

const scheduleAllRounds = (groups: number): readonly Effect[] =>
  Array.from({ length: groups }, (_, group) => scheduleRepairRound(group, 0));

/**
 * Sets the target quorum model of every group. If a group is partway through a change away from
 * that model, its change is canceled instead.
 */
function setTargetQuorum(
  repair: RepairState,
  quorumChange: ZoneQuorumChange,
  target: QuorumChange,
): RepairState {
  let next: RepairState = { ...repair, quorumChange };
  for (let group = 0; group < repair.groups; group++) {
    const work = findRepairWork(next, group) ?? newRepairWork(group);
    const { model, towards } = currentMembership(next, group);
    const stays = towards !== null && model === target.model;
    next = withRepairWork(next, { ...work, quorumChange: stays ? null : target });
  }
  return next;
}

/**
 * Once all groups are ready, increments the geometry epoch and schedules each group's final step.
 */
export function advanceQuorumChange(
  control: ControlPlaneState,
  effects: Effect[],
): ControlPlaneState {
  const { repair } = control;
  const { quorumChange } = repair;
  if (quorumChange === null) return control;
  if (quorumChange.done) return clearFinishedQuorumChange(control, quorumChange);
  if (!areAllGroupsReady(control)) return control;
  const geometryEpoch = control.geometryEpoch + 1;
  const { az, goal } = quorumChange;
  effects.push(note({ type: 'geometry', epoch: geometryEpoch, az, state: goal }));
  effects.push(...repair.groupWork.map(({ group }) => scheduleRepairRound(group, 0)));
  return {
    ...control,
    geometryEpoch,
    repair: { ...repair, quorumChange: { ...quorumChange, done: true } },
  };
}

function areAllGroupsReady(control: ControlPlaneState): boolean {
  const { repair } = control;
  for (let group = 0; group < repair.groups; group++) {
    const work = findRepairWork(repair, group);
    const membership = currentMembership(repair, group);
    const isUnchanging = work?.quorumChange === null && membership.towards === null;
    if (work === undefined || isUnchanging) {
      if (!hasTargetQuorum(repair, group)) return false;
    } else if (!isReadyForQuorumChange(control, membership, work)) return false;
  }
  return true;
}

function hasTargetQuorum(repair: RepairState, group: GroupId): boolean {
  const { away } = currentMembership(repair, group);
  return away.length > 0 === (repair.quorumChange?.goal === 'given up');
}

/** Clears the quorum change once every group has readmitted the zone. */
function clearFinishedQuorumChange(
  control: ControlPlaneState,
  { goal }: ZoneQuorumChange,
): ControlPlaneState {
  const { repair } = control;
  const isOver =
    goal === 'taken back' &&
    currentMemberships(repair).every(({ away, towards }) => away.length === 0 && towards === null);
  return isOver ? { ...control, repair: { ...repair, quorumChange: null } } : control;
}
