import type {
  DirtyLayers,
  DisplayItem,
  PaintPatch,
  Rect,
  Scene,
} from '../scene/drawing/display-list.ts';
import { type CanvasContext, paintItems } from './canvas-painter.ts';
import { createSpriteCache } from './sprites.ts';

/** A canvas and its 2D context. */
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

/** Resizes the canvas, which clears it. Returns false and does nothing if the size is unchanged. */
export function resizeCanvasBuffer(
  { canvas }: CanvasBuffer,
  width: number,
  height: number,
): boolean {
  if (canvas.width === width && canvas.height === height) return false;
  canvas.width = width;
  canvas.height = height;
  return true;
}

/** Copies one buffer onto another without scaling. */
function blit(from: CanvasBuffer, { context }: CanvasBuffer): void {
  context.resetTransform();
  context.drawImage(from.canvas, 0, 0);
}

/**
 * Composites a scene's layers onto one visible canvas. The static layers are cached offscreen, so
 * an animation frame costs one copy plus the `front` layer. Stacked canvases would be slower,
 * because the browser sends each to the display on every frame. A cache is allocated on first use.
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
   * Caches the `ground` layer alone, as the base for patches. It is unused if the scene never has
   * patches.
   */
  readonly #backgroundCache = createCanvasBuffer(new OffscreenCanvas(1, 1));
  #isStaticCached = false;
  #isBackgroundCached = false;
  /** Maps scene coordinates to canvas pixels. */
  transform = new DOMMatrix();

  constructor(screen: CanvasBuffer) {
    this.#screen = screen;
  }

  paint(scene: Scene, { ground, actors, front, patches }: DirtyLayers): void {
    if (!ground && !actors && !front) return;
    if (ground) {
      this.#paintUncached(scene, front);
    } else {
      if (actors && patches && this.#isStaticCached) this.#applyPatches(scene, patches);
      else if (actors || !this.#isStaticCached) this.#updateStaticCache(scene);
      blit(this.#staticCache, this.#screen);
    }
    if (front || !scene.scrollArea) this.#paintItems(this.#screen, scene.front);
  }

  /**
   * Paints the static layers directly to the screen. Caching them would be wasted work, because a
   * moving camera invalidates them on every frame.
   */
  #paintUncached(scene: Scene, isFullRepaint: boolean): void {
    this.#isStaticCached = false;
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
  }

  /**
   * Clips to a rectangle until the caller restores the context. The edges are rounded to whole
   * pixels, because old content would show through a fractional edge.
   */
  #clip({ context }: CanvasBuffer, { x, y, w, h }: Rect): void {
    const { a: scale, e, f } = this.transform;
    const [left, top] = [Math.round(e + x * scale), Math.round(f + y * scale)];
    context.save();
    context.resetTransform();
    context.beginPath();
    context.rect(left, top, Math.round(w * scale), Math.round(h * scale));
    context.clip();
  }

  /**
   * Paints the scene on another canvas. Repainting costs a tenth as much as copying the visible
   * canvas.
   */
  paintTo(scene: Scene, canvas: HTMLCanvasElement): void {
    const buffer = createCanvasBuffer(canvas);
    this.#paintBackground(buffer, scene);
    this.#paintItems(buffer, scene.actors);
    this.#paintItems(buffer, scene.front);
  }

  #paintItems({ context }: CanvasBuffer, items: readonly DisplayItem[]): void {
    context.setTransform(this.transform);
    paintItems(context, items, this.#sprites);
  }

  /**
   * Resizes the buffer to match the screen, and paints the background color and the `ground` layer.
   */
  #paintBackground(buffer: CanvasBuffer, scene: Scene): void {
    const { width, height } = this.#screen.canvas;
    const { context } = buffer;
    resizeCanvasBuffer(buffer, width, height);
    context.resetTransform();
    context.fillStyle = scene.background;
    context.fillRect(0, 0, width, height);
    this.#paintItems(buffer, scene.ground);
  }

  #updateStaticCache(scene: Scene): void {
    if (this.#isBackgroundCached) blit(this.#backgroundCache, this.#staticCache);
    else this.#paintBackground(this.#staticCache, scene);
    this.#paintItems(this.#staticCache, scene.actors);
    this.#isStaticCached = true;
  }

  #applyPatches(scene: Scene, patches: readonly PaintPatch[]): void {
    if (!this.#isBackgroundCached) {
      this.#paintBackground(this.#backgroundCache, scene);
      this.#isBackgroundCached = true;
    }
    for (const { area, items } of patches) {
      this.#clip(this.#staticCache, area);
      blit(this.#backgroundCache, this.#staticCache);
      this.#paintItems(this.#staticCache, items);
      this.#staticCache.context.restore();
    }
  }

  /** Calls the listener when the browser restores the lost context of any of the canvases. */
  onContextRestored(listener: () => void, signal: AbortSignal): void {
    for (const { canvas } of [this.#screen, this.#staticCache, this.#backgroundCache])
      canvas.addEventListener('contextrestored', listener, { signal });
  }
}
