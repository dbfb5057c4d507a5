import { type Delivery, type Effect, NO_EFFECTS, type RuleResult } from '../../engine/effect.ts';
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
import type { ControlPlaneState } from './control-state.ts';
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
 * A zone is given up for long: 3 of the 4 copies left instead of 4 of 6 (SIGMOD'18 §4.1). Every group
 * first meets both, until its four survivors are complete; then the geometry changes for all of them
 * together (order: protocol choice). Taking the zone back goes the same way. Only a 4/6 volume can.
 */
export function onExtendedZoneLoss(
  control: ControlPlaneState,
  { message }: Delivery<ExtendedZoneLossMessage>,
): RuleResult<ControlPlaneState> {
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
}

const quorumWithoutZone = (model: EffectiveQuorumModel, az: Az): QuorumChange => ({
  model: '3/4',
  away: slotsOfModel(model).filter((slot) => azOfSlot(slot) === az),
});

/** A group that is added while a zone is given up goes the same way as all others. */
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

/** Every group is on its way to a model, or, where it has not left the present one, stays there. */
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

/** Once all groups are ready, the geometry changes, and each of them takes its last step. */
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

/** When every group has the zone back, nothing is left to remember of its loss. */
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
