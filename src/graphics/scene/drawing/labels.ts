import { canvasFonts } from '../theme/fonts.ts';
import type { MeasureText, Point, Rect } from './display-list.ts';
import { encloses, overlaps, rect } from './geometry.ts';

export interface LabelRequest {
  readonly id: string;
  readonly text: string;
  readonly fill: string;
  /** Places it may stand beside, best first. */
  readonly anchors: readonly Point[];
  /** Free distance from an anchor to the text. */
  readonly clearance: number;
  readonly priority: number;
}

export interface PlacedLabel {
  readonly request: LabelRequest;
  /** Left end of the baseline. */
  readonly x: number;
  readonly y: number;
  readonly box: Rect;
}

const LABEL_FACE = canvasFonts.figure;
const ASCENT_PX = 9.5;
const DESCENT_PX = 3.5;
const PADDING_PX = 2;
export const MAX_LABELS = 12;

type LabelPlacement = (anchor: Point, w: number, clearance: number) => Point;

/** Right, left, above, below of an anchor, as left ends of a baseline. */
const PLACEMENTS: readonly LabelPlacement[] = [
  ({ x, y }, _, clearance) => ({ x: x + clearance, y: y + 4 }),
  ({ x, y }, w, clearance) => ({ x: x - clearance - w, y: y + 4 }),
  ({ x, y }, w, clearance) => ({ x: x - w / 2, y: y - clearance - DESCENT_PX }),
  ({ x, y }, w, clearance) => ({ x: x - w / 2, y: y + clearance + ASCENT_PX }),
];

function* candidatePositions(request: LabelRequest, w: number): Generator<Point> {
  for (const anchor of request.anchors)
    for (const side of PLACEMENTS) yield side(anchor, w, request.clearance);
}

const labelBounds = ({ x, y }: Point, w: number): Rect =>
  rect(
    x - PADDING_PX,
    y - ASCENT_PX - PADDING_PX,
    w + 2 * PADDING_PX,
    ASCENT_PX + DESCENT_PX + 2 * PADDING_PX,
  );

/** How many labels somebody wants: all that have room, or those alone that matter most. */
export const LABEL_DENSITIES = ['usual', 'few'] as const;
export type LabelDensity = (typeof LABEL_DENSITIES)[number];

interface LabelOptions {
  readonly maxLabels?: number;
  /** What matters less is left out even where there is room. */
  readonly minPriority?: number;
  /** The same text may stand in several places. */
  readonly allowRepeats?: boolean;
}

/**
 * Places labels by priority: each at the first side of the first anchor where it is whole inside
 * `area` and touches neither an obstacle nor a label placed before. What fits nowhere is left out, and so
 * is what another label says already, unless it may be repeated.
 */
export function placeLabels(
  requests: readonly LabelRequest[],
  area: Rect,
  obstacles: readonly Rect[],
  measure: MeasureText,
  { maxLabels = MAX_LABELS, minPriority = 0, allowRepeats = false }: LabelOptions = {},
): readonly PlacedLabel[] {
  const occupied = [...obstacles];
  const placed: PlacedLabel[] = [];
  const order = requests
    .filter(({ priority }) => priority >= minPriority)
    .sort((a, b) => b.priority - a.priority);
  const placedTexts = new Set<string>();
  for (const request of order) {
    if (!allowRepeats && placedTexts.has(request.text)) continue;
    if (placed.length === maxLabels) break;
    const w = measure(request.text, LABEL_FACE.font);
    for (const { x, y } of candidatePositions(request, w)) {
      const at = { x: Math.round(x), y: Math.round(y) };
      const box = labelBounds(at, w);
      if (!encloses(area, box) || occupied.some((other) => overlaps(other, box))) continue;
      occupied.push(box);
      placed.push({ request, ...at, box });
      placedTexts.add(request.text);
      break;
    }
  }
  return placed;
}
