import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { focusedGroup } from '../cluster-parts/quorum-sets.ts';
import type { Rect } from '../drawing/display-list.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { insetRect } from '../drawing/geometry.ts';
import { hexagonPath, sectorPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { type ClusterLayout, findWriterLayout } from '../layout/layout-types.ts';
import { hexagonShapeFor } from '../lesson-diagrams/segments.ts';
import { segmentWireRoute } from '../messages/routes.ts';

type SelectionRef = NonNullable<DisplayOptions['selection']>;

type Outline = readonly [box: Rect, radius: number];

const NODE_RADIUS_PX = 10;

const nodeOutlines = (layout: ClusterLayout, id: string): readonly Outline[] => {
  const place = layout.hosts.get(id as never);
  return place ? [[place.rect, NODE_RADIUS_PX]] : [];
};

const instanceOutlines = (layout: ClusterLayout, id: string): readonly Outline[] => {
  const place = layout.instances.get(id) ?? layout.stacks.find(({ hidden }) => hidden.includes(id));
  return place ? [[place.rect, place.rect.h / 2]] : [];
};

/**
 * Returns a segment's outline: its own rectangle if its node shows several segments, and otherwise
 * the whole node.
 */
function segmentOutlines(view: ClusterView, layout: ClusterLayout, id: string): readonly Outline[] {
  const host = view.hosts.find(({ segments }) => segments.includes(id as never));
  const place = layout.segments.get(id as never);
  const isShared = (layout.hosts.get(host?.id ?? ('' as never))?.visibleSegments.length ?? 0) > 1;
  return place && isShared ? [[place.rect, 4]] : nodeOutlines(layout, host?.id ?? '');
}

const groupOutlines = (view: ClusterView, layout: ClusterLayout, group: GroupView | undefined) =>
  (group?.segments ?? []).flatMap(({ id }) => segmentOutlines(view, layout, id));

/**
 * Returns the outlines for an entity. A page outlines every segment of its protection group and
 * every instance that caches it.
 */
function entityOutlines(
  view: ClusterView,
  layout: ClusterLayout,
  { kind, id }: SelectionRef,
): readonly Outline[] {
  switch (kind) {
    case 'node':
    case 'host':
      return nodeOutlines(layout, id);
    case 'instance':
      return instanceOutlines(layout, id);
    case 'segment':
      return segmentOutlines(view, layout, id);
    case 'group':
      return groupOutlines(view, layout, view.groups[Number(id)]);
    case 'page': {
      const page = Number(id);
      const group = view.groups.find((each) => each.firstPage <= page && page <= each.lastPage);
      const cachingInstances = view.instances.filter(({ cache }) =>
        cache.some((cached) => cached.page === page),
      );
      return [
        ...groupOutlines(view, layout, group),
        ...cachingInstances.flatMap((instance) => instanceOutlines(layout, instance.id)),
      ];
    }
    case 'zone':
      return layout.zones
        .filter(({ az }) => az === id)
        .map(({ header }) => [insetRect(header, 2), 8]);
    case 'service':
      return layout.services.filter((place) => place.id === id).map((place) => [place.rect, 8]);
    case 'client': {
      const { x, y, r } = layout.client;
      return [[{ x: x - r - 4, y: y - r - 4, w: 2 * r + 8, h: 2 * r + 8 }, r + 4]];
    }
    default:
      return [];
  }
}

/**
 * Highlights the wire and hexagon sector of the selected node or segment in the focused protection
 * group.
 */
function drawSelectedSector(
  pen: Pen,
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
  id: string,
): void {
  const group = focusedGroup(view, options.focusGroup);
  const segment = group?.segments.find((each) => each.host === id || each.id === id);
  const writer = findWriterLayout(layout);
  if (!segment || !writer || !layout.hosts.has(segment.host)) return;
  const stroke = { stroke: pen.colors.selected, width: 2 };
  const { samples } = segmentWireRoute(layout, writer.id, segment.id, segment.host);
  pen.poly('selected-wire', 'mark', samples, stroke);
  const isSingleQuorumSet = group !== null && 'k' in group.write;
  if (!isSingleQuorumSet) return;
  const { x, y, r } = layout.hexagon;
  const d = sectorPath(segment.slot, hexagonShapeFor(r));
  pen.path('selected-sector', 'mark', d, [x, y, 1], { stroke: pen.colors.selected, width: 3.5 });
}

/** Outlines the selected entity and, with a thinner line, the hovered one. */
export function drawSelectionOutlines(
  pen: Pen,
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): void {
  const { selection, hover } = options;
  const drawOutline = (name: string, entity: SelectionRef, width: number): void => {
    entityOutlines(view, layout, entity).forEach(([box, r], k) => {
      pen.rect(`${name}-${k}`, 'mark', box, r, { stroke: pen.colors.selected, width });
    });
  };
  if (hover) drawOutline('hover', hover, 1.5);
  if (!selection) return;
  drawOutline('selected', selection, 3);
  if (selection.kind === 'node' || selection.kind === 'segment')
    drawSelectedSector(pen, view, layout, options, selection.id);
  if (selection.kind !== 'group') return;
  const { x, y, r } = layout.hexagon;
  if (focusedGroup(view, options.focusGroup)?.id !== Number(selection.id)) return;
  const stroke = { stroke: pen.colors.selected, width: 3 };
  pen.path('selected-group', 'mark', hexagonPath(r + 1), [x, y, 1], stroke);
}
