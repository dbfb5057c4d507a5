import type { DisplayItem, SpriteItem } from '../scene/drawing/display-list.ts';
import { changedItems, itemBounds } from './damage.ts';

/** Caches images that are slow to paint and are needed on every frame. */
export interface SpriteCache {
  glow(color: string): CanvasImageSource;
  /** Returns a sprite's bitmap. Calls `paint` only if its items or the scale have changed. */
  bitmap(sprite: SpriteItem, scale: number, paint: PaintSprite): SpriteBitmap;
}

type PaintSprite = (context: OffscreenCanvasRenderingContext2D) => void;

interface SpriteBitmap {
  readonly canvas: OffscreenCanvas;
  /** The position of the canvas relative to the sprite's origin, in device pixels. */
  readonly left: number;
  readonly top: number;
  readonly scale: number;
  items: readonly DisplayItem[];
}

function rasterize(sprite: SpriteItem, scale: number, paint: PaintSprite): SpriteBitmap {
  const { x, y, w, h } = itemBounds({ ...sprite, x: 0 });
  const [left, top] = [Math.floor(x * scale), Math.floor(y * scale)];
  const canvas = new OffscreenCanvas(Math.ceil(w * scale), Math.ceil(h * scale));
  const context = canvas.getContext('2d');
  if (!context) throw new Error('This browser cannot draw on a canvas.');
  context.setTransform(scale, 0, 0, scale, -left, -top);
  paint(context);
  return { canvas, left, top, scale, items: sprite.items };
}

const SPRITE_SIZE_PX = 64;

function drawGlow(color: string): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.width = SPRITE_SIZE_PX;
  canvas.height = SPRITE_SIZE_PX;
  const context = canvas.getContext('2d');
  if (!context) return canvas;
  const half = SPRITE_SIZE_PX / 2;
  const gradient = context.createRadialGradient(half, half, 0, half, half, half);
  // These stops approximate an inverse-square falloff, which gives a bright center and no visible
  // edge.
  for (const [offset, opacity] of [
    [0, 0.85],
    [0.18, 0.5],
    [0.4, 0.2],
    [0.7, 0.05],
    [1, 0],
  ] as const) {
    gradient.addColorStop(offset, withOpacity(color, opacity));
  }
  context.fillStyle = gradient;
  context.fillRect(0, 0, SPRITE_SIZE_PX, SPRITE_SIZE_PX);
  return canvas;
}

/** Appends an alpha byte to a color, which must have the form `#rrggbb`. */
const withOpacity = (color: string, opacity: number): string =>
  `${color}${Math.round(opacity * 255)
    .toString(16)
    .padStart(2, '0')}`;

/** Creates a sprite cache. It never evicts, because there are only a few colors and sprite IDs. */
export function createSpriteCache(): SpriteCache {
  const cache = new Map<string, HTMLCanvasElement>();
  const bitmaps = new Map<string, SpriteBitmap>();
  return {
    bitmap(sprite, scale, paint) {
      const { id, items } = sprite;
      const cached = bitmaps.get(id);
      if (cached?.scale === scale && changedItems(cached.items, items).length === 0) {
        // Keep the newest list, so that the next comparison is by identity.
        cached.items = items;
        return cached;
      }
      const bitmap = rasterize(sprite, scale, paint);
      bitmap.canvas.addEventListener('contextlost', () => bitmaps.delete(id));
      bitmaps.set(id, bitmap);
      return bitmap;
    },
    glow(color) {
      const cached = cache.get(color);
      if (cached) return cached;
      const sprite = drawGlow(color);
      cache.set(color, sprite);
      return sprite;
    },
  };
}
