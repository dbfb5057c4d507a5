import type { CameraTransform } from '../render/camera.ts';
import { type CanvasSurface, createCanvasSurface } from '../render/surface.ts';
import type { DisplayItem, Scene } from '../scene/drawing/display-list.ts';
import {
  type HitTarget,
  hitTargetAt,
  type Picture,
  type Viewport,
} from '../scene/drawing/picture.ts';
import type { Theme } from '../scene/theme/palettes.ts';
import { currentTheme, watchTheme } from './current-theme.ts';
import { createElement } from './dom.ts';
import { HitTargetButtons, type HitTargetHandlers } from './hit-target-buttons.ts';
import styles from './picture.module.css';
import { createRenderErrorAlert } from './render-error.ts';

/** Makes the picture of a moment. */
export type DrawPicture<S extends HitTarget> = (viewport: Viewport) => Picture<S>;

interface PictureHostHandlers<S extends HitTarget> extends HitTargetHandlers<S> {
  /** There is other room, other colours or other letters: the picture has to be shown anew. */
  onInvalidate(): void;
}

/**
 * Puts pictures into a container: the drawing, and over it a button for everything that can be pressed. One that cannot
 * be drawn is told in its place, and nothing else suffers from it.
 */
export class PictureHost<S extends HitTarget> {
  readonly drawing = createElement('div', styles['drawing']);
  readonly #buttons: HitTargetButtons<S>;
  readonly #abort = new AbortController();
  readonly #resizeObserver: ResizeObserver;
  #surface: CanvasSurface | null = null;
  #cssScale = 1;
  #camera: CameraTransform = { k: 1, x: 0, y: 0 };
  #draw: DrawPicture<S> | null = null;
  #picture: Picture<S> | null = null;
  /** The canvas shows something else than what the next picture tells its differences from. */
  #isStale = true;
  #isCovered = false;
  #errorAlert: HTMLElement | null = null;
  /** The same as long as nothing about it changes. */
  viewport: Viewport = {
    widthPx: 0,
    heightPx: 0,
    theme: currentTheme(),
    measure: (text, font) => this.#ensureSurface().measure(text, font),
  };

  constructor(container: HTMLElement, handlers: PictureHostHandlers<S>) {
    this.#buttons = new HitTargetButtons(container, handlers);
    container.append(this.drawing, this.#buttons.root);
    this.drawing.role = 'img';
    this.#syncViewport();
    const syncViewport = (): void => {
      if (this.#syncViewport()) handlers.onInvalidate();
    };
    const { signal } = this.#abort;
    this.#resizeObserver = new ResizeObserver(syncViewport);
    this.#resizeObserver.observe(this.drawing);
    watchTheme(syncViewport, signal);
    const onFontsLoaded = (): void => {
      this.#surface?.fontsChanged();
      this.#setViewport({ ...this.viewport });
      handlers.onInvalidate();
    };
    document.fonts.addEventListener('loadingdone', onFontsLoaded, { signal });
    this.drawing.addEventListener('click', ({ offsetX, offsetY }) => {
      const { k, x, y } = this.#camera;
      const target =
        this.#picture && hitTargetAt(this.#picture, (offsetX - x) / k, (offsetY - y) / k);
      if (target) this.#buttons.activate(target);
    });
  }

  /** What it is painted on, from the first picture on. */
  get surface(): CanvasSurface | null {
    return this.#surface;
  }

  /** Takes the picture off the page for good. */
  destroy(): void {
    this.#abort.abort();
    this.#resizeObserver.disconnect();
    this.#surface?.destroy();
    for (const part of [this.drawing, this.#buttons.root, this.#errorAlert]) part?.remove();
  }

  #setViewport(viewport: Viewport): void {
    this.viewport = viewport;
    this.#isStale = true;
  }

  /** Takes the room there is, and the colours that the page wears; false where both are as they were. */
  #syncViewport(): boolean {
    const { viewport, drawing } = this;
    const theme = currentTheme();
    // What is away for a while keeps its size.
    const widthPx = drawing.clientWidth || viewport.widthPx;
    const heightPx = drawing.clientHeight || viewport.heightPx;
    if (widthPx === viewport.widthPx && heightPx === viewport.heightPx && theme === viewport.theme)
      return false;
    this.#cssScale = drawing.getBoundingClientRect().width / widthPx || 1;
    this.#setViewport({ ...viewport, widthPx, heightPx, theme });
    return true;
  }

  /** Made with the first picture: a browser that has none to give is told like any other fault. */
  #ensureSurface(): CanvasSurface {
    if (!this.#surface) {
      this.#surface = createCanvasSurface(this.drawing);
      this.#surface.setCamera(this.#camera);
    }
    return this.#surface;
  }

  /** Shows a moment. What could not be drawn at one may be drawn at the next. */
  show(draw: DrawPicture<S>): void {
    this.#draw = draw;
    try {
      this.#paint(draw(this.viewport));
      this.#errorAlert?.remove();
      this.#errorAlert = null;
    } catch (error) {
      this.#showError(error);
    }
  }

  #paint(picture: Picture<S>): void {
    // What can be heard and pressed does not depend on what can be drawn.
    if (picture.description !== this.#picture?.description)
      this.drawing.ariaLabel = picture.description ?? '';
    this.#buttons.show(picture.hitTargets);
    this.#picture = picture;
    if (this.#isCovered) {
      this.#isStale = true;
      return;
    }
    const { widthPx, heightPx } = this.viewport;
    const surface = this.#ensureSurface();
    if (this.#isStale) surface.resize(widthPx, heightPx, this.#cssScale);
    surface.paint(picture.scene, this.#isStale ? undefined : picture.dirty);
    this.#isStale = false;
  }

  /** Something lies over the drawing: what nobody sees is not painted until it is gone. */
  setCovered(on: boolean): void {
    this.#isCovered = on;
    if (!on && this.#draw) this.show(this.#draw);
  }

  #showError(error: unknown): void {
    // Half a picture may have left anything behind.
    this.#surface?.destroy();
    this.#surface = null;
    this.#isStale = true;
    if (this.#errorAlert) return;
    reportError(error);
    this.#errorAlert = createRenderErrorAlert(() => this.#draw && this.show(this.#draw));
    this.drawing.after(this.#errorAlert);
  }

  /** Looks at drawing and buttons through a camera from now on. */
  setCamera(transform: CameraTransform): void {
    this.#camera = transform;
    this.#surface?.setCamera(transform);
    this.#buttons.root.style.transform = `translate(${transform.x}px,${transform.y}px) scale(${transform.k})`;
  }

  /** The picture shown last once more, in any colours. */
  snapshot(theme: Theme): Scene | null {
    // What is remembered of it is not what is on the canvas any more.
    this.#isStale = true;
    return this.#draw?.({ ...this.viewport, theme }).scene ?? null;
  }

  /** Everything drawn last, bottom first. */
  displayList(): readonly DisplayItem[] {
    if (!this.#picture) return [];
    const { ground, actors, front } = this.#picture.scene;
    return [...ground, ...actors, ...front];
  }
}
