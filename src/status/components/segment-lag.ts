import type { ClusterView, GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import { findHostView, isNodeReachable } from './nodes.ts';

/** Whether a copy lacks records that others will bring. */
export const isSegmentBehind = ({ state }: Pick<SegmentView, 'state'>): boolean =>
  state === 'catching up';

/** Copies of a group that lack records. */
export const laggingSegments = ({ segments }: GroupView): readonly SegmentView[] =>
  segments.filter(isSegmentBehind);

/** Whether any copy answers that has all that is safe: it makes every page of the group. */
export const canGroupServeReads = (view: ClusterView, { pgcl, segments }: GroupView): boolean =>
  segments.some(({ scl, host }) => {
    const node = findHostView(view, host);
    return scl >= pgcl && node !== undefined && isNodeReachable(node);
  });
