import type {
  CircleItem,
  DisplayItem,
  GlowItem,
  HatchItem,
  LinesItem,
  PaintStyle,
  PathItem,
  PolyItem,
  RectItem,
  TailItem,
  TextItem,
  WeaveItem,
} from '../scene/drawing/display.ts';
import type { Sprites } from './sprites.ts';
import { TAPERS, taper } from './taper.ts';

/** Of a canvas on the page, or of one that is not. */
export type Brush = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

const NO_DASH: number[] = [];
const num = (list: readonly number[], k: number): number => list[k] ?? 0;
const paths = new Map<string, Path2D>();

function parsed(d: string): Path2D {
  const cached = paths.get(d);
  if (cached) return cached;
  // Paths differ by size of stage; a window dragged for long makes many.
  if (paths.size > 600) paths.clear();
  const fresh = new Path2D(d);
  paths.set(d, fresh);
  return fresh;
}

/** Sets a stroke and says whether there is one. */
function stroked(context: Brush, { stroke, width, dash }: PaintStyle): boolean {
  if (!stroke) return false;
  context.strokeStyle = stroke;
  context.lineWidth = width ?? 1;
  context.setLineDash(dash ? (dash as number[]) : NO_DASH);
  return true;
}

function fillAndStroke(context: Brush, item: PaintStyle): void {
  if (item.fill) {
    context.fillStyle = item.fill;
    context.fill();
  }
  if (stroked(context, item)) context.stroke();
}

function paintRect(context: Brush, item: RectItem): void {
  if (!item.r && !item.stroke && item.fill) {
    context.fillStyle = item.fill;
    context.fillRect(item.x, item.y, item.w, item.h);
    return;
  }
  context.beginPath();
  context.roundRect(item.x, item.y, item.w, item.h, item.r ?? 0);
  fillAndStroke(context, item);
}

function paintCircle(context: Brush, item: CircleItem): void {
  context.beginPath();
  context.arc(item.x, item.y, item.r, 0, 2 * Math.PI);
  fillAndStroke(context, item);
}

function paintPath(context: Brush, item: Omit<PathItem, 'kind' | 'id' | 'role'>): void {
  const path = parsed(item.d);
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
  if (stroked(context, item)) {
    context.lineWidth = (item.width ?? 1) / item.scale;
    context.stroke(path);
  }
  context.restore();
}

function paintLines(context: Brush, item: LinesItem): void {
  const { points } = item;
  context.beginPath();
  for (let k = 0; k < points.length; k += 4) {
    context.moveTo(num(points, k), num(points, k + 1));
    context.lineTo(num(points, k + 2), num(points, k + 3));
  }
  if (stroked(context, item)) context.stroke();
}

function paintPoly(context: Brush, item: PolyItem): void {
  const { points } = item;
  context.beginPath();
  context.moveTo(num(points, 0), num(points, 1));
  for (let k = 2; k < points.length; k += 2) context.lineTo(num(points, k), num(points, k + 1));
  if (item.closed) context.closePath();
  if (item.dashOffset !== undefined) context.lineDashOffset = item.dashOffset;
  if (item.fill && item.fade) {
    const xs = points.filter((_, k) => k % 2 === 0);
    const fade = context.createLinearGradient(Math.min(...xs), 0, Math.max(...xs), 0);
    fade.addColorStop(0, item.fill);
    fade.addColorStop(1, item.fade);
    context.fillStyle = fade;
    context.fill();
  } else fillAndStroke(context, item);
  if (item.dashOffset !== undefined) context.lineDashOffset = 0;
}

function paintTail(context: Brush, item: TailItem, alpha: number): void {
  context.fillStyle = item.stroke;
  for (const { share, strength } of TAPERS) {
    const outline = taper(item.points, item.width, share);
    if (outline.length === 0) return;
    context.globalAlpha = alpha * strength;
    context.beginPath();
    context.moveTo(num(outline, 0), num(outline, 1));
    for (let k = 2; k < outline.length; k += 2)
      context.lineTo(num(outline, k), num(outline, k + 1));
    context.fill();
  }
}

