import { canvasFonts } from '../theme/fonts.ts';
import type { MeasureText, Point, Rect } from './display-list.ts';
import { encloses, overlaps, rect } from './geometry.ts';

export interface LabelRequest {
  readonly id: string;
  readonly text: string;
  readonly fill: string;
  readonly anchor: Point;
  /** The gap between an anchor and the text, in pixels. */
  readonly clearance: number;
  readonly priority: number;
}

export interface PlacedLabel {
  readonly request: LabelRequest;
  /** `x` and `y` give the left end of the text's baseline. */
  readonly x: number;
  readonly y: number;
  readonly box: Rect;
}

const LABEL_FACE = canvasFonts.figure;
const ASCENT_PX = 9.5;
const DESCENT_PX = 3.5;
const PADDING_PX = 2;
export const MAX_LABELS = 8;

type LabelPlacement = (anchor: Point, w: number, clearance: number) => Point;

/**
 * Candidate positions to the right of, to the left of, above and below an anchor. Each returns the
 * left end of the baseline.
 */
const PLACEMENTS: readonly LabelPlacement[] = [
  ({ x, y }, _, clearance) => ({ x: x + clearance, y: y + 4 }),
  ({ x, y }, w, clearance) => ({ x: x - clearance - w, y: y + 4 }),
  ({ x, y }, w, clearance) => ({ x: x - w / 2, y: y - clearance - DESCENT_PX }),
  ({ x, y }, w, clearance) => ({ x: x - w / 2, y: y + clearance + ASCENT_PX }),
];

const labelBounds = ({ x, y }: Point, w: number): Rect =>
  rect(
    x - PADDING_PX,
    y - ASCENT_PX - PADDING_PX,
    w + 2 * PADDING_PX,
    ASCENT_PX + DESCENT_PX + 2 * PADDING_PX,
  );

/** How many labels to show: all that fit (`usual`), or only the most important (`few`). */
export const LABEL_DENSITIES = ['usual', 'few'] as const;
export type LabelDensity = (typeof LABEL_DENSITIES)[number];

/**
 * Places labels greedily, highest priority first. Each takes the first candidate position that is
 * inside `area` and overlaps neither an obstacle nor an earlier label. A label is omitted if it
 * fits nowhere.
 */
export function placeLabels(
  requests: readonly LabelRequest[],
  area: Rect,
  obstacles: readonly Rect[],
  measure: MeasureText,
): readonly PlacedLabel[] {
  const occupied = [...obstacles];
  const placed: PlacedLabel[] = [];
  for (const request of requests.toSorted((a, b) => b.priority - a.priority)) {
    if (placed.length === MAX_LABELS) break;
    const w = measure(request.text, LABEL_FACE.font);
    for (const place of PLACEMENTS) {
      const { x, y } = place(request.anchor, w, request.clearance);
      const at = { x: Math.round(x), y: Math.round(y) };
      const box = labelBounds(at, w);
      if (!encloses(area, box) || occupied.some((other) => overlaps(other, box))) continue;
      occupied.push(box);
      placed.push({ request, ...at, box });
      break;
    }
  }
  return placed;
}
