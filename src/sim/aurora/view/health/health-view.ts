/** Builds only the instances' states and the groups' quorums, since availability needs no more of the view. */
import { worstFaultAffecting } from '../../cluster/injected-faults.ts';
import { hostOfSegment } from '../../volume/topology.ts';
import type { WriterGroup } from '../../writer/writer.ts';
import { getCurrentWriter, getSegmentTraits, instanceIds, type World } from '../view-actors.ts';
import { withCurrentMembers } from '../view-groups.ts';
import {
  activeWriterId,
  type GroupHealth,
  groupHealthOf,
  type SegmentHealth,
} from '../view-health.ts';
import { type InstanceHealth, instanceHealthView } from '../view-instances.ts';
import { segmentStateOf } from '../view-members.ts';

export interface HealthView {
  readonly instances: readonly InstanceHealth[];
  readonly groups: readonly GroupHealth[];
}

export function groupHealthView(
  world: World,
  group: WriterGroup,
  activeWriter: string | undefined,
): GroupHealth {
  const segments = group.members.map((id): SegmentHealth => {
    const actor = getSegmentTraits(world, id);
    const { kind } = actor.context;
    const host = hostOfSegment(world.network.cluster.config, id);
    const state = segmentStateOf(id, actor.state, group.membership);
    return { id, kind, host, state, ...worstFaultAffecting(world.network.injectedFaults, [id]) };
  });
  return groupHealthOf(world, group, segments, activeWriter);
}

export function buildHealthView(world: World): HealthView {
  const instances = instanceIds(world).map((id) => instanceHealthView(world, id));
  const writer = activeWriterId(instances);
  const { groups } = getCurrentWriter(world).context;
  return {
    instances,
    groups: [...groups]
      .map(withCurrentMembers(world))
      .map((group) => groupHealthView(world, group, writer)),
  };
}
