import type { ClusterView, GroupView, HostView } from '../../../sim/aurora/view/view.ts';
import type { QuorumSlotView, ReplacementView } from '../../../sim/aurora/volume/control-views.ts';
import { findHostView, isDownOrDestroyed } from '../../../status/components/nodes.ts';

/**
 * A repair in progress: a new segment is being filled on a spare node to replace an existing one.
 */
export interface ActiveRepair {
  readonly slot: QuorumSlotView['slot'];
  /** The unresponsive storage node whose segment is being replaced. */
  readonly oldHost: string;
  readonly replacement: ReplacementView;
  /**
   * The storage node that the data is being copied from. Null before the first part is copied and
   * after the last.
   */
  readonly source: string | null;
}

const hostOfSegment = ({ segments }: GroupView, segment: string | null): string | null =>
  segments.find(({ id }) => id === segment)?.host ?? null;

/** Returns the group's repairs in progress, in slot order. */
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

/** Returns the group's storage nodes that are down or destroyed, in slot order. */
export const downHostsInGroup = (view: ClusterView, group: GroupView): readonly HostView[] =>
  group.places.flatMap(({ segment }) => {
    const host = findHostView(view, hostOfSegment(group, segment));
    return host && isDownOrDestroyed(host) ? [host] : [];
  });

/** Returns the storage nodes that hold no segment of the group. */
export const spareHostsFor = (
  { hosts }: ClusterView,
  { segments }: GroupView,
): readonly HostView[] => hosts.filter(({ id }) => !segments.some(({ host }) => host === id));
