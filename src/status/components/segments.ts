import type { ClusterView, SegmentView } from '../../sim/aurora/view/view.ts';
import { type ComponentStatus, defineStatusTable } from './component-status.ts';
import { findHostView, isUp } from './nodes.ts';

/** The statuses of a segment, in priority order. The first one that applies is shown. */
const SEGMENT_STATUSES = defineStatusTable({
  replaced: ['ban', 'healthy', 'replaced'],
  down: ['cross', 'fail', 'down'],
  empty: ['ban', 'fail', 'empty'],
  isolated: ['unlink', 'fail', 'partitioned'],
  pending: ['copy', 'healthy', 'being created'],
  hydrating: ['copy', 'warn', 'being repaired'],
  suspected: ['question', 'warn', 'suspect'],
  damaged: ['warning', 'fail', 'corrupted'],
  'catching up': ['catching', 'warn', 'catching up'],
  healthy: [null, 'healthy', 'up to date'],
});

export type SegmentStatus = (typeof SEGMENT_STATUSES)[keyof typeof SEGMENT_STATUSES];

/** True if a group still lists the segment, but its node has no data for it, even after a restart. */
export const isSegmentEmpty = ({ chart }: SegmentView): boolean => chart === 'absent';

export function segmentStatus(view: ClusterView, segment: SegmentView): SegmentStatus {
  const { state, host, damage, simulated } = segment;
  const node = findHostView(view, host);
  if (state === 'retired') return SEGMENT_STATUSES.replaced;
  if (state === 'down')
    return SEGMENT_STATUSES[node && isUp(node) && isSegmentEmpty(segment) ? 'empty' : 'down'];
  if (node?.isolated || simulated === 'disk-failure') return SEGMENT_STATUSES.isolated;
  if (state === 'absent') return SEGMENT_STATUSES.pending;
  if (state === 'hydrating') return SEGMENT_STATUSES.hydrating;
  if (state === 'suspected') return SEGMENT_STATUSES.suspected;
  if (damage.length > 0) return SEGMENT_STATUSES.damaged;
  return state === 'catching up' ? SEGMENT_STATUSES['catching up'] : SEGMENT_STATUSES.healthy;
}

/** True if the segment cannot answer, because its storage node is down, empty or partitioned. */
export const isOutOfService = ({ name }: ComponentStatus): boolean =>
  name === 'down' || name === 'empty' || name === 'isolated';
