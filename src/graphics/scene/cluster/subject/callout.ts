/** Places and draws the label of a subject: a dark plate with a pointer. */
import { least, range } from 'd3-array';
import type { DisplayItem, MeasureText, Point, Rect } from '../../drawing/display-list.ts';
import {
  bottom,
  center,
  clamp,
  contains,
  encloses,
  insetRect,
  overlapArea,
  overlaps,
  rect,
  right,
} from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import type { CanvasFont } from '../../theme/fonts.ts';
import { boundsOf } from './bounds.ts';
import { COSTS, type Obstacle } from './obstacles.ts';

interface Plate {
  readonly lines: readonly string[];
  readonly face: CanvasFont;
  readonly w: number;
  readonly h: number;
  readonly cost: number;
}

interface Position {
  readonly box: Rect;
  /** The pointer leaves the plate at `base`, and runs vertically and then horizontally to `tip`. */
  readonly base: Point;
  readonly tip: Point;
  readonly cost: number;
}

export type Callout = Position & Pick<Plate, 'lines' | 'face'>;

export interface CalloutRequest {
  readonly label: string;
  /** The label points at one of these, and prefers the first. */
  readonly anchors: readonly Rect[];
  readonly obstacles: readonly Obstacle[];
  readonly area: Rect;
  readonly fontPx: number;
}

const LINE_HEIGHT = 1.22;
const USUAL_GAP = 0.55;
/** The distances from the subject to try, in multiples of the type size. */
const GAPS = [0.3, USUAL_GAP, 0.8, 1.1, 1.5, 2, 2.5, 3, 3.7, 4.5, 5.5, 7, 9, 12];
/** The places along an edge at which the pointer may start or end, best first. */
const PLATE_SHARES = [0.5, 0.3, 0.7, 0.15, 0.85, 0, 1];
const ANCHOR_SHARES = [0.5, 0.25, 0.75, 0.38, 0.62, 0.08, 0.92];
const LINE_COUNT_COSTS = [0, 20, 60];
const SMALL_TYPE_COST = 55;
const BEND_OFFSETS = [1, 2, 3, -1, -2];
const DISTANCE_COST = 14;
const LATER_ANCHOR_COST = 60;
const TIGHT_COST = 40;
const BEND_COST = 70;
const MAX_ANCHORS = 6;

/** Returns every way to break `words` into `count` lines. */
function breaksOf(words: readonly string[], count: number): readonly (readonly string[])[] {
  if (count === 1) return [[words.join(' ')]];
  return range(1, words.length).flatMap((k) =>
    breaksOf(words.slice(k), count - 1).map((rest) => [words.slice(0, k).join(' '), ...rest]),
  );
}

/** Returns the label on one to three lines, in the usual type and in a smaller one. */
function platesFor({ label, fontPx }: CalloutRequest, measure: MeasureText): readonly Plate[] {
  return [fontPx, Math.max(13, Math.round(fontPx * 0.85))].flatMap((size, shrunk) => {
    const face = font(size, 650);
    const widthOf = (lines: readonly string[]) =>
      Math.max(...lines.map((line) => measure(line, face.font)));
    // A break after punctuation is worth some width.
    const rank = (lines: readonly string[]) =>
      widthOf(lines) * (/[:,]$/.test(lines[0] ?? '') ? 0.75 : 1);
    return LINE_COUNT_COSTS.flatMap((cost, k) => {
      const lines = least(breaksOf(label.split(' '), k + 1), rank);
      if (!lines) return [];
      const w = Math.ceil(widthOf(lines) + size * (1.3 - 0.4 * shrunk));
      const h = Math.round(size * (lines.length * LINE_HEIGHT + 0.6 - 0.25 * shrunk));
      return { lines, face, w, h, cost: cost + SMALL_TYPE_COST * shrunk };
    });
  });
}

