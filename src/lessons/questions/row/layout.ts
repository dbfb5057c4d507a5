import type { Point, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { bottom, right } from '../../../graphics/scene/drawing/geometry.ts';
import {
  centeredRect,
  type QuestionViewport,
} from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { Hexagon } from '../../../graphics/scene/lesson-diagrams/segments.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';

/**
 * The geometry of the row picture: the page, the volume's protection groups, and the six nodes of
 * the row's group. They run left to right, or top to bottom on phones.
 */
export interface RowLocationLayout {
  readonly pageBox: Rect;
  /** One small hexagon per protection group, in volume order. */
  readonly groupCells: readonly Hexagon[];
  readonly zoomedGroup: Hexagon;
}

/** Coordinates for a design width of 1440 px. `PHONE_DESIGN` uses a width of 390 px. */
const WIDE_DESIGN = {
  pageBox: { x: 270, y: 344, w: 320, h: 356 },
  groupCells: { x: 720, y: 344, r: 40, maxSpan: 500 },
  zoomedGroup: { x: 1_150, y: 344, r: 178 },
};
const PHONE_DESIGN = {
  pageBox: { x: 195, y: 140, w: 204, h: 158 },
  groupCells: { x: 195, y: 245, r: 23, maxSpan: 370 },
  zoomedGroup: { x: 195, y: 353, r: 76 },
};
const APOTHEM = Math.sqrt(3) / 2;

export function layoutRowLocation(
  groups: readonly GroupView[],
  viewport: QuestionViewport,
): RowLocationLayout {
  const { narrow, scale, toScreen } = viewport;
  const { pageBox, groupCells, zoomedGroup } = narrow ? PHONE_DESIGN : WIDE_DESIGN;
  // The distance between adjacent hexagons, as a multiple of their radius. On phones they form a
  // row and are a full width apart. On wider screens they form an interlocking column.
  const step = narrow ? 2 * APOTHEM : 1.5;
  const r = Math.min(groupCells.r, groupCells.maxSpan / (step * groups.length + 0.5));
  const hexagons = groups.map((_, i) => {
    const along = (i - (groups.length - 1) / 2) * step * r;
    const across = ((i % 2) - 0.5) * APOTHEM * r;
    const center = narrow
      ? toScreen(groupCells.x + along, groupCells.y)
      : toScreen(groupCells.x + across, groupCells.y + along);
    return { ...center, r: r * scale * 0.93 };
  });
  return {
    pageBox: centeredRect(toScreen(pageBox.x, pageBox.y), pageBox.w * scale, pageBox.h * scale),
    groupCells: hexagons,
    zoomedGroup: { ...toScreen(zoomedGroup.x, zoomedGroup.y), r: zoomedGroup.r * scale },
  };
}

/**
 * Returns two quadrilateral beams: one from the page to its group's cell, and one from that cell to
 * the enlarged group.
 */
export function zoomBeamPolygons(
  { pageBox, zoomedGroup }: RowLocationLayout,
  cell: Hexagon,
  narrow: boolean,
): readonly (readonly Point[])[] {
  const side = (hexagon: Hexagon, direction: 1 | -1): readonly [Point, Point] => {
    const { x, y, r } = hexagon;
    return narrow
      ? [
          { x: x - r * APOTHEM, y: y + (direction * r) / 2 },
          { x: x + r * APOTHEM, y: y + (direction * r) / 2 },
        ]
      : [
          { x: x + direction * r * APOTHEM, y: y - r / 2 },
          { x: x + direction * r * APOTHEM, y: y + r / 2 },
        ];
  };
  const page: readonly [Point, Point] = narrow
    ? [
        { x: pageBox.x, y: bottom(pageBox) },
        { x: right(pageBox), y: bottom(pageBox) },
      ]
    : [
        { x: right(pageBox), y: pageBox.y + pageBox.h * 0.18 },
        { x: right(pageBox), y: bottom(pageBox) },
      ];
  const beam = ([a, b]: readonly [Point, Point], [c, d]: readonly [Point, Point]) => [a, b, d, c];
  return [beam(page, side(cell, -1)), beam(side(cell, 1), side(zoomedGroup, -1))];
}
