import type {
  CircleItem,
  DisplayItem,
  HatchItem,
  LinesItem,
  PaintStyle,
  PathItem,
  PatternItem,
  PolyItem,
  RectItem,
  SpriteItem,
  TextItem,
  TrailItem,
} from '../scene/drawing/display-list.ts';
import type { SpriteCache } from './sprites.ts';
import { numberAt, TRAIL_TAPERS, taperedOutline } from './taper.ts';

export type CanvasContext = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

const NO_DASH: number[] = [];
const pathCache = new Map<string, Path2D>();

function cachedPath(d: string): Path2D {
  const cached = pathCache.get(d);
  if (cached) return cached;
  // Paths depend on the viewport size, so resizing the window would grow the cache without bound.
  if (pathCache.size > 600) pathCache.clear();
  const path = new Path2D(d);
  pathCache.set(d, path);
  return path;
}

/** Applies the stroke style to the context. Returns false if the item has no stroke. */
function applyStrokeStyle(context: CanvasContext, { stroke, width, dash }: PaintStyle): boolean {
  if (!stroke) return false;
  context.strokeStyle = stroke;
  context.lineWidth = width ?? 1;
  if (dash) context.setLineDash(dash as number[]);
  return true;
}

function fillAndStroke(context: CanvasContext, item: PaintStyle): void {
  if (item.fill) {
    context.fillStyle = item.fill;
    context.fill();
  }
  if (applyStrokeStyle(context, item)) context.stroke();
}

function paintRect(context: CanvasContext, item: RectItem): void {
  if (!item.r && !item.stroke && item.fill) {
    context.fillStyle = item.fill;
    context.fillRect(item.x, item.y, item.w, item.h);
    return;
  }
  context.beginPath();
  context.roundRect(item.x, item.y, item.w, item.h, item.r ?? 0);
  fillAndStroke(context, item);
}

function paintCircle(context: CanvasContext, item: CircleItem): void {
  context.beginPath();
  context.arc(item.x, item.y, item.r, 0, 2 * Math.PI);
  fillAndStroke(context, item);
}

function paintPath(context: CanvasContext, item: Omit<PathItem, 'kind' | 'id' | 'role'>): void {
  const path = cachedPath(item.d);
  context.save();
  if (item.clip) {
    const { x, y, w, h } = item.clip;
    context.beginPath();
    context.rect(x, y, w, h);
    context.clip();
  }
  context.translate(item.x, item.y);
  context.scale(item.scale, item.scale);
  if (item.fill) {
    context.fillStyle = item.fill;
    context.fill(path);
  }
  if (applyStrokeStyle(context, item)) {
    context.lineWidth = (item.width ?? 1) / item.scale;
    context.stroke(path);
  }
  context.restore();
}

function paintLines(context: CanvasContext, item: LinesItem): void {
  const { points } = item;
  context.beginPath();
  for (let k = 0; k < points.length; k += 4) {
    context.moveTo(numberAt(points, k), numberAt(points, k + 1));
    context.lineTo(numberAt(points, k + 2), numberAt(points, k + 3));
  }
  if (item.cap) context.lineCap = item.cap;
  if (applyStrokeStyle(context, item)) context.stroke();
  if (item.cap) context.lineCap = 'round';
}

function tracePolyline(context: CanvasContext, points: readonly number[]): void {
  context.beginPath();
  context.moveTo(numberAt(points, 0), numberAt(points, 1));
  for (let k = 2; k < points.length; k += 2)
    context.lineTo(numberAt(points, k), numberAt(points, k + 1));
}

function paintPoly(context: CanvasContext, item: PolyItem): void {
  tracePolyline(context, item.points);
  if (item.closed) context.closePath();
  if (item.fill && item.fade) {
    const xs = item.points.filter((_, k) => k % 2 === 0);
    const fade = context.createLinearGradient(Math.min(...xs), 0, Math.max(...xs), 0);
    fade.addColorStop(0, item.fill);
    fade.addColorStop(1, item.fade);
    context.fillStyle = fade;
    context.fill();
  } else fillAndStroke(context, item);
}

function paintTrail(context: CanvasContext, item: TrailItem): void {
  context.fillStyle = item.stroke;
  for (const { lengthRatio, opacity } of TRAIL_TAPERS) {
    const outline = taperedOutline(item.points, item.width, lengthRatio);
    if (outline.length === 0) return;
    context.globalAlpha = (item.alpha ?? 1) * opacity;
    tracePolyline(context, outline);
    context.fill();
  }
}

