/** Decides which quorums a protection group has. */

import { countSlotsWhere, readQuorumOf, writeQuorumOf } from '../volume/membership.ts';
import { satisfiesQuorum } from '../volume/quorum.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { WriterGroup } from '../writer/writer.ts';
import type { GroupView, SegmentView } from './view.ts';
import type { World } from './view-actors.ts';
import type { InstanceHealth } from './view-instances.ts';
import { writePathView } from './view-write-path.ts';

export type SegmentHealth = Pick<SegmentView, 'id' | 'kind' | 'host' | 'state' | 'simulated'>;

export interface GroupHealth
  extends Pick<GroupView, 'id' | 'writesOk' | 'readsOk' | 'copies' | 'healthy' | 'health'> {
  readonly viaGossip: GroupView['viaGossip'];
  /** True if a full segment is reachable. */
  readonly servesPages: boolean;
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
