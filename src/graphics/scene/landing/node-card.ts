import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { NodeStatus } from '../../../status/components/nodes.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, overlaps, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { canvasFonts, createCanvasFont } from '../theme/fonts.ts';
import type { LandingLayout } from './layout.ts';
import { MIN_LABELED_CARD_PX } from './zone-layout.ts';

/** The data shown on a storage node's card. */
export interface NodeCard {
  readonly name: string;
  /**
   * The node's status if it is unreachable, or null if it is reachable. An unreachable node still
   * shows its log.
   */
  readonly downStatus: NodeStatus | null;
  readonly isPoweredOff: boolean;
  readonly segment: SegmentView;
  /** The group's latest LSNs. Each has the same position on every card. */
  readonly recentLsns: readonly Lsn[];
  /** The LSNs of the latest write. */
  readonly writeLsns: readonly Lsn[];
  /** True if the writer has received this segment's ack for the latest write. */
  readonly acked: boolean;
  /** The LSN of the record that the user has selected, or null. */
  readonly selectedLsn: Lsn | null;
  readonly label?: NodeCardLabel | undefined;
}

/** A line under the node's name: either "storage node" or a position in its log. */
export interface NodeCardLabel {
  readonly kind: 'name' | 'lsn';
  /** Alternative wordings, longest first. */
  readonly alternatives: readonly string[];
}

const hasRecord = ({ scl, ahead }: SegmentView, lsn: Lsn): boolean =>
  lsn <= scl || ahead.some(({ first, last }) => lsn >= first && lsn <= last);

const cardPadding = ({ w, h }: Rect): number => (h < 62 ? 7 : w < 110 ? 10 : h < 90 ? 11 : 14);

/** Returns the bounds of the log within a card. */
export function cardLogRect(card: Rect): Rect {
  const pad = cardPadding(card);
  const h = Math.min(28, card.h * 0.4);
  return { x: card.x + pad - 4, y: bottom(card) - h - 2, w: card.w - 2 * pad + 8, h };
}

/** Returns the opacity of a card's hatching, or 0 for no hatching. */
function hatchOpacity({ downStatus, isPoweredOff }: NodeCard): number {
  if (isPoweredOff) return 0.4;
  return downStatus === null || downStatus.name === 'isolated' ? 0 : 0.16;
}

function drawStatus(pen: Pen, { downStatus }: NodeCard, box: Rect, pad: number): void {
  const { colors } = pen;
  const small = box.w < 110;
  const y = box.y + pad + (small ? 7 : 8);
  const x = right(box) - pad - (small ? 6 : 8);
  const icon = downStatus?.icon ?? 'power';
  // Show the status label only if it leaves enough of the line for the node's name.
  const fits =
    downStatus && pen.measure(downStatus.label, canvasFonts.name.font) <= box.w - 2 * pad - 46;
  if (!fits || small) {
    const sizePx = small ? 14 : 18;
    drawIcon(pen, icon, x, y, sizePx, downStatus ? colors.failText : colors.faint);
  } else {
    const textStyle = { face: 'name', fill: colors.failText, align: 'right' } as const;
    const w = pen.text('state', downStatus.label, right(box) - pad, y + 4, textStyle);
    drawIcon(pen, icon, right(box) - pad - w - 10, y, 12, colors.failText);
  }
}

/**
 * Draws a tick for each recent record that the segment holds. The latest write's records are drawn
 * as colored bars.
 */
function drawLog(pen: Pen, card: NodeCard, box: Rect, pad: number): void {
  const { colors } = pen;
  const { recentLsns, writeLsns, acked, downStatus, segment, selectedLsn } = card;
  const base = bottom(box) - pad + 1;
  const [left, end] = [box.x + pad, right(box) - pad];
  const tickColor = downStatus ? colors.ghost : colors.tick;
  pen.lines('log', 'ruler', [left, base, end, base], { stroke: tickColor, width: 1.5 });
  const pitch = (end - left - 6) / Math.max(11, recentLsns.length - 1);
  const height = Math.min(17, box.h * 0.2);
  const stored = recentLsns.flatMap((lsn, k) =>
    hasRecord(segment, lsn) ? [{ lsn, x: left + 3 + k * pitch }] : [],
  );
  const old = stored.filter(({ lsn }) => !writeLsns.includes(lsn));
  const marks = old.flatMap(({ x }) => [x, base, x, base - height * 0.62]);
  pen.lines('records', 'ruler', marks, { stroke: tickColor, width: 1.5 });
  const size = { w: Math.min(5, pitch - 1.5), h: height };
  for (const { lsn, x } of stored)
    if (writeLsns.includes(lsn))
      drawRecordTick(pen, lsn, { x, y: base - 1, ...size }, acked, lsn === selectedLsn ? 3 : 1);
}

