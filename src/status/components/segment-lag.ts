import type { ClusterView, GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import { isHostReachable } from './nodes.ts';

/** True if the segment is missing redo records that it will fetch from its peers. */
export const isSegmentBehind = ({ state }: Pick<SegmentView, 'state'>): boolean =>
  state === 'catching up';

export const laggingSegments = ({ segments }: GroupView): readonly SegmentView[] =>
  segments.filter(isSegmentBehind);

/**
 * True if a reachable segment is complete up to the group's PGCL, so it can serve any page of the
 * group.
 */
export const canGroupServeReads = (view: ClusterView, { pgcl, segments }: GroupView): boolean =>
  segments.some(({ scl, host }) => scl >= pgcl && isHostReachable(view, host));
