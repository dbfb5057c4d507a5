/**
 * Draws a `StorageFleet`: every protection group of a volume, with the health of its six segments
 * (SIGMOD'17 §2.2). Groups beyond those that are simulated are extrapolated.
 *
 * `layout.ts` fits a hex grid to the viewport and picks a level of detail from the cell radius.
 * `hexagons.ts` draws large cells individually, `texture.ts` draws thousands of tiny cells with few
 * items, and `summary.ts` adds a hexagon that summarizes a large fleet. `matrix.ts` draws the
 * alternative node-by-group view, and `fleet-text.ts` provides the descriptions.
 */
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
  /** Returns the group and slot at a point, or null if there is none. */
  cursorAt(px: number, py: number): FleetCursor | null;
}

/**
 * Builds the picture of the storage fleet, either as a hex grid with as much detail as fits or as a
 * matrix of nodes and groups.
 */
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

/**
 * Draws the "extrapolated" label into the scene itself, so that every export of the picture
 * includes it.
 */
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

/** Returns a hit target that describes and selects the group or segment at the cursor. */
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

/** Parses the ID of a fleet hit target into its group and slot. */
export function parseFleetCursor(id: string): FleetCursor {
  const [group = '', place = ''] = id.split('/');
  return { group: Number(group), slotIndex: place === '' ? null : Number(place) };
}

/** Returns the simulated segment or group at the cursor, or null if the group is extrapolated. */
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
