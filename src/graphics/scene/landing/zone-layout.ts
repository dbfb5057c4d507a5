/** Fits each Availability Zone's label, instance and client between the storage nodes' cards. */
import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../drawing/geometry.ts';

/** The place of the one instance per AZ that is drawn at full size. */
interface InstanceSeat {
  readonly box: Rect;
  /** The center of the client's dot while the client is connected to this instance. */
  readonly client: Point;
  /** The line that the client's dot and labels may fill. */
  readonly clientRow: Rect;
}

export interface ZoneLabel {
  readonly az: Az;
  readonly box: Rect;
}

export interface ZoneLayout {
  readonly seats: Readonly<Record<Az, InstanceSeat>>;
  /** Empty if the picture is too short for labels. */
  readonly zones: readonly ZoneLabel[];
  /** The direction of the border between AZs C and B, in degrees clockwise from the top. */
  readonly borderDegrees: number;
}

interface Surroundings {
  readonly center: Point;
  readonly r: number;
  readonly cards: readonly Rect[];
  readonly clientY: number;
  readonly narrow: boolean;
  readonly short: boolean;
}

/** The height of a zone's label, and of the client's row. */
export const ROW_PX = 24;
/** The width of "AZ B" and its power icon. */
export const MIN_ZONE_LABEL_PX = 54;
/** On a phone, a shorter storage node's card has its label outside it. */
export const MIN_LABELED_CARD_PX = 56;
const LONG_LABEL_PX = 176;
const SHORT_LABEL_PX = 96;
const GAP_PX = 5;

const mirror = (box: Rect, { x }: Point): Rect => ({ ...box, x: 2 * x - right(box) });
const seatWidth = ({ narrow, r }: Surroundings): number =>
  narrow ? 124 : 2 * Math.round(clamp(r * 0.66, 64, 88));

/** Places AZ A's instance next to the border: above A1 on a tall phone, and otherwise beside it. */
function upperSeatBox(around: Surroundings, a1: Rect): Rect {
  const { center, r, clientY, narrow } = around;
  const maxW = seatWidth(around);
  const abovePx = a1.y - GAP_PX - clientY - 16;
  if (narrow && abovePx >= 34 && a1.h >= MIN_LABELED_CARD_PX) {
    const h = Math.min(44, Math.floor(abovePx));
    return rect(center.x - 12 - maxW, a1.y - GAP_PX - h, maxW, h);
  }
  const besidePx = center.x - right(a1);
  const w = Math.min(maxW, besidePx - 2 * GAP_PX);
  const gap = center.y - r - clientY;
  const h = Math.round(clamp(gap * 0.45, gap < 62 ? ROW_PX : 34, narrow ? 44 : 56));
  const margin = clamp((besidePx - w) * 0.3, GAP_PX, 48);
  const y = clientY + Math.max(ROW_PX / 2, (gap - h) * 0.48);
  return rect(Math.round(center.x - margin - w), Math.round(y), w, h);
}

function upperSeat({ center, clientY, short }: Surroundings, box: Rect): InstanceSeat {
  // In a short window, the client shares its line with the page's header.
  const reach = Math.min(center.x - GAP_PX, short ? 170 : 320);
  return {
    box,
    client: { x: box.x + box.w / 2, y: clientY },
    clientRow: rect(center.x - reach, clientY - ROW_PX / 2, 2 * reach, ROW_PX),
  };
}

/**
 * Stacks AZ B's instance, client and label between B1 and B2. If that space is too short, the
 * client and the label share a line.
 */
function lowerSeat(around: Surroundings, b1: Rect, maxH: number) {
  const { center, r } = around;
  const [left, gapW] = [right(b1) + 2, 2 * (center.x - right(b1) - 2)];
  const top = Math.round(center.y + r + clamp(r * 0.1, 6, 16));
  const labelY = Math.max(bottom(b1) + 4 - ROW_PX, top + ROW_PX);
  const clientPx = labelY - top >= 34 + ROW_PX ? clamp(labelY - top - maxH, ROW_PX, 36) : 0;
  const [w, h] = [Math.min(seatWidth(around), gapW - 8), Math.min(maxH, labelY - clientPx - top)];
  const box = rect(center.x - w / 2, labelY - clientPx - h, w, h);
  const clientRow = clientPx
    ? rect(left, labelY - ROW_PX, gapW, ROW_PX)
    : rect(left + MIN_ZONE_LABEL_PX, labelY, gapW - MIN_ZONE_LABEL_PX, ROW_PX);
  const x = Math.max(left + MIN_ZONE_LABEL_PX + 10, box.x + h / 2);
  return { seat: { box, clientRow, client: { x, y: clientRow.y + ROW_PX / 2 } }, labelY, gapW };
}

export function layoutZones(around: Surroundings): ZoneLayout {
  const { center, cards, narrow } = around;
  const [a1, a2, b1] = cards;
  if (!a1 || !a2 || !b1) throw new Error('the landing scene needs six node cards');
  const upper = upperSeatBox(around, a1);
  const { seat, labelY, gapW } = lowerSeat(around, b1, upper.h);
  const isLong = !narrow && gapW >= LONG_LABEL_PX;
  const w = isLong ? LONG_LABEL_PX : SHORT_LABEL_PX;
  const x = Math.max(0, a2.x + a2.w * (isLong ? 0.75 : 0.5) - w / 2);
  const label = rect(x, (bottom(a1) + a2.y - ROW_PX) / 2, w, ROW_PX);
  const zones = [
    { az: 'A', box: label },
    { az: 'B', box: rect(center.x - w / 2, labelY, w, ROW_PX) },
    { az: 'C', box: mirror(label, center) },
  ] as const;
  // The borders run through the hexagon's corners, unless they would cut through B1 and B2.
  const cardDegrees = (Math.atan2(center.x - b1.x, center.y - b1.y + 2) * 180) / Math.PI;
  return {
    seats: { A: upperSeat(around, upper), B: seat, C: upperSeat(around, mirror(upper, center)) },
    zones: a2.y - bottom(a1) < ROW_PX ? [] : zones,
    borderDegrees: Math.min(120, cardDegrees),
  };
}
