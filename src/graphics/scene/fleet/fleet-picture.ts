import type { StorageFleet } from '../../../analysis/history/fleet/fleet.ts';
import type { MeasureText } from '../drawing/display-list.ts';
import { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, PictureSize } from '../drawing/picture.ts';
import { describeFleet, describeGroup, describeSegment } from './fleet-text.ts';
import { cellAtPoint } from './hex-grid.ts';
import { drawGroupHexagons } from './hexagons.ts';
import { drawFleetHighlights } from './highlights.ts';
import {
  type FleetCursor,
  type FleetDisplayOptions,
  type FleetLayout,
  layoutFleet,
} from './layout.ts';
import { drawPlacementMatrix, matrixCursorAt } from './matrix.ts';
import { DETAILED_HEXAGON, sectorIndexAt } from './shapes.ts';
import { drawFleetSummary } from './summary.ts';
import { drawFleetTexture } from './texture.ts';

export interface FleetPicture extends Picture {
  readonly layout: FleetLayout;
  readonly description: string;
  /** Which group, and which of its places, stands there. */
  cursorAt(px: number, py: number): FleetCursor | null;
}

/** The fleet as a honeycomb, as fine as the room allows, or as a matrix of nodes and groups. */
export function buildFleetPicture(
  fleet: StorageFleet,
  options: FleetDisplayOptions,
  size: PictureSize,
  measure: MeasureText,
): FleetPicture {
  const layout = layoutFleet(fleet, options, size);
  const pen = new Pen(layout.colors, measure);
  const front = new Pen(layout.colors, measure);
  const asMatrix = options.form === 'matrix';
  if (asMatrix) drawPlacementMatrix(pen, layout);
  else if (layout.detail === 'texture') drawFleetTexture(pen, layout);
  else drawGroupHexagons(pen, layout);
  if (!asMatrix) {
    pen.withOwner('sum', 1, () => drawFleetSummary(pen, layout));
    drawFleetHighlights(front, layout);
  }
  if (fleet.extrapolated) drawExtrapolatedBadge(front, size);
  const cursorAt = (px: number, py: number): FleetCursor | null =>
    asMatrix ? matrixCursorAt(layout, px, py) : gridCursorAt(layout, px, py);
  const hitTest = (px: number, py: number): HitTarget | null => {
    const cursor = cursorAt(px, py);
    return cursor && cursorHitTarget(layout, cursor, px, py);
  };
  const scene = {
    width: size.widthPx,
    height: size.heightPx,
    background: layout.colors.stage,
    ground: [],
    actors: pen.items,
    front: front.items,
  };
  return { scene, hitTargets: [], layout, description: describeFleet(fleet), cursorAt, hitTest };
}

/** In the picture itself, so that no copy of it goes without. */
function drawExtrapolatedBadge(pen: Pen, { heightPx }: PictureSize): void {
  const { stage, warnText } = pen.colors;
  pen.rect('extrapolated paper', 'label', { x: 0, y: heightPx - 22, w: 108, h: 22 }, 0, {
    fill: stage,
  });
  pen.text('extrapolated', 'extrapolated', 16, heightPx - 5, { face: 'name', fill: warnText });
}

function gridCursorAt({ grid, detail }: FleetLayout, px: number, py: number): FleetCursor | null {
  const cell = cellAtPoint(grid, px, py);
  if (cell === null) return null;
  const [dx, dy] = [px - cell.x, py - cell.y];
  const inHole = dx * dx + dy * dy < (grid.r * DETAILED_HEXAGON.hole * 0.85) ** 2;
  const slotIndex = detail === 'texture' || inHole ? null : sectorIndexAt(dx, dy);
  return { group: cell.group, slotIndex };
}

/** What is told and selected by a place of the picture. */
function cursorHitTarget(
  layout: FleetLayout,
  cursor: FleetCursor,
  px: number,
  py: number,
): HitTarget {
  const { fleet } = layout;
  const segment =
    cursor.slotIndex === null ? null : fleet.segmentAt(cursor.group, cursor.slotIndex);
  return {
    id: `${cursor.group}/${cursor.slotIndex ?? ''}`,
    name: segment
      ? describeSegment(fleet, cursor.group, segment)
      : describeGroup(fleet, cursor.group),
    entity: entityAtCursor(fleet, cursor),
    x: px,
    y: py,
    w: 1,
    h: 1,
  };
}

/** The group and place that a spot of the fleet is for, by its id. */
export function parseFleetCursor(id: string): FleetCursor {
  const [group = '', place = ''] = id.split('/');
  return { group: Number(group), slotIndex: place === '' ? null : Number(place) };
}

/** What the run knows by that name; null for what is laid out by rule. */
export function entityAtCursor(
  fleet: StorageFleet,
  { group, slotIndex }: FleetCursor,
): HitTarget['entity'] {
  const live = fleet.groupView(group);
  if (live === null) return null;
  const slot = slotIndex === null ? null : (fleet.segmentAt(group, slotIndex)?.slot ?? null);
  const member = live.places.find((each) => each.slot === slot);
  return member ? { kind: 'segment', id: member.segment } : { kind: 'group', id: String(group) };
}
