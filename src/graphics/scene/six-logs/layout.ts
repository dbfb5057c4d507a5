import { bisectRight, sum } from 'd3-array';
import type {
  LogInstance,
  LogNode,
  LogZone,
  SixLogs,
} from '../../../analysis/history/recovery-logs-types.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { bottom, clamp, insetRect, rect, right } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';
import type { Lsn } from '../drawing/view-types.ts';
import type { Hexagon } from '../lesson-diagrams/segments.ts';
import { type CanvasFont, createCanvasFont } from '../theme/fonts.ts';

/** The canvas, and the part of it between `top` and `captionY` that the picture may use. */
export interface SixLogsViewport extends PictureSize {
  /** Defaults to the bottom of the page's header. */
  readonly top?: number;
  readonly captionY: number;
  /** True to use the shortest labels at any size, as in a question, which has a word budget. */
  readonly isBrief?: boolean;
  /** True if nothing can be killed. The picture then has no instances, power icons or replies. */
  readonly isReadOnly?: boolean;
}

export interface ZoneLayout {
  readonly zone: LogZone;
  readonly box: Rect;
  readonly label: Rect;
  readonly rows: readonly { readonly node: LogNode; readonly box: Rect }[];
  readonly cards: readonly { readonly instance: LogInstance; readonly box: Rect }[];
}

/** The positions of the picture's parts. A strip for which there is no space has a height of 0. */
export interface SixLogsLayout {
  readonly isLarge: boolean;
  readonly isBrief: boolean;
  readonly isReadOnly: boolean;
  readonly fonts: Readonly<Record<'label' | 'strong' | 'name' | 'scl' | 'axis', CanvasFont>>;
  /** The horizontal strips, from top to bottom. */
  readonly client: Rect;
  readonly markers: Rect;
  readonly mtrs: Rect;
  readonly body: Rect;
  readonly axis: Rect;
  readonly spans: Rect;
  readonly footer: Rect;
  readonly zones: readonly ZoneLayout[];
  /** Null if there is no space beside the logs. The footer then shows a small hexagon. */
  readonly hexagon: Hexagon | null;
  readonly nameX: number;
  readonly logLeft: number;
  readonly logRight: number;
  readonly sclRight: number;
  /** The distance between columns. */
  readonly pitch: number;
  /** An LSN that has no column is placed between its neighbors. */
  xOf(lsn: Lsn): number;
}

const MAX_WIDTH_PX = 1_600;
const MAX_HEIGHT_PX = 720;
const NARROW_PX = 600;
/** In a narrow picture, a zone's label and instances go in a strip of this height above its logs. */
const ZONE_HEADER_PX = 30;

function pictureBounds({ widthPx, heightPx, captionY, top }: SixLogsViewport): Rect {
  const y = top ?? (widthPx < NARROW_PX || heightPx < 800 ? 56 : 80);
  const w = Math.min(MAX_WIDTH_PX, widthPx - (widthPx < 900 ? 16 : widthPx < 1_200 ? 48 : 96));
  const available = Math.max(0, captionY - y - (captionY - y < 240 ? 4 : 16));
  const h = Math.min(MAX_HEIGHT_PX, available);
  return rect((widthPx - w) / 2, y + (available - h) / 2, w, h);
}

/** Divides the bounds into strips. The shorter they are, the fewer annotations surround the logs. */
function layoutStrips(
  { x, y, w, h }: Rect,
  hasClient: boolean,
  hasHexagon: boolean,
  isReadOnly: boolean,
) {
  const from = (minHeightPx: number, px: number): number => (h >= minHeightPx ? px : 0);
  const sharesStrip = w >= 600;
  const client = rect(x, y, w, hasClient && !sharesStrip ? from(220, 22) : 0);
  const markers = rect(x, bottom(client), w, from(440, 32) || from(240, 26) || from(96, 20));
  const mtrs = rect(x, bottom(markers), w, from(440, 26) || from(isReadOnly ? 96 : 280, 20));
  const [footerPx, spansPx] =
    hasHexagon || isReadOnly ? [0, from(170, 22)] : [from(190, 24), from(230, 22)];
  const axisPx = from(440, 30) || from(240, 22) || from(120, 16);
  const body = rect(x, bottom(mtrs), w, y + h - bottom(mtrs) - axisPx - spansPx - footerPx);
  const axis = rect(x, bottom(body), w, axisPx);
  const spans = rect(x, bottom(axis), w, spansPx);
  const footer = rect(x, bottom(spans), w, footerPx);
  if (!hasClient || !sharesStrip) return { client, markers, mtrs, body, axis, spans, footer };
  const clientPx = w >= 860 ? 392 : 232;
  const beside = { ...markers, x: x + clientPx, w: w - clientPx };
  return { client: { ...markers, w: clientPx }, markers: beside, mtrs, body, axis, spans, footer };
}

/** Stacks the cards in `area`, or places them side by side if it is too short. */
function layoutCards({ instances }: LogZone, area: Rect): ZoneLayout['cards'] {
  const count = instances.length;
  const isStacked = area.h / count >= 24;
  const [w, h] = isStacked ? [area.w, area.h / count] : [area.w / count, area.h];
  return instances.map((instance, i) => {
    const cell = isStacked
      ? rect(area.x, area.y + i * h, w, h)
      : rect(area.x + i * w, area.y, w, h);
    return { instance, box: insetRect(cell, 2, Math.max(2, (h - 56) / 2)) };
  });
}

