import type { Rect } from '../../../graphics/scene/drawing/display.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import {
  drawSegmentSector,
  hexagonShapeFor,
  type SegmentSector,
} from '../../../graphics/scene/world/copies.ts';
import {
  centeredRect,
  type QuestionViewport,
} from '../../../graphics/scene/world/question-room.ts';
import { writerWireRoutes } from '../../../graphics/scene/world/strings.ts';
import {
  type GroupDiagramLayout,
  groupDiagramBoxes,
} from '../../../graphics/scene/world/strung-group.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findInstanceView } from '../../../status/components/machines.ts';

/** One half of a group that is torn in two, below the instance that reaches it. */
export interface Half extends GroupDiagramLayout {
  /** −1: the left one. */
  readonly side: 1 | -1;
  readonly slots: string;
}

/** The tear, from the top to the bottom of a hexagon of 190 px. */
const TEAR = [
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
const DRAWN_R = 190;
const APOTHEM = 0.866;

/** The middle of both, a hexagon's size, how far each half is away, and how large an instance is, and how high it stands. */
const WIDE = {
  cx: 720,
  cy: 424,
  r: 178,
  apart: 118,
  w: 132,
  h: 50,
  top: 168,
  clients: 40,
  bow: 0.8,
};
const NARROW = {
  cx: 195,
  cy: 322,
  r: 112,
  apart: 54,
  w: 88,
  h: 36,
  top: 140,
  clients: 24,
  bow: 0.34,
};

function halfOf(
  view: ClusterView,
  { narrow, scale, toScreen }: QuestionViewport,
  side: 1 | -1,
): Half {
  const { cx, cy, r, apart, w, h, top, clients, bow } = narrow ? NARROW : WIDE;
  const x = cx + side * apart;
  const hexagon = { ...toScreen(x, cy), r: r * scale };
  const middle = toScreen(x + side * r * 0.45, top);
  const box = centeredRect(middle, Math.max(84, w * scale), Math.max(28, h * scale));
  const [id, slots] = side < 0 ? (['W', 'abc'] as const) : (['R1', 'def'] as const);
  const instance = findInstanceView(view, id);
  return {
    hexagon,
    side,
    slots,
    instances: instance ? [{ instance, box }] : [],
    wires: writerWireRoutes(hexagon, { x: middle.x, y: box.y + box.h }, scale * bow),
    clientsY: box.y - clients * scale,
  };
}

/** Where both halves stand. */
export const halvesOf = (view: ClusterView, viewport: QuestionViewport): readonly Half[] => [
  halfOf(view, viewport, -1),
  halfOf(view, viewport, 1),
];

/** Copies beside the tear keep clear of it. */
function shapeBeside(slot: string, r: number) {
  const shape = hexagonShapeFor(r);
  const clear = 0.12 * r;
  if (slot === 'a' || slot === 'f') return { ...shape, pairGap: clear };
  return slot === 'c' || slot === 'd' ? { ...shape, gap: clear } : shape;
}

const outlineOf = ({ hexagon: { x, y, r }, side }: Half): readonly number[] => [
  ...TEAR.flatMap(([dx, dy]) => [x + (dx * r) / DRAWN_R, y + (dy * r) / DRAWN_R]),
  ...[r / 2, -r / 2].flatMap((dy) => [x + side * r * APOTHEM, y + dy]),
];

/** Half a hexagon with its copies; `count`: how many of them have the row. */
export function drawHalf(
  pen: Pen,
  half: Half,
  sectors: readonly SegmentSector[],
  count: number,
): void {
  const { colors } = pen;
  const { hexagon, side } = half;
  const { x, y, r } = hexagon;
  const has = count > 0;
  const stroke = has ? colors.ackStroke : colors.lineStrong;
  const outline = { fill: colors.surface, stroke, width: has ? 3 : 1.5 };
  pen.poly('outline', 'seal', outlineOf(half), outline, true);
  for (const sector of sectors) {
    const shape = shapeBeside(sector.slot, r);
    pen.withOwner(sector.host, 1, () => drawSegmentSector(pen, hexagon, sector, false, shape));
  }
  const size = Math.round(r * 0.36);
  pen.text('count', String(count), x + side * r * 0.24, y + size * 0.36, {
    face: createCanvasFont('ui', size, 700),
    fill: has ? colors.ackText : colors.text,
    align: 'center',
  });
}

/** Where both halves and all in them stand, for whoever moves between pictures. */
export function placesOfHalves(
  halves: readonly Half[],
  sectors: readonly SegmentSector[],
): Readonly<Record<string, Rect>> {
  const places = halves.map((half) =>
    groupDiagramBoxes(
      half,
      sectors.filter(({ slot }) => half.slots.includes(slot)),
    ),
  );
  const [one, other] = places.map(({ group }) => group);
  const group = one && other && { ...one, w: other.x + other.w - one.x };
  return Object.assign({}, ...places, group && { group });
}