function paintGlow(context: Brush, item: GlowItem, sprites: Sprites): void {
  const { x, y, r } = item;
  context.drawImage(sprites.glow(item.fill), x - r, y - r, 2 * r, 2 * r);
}

function paintHatch(context: Brush, item: HatchItem): void {
  const { x, y, w, h, pitch } = item;
  context.save();
  context.beginPath();
  context.roundRect(x, y, w, h, item.r);
  context.clip();
  context.beginPath();
  // Anchored to the stage, so that hatches side by side run on.
  const step = pitch * Math.SQRT2;
  for (let at = Math.floor((x + y) / step) * step; at < x + w + y + h; at += step) {
    context.moveTo(at - y, y);
    context.lineTo(at - y - h, y + h);
  }
  stroked(context, item);
  context.stroke();
  context.restore();
}

/** Tiles are put together up to this size. */
const MAX_TILE_PX = 96;

/** How many tiles side by side come closest to a whole number of pixels. */
function tilesTo(px: number): number {
  const off = (count: number): number => Math.abs(count * px - Math.round(count * px)) / count;
  let best = 1;
  for (let count = 2; count < 4 || count * px < MAX_TILE_PX; count++)
    if (off(count) < off(best)) best = count;
  return best;
}

/** Lays tiles pixel by pixel: stretching them would take several times as long, and blur them. */
function paintWeave(context: Brush, { x, y, w, h, at, tileW, tileH, parts }: WeaveItem): void {
  const transform = context.getTransform();
  const { a: density, e, f } = transform;
  const [across, down] = [tilesTo(tileW * density), tilesTo(tileH * density)];
  const [left, top] = [e + at.x * density, f + at.y * density];
  const tile = new OffscreenCanvas(
    Math.round(across * tileW * density),
    Math.round(down * tileH * density),
  );
  const inside = tile.getContext('2d');
  if (!inside) return;
  for (let i = -1; i < across; i++)
    for (let j = -1; j < down; j++) {
      const [dx, dy] = [(i * tile.width) / across, (j * tile.height) / down];
      inside.setTransform(density, 0, 0, density, dx + (left % 1), dy + (top % 1));
      for (const part of parts) paintPath(inside, { x: 0, y: 0, scale: 1, ...part });
    }
  const pattern = context.createPattern(tile, 'repeat');
  pattern?.setTransform(new DOMMatrix([1, 0, 0, 1, Math.trunc(left), Math.trunc(top)]));
  context.resetTransform();
  context.fillStyle = pattern ?? '';
  context.fillRect(e + x * density, f + y * density, w * density, h * density);
  context.setTransform(transform);
}

function paintText(context: Brush, item: TextItem): void {
  context.textAlign = item.align;
  context.fillStyle = item.fill;
  context.fillText(item.text, item.x, item.y);
}

function paintItem(context: Brush, item: DisplayItem, sprites: Sprites): void {
  switch (item.kind) {
    case 'rect':
      paintRect(context, item);
      break;
    case 'circle':
      paintCircle(context, item);
      break;
    case 'path':
      paintPath(context, item);
      break;
    case 'lines':
      paintLines(context, item);
      break;
    case 'poly':
      paintPoly(context, item);
      break;
    case 'tail':
      paintTail(context, item, item.alpha ?? 1);
      break;
    case 'glow':
      paintGlow(context, item, sprites);
      break;
    case 'hatch':
      paintHatch(context, item);
      break;
    case 'weave':
      paintWeave(context, item);
      break;
    case 'text':
      paintText(context, item);
      break;
  }
}

/** Paints a display list in order, in the context's present transform. */
export function paintItems(context: Brush, items: readonly DisplayItem[], sprites: Sprites): void {
  context.lineCap = 'round';
  context.lineJoin = 'round';
  context.textBaseline = 'alphabetic';
  let font = '';
  for (const item of items) {
    // Even the same font is looked up anew whenever it is set.
    if (item.kind === 'text' && item.font !== font) {
      font = item.font;
      context.font = font;
    }
    context.globalAlpha = item.alpha ?? 1;
    paintItem(context, item, sprites);
  }
  context.globalAlpha = 1;
}