/** Returns the positions above and below `anchor`. */
function stackedPositions({ w, h, face }: Plate, anchor: Rect, area: Rect, gap: number) {
  const corner = Math.min(w / 2, face.size * 0.9);
  const shares = anchor.w > 3 * face.size ? ANCHOR_SHARES : [0.5];
  const sides = [
    { tipY: anchor.y - 1, baseY: anchor.y - gap, y: anchor.y - gap - h },
    { tipY: bottom(anchor) + 1, baseY: bottom(anchor) + gap, y: bottom(anchor) + gap },
  ];
  // A crowded picture tries tens of thousands of positions, for which `flatMap` is too slow.
  const positions: Position[] = [];
  for (const [side, { tipY, baseY, y }] of sides.entries())
    for (const [j, anchorShare] of shares.entries()) {
      const x = anchor.x + anchor.w * anchorShare;
      const base = { x, y: baseY };
      const tip = { x, y: tipY };
      PLATE_SHARES.forEach((share, k) => {
        const left = clamp(x - corner - (w - 2 * corner) * share, area.x, right(area) - w);
        positions.push({ box: rect(left, y, w, h), base, tip, cost: 3 * side + 4 * j + k });
      });
    }
  return positions;
}

/** Returns the positions whose pointer runs beside `anchor`, and then turns toward it. */
function bentPositions(plate: Plate, anchor: Rect, area: Rect, gap: number): readonly Position[] {
  const { y } = center(anchor);
  const inner = insetRect(area, plate.face.size, 0);
  return BEND_OFFSETS.flatMap((offset) => {
    const tip = { x: offset < 0 ? anchor.x - 1 : right(anchor) + 1, y };
    const lane = rect(tip.x + offset * plate.face.size, anchor.y, 0, anchor.h);
    const detourCost = DISTANCE_COST * Math.abs(offset);
    return stackedPositions(plate, lane, area, gap)
      .filter(({ base }) => contains(inner, base))
      .map(({ box, base, cost }) => ({ box, base, tip, cost: cost + detourCost }));
  });
}

const flipPoint = ({ x, y }: Point): Point => ({ x: y, y: x });
const flip = ({ x, y, w, h }: Rect): Rect => rect(y, x, h, w);

const positionsAround = (plate: Plate, anchor: Rect, area: Rect, gap: number): Position[] => [
  ...stackedPositions(plate, anchor, area, gap),
  ...stackedPositions({ ...plate, w: plate.h, h: plate.w }, flip(anchor), flip(area), gap).map(
    ({ box, base, tip, cost }) => ({
      box: flip(box),
      base: flipPoint(base),
      tip: flipPoint(tip),
      cost,
    }),
  ),
];

/** A label that lies on another machine's card would seem to describe that machine. */
function hollowCost(card: Rect, cost: number, plate: Rect, tip: Point): number {
  const isOwn = contains(insetRect(card, -3), tip);
  const foreignShare = isOwn ? 0 : overlapArea(card, plate) / (plate.w * plate.h);
  return cost * (Number(!encloses(card, plate)) + 4 * foreignShare);
}

/** Adds up what a position covers, but stops at `limit`. */
function coveredCost({ box, base, tip }: Position, obstacles: readonly Obstacle[], limit: number) {
  const plate = insetRect(box, -1.5);
  const [dx, dy] = [Math.abs(tip.x - base.x), Math.abs(tip.y - base.y)];
  const upright = rect(base.x, Math.min(base.y, tip.y), 0, dy);
  const level = rect(Math.min(base.x, tip.x), tip.y, dx, 0);
  let total = 0;
  for (const { box: other, cost, isHollow, isCrossable } of obstacles) {
    if (overlaps(plate, other)) total += isHollow ? hollowCost(other, cost, plate, tip) : cost;
    else if (!isHollow && !isCrossable && (overlaps(upright, other) || overlaps(level, other)))
      total += Math.min(cost, COSTS.value);
    if (total >= limit) break;
  }
  return total;
}

