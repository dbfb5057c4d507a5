import type { Transform } from '../render/camera.ts';
import { createSurface, type Surface } from '../render/surface.ts';
import type { DisplayItem, Scene } from '../scene/drawing/display.ts';
import {
  type HitTarget,
  hitTargetAt,
  type Picture,
  type Viewport,
} from '../scene/drawing/picture.ts';
import type { Theme } from '../scene/theme/palettes.ts';
import { element } from './dom.ts';
import { faultNote } from './fault-note.ts';
import styles from './picture.module.css';
import { HitTargetButtons, type HitTargetHandlers } from './spot-buttons.ts';
import { themeNow, watchTheme } from './theme-now.ts';

/** Makes the picture of a moment. */
export type Draw<S extends HitTarget> = (viewport: Viewport) => Picture<S>;

interface HostActs<S extends HitTarget> extends HitTargetHandlers<S> {
  /** There is other room, other colours or other letters: the picture has to be shown anew. */
  changed(): void;
}

/**
 * Puts pictures into a container: the drawing, and over it a button for everything that can be pressed. One that cannot
 * be drawn is told in its place, and nothing else suffers from it.
 */
export class PictureHost<S extends HitTarget> {
  readonly drawing = element('div', styles['drawing']);
  readonly #buttons: HitTargetButtons<S>;
  readonly #end = new AbortController();
  readonly #resizing: ResizeObserver;
  #surface: Surface | null = null;
  #magnified = 1;
  #camera: Transform = { k: 1, x: 0, y: 0 };
  #draw: Draw<S> | null = null;
  #picture: Picture<S> | null = null;
  /** The canvas shows something else than what the next picture tells its differences from. */
  #isStale = true;
  #isCovered = false;
  #fault: HTMLElement | null = null;
  /** The same as long as nothing about it changes. */
  viewport: Viewport = {
    widthPx: 0,
    heightPx: 0,
    theme: themeNow(),
    measure: (text, font) => this.#canvas().measure(text, font),
  };

  constructor(container: HTMLElement, acts: HostActs<S>) {
    this.#buttons = new HitTargetButtons(container, acts);
    container.append(this.drawing, this.#buttons.root);
    this.drawing.role = 'img';
    this.#fit();
    const fit = (): void => {
      if (this.#fit()) acts.changed();
    };
    const { signal } = this.#end;
    this.#resizing = new ResizeObserver(fit);
    this.#resizing.observe(this.drawing);
    watchTheme(fit, signal);
    const lettersCame = (): void => {
      this.#surface?.fontsChanged();
      this.#enter({ ...this.viewport });
      acts.changed();
    };
    document.fonts.addEventListener('loadingdone', lettersCame, { signal });
    this.drawing.addEventListener('click', ({ offsetX, offsetY }) => {
      const { k, x, y } = this.#camera;
      const target =
        this.#picture && hitTargetAt(this.#picture, (offsetX - x) / k, (offsetY - y) / k);
      if (target) this.#buttons.press(target);
    });
  }

  /** What it is painted on, from the first picture on. */
  get surface(): Surface | null {
    return this.#surface;
  }

  /** Takes the picture off the page for good. */
  destroy(): void {
    this.#end.abort();
    this.#resizing.disconnect();
    this.#surface?.destroy();
    for (const part of [this.drawing, this.#buttons.root, this.#fault]) part?.remove();
  }

  #enter(viewport: Viewport): void {
    this.viewport = viewport;
    this.#isStale = true;
  }

  /** Takes the room there is, and the colours that the page wears; false where both are as they were. */
  #fit(): boolean {
    const { viewport, drawing } = this;
    const theme = themeNow();
    // What is away for a while keeps its size.
    const widthPx = drawing.clientWidth || viewport.widthPx;
    const heightPx = drawing.clientHeight || viewport.heightPx;
    if (widthPx === viewport.widthPx && heightPx === viewport.heightPx && theme === viewport.theme)
      return false;
    this.#magnified = drawing.getBoundingClientRect().width / widthPx || 1;
    this.#enter({ ...viewport, widthPx, heightPx, theme });
    return true;
  }

  /** Made with the first picture: a browser that has none to give is told like any other fault. */
  #canvas(): Surface {
    if (!this.#surface) {
      this.#surface = createSurface(this.drawing);
      this.#surface.setCamera(this.#camera);
    }
    return this.#surface;
  }

  /** Shows a moment. What could not be drawn at one may be drawn at the next. */
  show(draw: Draw<S>): void {
    this.#draw = draw;
    try {
      this.#paint(draw(this.viewport));
      this.#fault?.remove();
      this.#fault = null;
    } catch (error) {
      this.#fail(error);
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
    const surface = this.#canvas();
    if (this.#isStale) surface.resize(widthPx, heightPx, this.#magnified);
    surface.paint(picture.scene, this.#isStale ? undefined : picture.dirty);
    this.#isStale = false;
  }

  /** Something lies over the drawing: what nobody sees is not painted until it is gone. */
  cover(on: boolean): void {
    this.#isCovered = on;
    if (!on && this.#draw) this.show(this.#draw);
  }

  #fail(error: unknown): void {
    // Half a picture may have left anything behind.
    this.#surface?.destroy();
    this.#surface = null;
    this.#isStale = true;
    if (this.#fault) return;
    reportError(error);
    this.#fault = faultNote(() => this.#draw && this.show(this.#draw));
    this.drawing.after(this.#fault);
  }

  /** Looks at drawing and buttons through a camera from now on. */
  setCamera(through: Transform): void {
    this.#camera = through;
    this.#surface?.setCamera(through);
    this.#buttons.root.style.transform = `translate(${through.x}px,${through.y}px) scale(${through.k})`;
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
