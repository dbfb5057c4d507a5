/**
 * The sandbox is the first screen, and the only sandbox. It shows one protection
 * group's six storage nodes and their write quorum, and lets the user kill nodes or step through a
 * write or a read. It uses plain DOM, without React.
 *
 * `SandboxPage` owns the elements. It renders the `SandboxScreen` that `sandbox-presenter.ts`
 * computes, with `picture.ts` for the drawing and `bar/sandbox-bar.ts` for the controls. `start.ts` is
 * the entry point. Embeds reuse this page with a different `PageShell`, and “All tools” adds to it.
 */

import { createStore } from 'zustand/vanilla';
import { isSamePeriod } from '../../app/clock/refresh-period.ts';
import type { PlayerHandle } from '../../app/player/create-player.ts';
import { databaseSizeOf } from '../../app/run/database-size.ts';
import { isOpening } from '../../app/run/opened-after-acts.ts';
import { loadWithDetails } from '../../app/sandbox/details/load-details.ts';
import type { PageDisplayOptions } from '../../app/sandbox/display-options.ts';
import type { PageTools } from '../../app/sandbox/page-tools.ts';
import { createScreenPicture } from '../../app/sandbox/picture.ts';
import { SandboxPresenter } from '../../app/sandbox/sandbox-presenter.ts';
import { offersQuorum, type SandboxScreen } from '../../app/sandbox/sandbox-screen.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { PictureHost } from '../../graphics/host/picture-host.ts';
import type { ClusterTarget, ClusterViewport } from '../../graphics/scene/cluster/display.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { SIMULATED_CLUSTER_LABEL } from '../../text/simulated-cluster.ts';
import { focusMainButton } from '../frame/bar.ts';
import { guardDoubleClicks } from '../frame/double-click.ts';
import gridStyles from '../frame/grid.module.css';
import { HOME_PLACE, type Place } from '../frame/header.ts';
import pageStyles from '../frame/page.module.css';
import { createAccountLoader } from './account-loader.ts';
import { openMoreMenu } from './bar/more-menu.ts';
import { SandboxBar } from './bar/sandbox-bar.ts';
import { CaptionBox } from './caption-box.ts';
import { captionLinks } from './caption-links.ts';
import type { ShowGroupControls } from './map/group-controls.ts';
import type { PageShell } from './page-shell.ts';
import { PictureChoices } from './picture-choices.ts';
import type { PICTURE_CONTROLS } from './picture-controls.ts';
import { QuorumSelect } from './quorum/quorum-select.ts';
import styles from './sandbox.module.css';
import type { createTrackControl } from './track/track-control.ts';
import { SizeSwitch } from './volume/size-switch.ts';

const placeOf = ({ steps, isSummary }: SandboxScreen): Place =>
  steps ?? (isSummary ? { title: SIMULATED_CLUSTER_LABEL } : HOME_PLACE);

let pictureControls: typeof PICTURE_CONTROLS | undefined;
loadWithDetails(async () => {
  pictureControls = (await import('./picture-controls.ts')).PICTURE_CONTROLS;
});

const TOUCH_MEDIA_QUERY = matchMedia('(hover: none)');

/** The sandbox: the picture of the cluster, a caption and a playback bar. */
export class SandboxPage {
  readonly root: HTMLElement;
  readonly choices: PictureChoices;
  readonly host: PictureHost<ClusterTarget>;
  /** What the page last showed, for the tools to follow. */
  readonly rendered = createStore<SandboxScreen | null>(() => null);
  /** False while another screen uses the player. */
  readonly shown = createStore(() => false);
  /** Null in an embed. */
  readonly accountLoader: ReturnType<typeof createAccountLoader> | null;
  readonly #container: HTMLElement;
  readonly #pictureCell = createElement('div', undefined);
  readonly playerHandle: PlayerHandle;
  readonly #picture;
  readonly captionBox = new CaptionBox();
  readonly bar: SandboxBar;
  readonly #quorumSelect: QuorumSelect;
  readonly presenter: SandboxPresenter;
  #track: ReturnType<typeof createTrackControl> | undefined;
  #showGroupControls: ShowGroupControls | undefined;
  #tools: PageTools | null = null;
  #renderedTools: PageTools | null = null;
  #renderedMs = 0;
  readonly #sizeSwitch: SizeSwitch;
  readonly openLesson: PageShell['openLesson'];
  readonly #shell: PageShell;
  #viewport: ClusterViewport;