/** Places a zone's label and instances: above its logs if `sidePx` is 0, and otherwise to their left. */
function layoutZoneHeader(
  { x, y, w, h }: Rect,
  sidePx: number,
  cardCount: number,
): { label: Rect; cards: Rect } {
  if (sidePx === 0)
    return {
      label: rect(x + 4, y, 64, ZONE_HEADER_PX),
      cards: rect(x + 70, y + 2, Math.min(w - 76, cardCount * 180), ZONE_HEADER_PX - 2),
    };
  if (h < 52) return { label: rect(x, y, 42, h), cards: rect(x + 42, y, sidePx - 44, h) };
  const pad = sidePx > 200 ? 14 : 4;
  const label = rect(x + pad, y, sidePx - 2 * pad, clamp(h * 0.32, 24, 44));
  return { label, cards: rect(label.x, bottom(label), label.w, (h - label.h) * 0.88) };
}

function layoutZones(zones: SixLogs['zones'], body: Rect, sidePx: number): readonly ZoneLayout[] {
  const gap = body.h > 360 ? 8 : body.h > 120 ? 4 : 1;
  const pad = sidePx > 0 && body.h > 280 ? 8 : 0;
  const above = sidePx === 0 ? ZONE_HEADER_PX : pad;
  const rowCount = ({ nodes }: LogZone): number => Math.max(1, nodes.length);
  const rowPx =
    Math.max(0, body.h + gap - zones.length * (gap + above + pad)) / sum(zones, rowCount);
  let y = body.y;
  return zones.map((zone) => {
    const box = rect(body.x, y, body.w, above + rowCount(zone) * rowPx + pad);
    y = bottom(box) + gap;
    const { label, cards } = layoutZoneHeader(box, sidePx, zone.instances.length);
    const rows = zone.nodes.map((node, i) => ({
      node,
      box: rect(box.x + sidePx, box.y + above + i * rowPx, box.w - sidePx, rowPx),
    }));
    return { zone, box, label, rows, cards: layoutCards(zone, cards) };
  });
}

const fontsFor = (isLarge: boolean, isShort: boolean): SixLogsLayout['fonts'] => ({
  label: createCanvasFont('ui', isLarge ? 14 : 12, 500),
  strong: createCanvasFont('ui', isLarge ? 14 : 12, 650),
  name: createCanvasFont('ui', isLarge ? 20 : isShort ? 12 : 15, 700),
  scl: createCanvasFont('mono', isLarge ? 16 : 12, 600),
  axis: createCanvasFont('mono', isLarge ? 13 : 12, 500),
});

/** The widths of the parts that flank the logs. */
const WIDTHS_PX = {
  large: { side: 236, label: 96, name: 72, status: 124 },
  medium: { side: 156, label: 96, name: 40, status: 104 },
  narrow: { side: 96, label: 40, name: 36, status: 28 },
} as const;

/** Without instances, the side of a zone holds only its label. */
const sideWidth = (
  { side, label }: Record<'side' | 'label', number>,
  { isReadOnly }: SixLogsViewport,
): number => (isReadOnly ? label : side);

export function layoutSixLogs(
  { columns, zones, client }: SixLogs,
  viewport: SixLogsViewport,
  measure: MeasureText,
): SixLogsLayout {
  const bounds = pictureBounds(viewport);
  const isNarrow = viewport.widthPx < NARROW_PX;
  const isLarge = bounds.w >= 1_100 && bounds.h >= 340;
  const hexagonPx = isLarge ? 228 : bounds.w >= 800 && bounds.h >= 170 ? 168 : 0;
  const isReadOnly = viewport.isReadOnly === true;
  const strips = layoutStrips(
    { ...bounds, w: bounds.w - hexagonPx },
    client !== null,
    hexagonPx > 0,
    isReadOnly,
  );
  const { body } = strips;
  const fonts = fontsFor(isLarge, body.h < 160);
  const widths = WIDTHS_PX[isLarge ? 'large' : isNarrow ? 'narrow' : 'medium'];
  const sidePx = isNarrow && body.h >= 242 ? 0 : sideWidth(widths, viewport);
  const scls = zones.flatMap(({ nodes }) => nodes.map(({ segment }) => segment?.scl ?? 0));
  const sclRight = right(body) - widths.status;
  const logLeft = body.x + sidePx + widths.name;
  const logRight = sclRight - measure(String(Math.max(...scls)), fonts.scl.font) - fonts.scl.size;
  const pitch = (logRight - logLeft) / (columns.length + 0.25);
  const lsns = columns.map(({ lsn }) => lsn);
  const r = Math.min(hexagonPx * 0.46, bounds.h / 2 - 40);
  return {
    ...strips,
    isLarge,
    isBrief: viewport.isBrief === true,
    isReadOnly,
    fonts,
    zones: layoutZones(zones, body, sidePx),
    hexagon:
      hexagonPx > 0
        ? { x: right(body) + hexagonPx * 0.54, y: bounds.y + bounds.h / 2 - 8, r }
        : null,
    nameX: body.x + sidePx + 10,
    logLeft,
    logRight,
    sclRight,
    pitch,
    xOf: (lsn) =>
      Math.round(logLeft + (bisectRight(lsns, lsn) - (lsns.includes(lsn) ? 0.5 : 0)) * pitch),
  };
}

/** Returns the baseline that centers a line of text vertically in `box`. */
export const baselineIn = ({ y, h }: Rect, { size }: CanvasFont): number => y + h / 2 + size * 0.36;
