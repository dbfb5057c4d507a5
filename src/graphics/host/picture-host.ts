/**
 * Displays a diagram in the DOM, without React. A `Picture` is plain data: a scene to paint, hit
 * targets and a text description.
 *
 * `PictureHost` paints the scene on a `CanvasSurface` and tracks the container's size, the pixel
 * ratio, the theme and font loading. `HitTargetButtons` overlays an accessible button on each hit
 * target, and `MessageAim` finds the message in flight that a click is meant for.
 * `SceneTransition` animates a machine that opens or closes. The other files provide theme
 * detection and small DOM helpers.
 */
import { type CanvasSurface, createCanvasSurface } from '../render/surface.ts';
import type { DisplayItem, Point, Scene } from '../scene/drawing/display-list.ts';
import {
  type DescribedScene,
  describedScene,
  type HitTarget,
  hitTargetAt,
  type Picture,
  type Viewport,
} from '../scene/drawing/picture.ts';
import type { Theme } from '../scene/theme/palettes.ts';
import { currentTheme, watchTheme } from './current-theme.ts';
import { createButton, createElement, setText } from './dom.ts';
import { HitTargetButtons, type HitTargetHandlers } from './hit-target-buttons.ts';
import { showMarkTooltips } from './mark-tooltip.ts';
import { MessageAim } from './message-aim.ts';
import { coverRestingPointer, listenForMessageClicks } from './message-clicks.ts';
import { findCloseTarget, findZoomOutTarget } from './opening-targets.ts';
import styles from './picture.module.css';
import { frameScale, watchPixelRatio } from './pixel-ratio.ts';
import { isPrinting } from './printing.ts';
import { SceneTransition, type SceneTween } from './scene-transition.ts';
import { markTouchUse } from './touch-use.ts';

/** About 300 dots per inch. */
const PRINT_PIXEL_RATIO = 3;

const hasGrid = (targets: readonly HitTarget[]): boolean => targets.some((each) => each.gridKeys);

/** Builds the picture of one simulated instant for a viewport. */
export type DrawPicture<S extends HitTarget> = (viewport: Viewport) => Picture<S>;

export interface PictureHostHandlers<S extends HitTarget> extends HitTargetHandlers<S> {
  /** Called when the size, pixel ratio, theme or fonts change. The owner should call `show` again. */
  onInvalidate(): void;
  /** Pictures change through a transition only if this is given, and returns false. */
  reducedMotion?(): boolean;
  /** Animates a machine that opens or closes. The sandbox loads it with the opened machines. */
  tween?(): SceneTween | undefined;
  /** True while time advances. Messages in flight get their buttons only while it does not. */
  isMoving?(): boolean;
}

/**
 * Renders pictures into a container, as a canvas with a button over each hit target. If drawing
 * throws, it shows an error in place of the picture and the rest of the page keeps working.
 */
