import type { ClusterModel, NodeModel } from '../../../analysis/cluster/model.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { after, bottom, contains, insetRect, rect, right } from '../drawing/geometry.ts';
import type { Truncate } from '../drawing/pen.ts';
import type { Explanation } from '../drawing/picture.ts';
import { type Axis, columnOpacity, placeAxis } from './columns/axis.ts';
import { describeCluster } from './description.ts';
import type { ClusterTarget } from './display.ts';
import type { InteriorDrawing, InteriorFrame } from './inside/frame.ts';
import { magnifyRect } from './layout/magnify.ts';
import type { ClusterLayout, ClusterShape } from './layout/types.ts';
import { routeFlights } from './messages/flights.ts';
import type { Part } from './parts.ts';
import { clusterBoxes, clusterTargets } from './targets.ts';

/** What the tiles add to the zones, the instances and the wires. */
export interface TileDrawing extends Pick<InteriorDrawing, 'drawMotion'> {
  readonly parts: readonly Part[];
  /** Absent for an opened group, whose rows have their own description and buttons. */
  readonly description?: string;
  targetsOf?(node: NodeModel): readonly ClusterTarget[];
  explainAt(at: Point): Explanation | null;
  /** Returns the squares of a group's copies, or their tiles where there are no squares. */
  boxesOfGroup(group: number): readonly Rect[];
}

export type LineDrawing = Pick<TileDrawing, 'parts' | 'description'>;

export interface WordDrawing extends Pick<TileDrawing, 'parts' | 'description' | 'explainAt'> {
  /** The width that the mark takes from an opened node's header. */
  readonly headerPx: number;
  /** Returns what a node's accessible name says about the word. */
  detailOf(id: string): string | undefined;
}

/**
 * The code that draws opened machines, tiles and the reader's word. It is passed in, so that the first
 * screen can load it later.
 */
export interface InsideDrawer {
  layoutTiles(shape: ClusterShape, area: Rect, hasMenus: boolean): ClusterLayout;
  drawTiles(model: ClusterModel, layout: ClusterLayout): TileDrawing | null;
  drawLine(model: ClusterModel, layout: ClusterLayout): LineDrawing | null;
  withWordColumn(layout: ClusterLayout, shape: ClusterShape): ClusterLayout;
  drawWordMarks(
    model: ClusterModel,
    layout: ClusterLayout,
    axis: Axis,
    header?: Rect,
  ): WordDrawing | null;
  truncatorFor(change: ClusterModel['change']): Truncate;
  crop(model: ClusterModel, openedId: string, area: Rect): ClusterModel;
  layout(model: ClusterModel, frame: InteriorFrame): InteriorDrawing;
}

function openedFrame(model: ClusterModel, layout: ClusterLayout, axis: Axis): InteriorFrame | null {
  const id = model.opened?.id ?? '';
  const place = layout.nodes.get(id) ?? layout.instances.get(id);
  if (!place) return null;
  const { box, name, note } = place;
  const machine = model.zones
    .flatMap(({ nodes, instances }) => [...nodes, ...instances])
    .find((each) => each.id === id);
  const headerX = note ? (machine?.note ? right(note) : note.x) : right(name);
  return {
    box,
    body: rect(box.x + 8, bottom(name), box.w - 16, bottom(box) - bottom(name) - 8),
    header: rect(headerX, name.y, Math.max(0, right(box) - 44 - headerX), name.h),
    columnXs: axis.xs.map((x, k) => (columnOpacity(axis, layout, k) < 1 ? null : x)),
    countBox: (model.count && layout.instances.get(id)?.count) ?? null,
    isNarrow: layout.isNarrow,
  };
}

/** Computes what depends on the model and the layout, but not on the time. */
export function prepare(
  model: ClusterModel,
  layout: ClusterLayout,
  scale: number,
  hasControls: boolean,
  inside: InsideDrawer | null,
) {
  const axis = placeAxis(model.log, layout, 0);
  const frame = openedFrame(model, layout, axis);
  const word = inside?.drawWordMarks(model, layout, axis, frame?.header);
  const interior =
    frame && inside?.layout(model, { ...frame, header: after(frame.header, word?.headerPx ?? 0) });
  const tiles = inside?.drawTiles(model, layout);
  const line = inside?.drawLine(model, layout);
  const openedId = model.opened?.id ?? '';
  const cover = (layout.nodes.get(openedId) ?? layout.instances.get(openedId))?.box;
  const boxes = [...clusterBoxes(model, layout), ...Object.entries(interior?.boxes ?? {})];
  // An opened machine's own buttons follow its close button in the tab order.
  const targets = (hasControls ? clusterTargets(model, layout, tiles?.targetsOf) : []).flatMap(
    (target) => (target.opens === null ? [target, ...(interior?.targets ?? [])] : target),
  );
  return {
    model,
    layout,
    hasControls,
    axis,
    interior,
    tiles,
    line,
    word,
    flights: routeFlights(model, layout),
    // On a phone, the wires to other machines pass behind an opened machine.
    isUncovered: (at: Point): boolean => !cover || !contains(insetRect(cover, 2), at),
    hitTargets: targets.map((target) => {
      const detail = word?.detailOf(target.id);
      return magnifyRect(detail ? { ...target, detail } : target, scale);
    }),
    scaledBoxes: Object.fromEntries(boxes.map(([id, box]) => [id, magnifyRect(box, scale)])),
    description: [
      describeCluster(model, tiles?.description),
      word?.description,
      line?.description,
      interior?.description,
    ]
      .filter(Boolean)
      .join(' '),
  };
}
