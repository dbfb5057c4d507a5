import type { RunPlayer } from '../../../app/run/run-player.ts';
import { PictureHost } from '../../../graphics/host/picture-host.ts';
import { createCrossFade } from '../../../graphics/render/cross-fade.ts';
import { createClusterSceneBuilder } from '../../../graphics/scene/cluster/cluster-scene.ts';
import { hitTestMessage } from '../../../graphics/scene/cluster/hit-test-messages.ts';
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
  clusterTopologyOf,
  type LayoutOptions,
  layoutCluster,
} from '../../../graphics/scene/layout/layout.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { DisplayOptionsReader, type UserDisplayOptions } from './display-options-reader.ts';

/** The drawing that lives before the page around it does. */
export interface PrerenderedPicture {
  /** Hands it over, once: whoever takes it owns it. */
  take(): ClusterPicture | null;
}

const noop = (): void => {};

/** The workbench's cluster on the picture host, anew whenever the run or the way of looking changes. Knows no React. */
export class ClusterPicture {
  /** Goes with its pixels from the page's skeleton into the page. */
  readonly frame = document.createElement('div');
  readonly host: PictureHost<HitTarget>;
  /** Hears that there is other room. */
  onResize = noop;
  readonly #fade = createCrossFade();
  readonly #player: RunPlayer;
  readonly #builder;
  readonly #displayReader: DisplayOptionsReader;
  readonly #unsubscribe: () => void;
  #picture: Picture | null = null;
  #layout: ClusterLayout | null = null;
  #userOptions: Omit<UserDisplayOptions, 'theme'> = DEFAULT_DISPLAY_OPTIONS;
  /** The event that the last step back undid, once that has been painted. */
  #undoneEvent: number | null = null;
  /** The frame that was asked for to paint in; 0 without one. */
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

  /** Where everything stands at this moment in some room; null where there is none. */
  computeLayout({ widthPx, heightPx }: PictureSize, options: LayoutOptions): ClusterLayout | null {
    if (widthPx < 1 || heightPx < 1) return null;
    return layoutCluster(clusterTopologyOf(this.#player.view()), { widthPx, heightPx }, options);
  }

  setLayout(layout: ClusterLayout | null): void {
    const viewport = this.#layout?.viewport;
    this.#layout = layout;
    const { widthPx, heightPx } = this.host.viewport;
    // Who takes the picture over finds it painted.
    if (viewport?.widthPx === widthPx && viewport.heightPx === heightPx) this.#schedulePaint();
    else this.#paint();
  }

  setDisplayOptions(userOptions: Omit<UserDisplayOptions, 'theme'>): void {
    this.#userOptions = userOptions;
    this.#onChange();
  }

  /**
   * While time stands one painting a frame is enough, however much changes until then. A step back is painted at once:
   * what it undid goes from that very moment on.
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
    // Its buttons are a grid of their own, which knows what each press would do.
    this.#picture = { ...frame, hitTargets: [], hitTest };
    return this.#picture;
  }

  /** A step back snaps: what it undid goes within a moment, and flies nowhere. */
  #fadeOnStepBack(): void {
    const undoneEvent = this.#player.steppedBackFrom();
    const isNew = undoneEvent !== null && undoneEvent !== this.#undoneEvent;
    this.#undoneEvent = undoneEvent;
    const { surface } = this.host;
    if (isNew && surface && !this.#userOptions.reducedMotion) this.#fade.start(surface);
  }

  /** The message that is drawn at a place. */
  hitTest(px: number, py: number): HitTarget | null {
    return this.#picture?.hitTest?.(px, py) ?? null;
  }

  /** The same moment in a theme and a layout; nothing is painted. */
  snapshot(theme: Theme, layout: ClusterLayout | null): Scene | null {
    if (!layout) return null;
    const view = this.#player.view();
    const userOptions = { ...this.#userOptions, theme, hover: null };
    const display = this.#displayReader.read(userOptions, view, performance.now());
    const builder = createClusterSceneBuilder(this.host.viewport.measure);
    return builder.frame(view, this.#player.shownUs(), layout, display).scene;
  }

  /** Everything drawn last, bottom first. */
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
