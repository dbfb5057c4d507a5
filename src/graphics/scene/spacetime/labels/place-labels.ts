/** Places labels in the rows above and below their lanes, where they cover no lane's marks. */
import type { Rect } from '../../drawing/display-list.ts';
import { clamp, overlaps, rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { SpacetimeLayout } from '../spacetime-types.ts';

export interface LaneLabel {
  readonly id: string;
  /** Alternatives, the longest first. */
  readonly texts: readonly string[];
  readonly x: number;
  readonly y: number;
  readonly fill: string;
  /** A bold label states a result. It may slide along its lane to find room. */
  readonly isBold?: boolean;
  /** The label of a period may slide up to here. */
  readonly untilX?: number;
  /** The distance to keep from `x`. */
  readonly clearancePx?: number;
}

const HEIGHT_PX = 15;
const PADDING_PX = 3;
const LANE_GAP_PX = 5;
/** With less space between two lanes, a label below one would seem to belong to the next. */
const MIN_TWO_ROW_STEP_PX = 2 * (HEIGHT_PX + LANE_GAP_PX);

function findPlace(
  { x, y, isBold, untilX = x, clearancePx = 4 }: LaneLabel,
  w: number,
  { leftPx, widthPx, bottomPx, lanes }: SpacetimeLayout,
  occupied: readonly Rect[],
): Rect | undefined {
  if (w + PADDING_PX > widthPx - leftPx) return undefined;
  const rows = [y - LANE_GAP_PX - HEIGHT_PX];
  if (lanes.stepPx >= MIN_TWO_ROW_STEP_PX) rows.push(y + LANE_GAP_PX);
  for (const top of rows.filter((each) => each >= 0 && each + HEIGHT_PX <= bottomPx)) {
    const row = rect(0, Math.round(top), widthPx, HEIGHT_PX);
    const others = occupied.filter((box) => overlaps(box, row));
    const slid = others
      .map((box) => box.x + box.w + PADDING_PX)
      .filter((left) => left > x && (isBold || left + w <= untilX));
    const before = untilX > x ? [] : [x - clearancePx - w];
    for (const left of [x + clearancePx, ...before, ...slid]) {
      const box = { ...row, x: Math.floor(clamp(left, leftPx, widthPx - w - PADDING_PX)), w };
      if (!others.some((other) => overlaps(other, box))) return box;
    }
  }
  return undefined;
}

/** Draws the labels in order. One that fits nowhere is left out. */
export function drawLaneLabels(
  pen: Pen,
  layout: SpacetimeLayout,
  labels: readonly LaneLabel[],
  obstacles: readonly Rect[],
): void {
  const occupied = [...obstacles];
  const { leftPx, widthPx, narrow } = layout;
  for (const label of labels.filter(({ x, untilX = x }) => untilX >= leftPx && x <= widthPx)) {
    const { id, fill, texts } = label;
    const face = label.isBold ? 'name' : 'dense';
    for (const text of narrow ? texts.slice(-1) : texts) {
      const w = pen.widthOf(text, face) + 2 * PADDING_PX;
      const box = findPlace(label, w, layout, occupied);
      if (!box) continue;
      occupied.push(box);
      pen.rect(`paper ${id}`, 'label', box, 0, { fill: pen.colors.band, alpha: 0.85 });
      pen.text(`label ${id}`, text, box.x + PADDING_PX, box.y + 12, { face, fill });
      break;
    }
  }
}
