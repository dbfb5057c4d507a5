import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Az, HostId, SegmentId, Slot } from '../../../sim/aurora/volume/topology.ts';
import { currentWriter, findRecoveringInstance } from '../../../status/components/machines.ts';
import type { Point, Rect } from '../drawing/display.ts';
import type { EntityRef, HitTarget } from '../drawing/picture.ts';
import { servicesWithNews } from './service-news.ts';

/** What has to be placed. Taken from a view, and equal for two views of the same cluster. */
export interface Topology {
  /** Whoever writes or opens the volume: the group at hand hangs from it. */
  readonly lead: string | null;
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
  readonly later: Readonly<Record<SegmentId, Slot>>;
}

export interface Viewport {
  readonly widthPx: number;
  readonly heightPx: number;
}

export interface LayoutOptions {
  /** A finger needs 44 px where a mouse needs 24. */
  readonly coarse: boolean;
  /** Its copies are shown even where a node has more of them than fit. */
  readonly focusGroup: number | 'all';
  /** What is selected is always in sight. */
  readonly selected?: string | null;
}

export interface ZonePlace {
  readonly az: Az;
  readonly band: Rect;
  /** Its name and its sign of power. */
  readonly header: Rect;
}

export interface InstancePlace {
  readonly id: string;
  readonly az: Az;
  /** The group at hand hangs from it. */
  readonly leads: boolean;
  readonly rect: Rect;
  /** A small capsule has no room for it. */
  readonly power: Rect | null;
  /** Where its words stand, below it; the lead's stand beside its client. */
  readonly statusBox: Rect;
}

export interface StackPlace {
  readonly az: Az;
  readonly rect: Rect;
  readonly hidden: readonly string[];
}

/** The log of one copy, on its node. */
export interface SegmentLayout {
  readonly id: SegmentId;
  readonly rect: Rect;
}

export interface HostPlace {
  readonly id: HostId;
  readonly az: Az;
  readonly rect: Rect;
  readonly power: Rect | null;
  readonly segments: readonly SegmentId[];
  /** Those of them that have room for their log. */
  readonly visibleSegments: readonly SegmentLayout[];
  /** Column and row in its zone. */
  readonly col: number;
  readonly row: number;
  /** Where wires come in: from above, or out of the gap beside it. */
  readonly inlet: Point;
  /** The x of the gap that wires to lower rows run down; null in the first row. */
  readonly tray: number | null;
}

/** The control plane, the object store, a restored volume. */
export interface ServicePlace {
  readonly id: string;
  readonly rect: Rect;
}

/** The hexagon of the group at hand, by its middle and a corner. */
export interface HexagonPlace extends Point {
  readonly r: number;
}

/** A small hexagon for each group. */
export interface GroupPlace extends HexagonPlace {
  readonly id: number;
}

/** A spot with its place in the grid of buttons. Its name tells how it stands, and so comes with the moment. */
export interface GridHitTarget extends Omit<HitTarget, 'name'> {
  readonly entity: EntityRef;
  readonly power: Rect | null;
  /** Copies that it stands for: those without a spot of their own. */
  readonly segments?: readonly SegmentId[];
  /** Place in the grid: zones in row 0, instances below, then groups, then hosts. */
  readonly row: number;
  readonly col: number;
}

export interface ClusterLayout {
  readonly viewport: Viewport;
  /** Three columns of a phone: shorter words, no names in the hexagon. */
  readonly narrow: boolean;
  /** Whoever asks the lead, above it. */
  readonly client: Point & { readonly r: number };
  readonly services: readonly ServicePlace[];
  readonly zones: readonly ZonePlace[];
  readonly instances: ReadonlyMap<string, InstancePlace>;
  readonly stacks: readonly StackPlace[];
  readonly hexagon: HexagonPlace;
  readonly groups: readonly GroupPlace[];
  readonly hosts: ReadonlyMap<HostId, HostPlace>;
  readonly segments: ReadonlyMap<SegmentId, SegmentLayout>;
  readonly later: Topology['later'];
  /** Top of the nodes: what flies stays above. */
  readonly nodesY: number;
  /** Where a page is rebuilt, by zone; one area across the stage when a column is too narrow. */
  readonly rebuild: ReadonlyMap<Az, Rect>;
  /** What can be pressed, in grid order. */
  readonly hitTargets: readonly GridHitTarget[];
}

/** Whoever the group at hand hangs from. */
export const leadIn = ({
  instances,
}: Pick<ClusterLayout, 'instances'>): InstancePlace | undefined =>
  [...instances.values()].find(({ leads }) => leads);

/** The part of a view that decides where things stand. */
export function topologyOf(view: ClusterView): Topology {
  const news = servicesWithNews(view);
  const ids = [
    'control',
    ...(view.store === null ? [] : ['S3']),
    ...(view.restored === null ? [] : ['restored']),
  ];
  const later = view.groups.flatMap(({ segments }) =>
    segments.flatMap(({ id, member, slot }) => (member === slot ? [] : [[id, slot] as const])),
  );
  return {
    lead: (findRecoveringInstance(view) ?? currentWriter(view))?.id ?? null,
    services: ids.map((id) => ({ id, hasStatus: news.includes(id) })),
    zones: view.zones.map(({ az }) => az),
    instances: view.instances.map(({ id, az }) => ({ id, az })),
    hosts: view.hosts.map(({ id, az, segments }) => ({ id, az, segments })),
    groups: view.groups.length,
    later: Object.fromEntries(later),
  };
}
