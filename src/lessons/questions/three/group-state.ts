import { segmentsStoring } from '../../../sim/aurora/view/record-state.ts';
import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../../kit/question.ts';

export const segmentsHoldingCommit = ({
  view,
  group,
  write,
}: QuestionMoment): readonly SegmentView[] =>
  write?.commitLsn ? segmentsStoring(view, group, write.commitLsn) : [];

export const segmentsReachableFrom = (
  instanceId: string,
  { view, group }: QuestionMoment,
): readonly SegmentView[] =>
  group.segments.filter(({ host }) => {
    const node = findHostView(view, host);
    return node && isNodeReachable(node) && !node.cutFrom.includes(instanceId);
  });

/**
 * Returns the number of acks in a write quorum, or 0 if the group's write rule is not a simple
 * k-of-n quorum.
 */
export const writeQuorumSizeOf = ({ write }: GroupView): number => ('k' in write ? write.k : 0);

export const isNetworkPartitioned = ({ view }: QuestionMoment): boolean =>
  view.hosts.some(({ cutFrom }) => cutFrom.length > 0);
