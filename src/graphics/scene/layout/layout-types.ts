import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Az, HostId, SegmentId, Slot } from '../../../sim/aurora/volume/topology.ts';
import { currentWriter, findRecoveringInstance } from '../../../status/components/nodes.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import type { EntityRef, HitTarget } from '../drawing/picture.ts';
import { servicesWithStatusLabel } from './service-status-label.ts';

/** What has to be placed. Taken from a view, and equal for two views of the same cluster. */
export interface ClusterTopology {
  /** Whoever writes or opens the volume: the group at hand hangs from it. */
  readonly writerId: string | null;
  /** What stands beside the cluster: all there is, and what has something to tell. */
  readonly services: readonly { readonly id: string; readonly hasStatus: boolean }[];
  readonly zones: readonly Az[];
  readonly instances: readonly { readonly id: string; readonly az: Az }[];
  readonly hosts: readonly {
    readonly id: HostId;
    readonly az: Az;
    readonly segments: readonly SegmentId[];
  }[];
  readonly groups: number;
  /** The places of copies that came later: their own letters do not say them. */
  readonly replacementSlots: Readonly<Record<SegmentId, Slot>>;
}

export interface LayoutSize {
  readonly widthPx: number;
  readonly heightPx: number;
}

export interface LayoutOptions {
  /** A finger needs 44 px where a mouse needs 24. */
  readonly coarsePointer: boolean;
  /** Its copies are shown even where a node has more of them than fit. */
  readonly focusGroup: number | 'all';
  /** What is selected is always in sight. */
  readonly selected?: string | null;
}

export interface ZoneLayout {
  readonly az: Az;
  readonly band: Rect;
  /** Its name and its sign of power. */
  readonly header: Rect;
}

export interface InstanceLayout {
  readonly id: string;
  readonly az: Az;
  /** The group at hand hangs from it. */
  readonly isWriter: boolean;
  readonly rect: Rect;
  /** A small capsule has no room for it. */
  readonly powerButton: Rect | null;
  /** Where its words stand, below it; the lead's stand beside its client. */
  readonly statusBox: Rect;
}

export interface InstanceStackLayout {
  readonly az: Az;
  readonly rect: Rect;
  readonly hidden: readonly string[];
}

/** The log of one copy, on its node. */
export interface SegmentLayout {
  readonly id: SegmentId;
  readonly rect: Rect;
}

export interface HostLayout {
  readonly id: HostId;
  readonly az: Az;
  readonly rect: Rect;
  readonly powerButton: Rect | null;
  readonly segments: readonly SegmentId[];
  /** Those of them that have room for their log. */
  readonly visibleSegments: readonly SegmentLayout[];
  /** Column and row in its zone. */
  readonly col: number;
  readonly row: number;
  /** Where wires come in: from above, or out of the gap beside it. */
  readonly wireEntry: Point;
  /** The x of the gap that wires to lower rows run down; null in the first row. */
  readonly wireGapX: number | null;
}

/** The control plane, the object store, a restored volume. */
export interface ServiceLayout {
  readonly id: string;
  readonly rect: Rect;
}

/** The hexagon of the group at hand, by its middle and a corner. */
export interface HexagonLayout extends Point {
  readonly r: number;
}

/** A small hexagon for each group. */
export interface GroupHexagonLayout extends HexagonLayout {
  readonly id: number;
}

/** A spot with its place in the grid of buttons. Its name tells how it stands, and so comes with the moment. */
export interface GridHitTarget extends Omit<HitTarget, 'name'> {
  readonly entity: EntityRef;
  readonly powerButton: Rect | null;
  /** Copies that it stands for: those without a spot of their own. */
  readonly segments?: readonly SegmentId[];
  /** Place in the grid: zones in row 0, instances below, then groups, then hosts. */
  readonly row: number;
  readonly col: number;
}

export interface ClusterLayout {
  readonly viewport: LayoutSize;
  /** Three columns of a phone: shorter words, no names in the hexagon. */
  readonly narrow: boolean;
  /** Whoever asks the lead, above it. */
  readonly client: Point & { readonly r: number };
  readonly services: readonly ServiceLayout[];
  readonly zones: readonly ZoneLayout[];
  readonly instances: ReadonlyMap<string, InstanceLayout>;
  readonly stacks: readonly InstanceStackLayout[];
  readonly hexagon: HexagonLayout;
  readonly groups: readonly GroupHexagonLayout[];
  readonly hosts: ReadonlyMap<HostId, HostLayout>;
  readonly segments: ReadonlyMap<SegmentId, SegmentLayout>;
  readonly replacementSlots: ClusterTopology['replacementSlots'];
  /** Top of the nodes: what flies stays above. */
  readonly nodesY: number;
  /** Where a page is rebuilt, by zone; one area across the stage when a column is too narrow. */
  readonly rebuildAreas: ReadonlyMap<Az, Rect>;
  /** What can be pressed, in grid order. */
  readonly hitTargets: readonly GridHitTarget[];
}

/** Whoever the group at hand hangs from. */
export const findWriterLayout = ({
  instances,
}: Pick<ClusterLayout, 'instances'>): InstanceLayout | undefined =>
  [...instances.values()].find(({ isWriter }) => isWriter);

/** The part of a view that decides where things stand. */
export function clusterTopologyOf(view: ClusterView): ClusterTopology {
  const withStatus = servicesWithStatusLabel(view);
  const ids = [
    'control',
    ...(view.store === null ? [] : ['S3']),
    ...(view.restored === null ? [] : ['restored']),
  ];
  const replacements = view.groups.flatMap(({ segments }) =>
    segments.flatMap(({ id, member, slot }) => (member === slot ? [] : [[id, slot] as const])),
  );
  return {
    writerId: (findRecoveringInstance(view) ?? currentWriter(view))?.id ?? null,
    services: ids.map((id) => ({ id, hasStatus: withStatus.includes(id) })),
    zones: view.zones.map(({ az }) => az),
    instances: view.instances.map(({ id, az }) => ({ id, az })),
    hosts: view.hosts.map(({ id, az, segments }) => ({ id, az, segments })),
    groups: view.groups.length,
    replacementSlots: Object.fromEntries(replacements),
  };
}
