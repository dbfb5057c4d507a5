import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Az, HostId, SegmentId, Slot } from '../../../sim/aurora/volume/topology.ts';
import { currentWriter, findRecoveringInstance } from '../../../status/components/nodes.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import type { EntityRef, HitTarget } from '../drawing/picture.ts';
import { servicesWithStatusLabel } from './service-status-label.ts';

/**
 * The parts of a cluster that determine its layout. Two views of a cluster with the same structure
 * have equal topologies.
 */
export interface LayoutTopology {
  /**
   * The instance that is recovering the volume, or else the writer. The focused group's hexagon is
   * drawn below it.
   */
  readonly writerId: string | null;
  /** The services outside the cluster. `hasStatus` is true if a service has a status to report. */
  readonly services: readonly { readonly id: string; readonly hasStatus: boolean }[];
  readonly zones: readonly Az[];
  readonly instances: readonly { readonly id: string; readonly az: Az }[];
  readonly hosts: readonly {
    readonly id: HostId;
    readonly az: Az;
    readonly segments: readonly SegmentId[];
  }[];
  readonly groups: number;
  /** The slot of each replacement segment, which cannot be derived from its member letter. */
  readonly replacementSlots: Readonly<Record<SegmentId, Slot>>;
}

export interface LayoutSize {
  readonly widthPx: number;
  readonly heightPx: number;
}

export interface LayoutOptions {
  /** True for touch input, which needs 44 px targets instead of 24 px. */
  readonly coarsePointer: boolean;
  /** The group whose segments take priority when a node holds more segments than fit. */
  readonly focusGroup: number | 'all';
  /** The ID of the selected entity, which takes priority when not everything fits. */
  readonly selected?: string | null;
}

export interface ZoneLayout {
  readonly az: Az;
  readonly band: Rect;
  /** The bounds of the AZ's name and power button. */
  readonly header: Rect;
}

export interface InstanceLayout {
  readonly id: string;
  readonly az: Az;
  /**
   * True for the writer, or for the instance that is recovering the volume. The focused group's
   * hexagon is drawn below it.
   */
  readonly isWriter: boolean;
  readonly rect: Rect;
  /** Null if the instance is too narrow for a power button. */
  readonly powerButton: Rect | null;
  /**
   * The bounds of the status line below the instance. The writer's status is drawn beside its
   * client instead.
   */
  readonly statusBox: Rect;
}

export interface InstanceStackLayout {
  readonly az: Az;
  readonly rect: Rect;
  readonly hidden: readonly string[];
}

/** The bounds of one segment's log track within its node. */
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
  /** The segments whose log tracks fit on the node. */
  readonly visibleSegments: readonly SegmentLayout[];
  /** The node's column and row within its AZ. */
  readonly col: number;
  readonly row: number;
  /**
   * The point where wires enter the node: at its top, or at the side facing the gap between
   * columns.
   */
  readonly wireEntry: Point;
  /**
   * The x coordinate of the gap through which wires reach the lower rows. Null for a node in the
   * first row.
   */
  readonly wireGapX: number | null;
}

/** The bounds of a service: the control plane, the object store or a restored volume. */
export interface ServiceLayout {
  readonly id: string;
  readonly rect: Rect;
}

/** The center and radius of a protection group's hexagon. */
export interface HexagonLayout extends Point {
  readonly r: number;
}

/** One of the small hexagons that represent the volume's protection groups. */
export interface GroupHexagonLayout extends HexagonLayout {
  readonly id: number;
}

/**
 * A hit target and its position in the grid of buttons. It has no `name`, because the name
 * describes the current state and is added later.
 */
export interface GridHitTarget extends Omit<HitTarget, 'name'> {
  readonly entity: EntityRef;
  readonly powerButton: Rect | null;
  /** The node's segments that have no hit target of their own. */
  readonly segments?: readonly SegmentId[];
  /**
   * The grid row: -1 for the client and services, 0 for AZs, 1 for instances, 2 for groups, and 3
   * onward for nodes.
   */
  readonly row: number;
  readonly col: number;
}

export interface ClusterLayout {
  readonly viewport: LayoutSize;
  /** True on phones, where labels are shorter and the hexagon shows no node names. */
  readonly narrow: boolean;
  /** The client's dot, above the writer. */
  readonly client: Point & { readonly r: number };
  readonly services: readonly ServiceLayout[];
  readonly zones: readonly ZoneLayout[];
  readonly instances: ReadonlyMap<string, InstanceLayout>;
  readonly stacks: readonly InstanceStackLayout[];
  readonly hexagon: HexagonLayout;
  readonly groups: readonly GroupHexagonLayout[];
  readonly hosts: ReadonlyMap<HostId, HostLayout>;
  readonly segments: ReadonlyMap<SegmentId, SegmentLayout>;
  readonly replacementSlots: LayoutTopology['replacementSlots'];
  /** The top of the storage nodes. Messages in flight stay above it. */
  readonly nodesY: number;
  /**
   * The area in each AZ in which a page reconstruction is drawn. In a narrow layout, each area
   * spans the full width.
   */
  readonly rebuildAreas: ReadonlyMap<Az, Rect>;
  /** All hit targets, in grid order. */
  readonly hitTargets: readonly GridHitTarget[];
}

export const findWriterLayout = ({
  instances,
}: Pick<ClusterLayout, 'instances'>): InstanceLayout | undefined =>
  [...instances.values()].find(({ isWriter }) => isWriter);

/** Extracts the parts of a view that determine the layout. */
export function layoutTopologyOf(view: ClusterView): LayoutTopology {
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
