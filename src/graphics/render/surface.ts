import type { Dirty, Scene } from '../scene/drawing/display.ts';
import type { Transform } from './camera.ts';
import { type CanvasBuffer, createCanvasBuffer, Layers, resizeCanvasBuffer } from './layers.ts';
import { createRuler } from './measure.ts';

export interface Surface {
  /** Whoever moves it into another container goes on with the pixels that are there. */
  readonly canvas: HTMLCanvasElement;
  /** Paints a scene; with `dirty`, only those layers of it differ from the last one. */
  paint(scene: Scene, dirty?: Dirty): void;
  /**
   * Takes a size in CSS pixels (and the screen's present density), and repaints where it is another.
   * `magnified`: how much larger than its own size the page shows it.
   */
  resize(widthPx: number, heightPx: number, magnified?: number): void;
  /** Looks at the scene through a camera from now on, and repaints. */
  setCamera(through: Transform): void;
  /** Paints what is shown on another canvas, too. */
  print(canvas: HTMLCanvasElement): void;
  /** Width of a text, for `clusterScene`. */
  measure(text: string, font: string): number;
  /** Forgets measured widths and repaints: call when a font has arrived. */
  fontsChanged(): void;
  destroy(): void;
}

const ALL: Dirty = { ground: true, actors: true, front: true };
/** More pixels than this a side cost more than they show. */
const MAX_PIXEL_RATIO = 3;

function createScreen(container: HTMLElement): CanvasBuffer<HTMLCanvasElement> {
  const screen = createCanvasBuffer(document.createElement('canvas'));
  const { canvas } = screen;
  canvas.dataset['surface'] = '';
  canvas.setAttribute('aria-hidden', 'true');
  Object.assign(canvas.style, {
    position: 'absolute',
    inset: '0',
    inlineSize: '100%',
    blockSize: '100%',
    pointerEvents: 'none',
  });
  container.append(canvas);
  return screen;
}

/** A canvas that fills a container. A lost context is repainted when the browser gives it back. */
export function createSurface(container: HTMLElement): Surface {
  const screen = createScreen(container);
  const layers = new Layers(screen);
  const { measure, forget } = createRuler();
  const listeners = new AbortController();
  let camera: Transform = { k: 1, x: 0, y: 0 };
  let density = 1;
  let last: Scene | null = null;

  const repaint = (): void => {
    const scale = density * camera.k;
    layers.transform = new DOMMatrix([scale, 0, 0, scale, density * camera.x, density * camera.y]);
    if (last) layers.paint(last, ALL);
  };
  layers.whenRestored(repaint, listeners.signal);

  return {
    canvas: screen.canvas,
    paint(scene, dirty = ALL) {
      last = scene;
      layers.paint(scene, dirty);
    },
    print(canvas) {
      if (last) layers.print(last, canvas);
    },
    measure,
    resize(widthPx, heightPx, magnified = 1) {
      const before = density;
      density = Math.min(MAX_PIXEL_RATIO, (window.devicePixelRatio || 1) * magnified);
      const width = Math.max(1, Math.round(widthPx * density));
      const height = Math.max(1, Math.round(heightPx * density));
      if (resizeCanvasBuffer(screen, width, height) || density !== before) repaint();
    },
    setCamera(through) {
      camera = through;
      repaint();
    },
    fontsChanged() {
      forget();
      repaint();
    },
    destroy() {
      listeners.abort();
      screen.canvas.remove();
      last = null;
    },
  };
}
