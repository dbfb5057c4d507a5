/** Reads the actors directly. Sharing the view's code would also share its mistakes. */

import {
  getControlPlane,
  getCurrentWriter,
  getSegment,
  getStorageNode,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';

export function faultOf(world: World, segment: string): 'destroyed' | 'down' | null {
  const { state, context } = getSegment(world, segment as SegmentId);
  const node = getStorageNode(world, context.host).state;
  if (node === 'lost' || state === 'absent') return 'destroyed';
  const { isolated, injectedFaults } = world.network;
  const isFailing = injectedFaults.some(
    ({ fault, affected }) => fault.is === 'disk-failure' && affected.has(segment),
  );
  return node !== 'up' || state === 'down' || isolated.includes(context.host) || isFailing
    ? 'down'
    : null;
}

export const isLinkCut = ({ network }: World, a: string, b: string): boolean =>
  network.blocked.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));

export function isAnnulled(world: World, { lsn, group }: LogRecord): boolean {
  const { ranges, groupTails } = getControlPlane(world).context;
  const computed = getCurrentWriter(world).context.recovery?.range;
  if (computed && computed.above < lsn && lsn <= computed.upTo) return true;
  return ranges.some(({ upTo }, k) => lsn <= upTo && lsn > (groupTails[k]?.[group] ?? 0));
}

export const isDurable = (world: World, record: LogRecord): boolean =>
  record.lsn <= getCurrentWriter(world).context.volume.vdl && !isAnnulled(world, record);
