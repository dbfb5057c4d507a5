/**
 * Paints the workbench's cluster diagram outside React, so that the first frame can appear before
 * React loads. `ClusterPicture` subscribes to the `RunPlayer`, builds a scene from the current view
 * and layout, and passes it to a `PictureHost` to draw. `DisplayOptionsReader` combines the user's
 * display options with those derived from playback, such as the level of detail and highlights.
 * `followed-read.ts` picks a page read to emphasize.
 */
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { PictureHost } from '../../../graphics/host/picture-host.ts';
import { createCrossFade } from '../../../graphics/render/cross-fade.ts';
import { createClusterSceneBuilder } from '../../../graphics/scene/columns/cluster-scene.ts';
import { hitTestMessage } from '../../../graphics/scene/columns/hit-test-messages.ts';
import type { DisplayItem, Scene } from '../../../graphics/scene/drawing/display-list.ts';
import { DEFAULT_DISPLAY_OPTIONS } from '../../../graphics/scene/drawing/display-options.ts';
import type {
  HitTarget,
  Picture,
  PictureSize,
  Viewport,
} from '../../../graphics/scene/drawing/picture.ts';
import {
  type ClusterLayout,
  type LayoutOptions,
  layoutCluster,
  layoutTopologyOf,
} from '../../../graphics/scene/layout/layout.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { DisplayOptionsReader, type UserDisplayOptions } from './display-options-reader.ts';

const noop = (): void => {};

/**
 * Draws the cluster on a `PictureHost`, and repaints whenever the run or the display options
 * change.
 */
export class ClusterPicture {
  readonly frame = document.createElement('div');
  readonly host: PictureHost<HitTarget>;
  /** Called when the viewport changes. */
  onResize = noop;
  readonly #fade = createCrossFade();
  readonly #player: RunPlayer;
  readonly #builder;
  readonly #displayReader: DisplayOptionsReader;
  readonly #unsubscribe: () => void;
  #picture: Picture | null = null;
  #layout: ClusterLayout | null = null;
  #userOptions: Omit<UserDisplayOptions, 'theme'> = DEFAULT_DISPLAY_OPTIONS;
  /** The index of the event undone by the last step back, recorded when that step is painted. */
  #undoneEvent: number | null = null;
  /** The ID of the pending animation frame, or 0 if no paint is scheduled. */
  #frameRequest = 0;

  constructor(container: HTMLElement, player: RunPlayer) {
    container.prepend(this.frame);
    const onInvalidate = (): void => {
      this.#builder.clearCache();
      this.onResize();
      this.#paint();
    };
    this.host = new PictureHost(this.frame, { onInvalidate, activate: noop, openMenu: noop });
    this.host.drawing.ariaHidden = 'true';
    this.#player = player;
    this.#displayReader = new DisplayOptionsReader(player);
    this.#builder = createClusterSceneBuilder(this.host.viewport.measure);
    this.#unsubscribe = player.subscribe(() => this.#onChange());
  }

  /** Lays out the current cluster for the given size. Returns null if the size is empty. */
  computeLayout({ widthPx, heightPx }: PictureSize, options: LayoutOptions): ClusterLayout | null {
    if (widthPx < 1 || heightPx < 1) return null;
    return layoutCluster(layoutTopologyOf(this.#player.view()), { widthPx, heightPx }, options);
  }

  setLayout(layout: ClusterLayout | null): void {
    const viewport = this.#layout?.viewport;
    this.#layout = layout;
    const { widthPx, heightPx } = this.host.viewport;
    // If the size changed or this is the first layout, paint synchronously so that the picture is
    // up to date when the page adopts it.
    if (viewport?.widthPx === widthPx && viewport.heightPx === heightPx) this.#schedulePaint();
    else this.#paint();
  }

  setDisplayOptions(userOptions: Omit<UserDisplayOptions, 'theme'>): void {
    this.#userOptions = userOptions;
    this.#onChange();
  }

  /**
   * Repaints after a change. While paused, changes are coalesced into one paint per animation
   * frame. A step back is painted synchronously so that its cross-fade starts immediately.
   */
  #onChange(): void {
    const undoneEvent = this.#player.steppedBackFrom();
    const isStepBack = undoneEvent !== null && undoneEvent !== this.#undoneEvent;
    if (this.#player.isPlaying() || isStepBack) this.#paint();
    else this.#schedulePaint();
  }

  #schedulePaint(): void {
    if (this.#frameRequest === 0) this.#frameRequest = requestAnimationFrame(() => this.#paint());
  }

  #paint(): void {
    cancelAnimationFrame(this.#frameRequest);
    this.#frameRequest = 0;
    const layout = this.#layout;
    if (layout) this.host.show((viewport) => this.#draw(layout, viewport));
  }

  #draw(layout: ClusterLayout, { theme }: Viewport): Picture {
    const view = this.#player.view();
    const display = this.#displayReader.read(
      { ...this.#userOptions, theme },
      view,
      performance.now(),
    );
    this.#fadeOnStepBack();
    const frame = this.#builder.frame(view, this.#player.shownUs(), layout, display);
    const hitTest = (px: number, py: number) => hitTestMessage(frame.scene, view, px, py);
    // No hit targets are needed here, because `OverlayGrid` provides the buttons and their action
    // previews.
    this.#picture = { ...frame, hitTargets: [], hitTest };
    return this.#picture;
  }

  /**
   * Starts a brief cross-fade after a step back, so that undone changes fade out instead of
   * animating in reverse.
   */
  #fadeOnStepBack(): void {
    const undoneEvent = this.#player.steppedBackFrom();
    const isNew = undoneEvent !== null && undoneEvent !== this.#undoneEvent;
    this.#undoneEvent = undoneEvent;
    const { surface } = this.host;
    if (isNew && surface && !this.#userOptions.reducedMotion) this.#fade.start(surface);
  }

  /** Returns the in-flight message drawn at the given point, or null if there is none. */
  hitTest(px: number, py: number): HitTarget | null {
    return this.#picture?.hitTest?.(px, py) ?? null;
  }

  /** Builds a scene of the current state with the given theme and layout, without painting it. */
  snapshot(theme: Theme, layout: ClusterLayout | null): Scene | null {
    if (!layout) return null;
    const view = this.#player.view();
    const userOptions = { ...this.#userOptions, theme, hover: null };
    const display = this.#displayReader.read(userOptions, view, performance.now());
    const builder = createClusterSceneBuilder(this.host.viewport.measure);
    return builder.frame(view, this.#player.shownUs(), layout, display).scene;
  }

  /**
   * Returns the items in the latest frame, from back to front. Flushes any scheduled paint first.
   */
  displayList(): readonly DisplayItem[] {
    if (this.#frameRequest !== 0) this.#paint();
    return this.host.displayList();
  }

  destroy(): void {
    this.#unsubscribe();
    cancelAnimationFrame(this.#frameRequest);
    this.#fade.destroy();
    this.host.destroy();
    this.frame.remove();
  }
}
