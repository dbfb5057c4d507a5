/**
 * Decides which quorums a protection group has. The cluster's view includes the result, but
 * availability needs nothing else, so it can also be built without the rest of that view.
 */

import { worstFaultAffecting } from '../cluster/injected-faults.ts';
import { countSlotsWhere, readQuorumOf, writeQuorumOf } from '../volume/membership.ts';
import { satisfiesQuorum } from '../volume/quorum.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { WriterGroup } from '../writer/writer.ts';
import type { GroupView, SegmentView } from './view.ts';
import { getCurrentWriter, getSegment, instanceIds, type World } from './view-actors.ts';
import { withCurrentMembers } from './view-groups.ts';
import { type InstanceHealth, instanceHealthView } from './view-instances.ts';
import { segmentStateOf } from './view-members.ts';
import { writePathView } from './view-write-path.ts';

type SegmentHealth = Pick<SegmentView, 'id' | 'kind' | 'host' | 'state' | 'simulated'>;

interface GroupHealth
  extends Pick<GroupView, 'id' | 'writesOk' | 'readsOk' | 'copies' | 'healthy' | 'health'> {
  readonly viaGossip: GroupView['viaGossip'];
  /** True if a full segment is reachable. */
  readonly servesPages: boolean;
}

export interface HealthView {
  readonly instances: readonly InstanceHealth[];
  readonly groups: readonly GroupHealth[];
}

const UNREACHABLE_STATES: readonly SegmentView['state'][] = ['down', 'absent', 'retired'];

const isReachable = (world: World, { state, simulated, host }: SegmentHealth): boolean =>
  !UNREACHABLE_STATES.includes(state) &&
  simulated !== 'disk-failure' &&
  !world.network.isolated.includes(host);

/** Returns the ID of the writer that can reach storage, if there is one. */
export const activeWriterId = (instances: readonly InstanceHealth[]): string | undefined =>
  instances.find(({ role, state, isolated }) => role === 'writer' && state === 'open' && !isolated)
    ?.id;

export function groupHealthOf(
  world: World,
  { id, membership }: WriterGroup,
  segments: readonly SegmentHealth[],
  activeWriter: string | undefined,
): GroupHealth {
  const running = segments.filter((segment) => isReachable(world, segment));
  const reachable = (member: SegmentId): boolean => running.some((each) => each.id === member);
  const write = writeQuorumOf(membership);
  const writesOk = satisfiesQuorum(write, reachable);
  const readsOk = satisfiesQuorum(readQuorumOf(membership), reachable);
  const path =
    activeWriter !== undefined && world.network.blocked.length > 0
      ? writePathView(world, activeWriter, write, running)
      : null;
  const canWrite = activeWriter !== undefined && (path?.hasQuorum ?? writesOk);
  return {
    id,
    writesOk,
    readsOk,
    copies: countSlotsWhere(membership, () => true),
    healthy: countSlotsWhere(membership, reachable),
    health: canWrite ? 'writes continue' : writesOk || readsOk ? 'writes wait' : 'data at risk',
    viaGossip: path?.viaGossip,
    servesPages: running.some(({ kind }) => kind === 'full'),
  };
}

export function groupHealthView(
  world: World,
  group: WriterGroup,
  activeWriter: string | undefined,
): GroupHealth {
  const segments = group.members.map((id): SegmentHealth => {
    const actor = getSegment(world, id);
    const { kind, host } = actor.context;
    const state = segmentStateOf(actor, group.membership);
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
