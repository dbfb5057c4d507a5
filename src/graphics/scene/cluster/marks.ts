/** The marks that the cluster picture, the inside of its machines and the Log view share. */
import { pointRadial } from 'd3-shape';
import type { LogModel, RecordMark, Tone } from '../../../analysis/cluster/model.ts';
import type { ItemRole, PaintStyle, Point, Rect } from '../drawing/display-list.ts';
import {
  bottom,
  center,
  clamp,
  crossLines,
  diamondCorners,
  type LineEnds,
  rect,
  rectAround,
} from '../drawing/geometry.ts';
import { font, type LineStyle, type Pen } from '../drawing/pen.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type { NodePlace } from './layout/types.ts';

const TEXT_COLORS = {
  plain: 'muted',
  redo: 'redoText',
  ack: 'ackText',
  page: 'pageText',
  gossip: 'gossipText',
  warn: 'warnText',
  fail: 'failText',
} as const;

export const textColor = (colors: SceneColors, tone: Tone): string => colors[TEXT_COLORS[tone]];

/**
 * Amber means "not yet durable", so for durable redo this returns a pen that draws it in green.
 * Logs, messages and pages must all turn green together, or a committed value would look unsafe.
 * Only a replica's records wait, until the replica has learned that they are durable.
 */
export function redoPen(pen: Pen, isDurable: boolean): Pen {
  if (!isDurable) return pen;
  const { ack, ackStroke, ackText, onAck } = pen.colors;
  return pen.recolored({ redo: ack, redoStroke: ackStroke, redoText: ackText, onRedo: onAck });
}

export const isDurableIn = ({ durableLsn = -1 }: LogModel, lsn: number | undefined): boolean =>
  lsn !== undefined && lsn <= durableLsn;

export const DASH = [5, 4];

/** How deep a record's notch is, and how long its tip. */
export const recordTipPx = ({ w, h }: Pick<Rect, 'w' | 'h'>): number =>
  Math.min(6, h * 0.25, w * 0.35);

/** Draws the shape that a redo record has on every screen: a chevron that points toward newer redo. */
export function drawChevron(
  pen: Pen,
  name: string,
  box: Rect,
  style: PaintStyle,
  role: ItemRole = 'pip',
): void {
  const { x, y, w, h } = box;
  const [tip, middle] = [recordTipPx(box), y + h / 2];
  const front = [x + w - tip, y, x + w, middle, x + w - tip, y + h];
  pen.polygon(name, role, [x, y, ...front, x, y + h, x + tip, middle], style);
}

export type DrawnMark = RecordMark | 'gossiped' | 'applied';

/** Draws one record of a log, centered on a point. `w` and `h` are the size of a followed record. */
export function drawRecordMark(pen: Pen, name: string, mark: DrawnMark, { x, y, w, h }: Rect) {
  const { colors } = pen;
  const box = (scale: number, style: PaintStyle): void => {
    drawChevron(pen, name, rectAround({ x, y }, w * scale, h * scale), style);
  };
  const hollow = { fill: colors.card, width: 1.25 };
  switch (mark) {
    case 'none':
      return;
    case 'earlier':
      return box(0.66, { fill: colors.record });
    case 'applied':
      return box(1, { fill: colors.pageTint, stroke: colors.pageStroke, width: 1.75 });
    case 'gossiped':
      return box(0.8, { fill: colors.gossip });
    case 'collected':
      return box(0.6, { ...hollow, stroke: colors.record });
    case 'queued':
      return box(1, { ...hollow, stroke: colors.redoStroke, dash: [2, 3] });
    case 'pending':
      return box(1, { fill: colors.redo, stroke: colors.redoStroke, width: 1.25 });
    case 'durable':
      return box(1, { fill: colors.ack });
    case 'beyond gap':
      return box(1, { ...hollow, stroke: colors.redoStroke, width: 1.5 });
    case 'copied':
      return box(1, { ...hollow, stroke: colors.ackStroke, width: 2, dash: [3, 2] });
    case 'missing': {
      const cross = crossLines(x, y, Math.min(4.5, w / 2, h / 3));
      return pen.lines(`${name}-missing`, 'mark', cross, { stroke: colors.failText, width: 1.75 });
    }
    case 'annulled':
    case 'truncated': {
      const style = mark === 'annulled' ? { fill: colors.line } : { dash: [3, 2] };
      box(1, { ...hollow, stroke: colors.failStroke, ...style });
      const slash = [x - w / 2 - 3, y + h / 2, x + w / 2 + 3, y - h / 2];
      return pen.lines(`${name}-annulled`, 'mark', slash, { stroke: colors.failStroke, width: 2 });
    }
  }
}

/** Draws the triangle that marks an SCL, with its tip at `x`, `y`. */
export function drawSclMark(pen: Pen, x: number, y: number, size: number): void {
  const corners = [x, y, x + size * 0.7, y + size, x - size * 0.7, y + size];
  pen.polygon('scl-mark', 'mark', corners, { fill: pen.colors.text });
}