export class PictureHost<S extends HitTarget> {
  readonly drawing = createElement('div', styles['drawing']);
  readonly buttons: HitTargetButtons<S>;
  readonly #announcer = Object.assign(createElement('div', 'visually-hidden'), {
    ariaLive: 'polite',
  });
  readonly #aim = new MessageAim<S>();
  readonly #handlers: PictureHostHandlers<S>;
  readonly #abort = new AbortController();
  readonly #resizeObserver: ResizeObserver;
  #surface: CanvasSurface | null = null;
  #cssScale = 1;
  #draw: DrawPicture<S> | null = null;
  #picture: Picture<S> | null = null;
  /**
   * True if the canvas does not match the previous picture, so the next paint must ignore `dirty`
   * and repaint everything.
   */
  #isStale = true;
  readonly #transition = new SceneTransition(() => this.#guard(() => this.#paintCanvas()));
  readonly #updateTooltip: () => void;
  #containerHeightPx = 0;
  #errorAlert: HTMLElement | null = null;
  /** The current viewport. It is replaced only when `onInvalidate` or `setHeight` is called. */
  viewport: Viewport = {
    widthPx: 0,
    heightPx: 0,
    theme: currentTheme(),
    measure: (text, font) => this.#ensureSurface().measure(text, font),
  };

  constructor(container: HTMLElement, handlers: PictureHostHandlers<S>) {
    this.#handlers = handlers;
    this.buttons = new HitTargetButtons(container, handlers);
    container.append(this.drawing, this.buttons.root, this.#announcer);
    this.drawing.role = 'img';
    this.#syncViewport();
    const syncViewport = (): void => {
      if (this.#syncViewport()) handlers.onInvalidate();
    };
    const { signal } = this.#abort;
    this.#resizeObserver = new ResizeObserver(syncViewport);
    this.#resizeObserver.observe(this.drawing);
    watchTheme(syncViewport, signal);
    const invalidate = (): void => {
      this.#setViewport({ ...this.viewport });
      handlers.onInvalidate();
    };
    watchPixelRatio(invalidate, signal);
    const onFontsLoaded = (): void => {
      this.#surface?.fontsChanged();
      invalidate();
    };
    document.fonts.addEventListener('loadingdone', onFontsLoaded, { signal });
    const explainAt = (at: Point) => this.#picture?.explainAt?.(at);
    this.#updateTooltip = showMarkTooltips(container, this.drawing, explainAt, signal);
    markTouchUse(container, this.buttons.root, signal);
    coverRestingPointer(container, this.drawing, this.buttons.root, signal);
    listenForMessageClicks(container, this.drawing, this.buttons, this.#aim, signal);
    this.drawing.addEventListener('click', (click) => {
      const target = this.#picture && hitTargetAt(this.#picture, click.offsetX, click.offsetY);
      if (target) this.buttons.activate(target, click);
    });
  }

  destroy(): void {
    this.#abort.abort();
    this.#transition.stop();
    this.#resizeObserver.disconnect();
    this.#surface?.destroy();
    for (const part of [this.drawing, this.buttons.root, this.#announcer, this.#errorAlert])
      part?.remove();
  }

  #setViewport(viewport: Viewport): void {
    this.viewport = viewport;
    this.#transition.stop();
    this.#isStale = true;
  }

  /**
   * Updates the viewport from the element's size and the current theme. Returns false if neither
   * changed.
   */
  #syncViewport(): boolean {
    const { viewport, drawing } = this;
    const theme = currentTheme();
    // A hidden element reports a size of zero, so keep the previous size.
    const widthPx = drawing.clientWidth || viewport.widthPx;
    const heightPx = drawing.clientHeight || viewport.heightPx;
    if (widthPx === viewport.widthPx && heightPx === viewport.heightPx && theme === viewport.theme)
      return false;
    this.#cssScale = drawing.getBoundingClientRect().width / widthPx || 1;
    this.#setViewport({ ...viewport, widthPx, heightPx, theme });
    return true;
  }

  /**
   * Creates the surface on first use, so that missing canvas support is reported like any other
   * drawing error.
   */
  #ensureSurface(): CanvasSurface {
    this.#surface ??= createCanvasSurface(this.drawing);
    return this.#surface;
  }

  /** Draws a picture. A successful draw removes the error alert from an earlier failure. */
  show(draw: DrawPicture<S>): void {
    this.#draw = draw;
    this.#guard(() => this.#update(draw(this.viewport)));
  }

  #guard(paint: () => void): void {
    try {
      paint();
      this.#errorAlert?.remove();
      this.#errorAlert = null;
    } catch (error) {
      this.#showError(error);
    }
  }

  #update(picture: Picture<S>): void {
    // Update the description and buttons first, so that they work even if painting fails.
    if (picture.description !== this.#picture?.description)
      this.drawing.ariaLabel = picture.description ?? '';
    const { hitTargets, messageTargets } = picture;
    this.#aim.onFrame(messageTargets);
    const messages = (!this.#handlers.isMoving?.() && messageTargets?.()) || [];
    this.buttons.show(messages.length > 0 ? [...hitTargets, ...messages] : hitTargets);
    if (hitTargets !== this.hitTargets()) this.#followOpened(picture);
    this.#picture = picture;
    if (picture.dirty?.actors !== false) this.#updateTooltip();
    // A transition paints in its own frames.
    if (this.#transition.isRunning) this.#isStale = true;
    else this.#paintCanvas();
  }

  /** Announces a machine or a page that `picture` opens, and animates a machine's opening or closing. */
  #followOpened({ hitTargets: now, openedDescription }: Picture<S>): void {
    const before = this.hitTargets();
    if (findZoomOutTarget(before)?.name !== findZoomOutTarget(now)?.name)
      setText(this.#announcer, openedDescription?.() ?? '');
    const hasOpenedOrClosed = findCloseTarget(before)?.id !== findCloseTarget(now)?.id;
    if (hasOpenedOrClosed && (!this.#isStale || this.#transition.isRunning))
      this.animateFrom(this.shownScene(), this.#handlers.tween?.());
    // The buttons are already in their new places, where the canvas still shows other nodes.
    if (this.#transition.isRunning && hasGrid(before) !== hasGrid(now))
      this.buttons.setMoving(true);
  }

  #discardSurface(): void {
    this.#surface?.destroy();
    this.#surface = null;
  }

  #fitCanvas(): void {
    // Chrome prints a canvas by replaying its commands, except those that cleared an earlier picture.
    if (isPrinting()) this.#discardSurface();
    const surface = this.#ensureSurface();
    const { widthPx, heightPx } = this.viewport;
    const scale = isPrinting() ? PRINT_PIXEL_RATIO / devicePixelRatio : this.#cssScale * frameScale;
    surface.resize(widthPx, heightPx, scale);
  }

  #paintCanvas(): void {
    const picture = this.#picture;
    if (!picture) return;
    if (!this.#transition.isRunning) this.buttons.setMoving(false);
    if (this.#isStale) this.#fitCanvas();
    const scene = this.#transition.sceneToward(picture.scene);
    this.#ensureSurface().paint(scene, this.#isStale ? undefined : picture.dirty);
    this.#isStale = this.#transition.isRunning;
  }

  /** Returns the scene on the canvas, which during a transition lies between two pictures. */
  shownScene = (): Scene | null =>
    this.#picture && this.#transition.sceneToward(this.#picture.scene);

  /** Reaches the next picture through a transition from `scene`, unless motion is reduced. */
  animateFrom(scene: Scene | null, tween: SceneTween | undefined): void {
    if (!scene || !tween || this.#handlers.reducedMotion?.() !== false) return;
    this.#transition.start(scene, tween);
    this.#isStale = true;
  }

  hitTargets = (): readonly S[] => this.#picture?.hitTargets ?? [];

  focusedTarget = (): S | undefined => this.buttons.targetOf(document.activeElement);

  /** Resizes the container, for a picture that chooses its own height. Call it while drawing. */
  setHeight(heightPx: number): void {
    if (heightPx === this.#containerHeightPx) return;
    this.#containerHeightPx = heightPx;
    this.drawing.parentElement?.style.setProperty('block-size', `${heightPx}px`);
    this.#setViewport({ ...this.viewport, heightPx: Math.round(heightPx) });
  }

  #showError(error: unknown): void {
    // A failed paint can leave the canvas in any state, so discard the surface.
    this.#discardSurface();
    this.#isStale = true;
    this.#transition.stop();
    if (this.#errorAlert) return;
    reportError(error);
    this.#errorAlert = createRenderErrorAlert(() => this.#draw && this.show(this.#draw));
    this.drawing.after(this.#errorAlert);
  }

  /** Rebuilds the most recent scene in the given theme. Returns null if nothing has been shown. */
  snapshot(theme: Theme): DescribedScene | null {
    // Building the snapshot updates the scene builder's cache, so the cache no longer matches the
    // canvas and the next paint must be a full repaint.
    this.#isStale = true;
    return this.#draw && describedScene(this.#draw({ ...this.viewport, theme, isExport: true }));
  }

  /** Returns the items of the most recent picture, in paint order. */
  displayList(): readonly DisplayItem[] {
    if (!this.#picture) return [];
    const { ground, actors, front } = this.#picture.scene;
    return [...ground, ...actors, ...front];
  }
}

function createRenderErrorAlert(onRetry: () => void): HTMLElement {
  const notice = createElement(
    'div',
    styles['error'],
    createElement(
      'p',
      undefined,
      'This frame could not be drawn because of a bug in Redoscope. The simulation is not affected.',
    ),
    createButton('link', onRetry, 'Try again'),
  );
  notice.role = 'alert';
  return notice;
}
