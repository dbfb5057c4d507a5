import type { DisplayItem, SpriteItem } from '../scene/drawing/display-list.ts';
import { changedItems, itemBounds } from './damage.ts';

/** Returns a sprite's bitmap. Calls `paint` only if its items or the scale have changed. */
export type SpriteCache = (sprite: SpriteItem, scale: number, paint: PaintSprite) => SpriteBitmap;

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

/** Creates a sprite cache. It never evicts, because there are only a few sprite IDs. */
export function createSpriteCache(): SpriteCache {
  const bitmaps = new Map<string, SpriteBitmap>();
  return (sprite, scale, paint) => {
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
  };
}
