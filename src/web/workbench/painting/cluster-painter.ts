/**
 * Paints the workbench's cluster diagram outside React, so that playback renders no component.
 * `FrameReader` reads the model from the player, the cluster renderer turns it into a scene, and a
 * `PictureHost` draws that.
 */
import type { ClusterModel } from '../../../analysis/cluster-model/model.ts';
import { type ClusterChoices, FrameReader, NO_CHOICES } from '../../../app/frames/frame-reader.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { MessageAim } from '../../../graphics/host/message-aim.ts';
import { PictureHost } from '../../../graphics/host/picture-host.ts';
import { createCrossFade } from '../../../graphics/render/cross-fade.ts';
import {
  type ClusterPicture,
  type ClusterRenderer,
  createClusterRenderer,
} from '../../../graphics/scene/cluster/cluster-picture.ts';
import type { ClusterDisplay, ClusterViewport } from '../../../graphics/scene/cluster/display.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import type { DisplayItem, Point, Scene } from '../../../graphics/scene/drawing/display-list.ts';
import type {
  EntityRef,
  HitTarget,
  Picture,
  Viewport,
} from '../../../graphics/scene/drawing/picture.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { messageEntityAt } from './message-at.ts';

export interface PainterOptions
  extends ClusterChoices,
    Pick<ClusterDisplay, 'reducedMotion' | 'moreContrast'> {
  /** True on a touch screen, where the services' buttons need more space. */
  readonly isTouch: boolean;
}

/** A drawn picture, with what it was drawn from. */
export interface PaintedFrame {
  readonly picture: ClusterPicture;
  readonly model: ClusterModel;
  readonly groupCount: number;
  readonly groupId: number;
}

const TOP_PX = 4;
const TOUCH_FOOTER_PX = 16;
/** `OverlayGrid` provides the buttons. */
const NO_TARGETS: readonly HitTarget[] = [];
const noop = (): void => {};

export class ClusterPainter {
  readonly host: PictureHost<HitTarget>;
  readonly aim = new MessageAim<HitTarget>();
  /** Called when the viewport changes. */
  onResize = noop;
  /** Called after drawing, if the model or the layout has changed. */
  onFrame: (frame: PaintedFrame) => void = noop;
  /** Set this when the caption is refreshed, so that under load the picture changes with it. */
  hasNewCaption = false;
  readonly #element = document.createElement('div');
  readonly #fade = createCrossFade();
  readonly #player: RunPlayer;
  readonly #reader: FrameReader;
  readonly #render: ClusterRenderer;
  readonly #unsubscribe: () => void;
  #options: PainterOptions = { ...NO_CHOICES, reducedMotion: false, isTouch: false };
  #viewport: ClusterViewport | null = null;
  #frame: PaintedFrame | null = null;
  /** The index of the event undone by the last step back, recorded when that step is painted. */
  #undoneEvent: number | null = null;
  /** The ID of the pending animation frame, or 0 if no paint is scheduled. */
  #frameRequest = 0;

  constructor(container: HTMLElement, player: RunPlayer) {
    container.prepend(this.#element);
    const onInvalidate = (): void => {
      this.#viewport = null;
      this.onResize();
      this.#paint();
    };
    this.host = new PictureHost(this.#element, {
      onInvalidate,
      activate: noop,
      openMenu: noop,
      reducedMotion: () => this.#options.reducedMotion,
    });
    this.host.drawing.ariaHidden = 'true';
    this.#player = player;
    this.#reader = new FrameReader(player);
    this.#render = createClusterRenderer(this.host.viewport.measure);
    this.#unsubscribe = player.subscribe(() => this.#onChange());
  }