/** Returns the position in `area` that is nearest to the subject and covers the least. */
export function placeCallout(request: CalloutRequest, measure: MeasureText): Callout | null {
  const { anchors, area, fontPx } = request;
  // Boxes come from many kinds of items. The search reads copies of one shape much faster.
  const obstacles = request.obstacles
    .map(({ box: { x, y, w, h }, cost, isHollow = false, isCrossable = false }) => ({
      box: rect(x, y, w, h),
      cost,
      isHollow,
      isCrossable,
    }))
    .sort((a, b) => b.cost - a.cost);
  const plates = platesFor(request, measure);
  // A subject that fills the picture has no free side, so the label points at its upper edge.
  const edges = anchors.flatMap((box) => (box.h > area.h / 2 ? { ...box, h: 0 } : []));
  const trials = [...anchors.slice(0, MAX_ANCHORS), ...edges].flatMap((anchor, k) =>
    plates.flatMap((plate) =>
      GAPS.flatMap((gap) => {
        const floor =
          plate.cost +
          (gap < USUAL_GAP ? TIGHT_COST : DISTANCE_COST * gap) +
          (k && LATER_ANCHOR_COST + k);
        return [
          { anchor, plate, gap, floor, positions: positionsAround },
          { anchor, plate, gap, floor: floor + BEND_COST, positions: bentPositions },
        ];
      }),
    ),
  );
  let best: Callout | null = null;
  let limit = Infinity;
  for (const { anchor, plate, gap, floor, positions } of trials.sort((a, b) => a.floor - b.floor)) {
    if (floor >= limit) break;
    for (const position of positions(plate, anchor, insetRect(area, 1), gap * fontPx)) {
      if (floor + position.cost >= limit || !encloses(area, position.box)) continue;
      const cost = floor + position.cost + coveredCost(position, obstacles, limit - floor);
      if (cost < limit) [best, limit] = [{ ...plate, ...position }, cost];
    }
  }
  return best;
}

export function drawCallout(pen: Pen, { box, base, tip, lines, face }: Callout): void {
  const { text: fill, stage } = pen.colors;
  const dy = Math.sign(tip.y - base.y);
  const dx = dy === 0 ? Math.sign(tip.x - base.x) : 0;
  const length = Math.hypot(tip.x - base.x, tip.y - base.y);
  const half = face.size * 0.45;
  const hasStem = length > face.size * 1.1;
  const at = (ahead: number, aside: number) => [
    base.x + dx * ahead + dy * aside,
    base.y + dy * ahead + dx * aside,
  ];
  pen.withOwner('subject', 1, () => {
    pen.rect('plate', 'label', box, half, { fill });
    const corners = [...at(-1, -half), ...at(hasStem ? half : length, 0), ...at(-1, half)];
    pen.polygon('pointer', 'label', corners, { fill });
    if (hasStem) {
      pen.poly('stem', 'label', [base.x, base.y, base.x, tip.y, tip.x, tip.y], {
        stroke: fill,
        width: half / 4,
      });
      pen.circle('tip', 'label', tip.x, tip.y, half / 2, { fill });
    }
    const { x, y } = center(box);
    lines.forEach((line, k) => {
      pen.label(`line-${k}`, line, x, y + (k - (lines.length - 1) / 2) * face.size * LINE_HEIGHT, {
        face,
        fill: stage,
        align: 'center',
      });
    });
  });
}

export const calloutFontPx = (widthPx: number, scale: number): number =>
  Math.round((widthPx < 600 ? 14 : widthPx < 900 ? 16 : 18) * scale);

/** Leaves out the text that the label would cut. A tag's plate goes with its text. */
export function withoutCovered(items: readonly DisplayItem[], callout: Callout | null) {
  if (!callout) return items;
  const covered = items.filter(
    (item) =>
      (item.kind === 'text' || item.id.endsWith('.tag')) && overlaps(boundsOf(item), callout.box),
  );
  return items.filter(
    (item) =>
      !covered.some((each) => (each.kind === 'text' ? each === item : item.id.startsWith(each.id))),
  );
}

/** Labels one mark of a view that keeps its own colors, and avoids covering the `avoided` boxes. */
export function drawMarkLabel(
  pen: Pen,
  label: string,
  anchor: Rect,
  avoided: readonly Rect[],
  area: Rect,
): void {
  const obstacles = [
    ...avoided.map((box) => ({ box, cost: COSTS.name })),
    { box: anchor, cost: COSTS.subject },
  ];
  const request = { label, anchors: [anchor], obstacles, area, fontPx: 13 };
  const callout = placeCallout(request, pen.measure);
  if (callout) drawCallout(pen, callout);
}