/** Marks an SCL between a node's log and the bottom of its row. */
export function drawSclUnderLog(pen: Pen, x: number, { box, logY, record }: NodePlace): void {
  const size = clamp(bottom(box) - logY - record.h / 2 - 3, 3, 8);
  drawSclMark(pen, x, logY + record.h / 2 + 1, size);
}

/** Draws the diamond that ends a mini-transaction's bracket. */
export function drawMtrEnd(pen: Pen, name: string, x: number, y: number): void {
  pen.polygon(name, 'mark', diamondCorners(x, y, 5), { fill: pen.colors.text });
}

export interface PageStyle {
  readonly stroke: string;
  /** Marks one of its rows as changed by redo. */
  readonly isChanged?: boolean;
  /** Draws only a dashed outline, for a page that has not arrived. */
  readonly isAwaited?: boolean;
  /** Fills the page with its outline's color. */
  readonly isSolid?: boolean;
}

/** The width of a page, relative to its height. */
export const PAGE_ASPECT = 0.78;

/** Returns the corners of a page, whose upper right one is cut. */
export function pageOutline({ x, y, w, h }: Rect): readonly number[] {
  const fold = Math.min(h * 0.24, 14);
  return [x, y, x + w - fold, y, x + w, y + fold, x + w, y + h, x, y + h];
}

/** Draws a small page of height `h`, centered on a point. */
export function drawPageIcon(pen: Pen, name: string, at: Point, h: number, style: PageStyle): void {
  const { stroke, isChanged, isAwaited, isSolid } = style;
  const w = h * PAGE_ASPECT;
  const [x, y] = [at.x - w / 2, at.y - h / 2];
  const outline = pageOutline(rect(x, y, w, h));
  const edge = { stroke, width: h > 24 ? 1.5 : 1.1, ...(isAwaited && { dash: [3, 3] }) };
  pen.polygon(name, 'chip', outline, { fill: isSolid ? stroke : pen.colors.card, ...edge });
  if (isAwaited) return;
  const row = (k: number) => {
    const rowY = y + h * (0.4 + k * 0.19);
    return [x + w * 0.22, rowY, x + w * 0.78, rowY];
  };
  if (h > 20) pen.lines(`${name}-rows`, 'detail', [0, 1, 2].flatMap(row), { stroke, alpha: 0.6 });
  if (isChanged)
    pen.lines(`${name}-changed`, 'mark', row(1), { stroke: pen.colors.redo, width: h / 8 });
}

export const TAG_FONT = font(13, 600);
export const TAG_HEIGHT_PX = 22;

export const tagWidth = (pen: Pen, text: string): number => pen.widthOf(text, TAG_FONT) + 14;

/** Draws a label on a tinted plate, which keeps it legible over wires. */
export function drawTag(pen: Pen, text: string, box: Rect, tone: Tone): void {
  const { colors } = pen;
  const fill = textColor(colors, tone);
  const { x, y } = center(box);
  pen.rect('tag', 'label', box, 6, { fill: colors.surface });
  pen.rect('tag-tint', 'label', box, 6, {
    fill: tone === 'redo' ? colors.redo : fill,
    alpha: 0.16,
  });
  pen.label('tag-text', text, x, y, { face: TAG_FONT, fill, align: 'center' });
}

/** Draws an arrowhead at `tip` that points away from `from`. */
export function drawArrowhead(pen: Pen, from: Point, tip: Point, stroke: string, width = 2): void {
  // D3 measures angles clockwise from the top.
  const angle = Math.atan2(from.y - tip.y, from.x - tip.x) + Math.PI / 2;
  const wing = (turn: number) => {
    const [dx, dy] = pointRadial(angle + turn, 8);
    return [tip.x + dx, tip.y + dy];
  };
  pen.poly('arrow', 'mark', [...wing(0.6), tip.x, tip.y, ...wing(-0.6)], { stroke, width });
}

export function drawArrowLine(
  pen: Pen,
  [from, to]: LineEnds,
  style: LineStyle & { stroke: string },
) {
  pen.lines('wire', 'edge', [from.x, from.y, to.x, to.y], style);
  drawArrowhead(pen, from, to, style.stroke, style.width);
}

/** Draws the two arrows on a slider's handle, with their tips `reachPx` from its middle. */
export function drawGripArrows(pen: Pen, { x, y }: Point, reachPx: number, arm: number): void {
  for (const side of [-1, 1]) {
    const tip = x + side * reachPx;
    const points = [tip - side * arm, y - arm, tip, y, tip - side * arm, y + arm];
    pen.poly(`arrow${side}`, 'icon', points, { stroke: pen.colors.stage, width: 1.75 });
  }
}