  /** Builds the page's elements. Nothing is painted until `show` is called. */
  constructor(container: HTMLElement, playerHandle: PlayerHandle, shell: PageShell) {
    const { header, stage } = shell;
    const { player } = playerHandle;
    this.#container = container;
    this.playerHandle = playerHandle;
    this.#shell = shell;
    this.openLesson = shell.openLesson;
    const presenter = new SandboxPresenter(playerHandle, () => this.paint());
    this.presenter = presenter;
    this.choices = new PictureChoices(this, shell, () => this.#applyLayout());
    this.accountLoader = shell.isEmbedded
      ? null
      : createAccountLoader(
          player,
          async () => (await import('./account/mount-account.ts')).mountAccount(this),
          () => this.#applyLayout(),
        );
    this.#quorumSelect = new QuorumSelect(player, (run) => void presenter.controls.replaceRun(run));
    this.bar = new SandboxBar(playerHandle, {
      exit: () => this.stopStepping(),
      forward: () => void presenter.controls.forward(),
      back: () => void presenter.controls.back(),
      start: () => this.step(1),
      showRead: () => void presenter.controls.showRead(),
      openMenu: shell.isEmbedded
        ? null
        : (button, items) => openMoreMenu(player, presenter, button, items),
      openLesson: shell.openLesson,
      leadTo: shell.leadTo,
      openCompare: shell.openCompare,
    });
    if (this.accountLoader) this.bar.playback.reserveStrip();
    stage.classList.add(styles['stage'] ?? '');
    stage.setAttribute('aria-labelledby', 'headline');
    // These IDs are the targets of the keyboard shortcuts that move between regions.
    const regions = { header: header.root, stage, playback: this.bar.root };
    for (const [id, region] of Object.entries(regions)) Object.assign(region, { id, tabIndex: -1 });
    const cell = this.#pictureCell;
    cell.dataset['frame'] = 'picture';
    stage.append(cell, this.captionBox.root);
    this.root = createElement('div', `${pageStyles['page']} ${gridStyles['grid']}`);
    Object.assign(this.root.dataset, { framed: '', sandbox: '' });
    this.root.append(...Object.values(regions), this.bar.playback.strip);
    this.#sizeSwitch = new SizeSwitch(shell, () => presenter.loader.load());
    // Stepping swaps the bar's controls, and the picture grows into the place of the strip's links.
    guardDoubleClicks(this.root, () => !this.rendered.getState()?.steps);
    container.append(this.root);
    this.host = new PictureHost(cell, {
      onInvalidate: () => this.#applyLayout(),
      activate: (target) => this.choices.activate(target),
      openMenu: (subject) => this.choices.openMenu(subject),
      reducedMotion: () => playerHandle.reducedMotion(),
      tween: () => pictureControls?.tweenScene,
      isMoving: () => player.state() !== 'paused' || !!this.#track?.isDragged(),
    });
    this.#picture = createScreenPicture(this.host.viewport.measure);
    this.#viewport = this.#computeViewport();
  }

  setDisplayOptions({ isPresenting, group, opened }: PageDisplayOptions): void {
    this.choices.show(opened, group);
    const { root } = this;
    if (isPresenting === root.hasAttribute('data-presenting')) return;
    root.toggleAttribute('data-presenting', isPresenting);
    this.#applyLayout();
  }

  /** Reduces the page to its picture and its status, while a tour supplies the words and controls. */
  setControlsHidden(isHidden: boolean): void {
    this.bar.root.hidden = isHidden;
    this.root.toggleAttribute('data-status-only', isHidden);
    if (this.shown.getState()) this.#applyLayout();
    else this.root.remove();
  }

  /** With tools, their views take the picture's cell, except while the user steps. */
  setTools(tools: PageTools | null): void {
    const hasChanged = !tools !== !this.#tools;
    this.#tools = tools;
    if (hasChanged) {
      this.#shell.header.setHasTools?.(tools !== null);
      this.#applyLayout();
    } else this.paint();
  }

  /** Attaches the page, or detaches it so that another view can show the same run. */
  show(on: boolean): void {
    if (this.shown.getState() === on) return;
    this.shown.setState(on);
    if (on) {
      if (!this.root.isConnected) this.#container.append(this.root);
    } else {
      this.root.remove();
    }
    this.presenter.setPacing(on);
    this.#applyLayout();
  }

  /** Calls `start` whenever the page appears, and the function that it returns when the page goes. */
  whileShown(start: () => () => void): void {
    let stop = this.shown.getState() ? start() : null;
    this.shown.subscribe((isShown) => {
      stop?.();
      stop = isShown ? start() : null;
    });
  }

  #computeViewport(): ClusterViewport {
    // The picture fits its area, so it is not magnified again by the style sheet's scaling.
    const isPresenting = this.root.hasAttribute('data-presenting');
    return clusterViewportIn({ ...this.host.viewport, isPresenting });
  }

