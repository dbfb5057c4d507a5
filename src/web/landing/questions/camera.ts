import { easePolyOut, easeSinInOut } from 'd3-ease';
import { currentTheme } from '../../../graphics/host/theme-now.ts';
import { paintItems } from '../../../graphics/render/canvas-painter.ts';
import {
  type CanvasBuffer,
  createCanvasBuffer,
  resizeCanvasBuffer,
} from '../../../graphics/render/layers.ts';
import { createSpriteCache } from '../../../graphics/render/sprites.ts';
import { sceneColors } from '../../../graphics/scene/theme/shades.ts';
import {
  type DiagramFrame,
  type TransitionLayer,
  transitionLayers,
} from '../../../graphics/scene/world/between.ts';

const MOVE_MS = 760;
/** What is new takes the first frames longer: the way begins when one comes as soon as this, or after a while. */
const FLOWS_MS = 40;
const MAX_START_DELAY_MS = 500;
/** More pixels a side than this cost frames while everything moves. */
const MAX_PIXEL_RATIO = 2;

/** What moves need not be sharp: half as many pixels are painted twice as fast. */
const SHARPNESS = 0.7;

const frontLoaded = easePolyOut.exponent(1.7);
/** Begins gently and ends more gently still. */
const eased = (share: number): number => easeSinInOut(frontLoaded(share));

/** Moves from one picture to the next in one space, over what is drawn below. */
export class Camera {
  readonly #drawing: HTMLElement;
  readonly #covers: (on: boolean) => void;
  readonly #sprites = createSpriteCache();
  /** Kept between two moves: memory that is new costs several frames. */
  #buffer: CanvasBuffer<HTMLCanvasElement> | null = null;
  #frame = 0;

  /** `covers`: hears whether it hides what is drawn below. */
  constructor(drawing: HTMLElement, covers: (on: boolean) => void = () => {}) {
    this.#drawing = drawing;
    this.#covers = covers;
  }

  #laid(): CanvasBuffer<HTMLCanvasElement> {
    this.#buffer ??= createCanvasBuffer(document.createElement('canvas'));
    const { canvas } = this.#buffer;
    // After a fault the picture below has a new canvas.
    if (canvas === this.#drawing.lastChild) return this.#buffer;
    canvas.style.cssText = 'position:absolute;inset:0;inline-size:100%;block-size:100%';
    canvas.setAttribute('aria-hidden', 'true');
    this.#drawing.append(canvas);
    return this.#buffer;
  }

  /** `to` may change on the way: time goes on meanwhile. */
  move(from: DiagramFrame, to: () => DiagramFrame): void {
    cancelAnimationFrame(this.#frame);
    const buffer = this.#laid();
    const { clientWidth, clientHeight } = this.#drawing;
    const density = Math.min(MAX_PIXEL_RATIO, devicePixelRatio || 1) * SHARPNESS;
    resizeCanvasBuffer(
      buffer,
      Math.round(clientWidth * density),
      Math.round(clientHeight * density),
    );
    const paint = (share: number): void =>
      this.#paint(buffer, transitionLayers(from, to(), eased(share)), density);
    const untilMs = performance.now() + MAX_START_DELAY_MS;
    let lastMs: number | null = null;
    let beganMs: number | null = null;
    const next = (nowMs: number): void => {
      const flows = lastMs !== null && nowMs - lastMs < FLOWS_MS;
      if (flows || nowMs > untilMs) beganMs ??= nowMs;
      lastMs = nowMs;
      const share = beganMs === null ? 0 : (nowMs - beganMs) / MOVE_MS;
      if (share < 1) {
        paint(share);
        this.#frame = requestAnimationFrame(next);
        return;
      }
      buffer.canvas.hidden = true;
      this.#covers(false);
    };
    paint(0);
    buffer.canvas.hidden = false;
    this.#covers(true);
    this.#frame = requestAnimationFrame(next);
  }

  #paint(
    { canvas, context }: CanvasBuffer,
    passages: readonly TransitionLayer[],
    density: number,
  ): void {
    context.resetTransform();
    context.fillStyle = sceneColors(currentTheme()).stage;
    context.fillRect(0, 0, canvas.width, canvas.height);
    for (const { items, scale, x, y, opacity } of passages) {
      if (opacity === 0) continue;
      context.setTransform(density * scale, 0, 0, density * scale, density * x, density * y);
      const faded =
        opacity === 1
          ? items
          : items.map((item) => ({ ...item, alpha: (item.alpha ?? 1) * opacity }));
      paintItems(context, faded, this.#sprites);
    }
  }
}
