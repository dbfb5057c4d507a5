import type { ClusterView, GroupView, HostView } from '../../../sim/aurora/view/view.ts';
import type { QuorumSlotView, ReplacementView } from '../../../sim/aurora/volume/control-views.ts';
import { findHostView, isDownOrDestroyed } from '../../../status/components/nodes.ts';

/** A copy that is made on another machine, and the one that it is to stand in for. */
export interface ActiveRepair {
  readonly slot: QuorumSlotView['slot'];
  /** The machine that was not heard of. */
  readonly oldHost: string;
  readonly replacement: ReplacementView;
  /** The machine that fills it; null before the first and after the last part. */
  readonly source: string | null;
}

const hostOfSegment = ({ segments }: GroupView, segment: string | null): string | null =>
  segments.find(({ id }) => id === segment)?.host ?? null;

/** The new copies on their way, in the order of their places. */
export const activeRepairsOf = (group: GroupView): readonly ActiveRepair[] =>
  group.places.flatMap(({ slot, segment, replacement }) =>
    replacement
      ? [
          {
            slot,
            oldHost: hostOfSegment(group, segment) ?? '',
            replacement,
            source: hostOfSegment(group, replacement.source),
          },
        ]
      : [],
  );

/** Machines of the group that are dead, in the order of their places. */
export const downHostsInGroup = (view: ClusterView, group: GroupView): readonly HostView[] =>
  group.places.flatMap(({ segment }) => {
    const host = findHostView(view, hostOfSegment(group, segment));
    return host && isDownOrDestroyed(host) ? [host] : [];
  });

/** Machines that have no copy of the group. */
export const spareHostsFor = (
  { hosts }: ClusterView,
  { segments }: GroupView,
): readonly HostView[] => hosts.filter(({ id }) => !segments.some(({ host }) => host === id));