/**
 * Draws a record as a bar on a segment's log, in green once the writer has received the ack. `x` is
 * the bar's center and `y` is its bottom.
 */
export function drawRecordTick(
  pen: Pen,
  lsn: Lsn,
  { x, y, w, h }: Rect,
  acked: boolean,
  width = 1,
): void {
  const { colors } = pen;
  const [fill, stroke] = acked ? [colors.ack, colors.ackStroke] : [colors.redo, colors.redoStroke];
  const bar = { x: x - w / 2, y: y - h, w, h };
  pen.rect(`record-${lsn}`, 'pip', bar, 1.5, { fill, stroke, width });
}

/**
 * Draws a storage node's frame, with a dashed border if it is not `up`. `hatch` is the opacity of
 * the hatching, or 0 for none.
 */
export function drawCardFrame(pen: Pen, box: Rect, up: boolean, hatch: number, alpha = 1): void {
  const { colors } = pen;
  const edge = up
    ? { stroke: colors.lineStrong, width: 1.25 }
    : { stroke: colors.failStroke, width: 2, dash: [6, 4] };
  pen.rect('plate', 'frame', box, 10, { fill: colors.surface, ...edge }, alpha);
  if (hatch > 0) pen.hatch('down', box, 10, colors.fail, hatch);
}

const OUTSIDE_LABEL_SIZE = { w: 104, h: 16 };

/**
 * Returns where the label goes if the card is too short for a third line: away from the hexagon,
 * or above or below the card if the screen ends there. Returns null if the label fits inside.
 */
export function outsideLabelRect(box: Rect, layout: LandingLayout): Rect | null {
  const { narrow, center, widthPx } = layout;
  if (box.h >= (narrow ? MIN_LABELED_CARD_PX : 72)) return null;
  const { w, h } = OUTSIDE_LABEL_SIZE;
  const x = box.x < center.x ? box.x - 6 - w : right(box) + 6;
  if (x >= 0 && x + w <= widthPx) return { x, y: box.y + (box.h - h) / 2, w, h };
  return { ...box, y: bottom(box) < center.y ? box.y - h - 1 : bottom(box) + 1, h };
}

function labelPosition(box: Rect, layout: LandingLayout) {
  const outside = outsideLabelRect(box, layout);
  if (!outside) {
    const pad = cardPadding(box);
    const y = box.y + Math.max(pad + 26, box.h / 2 + 4);
    return { x: box.x + pad, y, maxWidth: box.w - 2 * pad + 4, align: 'left' } as const;
  }
  const line = { y: outside.y + 12, maxWidth: outside.w };
  return outside.x < box.x
    ? ({ ...line, x: right(outside), align: 'right' } as const)
    : ({ ...line, x: outside.x, align: 'left' } as const);
}

function drawLabel(pen: Pen, { label, acked }: NodeCard, box: Rect, layout: LandingLayout): void {
  const outside = outsideLabelRect(box, layout);
  if (!label || (outside && layout.cards.some((card) => overlaps(card, outside)))) return;
  const { colors } = pen;
  const size = box.w < 110 || box.h < 90 ? 12 : 14;
  const isName = label.kind === 'name';
  const face = isName
    ? createCanvasFont('ui', size, 500)
    : createCanvasFont('mono', Math.min(size, 13), 600);
  const fill = isName ? colors.muted : acked ? colors.ackText : colors.redoText;
  const { x, y, maxWidth, align } = labelPosition(box, layout);
  pen.text('label', pen.pickFittingText(label.alternatives, face, maxWidth), x, y, {
    face,
    fill,
    align,
  });
}

/** Draws a storage node's card: its name, its status or power icon, and its segment's log. */
export function drawNodeCard(pen: Pen, card: NodeCard, box: Rect, layout: LandingLayout): void {
  const { colors } = pen;
  const small = box.w < 110;
  const low = box.h < 60;
  const pad = cardPadding(box);
  const up = card.downStatus === null;
  drawCardFrame(pen, box, up, hatchOpacity(card));
  const face = small || low ? 'countSmall' : 'cardTitle';
  const fill = up ? colors.text : colors.failText;
  pen.text('name', card.name, box.x + pad, box.y + pad + (face === 'cardTitle' ? 15 : 12), {
    face,
    fill,
  });
  drawStatus(pen, card, box, pad);
  drawLabel(pen, card, box, layout);
  drawLog(pen, card, box, pad);
}
