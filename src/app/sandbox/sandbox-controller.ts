/**
 * Connects the sandbox's components to the player. It publishes what `SandboxPresenter` computes as
 * `state`, and outlives the components, so that the sandbox returns as the user left it. It needs only
 * the player, so the first picture does not wait for the rest of the app.
 */

import { createStore } from 'zustand/vanilla';
import { states } from '../../lessons/captions/cluster/facts.ts';
import { hasActs } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import { whenIdleAfterPaint } from '../browser/browser.ts';
import { isSaveDataOn } from '../browser/save-data.ts';
import { isSamePeriod } from '../clock/refresh-period.ts';
import type { Outcome } from '../director/driver.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { isOpening } from '../run/opened-after-acts.ts';
import { liveAction } from './bar-model.ts';
import type { PageDisplayOptions } from './display-options.ts';
import type { HeaderActions } from './header-actions.ts';
import type { PageTools } from './page-tools.ts';
import { PictureChoices } from './picture-choices.ts';
import { SandboxPresenter } from './sandbox-presenter.ts';
import type { SandboxScreen } from './sandbox-screen.ts';
import { captionText, INITIAL_STATE, type ShownState } from './shown-state.ts';

interface SandboxOptions {
  /** The ways to the rest of the app, which embeds and saved runs do not have. */
  readonly app?: HeaderActions | undefined;
  /** Resolves to false if it has reported a failure. An embed shows no account of its run. */
  readonly loadAccount?: ((sandbox: SandboxController) => Promise<boolean>) | undefined;
}

export class SandboxController {
  readonly playing: PlayerHandle;
  readonly app: HeaderActions | undefined;
  readonly presenter: SandboxPresenter;
  readonly choices: PictureChoices;
  readonly state = createStore<ShownState>(() => INITIAL_STATE);
  /** Emits for every frame in which something changes. The picture and the clock follow it without React. */
  readonly frames = new Emitter();
  readonly #loadAccount: SandboxOptions['loadAccount'];
  #accountRequest: Promise<void> | undefined;
  #isAccountScheduled = false;
  readonly #shown = createStore(() => false);
  #isTouch = false;
  #tools: PageTools | null = null;
  #publishedMs = 0;

