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
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

/** Where a group of six copies stands: a hexagon, by its middle and a corner. */
export interface Hexagon extends Point {
  readonly r: number;
}

/** What a copy is at this moment; a number is the share of it that has arrived. */
export type SegmentAppearance =
  | 'safe'
  | 'stored'
  | 'sent'
  | 'waits'
  | 'rest'
  | 'full'
  | 'change'
  | 'page'
  | 'empty'
  | 'dead'
  | number;

export interface SegmentSector {
  /** Whose its marks are; its machine's where that is not drawn as well. */
  readonly id?: string;
  readonly slot: string;
  /** The machine that it is on. */
  readonly host: string;
  readonly appearance: SegmentAppearance;
}

/** The six copies of a group; those without power look dead, whatever they would look like. */
export const segmentSectorsOf = (
  { view, group }: { readonly view: ClusterView; readonly group: GroupView },
  appearanceOf: (segment: SegmentView) => SegmentAppearance = () => 'rest',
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

/** The number that answers the question, and what it counts. */
export interface HexagonCenterLabel {
  readonly value: string;
  readonly caption?: string;
  /** The size of the number; it grows with the hexagon where that is not said. */
  readonly valuePx?: number;
  /** Four have answered. */
  readonly hasQuorum?: boolean;
  /** Each copy shows that it can be switched off and on. */
  readonly showPower?: boolean;
}

/** Below this a sector has no room for a name. */
const MIN_LABELED_RADIUS_PX = 84;

/** How a copy is filled and outlined. */
export function segmentStyle(appearance: SegmentAppearance, colors: SceneColors): PaintStyle {
  if (typeof appearance === 'number')
    return { fill: colors.surface, stroke: colors.pageStroke, width: 2 };
  const styles: Readonly<Record<Exclude<SegmentAppearance, number>, PaintStyle>> = {
    safe: { fill: colors.ack },
    stored: { stroke: colors.ackStroke, width: 2 },
    sent: { stroke: colors.redoStroke, width: 1.75 },
    waits: { stroke: colors.lineStrong, width: 1.5 },
    rest: { fill: colors.raised, stroke: colors.lineStrong, width: 1.25 },
    full: { fill: colors.text },
    change: { fill: colors.redo, stroke: colors.redoStroke, width: 1.25 },
    page: { fill: colors.page },
    empty: { stroke: colors.lineStrong, width: 1.75, dash: [1, 5] },
    dead: { stroke: colors.failStroke, width: 1.75, dash: [5, 4] },
  };
  return styles[appearance];
}

function labelColor(appearance: SegmentAppearance, colors: SceneColors): string {
  // What has arrived lies beneath the name from then on.
  if (typeof appearance === 'number') return appearance > 0.75 ? colors.onPage : colors.text;
  switch (appearance) {
    case 'safe':
      return colors.onAck;
    case 'page':
      return colors.onPage;
    case 'full':
      return colors.stage;
    case 'change':
      return colors.onRedo;
    case 'dead':
      return colors.failText;
    default:
      return colors.muted;
  }
}

/** How the six copies part a hexagon of this size. */
export const hexagonShapeFor = (r: number): HexagonShape => ({
  r: r * 0.94,
  hole: 0.5,
  gap: Math.max(2, r * 0.037),
  pairGap: Math.max(3, r * 0.081),
});

/** The part of a sector that has arrived, from the inside out. */
function partialShape(shape: HexagonShape, fraction: number): HexagonShape {
  const r = shape.r * interpolateNumber(shape.hole, 1)(fraction);
  return { ...shape, r, hole: (shape.r * shape.hole) / r };
}

/** One copy in its place. */
export function drawSegmentSector(
  pen: Pen,
  { x, y, r }: Hexagon,
  { slot, host, appearance }: SegmentSector,
  showPower = false,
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
  const offsetY = showPower ? size * 0.7 : 0;
  pen.text('name', host, x + at.x, y + at.y + size * 0.36 - offsetY, {
    face: createCanvasFont('ui', size, 650),
    fill,
    align: 'center',
  });
  if (showPower) drawIcon(pen, 'power', x + at.x, y + at.y + size * 0.75, size, fill);
}

/** Six copies, each in its place: zone A at the left, B below, C at the right; in the middle the number that answers. */
export function drawGroupHexagon(
  pen: Pen,
  hexagon: Hexagon,
  sectors: readonly SegmentSector[],
  { value, caption, valuePx, hasQuorum = false, showPower = false }: HexagonCenterLabel,
): void {
  const { colors } = pen;
  const { x, y, r } = hexagon;
  pen.path('outline', 'seal', hexagonPath(r + 1), [x, y, 1], {
    fill: colors.surface,
    stroke: hasQuorum ? colors.ackStroke : colors.lineStrong,
    width: hasQuorum ? Math.max(2, r * 0.03) : 1.25,
  });
  for (const sector of sectors)
    pen.withOwner(sector.id ?? sector.host, 1, () =>
      drawSegmentSector(pen, hexagon, sector, showPower),
    );
  const fill = hasQuorum ? colors.ackText : colors.text;
  const size = valuePx ?? Math.round(r * (/%|.../.test(value) ? 0.29 : 0.46));
  const captionPx = Math.max(13, Math.round(r * 0.115));
  // The word has a least size: in a small hexagon both stand higher, so that it keeps off the copies.
  const offsetY = caption === undefined ? size * 0.36 : size * 0.2 - (captionPx - r * 0.115) * 1.2;
  pen.text('count', value, x, y + offsetY, {
    face: createCanvasFont('ui', size, 700),
    fill,
    align: 'center',
  });
  if (caption === undefined) return;
  pen.text('counted', caption, x, y + offsetY + captionPx * 1.45, {
    face: createCanvasFont('ui', captionPx, 600),
    fill: hasQuorum ? colors.ackText : colors.muted,
    align: 'center',
  });
}

/** The box around one copy. */
export function segmentSectorRect({ x, y, r }: Hexagon, slot: string): Rect {
  const corners = sectorCorners(slot, hexagonShapeFor(r));
  const [xs, ys] = [corners.map((corner) => corner.x), corners.map((corner) => corner.y)];
  const [left, top] = [Math.min(...xs), Math.min(...ys)];
  return { x: x + left, y: y + top, w: Math.max(...xs) - left, h: Math.max(...ys) - top };
}

/** Where all six are. */
export const hexagonRect = ({ x, y, r }: Hexagon): Rect => ({
  x: x - r * 0.866,
  y: y - r,
  w: 2 * r * 0.866,
  h: 2 * r,
});
