import { easePolyOut, easeSinInOut } from 'd3-ease';
import { currentTheme } from '../../graphics/host/current-theme.ts';
import { paintItems } from '../../graphics/render/canvas-painter.ts';
import {
  type CanvasBuffer,
  createCanvasBuffer,
  resizeCanvasBuffer,
} from '../../graphics/render/layer-compositor.ts';
import { createSpriteCache } from '../../graphics/render/sprites.ts';
import {
  type DiagramFrame,
  type TransitionLayer,
  transitionLayers,
} from '../../graphics/scene/lesson-diagrams/transition.ts';
import { sceneColors } from '../../graphics/scene/theme/scene-colors.ts';

const TRANSITION_MS = 760;
/**
 * The maximum duration of a frame that counts as smooth. A new picture's first frames are slow, so
 * a transition waits for a smooth frame before it starts, but for no longer than
 * `MAX_START_DELAY_MS`.
 */
const SMOOTH_FRAME_MS = 40;
const MAX_START_DELAY_MS = 500;
/** A higher device pixel ratio than this causes dropped frames during a transition. */
const MAX_PIXEL_RATIO = 2;

/**
 * Transitions render at reduced resolution. Moving content need not be sharp, and half as many
 * pixels paint twice as fast.
 */
const RESOLUTION_SCALE = 0.7;

const easeOut = easePolyOut.exponent(1.7);
/** Eases in, and eases out even more gradually. */
const easeTransition = (progress: number): number => easeSinInOut(easeOut(progress));

let outgoing: DiagramFrame | null = null;

/** The last frame of the screen that the current React commit has unmounted, if any. */
export const outgoingFrame = (): DiagramFrame | null => outgoing;

export function setOutgoingFrame(frame: DiagramFrame | null): void {
  outgoing = frame;
  if (frame) queueMicrotask(() => setOutgoingFrame(null));
}

/** Animates the transition between two pictures on an overlay canvas that covers the main one. */
export class TransitionAnimator {
  readonly #container: HTMLElement;
  readonly #onCoverChange: (on: boolean) => void;
  readonly #sprites = createSpriteCache();
  /** Reused across transitions, because allocating a canvas costs several frames. */
  #buffer: CanvasBuffer<HTMLCanvasElement> | null = null;
  #frameRequest = 0;
  /** Other content hides the picture below this height, so the overlay ends there. */
  visibleHeightPx = Infinity;

  /**
   * `onCoverChange` is called with true when the overlay covers the picture, and with false when it
   * is hidden again.
   */
  constructor(container: HTMLElement, onCoverChange: (on: boolean) => void = () => {}) {
    this.#container = container;
    this.#onCoverChange = onCoverChange;
  }

  destroy(): void {
    cancelAnimationFrame(this.#frameRequest);
    this.#buffer?.canvas.remove();
  }

  #ensureOverlay(): CanvasBuffer<HTMLCanvasElement> {
    this.#buffer ??= createCanvasBuffer(document.createElement('canvas'));
    const { canvas } = this.#buffer;
    // After a rendering error the picture's canvas is replaced, so the overlay may need to be moved
    // back on top.
    if (canvas === this.#container.lastChild) return this.#buffer;
    canvas.style.cssText = 'position:absolute;inset:0;inline-size:100%';
    canvas.setAttribute('aria-hidden', 'true');
    this.#container.append(canvas);
    return this.#buffer;
  }

  /**
   * Animates from one frame to another. `to` is called on every frame, because the simulation keeps
   * running during the transition.
   */
  animate(from: DiagramFrame, to: () => DiagramFrame): void {
    cancelAnimationFrame(this.#frameRequest);
    const buffer = this.#ensureOverlay();
    const { clientWidth, clientHeight } = this.#container;
    const heightPx = Math.min(clientHeight, this.visibleHeightPx);
    buffer.canvas.style.blockSize = `${(100 * heightPx) / clientHeight}%`;
    const pixelRatio = Math.min(MAX_PIXEL_RATIO, devicePixelRatio || 1) * RESOLUTION_SCALE;
    resizeCanvasBuffer(
      buffer,
      Math.round(clientWidth * pixelRatio),
      Math.round(heightPx * pixelRatio),
    );
    const paint = (progress: number): void =>
      this.#paint(buffer, transitionLayers(from, to(), easeTransition(progress)), pixelRatio);
    const startDeadlineMs = performance.now() + MAX_START_DELAY_MS;
    let lastMs: number | null = null;
    let startMs: number | null = null;
    const onFrame = (nowMs: number): void => {
      const isSmooth = lastMs !== null && nowMs - lastMs < SMOOTH_FRAME_MS;
      if (isSmooth || nowMs > startDeadlineMs) startMs ??= nowMs;
      lastMs = nowMs;
      const progress = startMs === null ? 0 : (nowMs - startMs) / TRANSITION_MS;
      if (progress < 1) {
        paint(progress);
        this.#frameRequest = requestAnimationFrame(onFrame);
        return;
      }
      buffer.canvas.hidden = true;
      this.#onCoverChange(false);
    };
    paint(0);
    buffer.canvas.hidden = false;
    this.#onCoverChange(true);
    this.#frameRequest = requestAnimationFrame(onFrame);
  }

  #paint(
    { canvas, context }: CanvasBuffer,
    layers: readonly TransitionLayer[],
    pixelRatio: number,
  ): void {
    context.resetTransform();
    context.fillStyle = sceneColors(currentTheme()).stage;
    context.fillRect(0, 0, canvas.width, canvas.height);
    for (const { items, scale, x, y, opacity } of layers) {
      if (opacity === 0) continue;
      context.setTransform(
        pixelRatio * scale,
        0,
        0,
        pixelRatio * scale,
        pixelRatio * x,
        pixelRatio * y,
      );
      const faded =
        opacity === 1
          ? items
          : items.map((item) => ({ ...item, alpha: (item.alpha ?? 1) * opacity }));
      paintItems(context, faded, this.#sprites);
    }
  }
}
