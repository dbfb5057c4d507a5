/**
 * Draws a protection group as a hexagon of six sectors, for the Lab and the
 * questions. AZ A is on the left, B at the bottom, and C on the right.
 */
import { groups } from 'd3-array';
import type { PaintStyle, Point, Rect } from '../drawing/display-list.ts';
import { clamp, pointBounds, rectAround } from '../drawing/geometry.ts';
import type { HexagonShape } from '../drawing/hexagon.ts';
import {
  HEXAGON_ASPECT,
  hexagonPath,
  sectorCenter,
  sectorCorners,
  sectorPath,
} from '../drawing/hexagon.ts';
import { baselineAt, font, type Pen } from '../drawing/pen.ts';
import { flattenPoints } from '../drawing/route.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import { blend } from '../theme/color.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

export interface Hexagon extends Point {
  readonly r: number;
}

/** The fill and outline of each kind of sector, and the color of the text on it. */
export const sectorStyles = (colors: SceneColors) => ({
  idle: { fill: colors.raised, stroke: colors.lineStrong, width: 1, text: colors.muted },
  full: { fill: colors.text, text: colors.stage },
  written: { fill: colors.ack, stroke: colors.ackStroke, width: 1.25, text: colors.onAck },
  empty: { stroke: colors.lineStrong, width: 1.25, dash: [1, 4], text: colors.muted },
  dead: { stroke: colors.failStroke, width: 1.5, dash: [5, 4], text: colors.failText },
});
export type SegmentAppearance = keyof ReturnType<typeof sectorStyles>;

export interface SegmentSector {
  readonly slot: string;
  readonly appearance: SegmentAppearance;
  /** The owner of the sector's items. Sectors without one share a path if they look alike. */
  readonly owner?: string | undefined;
  /** The storage node's name. It is drawn if it fits. */
  readonly name?: string;
}

/** Paths are built once at this radius, and scaled when they are drawn. */
const UNIT_RADIUS = 100;
const SHAPE: HexagonShape = { r: 94, hole: 0.56, gap: 3.7, pairGap: 8.1 };
/** A smaller hexagon has no space for more than one digit, nor for hatching. */
export const MIN_DETAILED_RADIUS_PX = 36;

/** Returns the distance from a hexagon's center to the inner edges of its sectors. */
const hexagonHolePx = (r: number): number =>
  (r * SHAPE.r * SHAPE.hole * HEXAGON_ASPECT) / UNIT_RADIUS;

/** Draws the sectors of `slots` as one path, or the whole hexagon if `slots` is null. */
export function drawHexagonPath(
  pen: Pen,
  name: string,
  { x, y, r }: Hexagon,
  slots: readonly string[] | null,
  style: PaintStyle,
): void {
  const scale = r / UNIT_RADIUS;
  const d = slots?.map((slot) => sectorPath(slot, SHAPE)).join('') ?? hexagonPath(UNIT_RADIUS);
  const dash = style.dash && { dash: style.dash.map((px) => px / scale) };
  pen.path(name, slots ? 'sector' : 'seal', d, [x, y, scale], { ...style, ...dash });
}

/** Draws sectors that have the same appearance. */
function drawSectors(pen: Pen, hexagon: Hexagon, sectors: readonly SegmentSector[]): void {
  const { colors } = pen;
  const { appearance = 'empty', owner } = sectors[0] ?? {};
  const { text, ...style } = sectorStyles(colors)[appearance];
  const at = [hexagon.x, hexagon.y, hexagon.r / UNIT_RADIUS] as const;
  const slots = sectors.map(({ slot }) => slot);
  drawHexagonPath(pen, 'sector', hexagon, slots, style);
  if (hexagon.r < MIN_DETAILED_RADIUS_PX && !owner) return;
  if (appearance === 'dead') {
    const d = slots.map((slot) => sectorHatchPath(slot, SHAPE, Math.ceil(7 / at[2]))).join('');
    pen.path('hatch', 'state', d, at, { stroke: colors.failStroke, width: 1, alpha: 0.35 });
  }
  for (const sector of sectors) drawSectorLabel(pen, hexagon, sector, text);
}

function drawSectorLabel(
  pen: Pen,
  { x, y, r }: Hexagon,
  sector: SegmentSector,
  fill: string,
): void {
  const { slot, name = '' } = sector;
  const at = sectorCenter(slot, { ...SHAPE, r: (SHAPE.r * r) / UNIT_RADIUS });
  const [face, maxWidth] = [font(Math.max(12, Math.round(r * 0.1)), 650), 0.36 * r];
  // The width is estimated, so that names of equal length are either all drawn or all omitted.
  if (name.length * face.size * 0.68 > maxWidth) return;
  pen.label(`name ${slot}`, name, x + at.x, y + at.y, { face, fill, align: 'center' });
}

/** Draws a group. If it cannot accept writes, it is tinted red and its outline is broken. */
export function drawGroupHexagon(
  pen: Pen,
  hexagon: Hexagon,
  sectors: readonly SegmentSector[],
  writesOk = true,
): void {
  const { surface, lineStrong, fail, failStroke } = pen.colors;
  const width = clamp(hexagon.r / 24, 2, 4);
  const outline = writesOk
    ? { fill: surface, stroke: lineStrong, width: 1.25 }
    : {
        fill: blend(surface, fail, 0.16),
        stroke: failStroke,
        width,
        dash: [4 * width, 3 * width],
      };
  drawHexagonPath(pen, 'outline', hexagon, null, outline);
  const ownerOf = ({ owner, appearance }: SegmentSector) => owner ?? `${pen.owner}.${appearance}`;
  for (const [owner, alike] of groups(sectors, ownerOf))
    pen.withOwner(owner, 1, () => drawSectors(pen, hexagon, alike));
}

/** Draws a group's size in the middle of its hexagon and, below it, the unit if it fits. */
export function drawGroupSize(pen: Pen, { x, y, r }: Hexagon): void {
  const face = font(Math.max(12, Math.round(r * 0.42)), 700);
  const small = font(Math.max(12, Math.round(r * 0.115)), 600);
  const below = pen.fit(['GB'], small, 1.9 * hexagonHolePx(r));
  const baseline = baselineAt(y - (below ? small.size * 0.7 : 0), face);
  pen.text('count', '10', x, baseline, { face, fill: pen.colors.text, align: 'center' });
  const style = { face: small, align: 'center' } as const;
  pen.text('counted', below, x, baseline + small.size + face.size * 0.2, style);
}

export function segmentSectorRect({ x, y, r }: Hexagon, slot: string): Rect {
  const corners = sectorCorners(slot, { ...SHAPE, r: (SHAPE.r * r) / UNIT_RADIUS });
  const box = pointBounds(flattenPoints(corners));
  return { ...box, x: x + box.x, y: y + box.y };
}

export const hexagonRect = (hexagon: Hexagon): Rect =>
  rectAround(hexagon, 2 * hexagon.r * HEXAGON_ASPECT, 2 * hexagon.r);
