/** Reads from the simulation which records the disks of a protection group still have. */
import { currentMembership } from '../../sim/aurora/control/repair-state.ts';
import type { Segment } from '../../sim/aurora/storage/segment.ts';
import { getControlPlane, getSegment, type World } from '../../sim/aurora/view/view-actors.ts';
import { type Membership, membersOf } from '../../sim/aurora/volume/membership.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { combinedCompleteLsn } from '../../sim/aurora/volume/recovery-points.ts';
import type { Lsn } from '../../sim/database/ids.ts';

export const recordedMembership = (world: World, group: GroupId): Membership =>
  currentMembership(getControlPlane(world).context.repair, group);

/** Returns the members whose disks have the group's data, whether or not their nodes are running. */
export const intactSegments = (world: World, group: GroupId): readonly Segment[] =>
  membersOf(recordedMembership(world, group))
    .map((id) => getSegment(world, id))
    .filter(({ state, context }) => state !== 'absent' && context.hydration === null)
    .map(({ context }) => context);

/** A record above a gap that no disk can fill is of no use, because recovery stops at the gap. */
export const recoverableLsn = (world: World, group: GroupId): Lsn =>
  combinedCompleteLsn(
    intactSegments(world, group).map(({ scl, aboveGap }) => ({ scl, records: aboveGap })),
  );
