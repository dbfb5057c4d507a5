import type { Dirty, DisplayItem, PaintPatch, Rect, Scene } from '../scene/drawing/display.ts';
import { type Brush, paintItems } from './canvas-painter.ts';
import { createSprites } from './sprites.ts';

/** A canvas and what paints on it. */
export interface Sheet<Canvas = HTMLCanvasElement | OffscreenCanvas> {
  readonly canvas: Canvas;
  readonly context: Brush;
}

export function createSheet<Canvas extends HTMLCanvasElement | OffscreenCanvas>(
  canvas: Canvas,
): Sheet<Canvas> {
  const context = canvas.getContext('2d', { alpha: false }) as Brush | null;
  if (!context) throw new Error('This browser cannot draw on a canvas.');
  return { canvas, context };
}

/** Gives a sheet a size, which empties it; false where it has that size. */
export function resizeSheet({ canvas }: Sheet, width: number, height: number): boolean {
  if (canvas.width === width && canvas.height === height) return false;
  canvas.width = width;
  canvas.height = height;
  return true;
}

/** Everything, pixel by pixel. */
function copy(from: Sheet, { context }: Sheet): void {
  context.resetTransform();
  context.drawImage(from.canvas, 0, 0);
}

/**
 * Paints the layers of a scene on one screen. What stands still is kept on sheets behind it, so that a frame in which
 * things only move is a copy and what moves: of canvases one above another the browser hands each to the display at
 * every frame. A sheet takes memory when it is first needed.
 */
export class Layers {
  readonly #screen: Sheet;
  readonly #sprites = createSprites();
  /** Ground and actors. Off the page, since a canvas that could be on it costs five times as much to copy. */
  readonly #still = createSheet(new OffscreenCanvas(1, 1));
  /** The ground alone, to lay patches on; pictures without patches have none. */
  readonly #ground = createSheet(new OffscreenCanvas(1, 1));
  #keepsStill = false;
  #keepsGround = false;
  /** Where the scene lies on the screen. */
  transform = new DOMMatrix();

  constructor(screen: Sheet) {
    this.#screen = screen;
  }

  paint(scene: Scene, { ground, actors, front, patches }: Dirty): void {
    if (!ground && !actors && !front) return;
    if (ground) {
      this.#paintBelow(scene, front);
    } else {
      if (actors && patches && this.#keepsStill) this.#patch(scene, patches);
      else if (actors || !this.#keepsStill) this.#keepStill(scene);
      copy(this.#still, this.#screen);
    }
    if (front || !scene.scrolls) this.#put(this.#screen, scene.front);
  }

  /** Whoever moves the camera has all of it painted at every frame: nothing is worth keeping yet. */
  #paintBelow(scene: Scene, isWhole: boolean): void {
    this.#keepsStill = false;
    this.#keepsGround = false;
    if (scene.scrolls) {
      // The ground shows between the front and what scrolls.
      if (isWhole) this.#putGround(this.#screen, scene);
      // Also where all is painted: lines that are cut come out a shade different.
      this.#clip(this.#screen, scene.scrolls);
    }
    this.#putGround(this.#screen, scene);
    this.#put(this.#screen, scene.actors);
    this.#screen.context.restore();
  }

  /** Until the sheet's context is restored. To whole pixels: an edge within one would let through what was there. */
  #clip({ context }: Sheet, { x, y, w, h }: Rect): void {
    const { a: scale, e, f } = this.transform;
    const [left, top] = [Math.round(e + x * scale), Math.round(f + y * scale)];
    context.save();
    context.resetTransform();
    context.beginPath();
    context.rect(left, top, Math.round(w * scale), Math.round(h * scale));
    context.clip();
  }

  /** The same picture on another canvas: to paint it again costs a tenth of copying the screen. */
  print(scene: Scene, canvas: HTMLCanvasElement): void {
    const sheet = createSheet(canvas);
    this.#putGround(sheet, scene);
    this.#put(sheet, scene.actors);
    this.#put(sheet, scene.front);
  }

  #put({ context }: Sheet, items: readonly DisplayItem[]): void {
    context.setTransform(this.transform);
    paintItems(context, items, this.#sprites);
  }

  /** Begins a sheet of the screen's size. */
  #putGround(sheet: Sheet, scene: Scene): void {
    const { width, height } = this.#screen.canvas;
    const { context } = sheet;
    resizeSheet(sheet, width, height);
    context.resetTransform();
    context.fillStyle = scene.background;
    context.fillRect(0, 0, width, height);
    this.#put(sheet, scene.ground);
  }

  #keepStill(scene: Scene): void {
    if (this.#keepsGround) copy(this.#ground, this.#still);
    else this.#putGround(this.#still, scene);
    this.#put(this.#still, scene.actors);
    this.#keepsStill = true;
  }

  #patch(scene: Scene, patches: readonly PaintPatch[]): void {
    if (!this.#keepsGround) {
      this.#putGround(this.#ground, scene);
      this.#keepsGround = true;
    }
    for (const { area, items } of patches) {
      this.#clip(this.#still, area);
      copy(this.#ground, this.#still);
      this.#put(this.#still, items);
      this.#still.context.restore();
    }
  }

  /** Calls when the browser gives back what it took of any sheet. */
  whenRestored(call: () => void, signal: AbortSignal): void {
    for (const { canvas } of [this.#screen, this.#still, this.#ground])
      canvas.addEventListener('contextrestored', call, { signal });
  }
}
