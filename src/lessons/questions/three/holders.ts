import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { findHostView, isNodeReachable } from '../../../status/components/machines.ts';
import type { Moment } from '../question.ts';

/** It holds a change, and was not told that this was taken back. */
const holds = ({ scl, ranges }: SegmentView, lsn: number): boolean =>
  scl >= lsn && !ranges.some(({ above, upTo }) => above < lsn && lsn <= upTo);

/** The copies that have the new row. */
export const holdersOf = ({ group, write }: Moment): readonly SegmentView[] =>
  group.segments.filter((segment) => write?.commitLsn && holds(segment, write.commitLsn));

/** The copies that hear an instance, and that it hears. */
export const reachedBy = (id: string, { view, group }: Moment): readonly SegmentView[] =>
  group.segments.filter(({ host }) => {
    const node = findHostView(view, host);
    return node && isNodeReachable(node) && !node.cutFrom.includes(id);
  });

/** How many copies have to answer before a change counts as safe. */
export const neededIn = ({ write }: GroupView): number => ('k' in write ? write.k : 0);

/** Whether machines that run do not hear each other. */
export const isTorn = ({ view }: Moment): boolean =>
  view.hosts.some(({ cutFrom }) => cutFrom.length > 0);
