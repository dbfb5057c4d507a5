import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../question.ts';

/** It holds a change, and was not told that this was taken back. */
const segmentHoldsLsn = ({ scl, ranges }: SegmentView, lsn: number): boolean =>
  scl >= lsn && !ranges.some(({ above, upTo }) => above < lsn && lsn <= upTo);

/** The copies that have the new row. */
export const segmentsHoldingCommit = ({ group, write }: QuestionMoment): readonly SegmentView[] =>
  group.segments.filter((segment) => write?.commitLsn && segmentHoldsLsn(segment, write.commitLsn));

/** The copies that hear an instance, and that it hears. */
export const segmentsReachableFrom = (
  instanceId: string,
  { view, group }: QuestionMoment,
): readonly SegmentView[] =>
  group.segments.filter(({ host }) => {
    const node = findHostView(view, host);
    return node && isNodeReachable(node) && !node.cutFrom.includes(instanceId);
  });

/** How many copies have to answer before a change counts as safe. */
export const writeQuorumSizeOf = ({ write }: GroupView): number => ('k' in write ? write.k : 0);

/** Whether machines that run do not hear each other. */
export const isNetworkPartitioned = ({ view }: QuestionMoment): boolean =>
  view.hosts.some(({ cutFrom }) => cutFrom.length > 0);
