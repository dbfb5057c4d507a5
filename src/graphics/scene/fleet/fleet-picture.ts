/**
 * Draws a `StorageFleet`: every protection group of a volume, with the health of its six segments
 * (SIGMOD'17 §2.2). Groups beyond those that are simulated are extrapolated.
 *
 * `layout.ts` fits a hex grid to the viewport and picks a level of detail from the cell radius.
 * `hexagons.ts` draws large cells individually, and `texture.ts` thousands of tiny ones with few
 * items. `fleet-text.ts` provides the descriptions.
 */
import type { StorageFleet } from '../../../analysis/fleet/fleet.ts';
import type { MeasureText } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, PictureSize } from '../drawing/picture.ts';
import { hexagonHolePx } from '../lesson-diagrams/group-hexagon.ts';
import { describeCursor, describeFleet } from './fleet-text.ts';
import { cellAtPoint, sectorIndexAt, visibleCells } from './hex-grid.ts';
import { drawGroupHexagons, drawWorstGroup } from './hexagons.ts';
import { drawFleetHighlights } from './highlights.ts';
import {
  type FleetCursor,
  type FleetDisplayOptions,
  type FleetLayout,
  layoutFleet,
} from './layout.ts';
import { drawFleetTexture } from './texture.ts';

export interface FleetPicture extends Picture {
  readonly layout: FleetLayout;
  readonly description: string;
}

/** Builds the picture of the storage fleet, as a hex grid with as much detail as fits. */
export function buildFleetPicture(
  fleet: StorageFleet,
  options: FleetDisplayOptions,
  size: PictureSize,
  measure: MeasureText,
): FleetPicture {
  const layout = layoutFleet(fleet, options, size);
  const {
    actors: pen,
    front,
    scene,
  } = createSceneLayers({ ...size, theme: options.theme, measure });
  const cells = visibleCells(layout.grid, size.widthPx, size.heightPx);
  if (layout.isTexture) drawFleetTexture(pen, layout, cells);
  else drawGroupHexagons(pen, layout, cells);
  pen.withOwner('worst', 1, () => drawWorstGroup(pen, layout));
  drawFleetHighlights(front, layout, cells);
  if (fleet.extrapolated) drawExtrapolatedBadge(front, size);
  const hitTest = (px: number, py: number): HitTarget | null => {
    const cursor = gridCursorAt(layout, px, py);
    if (!cursor) return null;
    const [id, name] = [`${cursor.group}/${cursor.slotIndex ?? ''}`, describeCursor(fleet, cursor)];
    return { id, name, entity: entityAtCursor(fleet, cursor), ...rect(px, py, 1, 1) };
  };
  return { scene, hitTargets: [], layout, description: describeFleet(fleet), hitTest };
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

function gridCursorAt(
  { grid, isTexture }: FleetLayout,
  px: number,
  py: number,
): FleetCursor | null {
  const cell = cellAtPoint(grid, px, py);
  if (cell === null) return null;
  const [dx, dy] = [px - cell.x, py - cell.y];
  const inHole = Math.hypot(dx, dy) < hexagonHolePx(cell.r);
  const slotIndex = isTexture || inHole ? null : sectorIndexAt(dx, dy);
  return { group: cell.group, slotIndex };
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
