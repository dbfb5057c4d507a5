import type { Rect } from '../drawing/display-list.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import { centeredRect, type QuestionViewport } from './question-viewport.ts';
import type { Hexagon } from './segments.ts';

/**
 * The layout of the inside of a storage node. The node is drawn as a frame that contains its
 * segment's pages at the top and its log at the bottom.
 */
export interface StorageNodeLayout {
  readonly frame: Rect;
  readonly radius: number;
  /** The bounds of the node's name, which the user clicks to kill the node. */
  readonly name: Rect;
  /** A small hexagon that shows which of the six segments this is. */
  readonly group: Hexagon;
  /** The bounds of the page when a single page is shown. */
  readonly pageBox: Rect;
  /** The bounds of the area that shows all of the segment's pages. */
  readonly pages: Rect;
  /** The bounds of the instance that requests the page, or null if there is none. */
  readonly requester: Rect | null;
  readonly logY: number;
}

/** Positions in design coordinates, for a width of 1440. `PHONE_DESIGN` is for a width of 390. */
const WIDE_DESIGN = {
  ...{ edge: 32, top: 84, log: 546, radius: 22 },
  name: { x: 48, y: 26, size: 44 },
  group: { x: 74, y: 66, r: 44 },
  sheet: { x: 720, y: 100, w: 380, h: 340 },
  pages: { x: 720, y: 98, w: 980, h: 384 },
};
const PHONE_DESIGN = {
  ...{ edge: 10, top: 66, log: 428, radius: 14 },
  name: { x: 14, y: 12, size: 24 },
  group: { x: 34, y: 34, r: 20 },
  sheet: { x: 195, y: 84, w: 200, h: 268 },
  pages: { x: 195, y: 128, w: 344, h: 256 },
};
/**
 * The minimum sizes of the name's font, the small hexagon's radius and the page's width, which keep
 * them legible.
 */
const MIN_SIZE_PX = { name: 22, group: 20, sheet: 168 };
/**
 * The space below the log for LSN labels. `RECORD_BARS_PX` is the space above it for the record
 * bars.
 */
const LSN_LABELS_PX = 58;
const RECORD_BARS_PX = 32;

/**
 * Lays out the inside of a storage node. On a phone, the requesting instance takes the top right
 * corner, so the small hexagon moves below the name.
 */
export function layoutStorageNode(
  viewport: QuestionViewport,
  hasRequester: boolean,
): StorageNodeLayout {
  const { narrow, scale, toScreen, widthPx, heightPx, captionY } = viewport;
  const { edge, top, log, radius, name, group, sheet, pages } = narrow ? PHONE_DESIGN : WIDE_DESIGN;
  const { y } = toScreen(0, top);
  const logY = Math.min(toScreen(0, log).y, captionY - LSN_LABELS_PX);
  const boxAboveLog = (design: Rect, minW: number): Rect => {
    const from = toScreen(design.x, design.y);
    const w = Math.max(minW, design.w * scale);
    return {
      x: from.x - w / 2,
      y: from.y,
      w,
      h: Math.min(design.h * scale, logY - RECORD_BARS_PX - from.y),
    };
  };
  const size = Math.round(Math.max(MIN_SIZE_PX.name, name.size * scale));
  const r = Math.max(MIN_SIZE_PX.group, group.r * scale);
  const insetX = Math.max(group.x * scale, r + radius);
  const requesterBox = narrow
    ? centeredRect({ x: widthPx - edge - 48, y: y + 4 }, 88, 28)
    : centeredRect(toScreen(1_040, top), Math.max(104, 140 * scale), Math.max(32, 46 * scale));
  return {
    frame: { x: edge, y, w: widthPx - 2 * edge, h: heightPx - y },
    radius,
    name: { x: edge + name.x * scale, y: y + name.y * scale, w: size * 2, h: size },
    group:
      narrow && hasRequester
        ? { x: edge + insetX, y: y + name.y * scale + size + r + 12, r }
        : { x: widthPx - edge - insetX, y: y + Math.max(group.y * scale, r + 8), r },
    pageBox: boxAboveLog(sheet, MIN_SIZE_PX.sheet),
    pages: boxAboveLog(pages, 0),
    requester: hasRequester ? requesterBox : null,
    logY,
  };
}

/** Draws the storage node's frame and the background around it. */
export function drawStorageNodeFrame(
  pen: Pen,
  { frame, radius, name }: StorageNodeLayout,
  { widthPx, narrow }: QuestionViewport,
  host: string,
): void {
  const { colors } = pen;
  const background = { x: 0, y: 0, w: widthPx, h: frame.y + frame.h };
  pen.rect('around', 'band', background, 0, { fill: colors.band });
  const outline = { fill: colors.surface, stroke: colors.lineStrong, width: 1.25 };
  pen.withOwner(host, 1, () => pen.rect('frame', 'frame', frame, radius, outline));
  if (narrow) return;
  const textStyle = { face: createCanvasFont('ui', 15, 500), fill: colors.muted };
  pen.text('kind', 'storage node', name.x, name.y + name.h + 20, textStyle);
}

/** Draws the node's name and power icon, and hatches the frame if the node is down. */
export function drawStorageNodeName(
  pen: Pen,
  { frame, radius, name }: StorageNodeLayout,
  host: string,
  isDead: boolean,
): void {
  const { colors } = pen;
  if (isDead) pen.hatch('down', frame, radius, colors.fail, 0.25);
  const fill = isDead ? colors.failText : colors.text;
  const w = pen.text('name', host, name.x, name.y + name.h * 0.86, {
    face: createCanvasFont('ui', name.h, 650),
    fill,
  });
  const size = Math.max(16, name.h * 0.45);
  const x = name.x + w + size;
  drawIcon(pen, 'power', x, name.y + name.h / 2, size, isDead ? colors.failText : colors.faint);
}
