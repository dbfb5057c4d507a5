import type { DirtyLayers, Scene } from '../scene/drawing/display-list.ts';
import type { CameraTransform } from './camera.ts';
import {
  type CanvasBuffer,
  createCanvasBuffer,
  LayerCompositor,
  resizeCanvasBuffer,
} from './layer-compositor.ts';
import { createTextMeasurer } from './measure.ts';

export interface CanvasSurface {
  /** Whoever moves it into another container goes on with the pixels that are there. */
  readonly canvas: HTMLCanvasElement;
  /** Paints a scene; with `dirty`, only those layers of it differ from the last one. */
  paint(scene: Scene, dirty?: DirtyLayers): void;
  /**
   * Takes a size in CSS pixels (and the screen's present density), and repaints where it is another.
   * `cssScale`: how much larger than its own size the page shows it.
   */
  resize(widthPx: number, heightPx: number, cssScale?: number): void;
  /** Looks at the scene through a camera from now on, and repaints. */
  setCamera(transform: CameraTransform): void;
  /** Paints what is shown on another canvas, too. */
  paintTo(canvas: HTMLCanvasElement): void;
  /** Width of a text, for `renderClusterScene`. */
  measure(text: string, font: string): number;
  /** Forgets measured widths and repaints: call when a font has arrived. */
  fontsChanged(): void;
  destroy(): void;
}

const ALL_DIRTY: DirtyLayers = { ground: true, actors: true, front: true };
/** More pixels than this a side cost more than they show. */
const MAX_PIXEL_RATIO = 3;

function createScreenBuffer(container: HTMLElement): CanvasBuffer<HTMLCanvasElement> {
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
export function createCanvasSurface(container: HTMLElement): CanvasSurface {
  const screen = createScreenBuffer(container);
  const layers = new LayerCompositor(screen);
  const { measure, clearCache } = createTextMeasurer();
  const listeners = new AbortController();
  let camera: CameraTransform = { k: 1, x: 0, y: 0 };
  let pixelRatio = 1;
  let lastScene: Scene | null = null;

  const repaint = (): void => {
    const scale = pixelRatio * camera.k;
    layers.transform = new DOMMatrix([
      scale,
      0,
      0,
      scale,
      pixelRatio * camera.x,
      pixelRatio * camera.y,
    ]);
    if (lastScene) layers.paint(lastScene, ALL_DIRTY);
  };
  layers.onContextRestored(repaint, listeners.signal);

  return {
    canvas: screen.canvas,
    paint(scene, dirty = ALL_DIRTY) {
      lastScene = scene;
      layers.paint(scene, dirty);
    },
    paintTo(canvas) {
      if (lastScene) layers.paintTo(lastScene, canvas);
    },
    measure,
    resize(widthPx, heightPx, cssScale = 1) {
      const previousRatio = pixelRatio;
      pixelRatio = Math.min(MAX_PIXEL_RATIO, (window.devicePixelRatio || 1) * cssScale);
      const width = Math.max(1, Math.round(widthPx * pixelRatio));
      const height = Math.max(1, Math.round(heightPx * pixelRatio));
      if (resizeCanvasBuffer(screen, width, height) || pixelRatio !== previousRatio) repaint();
    },
    setCamera(transform) {
      camera = transform;
      repaint();
    },
    fontsChanged() {
      clearCache();
      repaint();
    },
    destroy() {
      listeners.abort();
      screen.canvas.remove();
      lastScene = null;
    },
  };
}
