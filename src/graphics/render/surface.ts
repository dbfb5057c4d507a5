/**
 * Turns scenes into pixels or markup. A `Scene` is plain data with three display lists: `ground`
 * (the background), `actors` (nodes and instances) and `front` (animated items).
 *
 * `CanvasSurface` is the on-screen entry point. Its `LayerCompositor` caches the static layers and
 * repaints only what changed, using `canvas-painter.ts`. `svg-painter.ts` and `png.ts` export the
 * same display lists as files.
 */
import type { DirtyLayers, Scene } from '../scene/drawing/display-list.ts';
import {
  type CanvasBuffer,
  createCanvasBuffer,
  LayerCompositor,
  resizeCanvasBuffer,
} from './layer-compositor.ts';
import { createTextMeasurer } from './measure.ts';

export type CanvasSurface = ReturnType<typeof createCanvasSurface>;

const ALL_DIRTY: DirtyLayers = { ground: true, actors: true, front: true };
/**
 * On a phone, a pixel ratio above 3 costs more to paint without a visible gain. On a computer, such
 * a ratio comes from zooming the page, which would magnify the blur.
 */
const maxPixelRatio = (): number => (matchMedia('(pointer: coarse)').matches ? 3 : 10);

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

/**
 * Creates a canvas that fills the container. It repaints automatically when a lost context is
 * restored.
 */
export function createCanvasSurface(container: HTMLElement) {
  const screen = createScreenBuffer(container);
  const layers = new LayerCompositor(screen);
  const { measure, clearCache } = createTextMeasurer();
  const listeners = new AbortController();
  let lastScene: Scene | null = null;

  const repaint = (): void => {
    if (lastScene) layers.paint(lastScene, ALL_DIRTY);
  };
  layers.onContextRestored(repaint, listeners.signal);

  return {
    /** The visible canvas. It keeps its pixels if it is moved to another container. */
    canvas: screen.canvas,
    /** Only the `dirty` layers are assumed to have changed since the last paint. */
    paint(scene: Scene, dirty = ALL_DIRTY) {
      lastScene = scene;
      layers.paint(scene, dirty);
    },
    measure,
    /**
     * Sets the size in CSS pixels. The caller must then paint all layers.
     * `cssScale` is the factor by which CSS scales the canvas on the page.
     */
    resize(widthPx: number, heightPx: number, cssScale: number) {
      const pixelRatio = Math.min(maxPixelRatio(), (window.devicePixelRatio || 1) * cssScale);
      const width = Math.max(1, Math.round(widthPx * pixelRatio));
      const height = Math.max(1, Math.round(heightPx * pixelRatio));
      layers.pixelRatio = pixelRatio;
      resizeCanvasBuffer(screen, width, height);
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
