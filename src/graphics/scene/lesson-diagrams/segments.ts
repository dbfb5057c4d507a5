import { interpolateNumber } from 'd3-interpolate';
import type { ClusterView, GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { findHostView, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import type { PaintStyle, Point, Rect } from '../drawing/display-list.ts';
import {
  type HexagonShape,
  hexagonPath,
  sectorCenter,
  sectorCorners,
  sectorPath,
} from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import { drawCountWithUnit } from '../fleet/count-with-unit.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

/** The center and radius of a protection group's hexagon. */
export interface Hexagon extends Point {
  readonly r: number;
}

/**
 * How a segment's sector is drawn (see `segmentStyle`). A number from 0 to 1 is the fraction of the
 * segment that has been copied.
 */
export type SegmentAppearance =
  | 'acked'
  | 'stored'
  | 'sent'
  | 'pending'
  | 'idle'
  | 'full'
  | 'redo'
  | 'page'
  | 'empty'
  | 'dead'
  | number;

export interface SegmentSector {
  /**
   * The owner ID for the sector's display items. Defaults to `host`. Set it if the diagram also
   * draws the storage node, so that the two have different owner IDs.
   */
  readonly id?: string;
  readonly slot: string;
  /** The ID of the storage node that holds the segment. */
  readonly host: string;
  readonly appearance: SegmentAppearance;
}

/**
 * Returns the sectors of a group's six segments. A segment whose node is down is `dead`, regardless
 * of `appearanceOf`.
 */
export const segmentSectorsOf = (
  { view, group }: { readonly view: ClusterView; readonly group: GroupView },
  appearanceOf: (segment: SegmentView) => SegmentAppearance = () => 'idle',
): readonly SegmentSector[] =>
  group.segments.slice(0, 6).map((segment) => {
    const { slot, host } = segment;
    const node = findHostView(view, host);
    return {
      slot,
      host,
      appearance: node && isDownOrDestroyed(node) ? 'dead' : appearanceOf(segment),
    };
  });

/** The number in the center of a hexagon, and a caption that says what it counts. */
export interface HexagonCenterLabel {
  readonly value: string;
  /** It may be empty only if `value` is empty or explains itself, as "PG 3" does. */
  readonly caption: string;
  /** A status such as "durable". If it fits, it goes below the number, and the caption beside it. */
  readonly status?: string | undefined;
  /** True if a quorum has been reached, which turns the label and outline green. */
  readonly hasQuorum?: boolean;
}

/** Below this radius, the sectors are too small for node names. */
const MIN_LABELED_RADIUS_PX = 84;

/** Below this radius, a number's caption does not fit, so the number is left out too. */
export const MIN_COUNT_RADIUS_PX = 36;

/** Returns the fill and outline of a segment's sector. */
export function segmentStyle(appearance: SegmentAppearance, colors: SceneColors): PaintStyle {
  if (typeof appearance === 'number')
    return { fill: colors.surface, stroke: colors.pageStroke, width: 2 };
  const styles: Readonly<Record<Exclude<SegmentAppearance, number>, PaintStyle>> = {
    acked: { fill: colors.ack },
    stored: { stroke: colors.ackStroke, width: 2 },
    sent: { stroke: colors.redoStroke, width: 1.75 },
    pending: { stroke: colors.lineStrong, width: 1.5 },
    idle: { fill: colors.raised, stroke: colors.lineStrong, width: 1.25 },
    full: { fill: colors.text },
    redo: { fill: colors.redo, stroke: colors.redoStroke, width: 1.25 },
    page: { fill: colors.page },
    empty: { stroke: colors.lineStrong, width: 1.75, dash: [1, 5] },
    dead: { stroke: colors.failStroke, width: 1.75, dash: [5, 4] },
  };
  return styles[appearance];
}

function labelColor(appearance: SegmentAppearance, colors: SceneColors): string {
  // Above 75%, the filled part of the sector lies behind the label.
  if (typeof appearance === 'number') return appearance > 0.75 ? colors.onPage : colors.text;
  switch (appearance) {
    case 'acked':
      return colors.onAck;
    case 'page':
      return colors.onPage;
    case 'full':
      return colors.stage;
    case 'redo':
      return colors.onRedo;
    case 'dead':
      return colors.failText;
    default:
      return colors.muted;
  }
}

/** Returns the sector geometry. Sectors without names are thinner, to leave space in the middle. */
const hexagonShapeFor = (r: number): HexagonShape => ({
  r: r * 0.94,
  hole: r >= MIN_COUNT_RADIUS_PX && r < MIN_LABELED_RADIUS_PX ? 0.68 : 0.5,
  gap: Math.max(2, r * 0.037),
  pairGap: Math.max(3, r * 0.081),
});

/** Returns the distance from a hexagon's center to the inner edges of its sectors. */
export function hexagonHolePx({ r }: Hexagon): number {
  const shape = hexagonShapeFor(r);
  return shape.r * shape.hole * 0.866;
}

/** Returns the shape of a sector that is filled to `fraction` from the inside out. */
function partialShape(shape: HexagonShape, fraction: number): HexagonShape {
  const r = shape.r * interpolateNumber(shape.hole, 1)(fraction);
  return { ...shape, r, hole: (shape.r * shape.hole) / r };
}

/** Draws one segment's sector, labeled with its node's name if the hexagon is large enough. */
function drawSegmentSector(
  pen: Pen,
  { x, y, r }: Hexagon,
  { slot, host, appearance }: SegmentSector,
  shape = hexagonShapeFor(r),
): void {
  const { colors } = pen;
  pen.path(
    'sector',
    'sector',
    sectorPath(slot, shape),
    [x, y, 1],
    segmentStyle(appearance, colors),
  );
  if (typeof appearance === 'number' && appearance > 0) {
    const part = sectorPath(slot, partialShape(shape, appearance));
    pen.path('arrived', 'sector', part, [x, y, 1], { fill: colors.page });
  }
  if (appearance === 'dead') {
    const strokes = sectorHatchPath(slot, shape, 7);
    pen.path('hatch', 'state', strokes, [x, y, 1], { stroke: colors.failStroke, width: 1 }, 0.4);
  }
  if (r < MIN_LABELED_RADIUS_PX) return;
  const at = sectorCenter(slot, shape);
  const size = Math.max(13, Math.round(r * 0.1));
  const fill = labelColor(appearance, colors);
  pen.text('name', host, x + at.x, y + at.y + size * 0.36, {
    face: createCanvasFont('ui', size, 650),
    fill,
    align: 'center',
  });
}

/**
 * Draws a protection group as a hexagon of six sectors around a center label. AZ A is on the left,
 * B at the bottom, and C on the right.
 */
export function drawGroupHexagon(
  pen: Pen,
  hexagon: Hexagon,
  sectors: readonly SegmentSector[],
  label: HexagonCenterLabel | null,
): void {
  const hasQuorum = label?.hasQuorum;
  const { colors } = pen;
  const { x, y, r } = hexagon;
  pen.path('outline', 'seal', hexagonPath(r + 1), [x, y, 1], {
    fill: colors.surface,
    stroke: hasQuorum ? colors.ackStroke : colors.lineStrong,
    width: hasQuorum ? Math.max(2, r * 0.03) : 1.25,
  });
  for (const sector of sectors)
    pen.withOwner(sector.id ?? sector.host, 1, () => drawSegmentSector(pen, hexagon, sector));
  if (label) drawHexagonLabel(pen, hexagon, label);
}

function drawHexagonLabel(
  pen: Pen,
  { x, y, r }: Hexagon,
  { value, caption, status, hasQuorum = false }: HexagonCenterLabel,
): void {
  if (caption && r < MIN_COUNT_RADIUS_PX) return;
  const { colors } = pen;
  const fill = hasQuorum ? colors.ackText : colors.text;
  const size = Math.round(r * (/%|.../.test(value) ? 0.29 : 0.46));
  const isLarge = r >= MIN_LABELED_RADIUS_PX;
  const face = createCanvasFont('ui', Math.max(13, Math.round(r * 0.115)), 600);
  const [beside, below] = status && isLarge ? [caption, status] : ['', caption];
  // The caption has a minimum font size, so in a small hexagon move both lines up to keep the
  // caption clear of the sectors.
  const offsetY = caption ? Math.max(0, size * 0.2 - (face.size - r * 0.115) * 1.2) : size * 0.36;
  const count = [value, createCanvasFont('ui', size, 700)] as const;
  drawCountWithUnit(pen, { x, y: y + offsetY }, count, [beside, face], fill);
  pen.text('counted', below, x, y + offsetY + face.size * (isLarge ? 1.45 : 1.05), {
    face,
    fill: hasQuorum ? colors.ackText : colors.muted,
    align: 'center',
  });
}

/** Returns the bounding box of one segment's sector. */
export function segmentSectorRect({ x, y, r }: Hexagon, slot: string): Rect {
  const corners = sectorCorners(slot, hexagonShapeFor(r));
  const [xs, ys] = [corners.map((corner) => corner.x), corners.map((corner) => corner.y)];
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  return { x: x + left, y: y + top, w: Math.max(...xs) - left, h: Math.max(...ys) - top };
}

/** Returns the bounding box of a hexagon. */
export const hexagonRect = ({ x, y, r }: Hexagon): Rect => ({
  x: x - r * 0.866,
  y: y - r,
  w: 2 * r * 0.866,
  h: 2 * r,
});
