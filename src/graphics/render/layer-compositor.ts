import { deepEqual } from '../../base/json-values.ts';
import type { DirtyLayers, DisplayItem, Rect, Scene } from '../scene/drawing/display-list.ts';
import { overlaps } from '../scene/drawing/geometry.ts';
import { type CanvasContext, paintItems } from './canvas-painter.ts';
import { changedItems, coveringRegions, itemBounds } from './damage.ts';
import { createSpriteCache } from './sprites.ts';

export interface CanvasBuffer<Canvas = HTMLCanvasElement | OffscreenCanvas> {
  readonly canvas: Canvas;
  readonly context: CanvasContext;
}

export function createCanvasBuffer<Canvas extends HTMLCanvasElement | OffscreenCanvas>(
  canvas: Canvas,
): CanvasBuffer<Canvas> {
  const context = canvas.getContext('2d', { alpha: false }) as CanvasContext | null;
  if (!context) throw new Error('This browser cannot draw on a canvas.');
  return { canvas, context };
}

/** Resizes the canvas, which clears it. Does nothing if the size is unchanged. */
export function resizeCanvasBuffer({ canvas }: CanvasBuffer, width: number, height: number): void {
  if (canvas.width === width && canvas.height === height) return;
  canvas.width = width;
  canvas.height = height;
}

function blit(from: CanvasBuffer, { context }: CanvasBuffer, { x, y, w, h }: Rect): void {
  context.resetTransform();
  context.drawImage(from.canvas, x, y, w, h, x, y, w, h);
}

/**
 * Composites a scene's layers onto one visible canvas. The static layers are cached offscreen, so
 * an animation frame only copies the regions that the previous `front` layer covered, and paints
 * the new one. Stacked canvases would be slower, because the browser sends each to the display on
 * every frame. A cache is allocated on first use.
 */
export class LayerCompositor {
  readonly #screen: CanvasBuffer;
  readonly #sprites = createSpriteCache();
  /**
   * Caches the `ground` and `actors` layers. It is an `OffscreenCanvas` because copying from a DOM
   * canvas takes five times as long.
   */
  readonly #staticCache = createCanvasBuffer(new OffscreenCanvas(1, 1));
  /**
   * Caches the `ground` layer alone, to erase changed actors. It is unused if the `actors` layer
   * never changes by itself.
   */
  readonly #backgroundCache = createCanvasBuffer(new OffscreenCanvas(1, 1));
  /** The `actors` layer in the static cache, or null if that cache is invalid. */
  #cachedActors: readonly DisplayItem[] | null = null;
  /** The `front` layer on the screen. */
  #paintedFront: readonly DisplayItem[] = [];
  #isBackgroundCached = false;
  /** Canvas pixels per unit of the scene. */
  pixelRatio = 1;

  constructor(screen: CanvasBuffer) {
    this.#screen = screen;
  }

  paint(scene: Scene, { ground, actors, front }: DirtyLayers): void {
    if (ground) this.#paintUncached(scene, front);
    else if (actors || front) this.#paintFromCache(scene);
  }

  #paintFromCache(scene: Scene): void {
    if (this.#cachedActors) {
      const patched = this.#patchStaticCache(scene, this.#cachedActors);
      // Any drawing makes the browser send the whole canvas to the display.
      if (patched.length === 0 && deepEqual(this.#paintedFront, scene.front)) return;
      for (const region of [...patched, ...coveringRegions(this.#paintedFront)])
        blit(this.#staticCache, this.#screen, this.#toPixels(region));
    } else {
      this.#paintBackground(this.#staticCache, scene);
      this.#paintItems(this.#staticCache, scene.actors);
      blit(this.#staticCache, this.#screen, this.#wholeCanvas());
    }
    this.#cachedActors = scene.actors;
    this.#paintedFront = scene.front;
    this.#paintItems(this.#screen, scene.front);
  }

  #wholeCanvas(): Rect {
    const { width, height } = this.#screen.canvas;
    return { x: 0, y: 0, w: width, h: height };
  }

  /**
   * Converts a rectangle from scene coordinates to whole pixels, because old content would show
   * through a fractional edge.
   */
  #toPixels({ x, y, w, h }: Rect): Rect {
    const k = this.pixelRatio;
    const { round } = Math;
    return { x: round(x * k), y: round(y * k), w: round(w * k), h: round(h * k) };
  }

  /**
   * Paints all layers directly to the screen. Caching them would be wasted work, because a
   * scrolling picture invalidates them on every frame.
   */
  #paintUncached(scene: Scene, isFullRepaint: boolean): void {
    this.#cachedActors = null;
    this.#isBackgroundCached = false;
    if (scene.scrollArea) {
      // Only the scroll area is painted below, so a full repaint must first paint the background
      // outside that area.
      if (isFullRepaint) this.#paintBackground(this.#screen, scene);
      // Clip on full repaints too, because clipped and unclipped lines render in slightly different
      // shades.
      this.#clip(this.#screen, scene.scrollArea);
    }
    this.#paintBackground(this.#screen, scene);
    this.#paintItems(this.#screen, scene.actors);
    this.#screen.context.restore();
    if (isFullRepaint || !scene.scrollArea) this.#paintItems(this.#screen, scene.front);
  }

  /** Clips to a rectangle of the scene until the caller restores the context. */
  #clip({ context }: CanvasBuffer, area: Rect): void {
    const { x, y, w, h } = this.#toPixels(area);
    context.save();
    context.resetTransform();
    context.beginPath();
    context.rect(x, y, w, h);
    context.clip();
  }

  #paintItems({ context }: CanvasBuffer, items: readonly DisplayItem[]): void {
    context.setTransform(this.pixelRatio, 0, 0, this.pixelRatio, 0, 0);
    paintItems(context, items, this.#sprites);
  }

  #paintBackground(buffer: CanvasBuffer, scene: Scene): void {
    const { width, height } = this.#screen.canvas;
    const { context } = buffer;
    resizeCanvasBuffer(buffer, width, height);
    context.resetTransform();
    context.fillStyle = scene.background;
    context.fillRect(0, 0, width, height);
    this.#paintItems(buffer, scene.ground);
  }

  /** Repaints the regions of the static cache in which actors have changed, and returns them. */
  #patchStaticCache(scene: Scene, cachedActors: readonly DisplayItem[]): readonly Rect[] {
    const regions = coveringRegions(changedItems(cachedActors, scene.actors));
    if (regions.length === 0) return regions;
    if (!this.#isBackgroundCached) {
      this.#paintBackground(this.#backgroundCache, scene);
      this.#isBackgroundCached = true;
    }
    const actors = scene.actors.map((item) => ({ item, bounds: itemBounds(item) }));
    for (const region of regions) {
      const items = actors.filter(({ bounds }) => overlaps(bounds, region)).map(({ item }) => item);
      blit(this.#backgroundCache, this.#staticCache, this.#toPixels(region));
      this.#clip(this.#staticCache, region);
      this.#paintItems(this.#staticCache, items);
      this.#staticCache.context.restore();
    }
    return regions;
  }

  onContextRestored(listener: () => void, signal: AbortSignal): void {
    for (const { canvas } of [this.#screen, this.#staticCache, this.#backgroundCache])
      canvas.addEventListener('contextrestored', listener, { signal });
  }
}