function paintHatch(context: CanvasContext, item: HatchItem): void {
  const { x, y, w, h, pitch } = item;
  context.save();
  context.beginPath();
  context.roundRect(x, y, w, h, item.r);
  context.clip();
  context.beginPath();
  // Align the lines to the scene's origin, so that adjacent hatched areas join seamlessly.
  const step = pitch * Math.SQRT2;
  for (let at = Math.floor((x + y) / step) * step; at < x + w + y + h; at += step) {
    context.moveTo(at - y, y);
    context.lineTo(at - y - h, y + h);
  }
  applyStrokeStyle(context, item);
  context.stroke();
  context.restore();
}

/** Small pattern tiles are combined into one larger tile of up to about this size. */
const MAX_TILE_PX = 96;

/**
 * Returns the number of tiles of width `px` whose total width is closest to a whole number of
 * pixels.
 */
function pixelAlignedTileCount(px: number): number {
  const roundingError = (count: number): number =>
    Math.abs(count * px - Math.round(count * px)) / count;
  let best = 1;
  for (let count = 2; count < 4 || count * px < MAX_TILE_PX; count++)
    if (roundingError(count) < roundingError(best)) best = count;
  return best;
}

/**
 * Fills an area with a pattern aligned to device pixels. Scaling the tiles would be several times
 * slower and would blur them.
 */
function paintPattern(
  context: CanvasContext,
  { x, y, w, h, at, tileW, tileH, parts }: PatternItem,
): void {
  const transform = context.getTransform();
  const { a: pixelRatio, e, f } = transform;
  const [columns, rows] = [
    pixelAlignedTileCount(tileW * pixelRatio),
    pixelAlignedTileCount(tileH * pixelRatio),
  ];
  const [left, top] = [e + at.x * pixelRatio, f + at.y * pixelRatio];
  const tile = new OffscreenCanvas(
    Math.round(columns * tileW * pixelRatio),
    Math.round(rows * tileH * pixelRatio),
  );
  const tileContext = tile.getContext('2d');
  if (!tileContext) return;
  for (let i = -1; i < columns; i++)
    for (let j = -1; j < rows; j++) {
      const [dx, dy] = [(i * tile.width) / columns, (j * tile.height) / rows];
      tileContext.setTransform(pixelRatio, 0, 0, pixelRatio, dx + (left % 1), dy + (top % 1));
      for (const part of parts) paintPath(tileContext, { x: 0, y: 0, scale: 1, ...part });
    }
  const pattern = context.createPattern(tile, 'repeat');
  pattern?.setTransform(new DOMMatrix([1, 0, 0, 1, Math.trunc(left), Math.trunc(top)]));
  context.resetTransform();
  context.fillStyle = pattern ?? '';
  context.fillRect(e + x * pixelRatio, f + y * pixelRatio, w * pixelRatio, h * pixelRatio);
  context.setTransform(transform);
}

function paintSprite(context: CanvasContext, item: SpriteItem, sprites: SpriteCache): void {
  const { a: scale, e, f } = context.getTransform();
  const { canvas, left, top } = sprites(item, scale, (target) =>
    paintItems(target, item.items, sprites),
  );
  context.resetTransform();
  context.drawImage(canvas, left + Math.round(e + item.x * scale), top + Math.round(f));
  context.setTransform(scale, 0, 0, scale, e, f);
}

function paintText(context: CanvasContext, item: TextItem): void {
  context.textAlign = item.align;
  context.fillStyle = item.fill;
  context.fillText(item.text, item.x, item.y);
}

function paintItem(context: CanvasContext, item: DisplayItem, sprites: SpriteCache) {
  switch (item.kind) {
    case 'rect':
      return paintRect(context, item);
    case 'circle':
      return paintCircle(context, item);
    case 'path':
      return paintPath(context, item);
    case 'lines':
      return paintLines(context, item);
    case 'poly':
      return paintPoly(context, item);
    case 'tail':
      return paintTrail(context, item);
    case 'hatch':
      return paintHatch(context, item);
    case 'weave':
      return paintPattern(context, item);
    case 'sprite':
      return paintSprite(context, item, sprites);
    case 'text':
      return paintText(context, item);
  }
}

/** Paints a display list in order, using the context's current transform. */
export function paintItems(
  context: CanvasContext,
  items: readonly DisplayItem[],
  sprites: SpriteCache,
): void {
  context.lineCap = 'round';
  context.lineJoin = 'round';
  context.textBaseline = 'alphabetic';
  let font = '';
  for (const item of items) {
    // Setting `context.font` triggers a font lookup even if the value is unchanged.
    if (item.kind === 'text' && item.font !== font) {
      font = item.font;
      context.font = font;
    }
    context.globalAlpha = item.alpha ?? 1;
    paintItem(context, item, sprites);
    // Few items are dashed, so this is cheaper than setting the dash for every stroke.
    if ('dash' in item && item.dash) context.setLineDash(NO_DASH);
  }
  context.globalAlpha = 1;
}