  /** The first call paints at once, so that the page appears complete. Playback paints by itself. */
  setOptions(options: PainterOptions): void {
    if (options.isTouch !== this.#options.isTouch) this.#viewport = null;
    this.#options = options;
    if (!this.#frame) this.#paint();
    else if (this.#player.state() !== 'playing') this.#schedulePaint();
  }

  /**
   * While paused, changes are coalesced into one paint per animation frame. A step back is painted
   * synchronously so that its cross-fade starts immediately.
   */
  #onChange(): void {
    if (this.#player.isPlaying() || this.#isNewStepBack()) this.#paint();
    else this.#schedulePaint();
  }

  #isNewStepBack(): boolean {
    const undoneEvent = this.#player.steppedBackFrom();
    return undoneEvent !== null && undoneEvent !== this.#undoneEvent;
  }

  #schedulePaint(): void {
    if (this.#frameRequest === 0) this.#frameRequest = requestAnimationFrame(() => this.#paint());
  }

  #paint(): void {
    cancelAnimationFrame(this.#frameRequest);
    this.#frameRequest = 0;
    const { widthPx, heightPx } = this.host.viewport;
    if (widthPx >= 1 && heightPx >= 1) this.host.show((viewport) => this.#draw(viewport));
  }

  #draw({ theme, ...size }: Viewport): Picture {
    const { surface } = this.host;
    const { reducedMotion, isTouch } = this.#options;
    // Undone changes fade out instead of animating in reverse.
    if (this.#isNewStepBack() && surface && !reducedMotion) this.#fade.start(surface);
    this.#undoneEvent = this.#player.steppedBackFrom();
    const bottom = size.heightPx - (isTouch ? TOUCH_FOOTER_PX : 0);
    this.#viewport ??= clusterViewportIn(size, TOP_PX, bottom);
    const previous = this.#frame;
    const frame = this.#build(this.#render, this.#options, this.#viewport, theme);
    const { picture, model } = frame;
    this.#frame = frame;
    this.aim.onFrame(picture.messageTargets, this.#player.state() !== 'paused');
    if (previous && previous.model.opened?.id !== model.opened?.id)
      this.host.animateFrom(this.host.shownScene());
    if (model !== previous?.model || picture.layout !== previous.picture.layout)
      this.onFrame(frame);
    return { scene: picture.scene, dirty: picture.dirty, hitTargets: NO_TARGETS };
  }

  #build(
    render: ClusterRenderer,
    options: PainterOptions,
    viewport: ClusterViewport,
    theme: Theme,
  ): PaintedFrame {
    const player = this.#player;
    const { reducedMotion, moreContrast = false } = options;
    const [isPlaying, rateUs] = [player.state() === 'playing', player.rateUs()];
    const playback = {
      isPlaying,
      rateUs,
      nowMs: performance.now(),
      hasNewCaption: this.hasNewCaption,
    };
    this.hasNewCaption = false;
    const { view, groupId, model, display } = this.#reader.read(options, playback);
    const frame = { theme, shownUs: player.shownUs(), isPlaying, rateUs };
    const picture = render(model, viewport, { ...display, ...frame, reducedMotion, moreContrast });
    return { picture, model, groupId, groupCount: view.groups.length };
  }

  /** Returns the page or redo record of the message drawn at a point, or null if there is none. */
  messageAt(point: Point): EntityRef | null {
    return this.#frame && messageEntityAt(this.#frame.picture.messages, point);
  }

  /** Builds a scene of the current state, without its controls and without painting it. */
  snapshot(theme: Theme): Scene | null {
    const size = this.host.viewport;
    if (size.widthPx < 1 || size.heightPx < 1) return null;
    const render = createClusterRenderer(this.host.viewport.measure);
    const viewport = clusterViewportIn({ ...size, isReadOnly: true }, TOP_PX);
    return this.#build(render, { ...this.#options, hover: null }, viewport, theme).picture.scene;
  }

  /** Returns the items in the latest frame, from back to front. Flushes any scheduled paint first. */
  displayList(): readonly DisplayItem[] {
    if (this.#frameRequest !== 0) this.#paint();
    return this.host.displayList();
  }

  destroy(): void {
    this.#unsubscribe();
    cancelAnimationFrame(this.#frameRequest);
    this.#fade.destroy();
    this.host.destroy();
    this.#element.remove();
  }
}
