/** The marks that the cluster picture, the inside of its machines and the Log view share. */
import { pointRadial } from 'd3-shape';
import type { LogModel, RecordMark, Tone, Wordings } from '../../../analysis/cluster/model.ts';
import type { ItemRole, PaintStyle, Point, Rect } from '../drawing/display-list.ts';
import { center, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { type CanvasFont, createCanvasFont } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

export const font = (size: number, weight = 500): CanvasFont =>
  createCanvasFont('ui', size, weight);

/** Returns the baseline that centers a line of text on `y`. */
export const baselineAt = (y: number, { size }: CanvasFont): number => Math.round(y + size * 0.35);

/** Returns the longest wording that fits, or an empty string if none does. */
export const fitText = (pen: Pen, wordings: Wordings, face: CanvasFont, maxWidth: number): string =>
  wordings.find((each) => pen.measure(each, face.font) <= maxWidth) ?? '';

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
  pen.poly(name, role, [x, y, ...front, x, y + h, x + tip, middle], style, true);
}

/** Draws one record of a log, centered on a point. `w` and `h` are the size of a followed record. */
export function drawRecordMark(
  pen: Pen,
  name: string,
  mark: RecordMark | 'gossiped' | 'applied',
  { x, y, w, h }: Rect,
) {
  const { colors } = pen;
  const box = (scale: number, style: PaintStyle): void => {
    const bounds = rect(x - (w * scale) / 2, y - (h * scale) / 2, w * scale, h * scale);
    drawChevron(pen, name, bounds, style);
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
      const r = Math.min(4.5, w / 2, h / 3);
      const cross = [x - r, y - r, x + r, y + r, x + r, y - r, x - r, y + r];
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
  pen.poly('scl-mark', 'mark', corners, { fill: pen.colors.text }, true);
}

/** Draws the diamond that ends a mini-transaction's bracket. */
export function drawMtrEnd(pen: Pen, name: string, x: number, y: number): void {
  pen.poly(name, 'mark', [x, y - 5, x + 5, y, x, y + 5, x - 5, y], { fill: pen.colors.text }, true);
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
  pen.poly(name, 'chip', outline, { fill: isSolid ? stroke : pen.colors.card, ...edge }, true);
  if (isAwaited) return;
  const row = (k: number) => {
    const rowY = y + h * (0.4 + k * 0.19);
    return [x + w * 0.22, rowY, x + w * 0.78, rowY];
  };
  if (h > 20) pen.lines(`${name}-rows`, 'detail', [0, 1, 2].flatMap(row), { stroke }, 0.6);
  if (isChanged)
    pen.lines(`${name}-changed`, 'mark', row(1), { stroke: pen.colors.redo, width: h / 8 });
}

export const TAG_FONT = font(13, 600);
export const TAG_HEIGHT_PX = 22;

export const tagWidth = (pen: Pen, text: string): number => pen.measure(text, TAG_FONT.font) + 14;

/** Draws a label on a tinted plate, which keeps it legible over wires. */
export function drawTag(pen: Pen, text: string, box: Rect, tone: Tone): void {
  const { colors } = pen;
  const fill = textColor(colors, tone);
  const { x, y } = center(box);
  pen.rect('tag', 'label', box, 6, { fill: colors.surface });
  pen.rect('tag-tint', 'label', box, 6, { fill: tone === 'redo' ? colors.redo : fill }, 0.16);
  pen.text('tag-text', text, x, baselineAt(y, TAG_FONT), { face: TAG_FONT, fill, align: 'center' });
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
