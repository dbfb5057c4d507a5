/** A group without a quorum stops no commit until the log's oldest incomplete record is in it. */

import { groupHealthView } from '../../../sim/aurora/view/health/health-view.ts';
import { getCurrentWriter, type World } from '../../../sim/aurora/view/view-actors.ts';
import { withCurrentMembers } from '../../../sim/aurora/view/view-groups.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';

/** Returns the group of the first record above the VCL, for which every later commit waits. */
export function findHeadGroup(world: World): GroupId | undefined {
  const { pending, belowVcl } = getCurrentWriter(world).context.volume;
  return pending.at(belowVcl)?.group;
}

export function lacksAcks(world: World, id: GroupId): boolean {
  const writer = getCurrentWriter(world).context;
  const group = writer.groups.at(id);
  const view = group && groupHealthView(world, withCurrentMembers(world)(group), writer.id);
  return (
    view?.health !== 'writes continue' ||
    writer.stuckGroups.some((each) => each.group === id && each.writeLossReported)
  );
}
