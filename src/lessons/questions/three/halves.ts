import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import {
  type GroupDiagramLayout,
  groupDiagramBoxes,
} from '../../../graphics/scene/lesson-diagrams/group-diagram.ts';
import {
  centeredRect,
  type QuestionViewport,
} from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  drawSegmentSector,
  hexagonShapeFor,
  type SegmentSector,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { writerWireRoutes } from '../../../graphics/scene/lesson-diagrams/writer-wires.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import { plural } from '../../../text/format.ts';

/**
 * The layout of one half of a partitioned protection group, drawn below the instance that can reach
 * it.
 */
export interface PartitionHalfLayout extends GroupDiagramLayout {
  /** -1 for the left half, 1 for the right half. */
  readonly side: 1 | -1;
  readonly slots: string;
}

/**
 * The jagged line that splits the hexagon, from top to bottom, for a hexagon with a radius of 190
 * px.
 */
const SPLIT_LINE_POINTS = [
  [0, -190],
  [4, -152],
  [-4, -114],
  [13, -68],
  [-13, -24],
  [13, 20],
  [-13, 64],
  [4, 110],
  [-4, 150],
  [0, 190],
] as const;
const DESIGN_RADIUS_PX = 190;
const APOTHEM = 0.866;

/**
 * Dimensions for wide screens, in the design's coordinates, before scaling to the viewport.
 *
 * - `cx`, `cy`: the center between the halves.
 * - `r`: the hexagon's radius.
 * - `offsetX`: each half's offset from the center.
 * - `w`, `h`, `top`: an instance's size and vertical position.
 */
const WIDE_DESIGN = {
  cx: 720,
  cy: 424,
  r: 178,
  offsetX: 118,
  w: 132,
  h: 50,
  top: 168,
  clientsGap: 40,
  wireCurve: 0.8,
};
const PHONE_DESIGN = {
  cx: 195,
  cy: 322,
  r: 112,
  offsetX: 54,
  w: 88,
  h: 36,
  top: 140,
  clientsGap: 24,
  wireCurve: 0.34,
};

function layoutPartitionHalf(
  view: ClusterView,
  { narrow, scale, toScreen }: QuestionViewport,
  side: 1 | -1,
): PartitionHalfLayout {
  const { cx, cy, r, offsetX, w, h, top, clientsGap, wireCurve } = narrow
    ? PHONE_DESIGN
    : WIDE_DESIGN;
  const x = cx + side * offsetX;
  const hexagon = { ...toScreen(x, cy), r: r * scale };
  const instanceCenter = toScreen(x + side * r * 0.45, top);
  const box = centeredRect(instanceCenter, Math.max(84, w * scale), Math.max(28, h * scale));
  const [id, slots] = side < 0 ? (['W', 'abc'] as const) : (['R1', 'def'] as const);
  const instance = findInstanceView(view, id);
  return {
    hexagon,
    side,
    slots,
    instances: instance ? [{ instance, box }] : [],
    wires: writerWireRoutes(hexagon, { x: instanceCenter.x, y: box.y + box.h }, scale * wireCurve),
    clientsY: box.y - clientsGap * scale,
  };
}

/** Returns the layouts of the left half (with the writer) and the right half (with the replica). */
export const layoutPartitionHalves = (
  view: ClusterView,
  viewport: QuestionViewport,
): readonly PartitionHalfLayout[] => [
  layoutPartitionHalf(view, viewport, -1),
  layoutPartitionHalf(view, viewport, 1),
];

/**
 * Returns the shape of a segment's sector, with extra clearance if the sector borders the split
 * line.
 */
function sectorShapeAtSplit(slot: string, r: number) {
  const shape = hexagonShapeFor(r);
  const clearance = 0.12 * r;
  if (slot === 'a' || slot === 'f') return { ...shape, pairGap: clearance };
  return slot === 'c' || slot === 'd' ? { ...shape, gap: clearance } : shape;
}

const halfOutline = ({ hexagon: { x, y, r }, side }: PartitionHalfLayout): readonly number[] => [
  ...SPLIT_LINE_POINTS.flatMap(([dx, dy]) => [
    x + (dx * r) / DESIGN_RADIUS_PX,
    y + (dy * r) / DESIGN_RADIUS_PX,
  ]),
  ...[r / 2, -r / 2].flatMap((dy) => [x + side * r * APOTHEM, y + dy]),
];

/**
 * Draws half a hexagon with its segments. `count` is the number of those segments that hold the
 * row, or null to leave it out.
 */
export function drawHalfHexagon(
  pen: Pen,
  half: PartitionHalfLayout,
  sectors: readonly SegmentSector[],
  count: number | null,
): void {
  const { colors } = pen;
  const { hexagon, side } = half;
  const { x, y, r } = hexagon;
  const hasRow = count !== null && count > 0;
  const stroke = hasRow ? colors.ackStroke : colors.lineStrong;
  const outline = { fill: colors.surface, stroke, width: hasRow ? 3 : 1.5 };
  pen.poly('outline', 'seal', halfOutline(half), outline, true);
  for (const sector of sectors) {
    const shape = sectorShapeAtSplit(sector.slot, r);
    pen.withOwner(sector.host, 1, () => drawSegmentSector(pen, hexagon, sector, shape));
  }
  if (count === null) return;
  const size = Math.round(r * 0.36);
  const style = { fill: hasRow ? colors.ackText : colors.text, align: 'center' } as const;
  const [labelX, baseline] = [x + side * r * 0.24, y + size * 0.15];
  const face = createCanvasFont('ui', size, 700);
  pen.text('count', String(count), labelX, baseline, { ...style, face });
  const unit = plural(count, 'copy', 'copies');
  pen.text('counted', unit, labelX, baseline + 14, { ...style, face: 'caption' });
}

/**
 * Returns the bounding boxes of both halves and their contents, which are used to animate
 * transitions between pictures.
 */
export function partitionHalfBoxes(
  halves: readonly PartitionHalfLayout[],
  sectors: readonly SegmentSector[],
): Readonly<Record<string, Rect>> {
  const boxes = halves.map((half) =>
    groupDiagramBoxes(
      half,
      sectors.filter(({ slot }) => half.slots.includes(slot)),
    ),
  );
  const [leftBox, rightBox] = boxes.map(({ group }) => group);
  const group = leftBox && rightBox && { ...leftBox, w: rightBox.x + rightBox.w - leftBox.x };
  return Object.assign({}, ...boxes, group && { group });
}
