import type { StorageFleet } from '../../../analysis/history/fleet/fleet.ts';
import type { Measure } from '../drawing/display.ts';
import { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, PictureSize } from '../drawing/picture.ts';
import { cellUnder } from './comb.ts';
import { describeFleet, describeGroup, describeSegment } from './fleet-words.ts';
import { drawHexagons } from './hexagons.ts';
import { drawPointedAt } from './marks.ts';
import { drawMatrix, matrixCursorAt } from './matrix.ts';
import { type FleetCursor, type FleetDisplayOptions, type FleetPlan, planFor } from './plan.ts';
import { NAMED, sectorTowards } from './shapes.ts';
import { drawSum } from './sum.ts';
import { drawTexture } from './texture.ts';

export interface FleetSketch extends Picture {
  readonly plan: FleetPlan;
  readonly description: string;
  /** Which group, and which of its places, stands there. */
  pointAt(px: number, py: number): FleetCursor | null;
}

/** The fleet as a honeycomb, as fine as the room allows, or as a matrix of nodes and groups. */
export function fleetSketch(
  fleet: StorageFleet,
  options: FleetDisplayOptions,
  size: PictureSize,
  measure: Measure,
): FleetSketch {
  const plan = planFor(fleet, options, size);
  const pen = new Pen(plan.colors, measure);
  const front = new Pen(plan.colors, measure);
  const asMatrix = options.form === 'matrix';
  if (asMatrix) drawMatrix(pen, plan);
  else if (plan.detail === 'texture') drawTexture(pen, plan);
  else drawHexagons(pen, plan);
  if (!asMatrix) {
    pen.for('sum', 1, () => drawSum(pen, plan));
    drawPointedAt(front, plan);
  }
  if (fleet.extrapolated) drawExtrapolated(front, size);
  const pointAt = (px: number, py: number): FleetCursor | null =>
    asMatrix ? matrixCursorAt(plan, px, py) : gridCursorAt(plan, px, py);
  const at = (px: number, py: number): HitTarget | null => {
    const cursor = pointAt(px, py);
    return cursor && cursorHitTarget(plan, cursor, px, py);
  };
  const scene = {
    width: size.widthPx,
    height: size.heightPx,
    background: plan.colors.stage,
    ground: [],
    actors: pen.items,
    front: front.items,
  };
  return { scene, hitTargets: [], plan, description: describeFleet(fleet), pointAt, at };
}

/** In the picture itself, so that no copy of it goes without. */
function drawExtrapolated(pen: Pen, { heightPx }: PictureSize): void {
  const { stage, warnText } = pen.colors;
  pen.rect('extrapolated paper', 'label', { x: 0, y: heightPx - 22, w: 108, h: 22 }, 0, {
    fill: stage,
  });
  pen.text('extrapolated', 'extrapolated', 16, heightPx - 5, { face: 'name', fill: warnText });
}

function gridCursorAt({ grid, detail }: FleetPlan, px: number, py: number): FleetCursor | null {
  const cell = cellUnder(grid, px, py);
  if (cell === null) return null;
  const [dx, dy] = [px - cell.x, py - cell.y];
  const inHole = dx * dx + dy * dy < (grid.r * NAMED.hole * 0.85) ** 2;
  const place = detail === 'texture' || inHole ? null : sectorTowards(dx, dy);
  return { group: cell.at, place };
}

/** What is told and selected by a place of the picture. */
function cursorHitTarget(plan: FleetPlan, at: FleetCursor, px: number, py: number): HitTarget {
  const { fleet } = plan;
  const segment = at.place === null ? null : fleet.segmentAt(at.group, at.place);
  return {
    id: `${at.group}/${at.place ?? ''}`,
    name: segment ? describeSegment(fleet, at.group, segment) : describeGroup(fleet, at.group),
    entity: entityAtCursor(fleet, at),
    x: px,
    y: py,
    w: 1,
    h: 1,
  };
}

/** The group and place that a spot of the fleet is for, by its id. */
export function cursorOf(id: string): FleetCursor {
  const [group = '', place = ''] = id.split('/');
  return { group: Number(group), place: place === '' ? null : Number(place) };
}

/** What the run knows by that name; null for what is laid out by rule. */
export function entityAtCursor(
  fleet: StorageFleet,
  { group, place }: FleetCursor,
): HitTarget['entity'] {
  const live = fleet.groupView(group);
  if (live === null) return null;
  const slot = place === null ? null : (fleet.segmentAt(group, place)?.slot ?? null);
  const held = live.places.find((each) => each.slot === slot);
  return held ? { kind: 'segment', id: held.segment } : { kind: 'group', id: String(group) };
}
