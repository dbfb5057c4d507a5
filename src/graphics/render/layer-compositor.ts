import type {
  DirtyLayers,
  DisplayItem,
  PaintPatch,
  Rect,
  Scene,
} from '../scene/drawing/display-list.ts';
import { type CanvasContext, paintItems } from './canvas-painter.ts';
import { createSpriteCache } from './sprites.ts';

/** A canvas and what paints on it. */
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

/** Gives a sheet a size, which empties it; false where it has that size. */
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

/** Everything, pixel by pixel. */
function blit(from: CanvasBuffer, { context }: CanvasBuffer): void {
  context.resetTransform();
  context.drawImage(from.canvas, 0, 0);
}

/**
 * Paints the layers of a scene on one screen. What stands still is kept on sheets behind it, so that a frame in which
 * things only move is a copy and what moves: of canvases one above another the browser hands each to the display at
 * every frame. A sheet takes memory when it is first needed.
 */
export class LayerCompositor {
  readonly #screen: CanvasBuffer;
  readonly #sprites = createSpriteCache();
  /** Ground and actors. Off the page, since a canvas that could be on it costs five times as much to copy. */
  readonly #staticCache = createCanvasBuffer(new OffscreenCanvas(1, 1));
  /** The ground alone, to lay patches on; pictures without patches have none. */
  readonly #backgroundCache = createCanvasBuffer(new OffscreenCanvas(1, 1));
  #isStaticCached = false;
  #isBackgroundCached = false;
  /** Where the scene lies on the screen. */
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

  /** Whoever moves the camera has all of it painted at every frame: nothing is worth keeping yet. */
  #paintUncached(scene: Scene, isFullRepaint: boolean): void {
    this.#isStaticCached = false;
    this.#isBackgroundCached = false;
    if (scene.scrollArea) {
      // The ground shows between the front and what scrolls.
      if (isFullRepaint) this.#paintBackground(this.#screen, scene);
      // Also where all is painted: lines that are cut come out a shade different.
      this.#clip(this.#screen, scene.scrollArea);
    }
    this.#paintBackground(this.#screen, scene);
    this.#paintItems(this.#screen, scene.actors);
    this.#screen.context.restore();
  }

  /** Until the sheet's context is restored. To whole pixels: an edge within one would let through what was there. */
  #clip({ context }: CanvasBuffer, { x, y, w, h }: Rect): void {
    const { a: scale, e, f } = this.transform;
    const [left, top] = [Math.round(e + x * scale), Math.round(f + y * scale)];
    context.save();
    context.resetTransform();
    context.beginPath();
    context.rect(left, top, Math.round(w * scale), Math.round(h * scale));
    context.clip();
  }

  /** The same picture on another canvas: to paint it again costs a tenth of copying the screen. */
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

  /** Begins a sheet of the screen's size. */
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

  /** Calls when the browser gives back what it took of any sheet. */
  onContextRestored(listener: () => void, signal: AbortSignal): void {
    for (const { canvas } of [this.#screen, this.#staticCache, this.#backgroundCache])
      canvas.addEventListener('contextrestored', listener, { signal });
  }
}