  /** Fits the picture to its cell, and repaints. */
  #applyLayout(): void {
    this.#viewport = this.#computeViewport();
    const isTouch = TOUCH_MEDIA_QUERY.matches;
    const isHome = !!this.#shell.openLesson && !this.bar.root.hidden;
    const hasAccount = this.accountLoader?.hasFailed() === false && !this.bar.root.hidden;
    this.presenter.setOptions({
      hasAccount,
      group: this.choices.picked.value,
      isHome,
      isInTour: !!this.bar.root.hidden,
      isTouch,
      hasTools: !!this.#tools,
    });
    this.paint();
  }

  /** The steps hide the strip and the tools fill it, so the rule then joins the caption's links. */
  #renderQuorum(screen: SandboxScreen): void {
    const { strip } = this.bar.playback;
    this.#quorumSelect.render(
      strip.hidden || this.#tools ? this.captionBox.linkRow : strip,
      !this.#showsView(screen) && offersQuorum(screen),
      !!screen.steps || !!this.#shell.isEmbedded,
    );
  }

  /** A tour has its own controls, and during steps the header names them. */
  #switchableSize = ({ steps }: SandboxScreen) =>
    this.bar.root.hidden || steps ? null : databaseSizeOf(this.playerHandle.player.run());

  #showsView(screen: SandboxScreen | null): boolean {
    return (
      !!this.#tools && (!screen?.steps || (this.#tools.drawsReplay && !!screen.steps.playback))
    );
  }

  #renderControls(screen: SandboxScreen): void {
    const tools = this.#showsView(screen) ? this.#tools : null;
    if (tools) this.#pictureCell.remove();
    else if (!this.#pictureCell.parentNode) this.#shell.stage.prepend(this.#pictureCell);
    this.bar.render(screen, this.#tools !== null, screen.steps ? undefined : tools?.main?.label);
    if (this.#shell.header.setPlace) {
      // A saved run has no other parts to lead to.
      const place = (this.#shell.openLesson && screen.steps?.story) ?? placeOf(screen);
      this.#shell.header.setPlace(place);
      this.captionBox.setPlace(place);
    }
    this.#renderQuorum(screen);
    this.#sizeSwitch.render(this.#switchableSize(screen));
    this.captionBox.setAnnouncesDetail(screen.steps !== null);
    const links = captionLinks(screen, this, this.#shell);
    this.captionBox.render(
      tools?.captionFor(screen) ?? screen.caption,
      isOpening(this.playerHandle.player) ? [] : (tools?.linksFor(links) ?? links),
      screen.isSummary && this.playerHandle.player.isPlaying(),
    );
    this.#renderedTools = this.#tools;
    this.#renderedMs = performance.now();
    this.rendered.setState(screen, true);
  }

  /** Paints the current state. Called for every frame in which something changes. */
  paint(): void {
    if (!this.shown.getState() || !this.presenter.ensureLoaded()) return;
    this.captionBox.setBusy(this.presenter.isBusy());
    this.bar.playback.render();
    const before = this.#renderedTools === this.#tools ? this.rendered.getState() : null;
    const canWait = before && this.#showsView(before) && this.playerHandle.player.isPlaying();
    if (
      canWait &&
      isSamePeriod(performance.now(), this.#renderedMs, this.presenter.captionPeriodMs())
    )
      return;
    const screen = this.presenter.screen();
    if (screen !== before) this.#renderControls(screen);
    this.#updateTrack(screen);
    if (this.#showsView(screen)) this.#showGroupControls?.();
    else this.#paintPicture(screen);
    this.accountLoader?.onPaint(this.#tools !== null);
  }

  /** The track comes with the step buttons, which a tour and some embeds leave out. */
  #updateTrack(screen: SandboxScreen): void {
    const hasButtons =
      !this.bar.root.hidden && !['picture', 'sentence'].includes(this.root.dataset['show'] ?? '');
    this.#track ??= pictureControls?.createTrackControl(this.#pictureCell, this.playerHandle, () =>
      this.paint(),
    );
    const focused = document.activeElement;
    const isOffered = !!screen.steps && this.bar.playback.strip.hidden === true;
    this.#track?.update(isOffered && !this.#showsView(screen) && hasButtons);
    if (focused?.isConnected === false) focusMainButton();
  }

  #paintPicture(screen: SandboxScreen): void {
    const { player } = this.playerHandle;
    const { moment } = screen;
    const time = {
      shownUs: this.presenter.isSeekingStep() ? moment.view.timeUs : player.shownUs(),
      rateUs: player.rateUs(),
      isPlaying: player.isPlaying() || player.state() === 'stepping',
      reducedMotion: this.playerHandle.reducedMotion(),
    };
    const isSandbox = !!this.#shell.inspect && !this.bar.root.hidden;
    this.#showGroupControls ??= pictureControls?.createGroupControls(this, this.#shell);
    this.host.show((canvas) => {
      const { theme, isExport } = canvas;
      const menus = { hasMenus: isSandbox && !isExport, offersReplica: !screen.steps };
      const draw = (model: SandboxScreen['model'], viewport: ClusterViewport) => {
        const picture = this.#picture({ model, steps: screen.steps }, viewport, {
          ...time,
          ...menus,
          theme,
        });
        if (!isExport) this.#showGroupControls?.(screen, picture.map);
        return picture;
      };
      return (
        this.#track?.draw(screen.model, this.#viewport, canvas, draw) ??
        draw(screen.model, this.#viewport)
      );
    });
  }

  async #watch(): Promise<void> {
    await this.accountLoader?.load();
    await this.presenter.controls.watch();
  }

  offersReplay = (): boolean => !!this.rendered.getState()?.offersReplay;

  /** Takes one step. A step forward starts the replay, the read or the write, as the main button does. */
  step(direction: 1 | -1): void {
    const { controls } = this.presenter;
    const skipWait = this.rendered.getState()?.skipWait;
    if (direction === -1) void controls.back();
    else if (this.offersReplay()) void this.#watch();
    else if (this.#tools?.main && !this.playerHandle.stepper.hasSteps()) this.#tools.main.run();
    else if (skipWait) skipWait();
    else if (this.rendered.getState()?.offersReadBack) void controls.showRead(null);
    else void controls.forward();
  }

  /** Returns to the SQL of a typed statement. Otherwise resumes playback, unless motion is reduced. */
  stopStepping(): void {
    const { stepper, reducedMotion } = this.playerHandle;
    if (stepper.hasSteps()) stepper.leave(!reducedMotion());
  }

  act = (act: Act): void => void this.presenter.controls.act(act);

  get hasTools(): boolean {
    return this.#tools !== null;
  }

  /** The headline of the current caption. */
  get says(): string {
    return this.captionBox.says;
  }

  /** Returns the current picture as a scene, for export. */
  snapshot(theme: Theme): Scene | null {
    return this.host.snapshot(theme);
  }

  /** Returns the items drawn in the last frame, from back to front. */
  displayList(): readonly DisplayItem[] {
    return this.host.displayList();
  }
}
