import type { ClusterView, GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import { findHostView, isNodeReachable } from './nodes.ts';

/** True if the segment is missing redo records that it will fetch from its peers. */
export const isSegmentBehind = ({ state }: Pick<SegmentView, 'state'>): boolean =>
  state === 'catching up';

/** Returns the group's segments that are missing redo records. */
export const laggingSegments = ({ segments }: GroupView): readonly SegmentView[] =>
  segments.filter(isSegmentBehind);

/**
 * True if a reachable segment is complete up to the group's PGCL, so it can serve any page of the
 * group.
 */
export const canGroupServeReads = (view: ClusterView, { pgcl, segments }: GroupView): boolean =>
  segments.some(({ scl, host }) => {
    const node = findHostView(view, host);
    return scl >= pgcl && node !== undefined && isNodeReachable(node);
  });
