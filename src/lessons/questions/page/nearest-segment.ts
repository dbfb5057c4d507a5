import { fullSegmentsOf } from '../../../sim/aurora/replica/replica-sessions.ts';
import { getReplica, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';

/**
 * Returns the full segment with the lowest latency from a replica. The replica tries this segment
 * first when it reads a page of the group.
 */
export function nearestSegment(world: World, replica: ActorId, group: GroupId): SegmentId | null {
  const holders = fullSegmentsOf(getReplica(world, replica).context.groups.at(group));
  return holders.toSorted((a, b) => a.latencyUs - b.latencyUs)[0]?.segment ?? null;
}