  constructor(playing: PlayerHandle, { app, loadAccount }: SandboxOptions = {}) {
    this.playing = playing;
    this.app = app;
    this.#loadAccount = loadAccount;
    this.presenter = new SandboxPresenter(playing, this.refresh);
    this.choices = new PictureChoices(this.presenter, this.state, () => this.#applyOptions());
    if (loadAccount) this.state.setState({ account: 'pending' });
    playing.director.cast('live', {
      start: this.start,
      move: (direction) => direction === 1 && this.start(),
      continuesAnswer: (direction) => direction === 1 && !!this.state.getState().screen?.skipWait,
    });
    if (app)
      playing.director.cast('stepping', {
        leadOn: (direction) => direction === 1 && (app.leadTo('next') ?? true),
      });
  }

  /** Follows the player until the returned function is called. Other screens share the player. */
  show(isTouch: boolean): () => void {
    this.#isTouch = isTouch;
    this.#shown.setState(true);
    this.presenter.setPacing(true);
    this.#applyOptions();
    return () => {
      this.#shown.setState(false);
      this.presenter.setPacing(false);
    };
  }

  /** Calls `start` whenever the sandbox appears, and the function that it returns when it goes. */
  whileShown(start: () => () => void): void {
    let stop = this.#shown.getState() ? start() : null;
    this.#shown.subscribe((isShown) => {
      stop?.();
      stop = isShown ? start() : null;
    });
  }

  setDisplayOptions({ isPresenting, group, opened }: PageDisplayOptions): void {
    this.choices.show(opened, group);
    this.#set('isPresenting', isPresenting);
  }

  setHidesHints = (hidesHints: boolean): void => this.#set('hidesHints', hidesHints);

  setInTour = (isInTour: boolean): void => this.#set('isInTour', isInTour);

  /** With tools, their views take the picture's place, except while the user steps. */
  setTools(tools: PageTools | null): void {
    const hasChanged = !tools !== !this.#tools;
    this.#tools = tools;
    if (hasChanged) this.#applyOptions();
    else this.refresh();
  }

  #set<K extends keyof ShownState>(key: K, value: ShownState[K]): void {
    if (this.state.getState()[key] === value) return;
    this.state.setState({ [key]: value });
    this.#applyOptions();
  }

  #applyOptions(): void {
    const { account, isInTour } = this.state.getState();
    this.presenter.setOptions({
      hasAccount: (account === 'pending' || account === 'loaded') && !isInTour,
      group: this.choices.picked.value,
      isHome: !!this.app && !isInTour,
      isInTour,
      isTouch: this.#isTouch,
      hasTools: !!this.#tools,
    });
    this.refresh();
  }

  readonly refresh = (): void => {
    const { presenter } = this;
    if (!this.#shown.getState() || !presenter.ensureLoaded()) return;
    // A link can ask for a replay where there is no account to play.
    if (this.playing.director.isReplaying() && !presenter.hasAccount())
      this.playing.director.endReplay();
    const before = this.state.getState();
    const hasSameTools = before.tools === this.#tools;
    const canWait =
      hasSameTools &&
      before.view &&
      this.playing.player.isPlaying() &&
      isSamePeriod(performance.now(), this.#publishedMs, presenter.captionPeriodMs());
    const screen = canWait ? before.screen : presenter.screen();
    if (screen && (screen !== before.screen || !hasSameTools)) this.#publish(screen, before);
    if (presenter.isBusy() !== before.isBusy) this.state.setState({ isBusy: presenter.isBusy() });
    this.frames.emit();
    this.#requestAccount();
  };

  #publish(screen: SandboxScreen, before: ShownState): void {
    const tools = this.#tools;
    const view = !screen.steps || (tools?.drawsReplay && screen.steps.playback) ? tools : null;
    const caption = view?.captionFor(screen) ?? screen.caption;
    const isSameCaption = caption.id === before.caption?.id;
    const isRoutine = isSameCaption
      ? !!screen.isSummary
      : [caption, before.caption ?? {}].every((each) => states(each, 'welcome'));
    const isCaptionTicking =
      isSameCaption && captionText({ ...before, caption }) === captionText(before)
        ? before.isCaptionTicking
        : isRoutine && this.playing.player.isPlaying();
    this.#publishedMs = performance.now();
    this.state.setState({ screen, caption, isCaptionTicking, tools, view });
  }

  /** The account loads at once if the run has something to tell, and otherwise when the page is idle. */
  #requestAccount(): void {
    if (!this.#loadAccount || this.#accountRequest) return;
    const { player } = this.playing;
    if (this.#tools || hasActs(player.run()) || isOpening(player)) void this.#withAccount();
    else if (!this.#isAccountScheduled && !isSaveDataOn())
      whenIdleAfterPaint(() => void this.#withAccount());
    this.#isAccountScheduled = true;
  }

  #withAccount(): Promise<void> | undefined {
    if (!this.#loadAccount || this.#accountRequest) return this.#accountRequest;
    const { player } = this.playing;
    this.#accountRequest = this.#loadAccount(this).then((isLoaded) => {
      if (!isLoaded) return this.#set('account', 'failed');
      this.state.setState({ account: 'loaded' });
      // Until a link has opened, the account changes neither the caption nor the picture.
      if (!isOpening(player)) this.refresh();
    });
    player.holdSeekUntil(this.#accountRequest);
    return this.#accountRequest;
  }

  async #watch(): Promise<void> {
    await this.#withAccount();
    await this.presenter.controls.watch();
  }

  /** Runs the action that the live picture's main button offers. */
  readonly start = (): Outcome => {
    const [{ controls }, state] = [this.presenter, this.state.getState()];
    const actions = {
      replay: () => this.#watch(),
      view: () => state.view?.main?.run(),
      skip: () => state.screen?.skipWait?.(),
      read: () => controls.showRead(null),
      write: () => controls.forward(),
    };
    return this.#shown.getState() && (actions[liveAction(state)]() ?? true);
  };

  act = (act: Act): void => void this.presenter.controls.act(act);

  /** The headline of the current caption. */
  get says(): string {
    return this.state.getState().caption?.headline ?? '';
  }
}
