import type { Run } from '../../scenario/run.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { StepSelection } from '../stepping/step-selection.ts';
import type { AppStore } from '../store/app-store.ts';
import type { ViewTab } from '../store/views.ts';
import { linkUiFromState } from './link-ui.ts';

/** Abstracts the browser's URL, session history and clipboard. */
export interface UrlAdapter {
  /** Returns the URL fragment including its "#", or an empty string. */
  fragment(): string;
  /** Returns the URL without its fragment. */
  base(): string;
  /** Replaces the current history entry. If `run` is given, it is stored in the entry's state. */
  replace(fragment: string, view: ViewTab, run?: Run): void;
  /** Pushes a new history entry, so that the browser's Back button returns to the previous one. */
  push(fragment: string, view: ViewTab, run: Run | undefined, isAnotherRun: boolean): void;
  /**
   * Returns the run stored in the current history entry. A run that is too large for the URL is
   * kept there to survive a reload.
   */
  storedRun(): unknown;
  /**
   * Registers navigation listeners. `onLink` is called for a new link or a return to an earlier
   * run, and `onView` for another view of the same run.
   */
  onNavigate(listeners: { onLink(fragment: string): void; onView(view: string): void }): void;
  /** Resolves to false if the browser denies access to the clipboard. */
  copyToClipboard(text: string): Promise<boolean>;
}

interface AddressBarDeps {
  readonly player: RunPlayer;
  readonly stepSelection: StepSelection;
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  readonly address: UrlAdapter;
}

/** Produces the URL fragments that `AddressBarSync` writes. */
interface LinkSource {
  /** Returns the fragment for the current run, position and view state. */
  currentFragment(): string;
  /** True if the fragment contains only part of its run. */
  isPartialLink(fragment: string): boolean;
}

/**
 * The minimum interval between routine URL updates. Browsers rate-limit history updates; the
 * strictest allows 100 per 30 seconds.
 */
const WRITE_INTERVAL_MS = 1_000;
/**
 * The token bucket's capacity. Changes to the run are written immediately, up to this many in a
 * row.
 */
const MAX_WRITE_BURST = 20;

const RUN_TOO_LARGE_MESSAGE =
  'This run is too large for a link. It survives a reload, but to share it, save it as a file.';

/**
 * Keeps the address bar in sync with the current run, position and view, within the browser's rate
 * limit.
 */
export class AddressBarSync {
  readonly #deps: AddressBarDeps;
  readonly #links: LinkSource;
  #lastWrite: { readonly key: string; readonly atMs: number } = {
    key: '',
    atMs: -WRITE_INTERVAL_MS,
  };
  #isWriteScheduled = false;
  /** The number of immediate writes left in the token bucket. */
  #writeTokens = MAX_WRITE_BURST;
  /** The run that the URL currently encodes. */
  #run: Run | null = null;
  /** The number of questions or story steps that are being opened because the URL names them. */
  #openingCount = 0;
  #isPushScheduled = false;
  #isSuspended = false;
  /** True if the URL holds only part of the run and the user has been notified. */
  #isPartial = false;
  /** The view of the current history entry. */
  view: ViewTab = 'cluster';

  constructor(deps: AddressBarDeps, links: LinkSource) {
    this.#deps = deps;
    this.#links = links;
  }

  /** Starts updating the URL when the player or the store changes. */
  start(): void {
    const { player, store, frames } = this.#deps;
    this.view = store.getState().tab;
    // Count startup as a write, so that encoding the URL does not compete with the initial load.
    this.#lastWrite = { key: '', atMs: frames.now() };
    player.subscribe(() => {
      // Frames of playback do not change the URL, and a new speed also updates the store.
      if (player.state() !== 'playing' || player.run() !== this.#run) this.#onChange();
    });
    this.#deps.stepSelection.subscribe(() => this.#onChange());
    // The user may have changed the run before the link codec finished loading.
    if (player.canUndo() || this.#deps.stepSelection.getState() !== null) this.#onChange();
    else this.#run = player.run();
    // A page is hidden before it is unloaded, so save the position now in case the user returns.
    frames.onVisibilityChange(() => {
      if (!frames.isVisible()) this.#write();
    });
    store.subscribe(({ isLanding }, before) => {
      // Write immediately, so that a reload right after switching to or from the landing page keeps
      // the choice.
      if (isLanding !== before.isLanding) this.#write();
      else this.#onChange();
    });
  }

  /**
   * Records that a run is being opened from the current URL, so that it does not get a new history
   * entry.
   */
  setOpenedRun(run: Run, isPartial: boolean): void {
    this.#run = run;
    this.#isPartial = isPartial;
  }

  /**
   * Runs `opening`, which loads the question or story step that the URL names. The run that it
   * opens does not get a new history entry.
   */
  async whileOpening<T>(opening: () => Promise<T>): Promise<T> {
    this.#openingCount++;
    try {
      return await opening();
    } finally {
      this.#openingCount--;
      this.#run = this.#deps.player.run();
    }
  }

  /** True if the player has opened a different run, as opposed to editing the one in the URL. */
  #hasSwitchedRun(): boolean {
    const { player, address } = this.#deps;
    const [urlRun, currentRun] = [this.#run, player.run()];
    if (urlRun === null || urlRun === currentRun || this.#openingCount > 0) return false;
    // An empty fragment means that the page has just loaded and there is no run to go back to.
    if (address.fragment() === '') return false;
    if (urlRun.scenario !== currentRun.scenario || urlRun.seed !== currentRun.seed) return true;
    const isFresh = !player.canUndo() && !player.canRedo();
    return isFresh && urlRun.interventions.some((each) => !currentRun.interventions.includes(each));
  }

  /**
   * Puts the fragment of a link that failed to open back in the URL, in case it was overwritten.
   */
  restoreFragment(fragment: string): void {
    this.#deps.address.replace(fragment, this.view);
  }

  /**
   * Writes the current state now. Call it before opening another run, because routine updates are
   * delayed and Back would return to an earlier position.
   */
  flush(): void {
    if (this.#run && this.#openingCount === 0 && this.#writeTokens >= 1) this.#write();
  }

  /** Stops updating the URL. Returns a function that resumes updates. */
  suspend(): () => void {
    this.#isSuspended = true;
    return () => {
      this.#isSuspended = false;
      this.#onChange();
    };
  }

  /**
   * Returns a key for the state that the URL encodes. It omits the position during playback, so
   * that elapsed time alone triggers no write.
   */
  #stateKey(): string {
    const { player, store } = this.#deps;
    const uiState = store.getState();
    const { scenario, seed, interventions } = player.run();
    const { timeUs, n } = player.position();
    const state = player.state();
    const moment = state === 'paused' ? `${timeUs}.${n}` : state;
    const last = interventions.at(-1);
    const acts = last ? `${interventions.length} ${last.at.timeUs} ${last.act.op}` : '';
    return [
      scenario.id,
      seed,
      acts,
      moment,
      player.rateUs(),
      uiState.isLanding,
      this.#deps.stepSelection.getState(),
      ...Object.entries(linkUiFromState(uiState)),
    ].join('|');
  }

  /** The intermediate positions of a seek are not worth recording. */
  #canWrite(): boolean {
    return !this.#isSuspended && this.#deps.player.state() !== 'seeking';
  }

  #onChange(): void {
    const { frames, player } = this.#deps;
    if (!this.#canWrite()) return;
    if (this.#hasSwitchedRun()) {
      this.#scheduleRunPush();
      return;
    }
    if (this.#deps.store.getState().tab !== this.view) this.#push(false);
    const sinceMs = frames.now() - this.#lastWrite.atMs;
    // Write a new act immediately, so that a reload right after it does not lose it.
    if (
      player.run().interventions !== this.#run?.interventions &&
      this.#writeTokens + sinceMs / WRITE_INTERVAL_MS >= 1
    ) {
      this.#write();
      return;
    }
    if (this.#isWriteScheduled || this.#stateKey() === this.#lastWrite.key) return;
    this.#isWriteScheduled = true;
    frames.after(Math.max(0, WRITE_INTERVAL_MS - sinceMs), () => {
      this.#isWriteScheduled = false;
      // Another write may have happened while this timer was pending.
      if (frames.now() - this.#lastWrite.atMs < WRITE_INTERVAL_MS) this.#onChange();
      else this.#write();
    });
  }

  /**
   * Schedules a history entry for a newly opened run. The delay lets the code that opened the run
   * set its view state first.
   */
  #scheduleRunPush(): void {
    const { frames } = this.#deps;
    if (this.#isPushScheduled) return;
    this.#isPushScheduled = true;
    frames.after(this.#writeTokens >= 1 ? 0 : WRITE_INTERVAL_MS, () => {
      this.#isPushScheduled = false;
      if (this.#hasSwitchedRun() && this.#canWrite()) this.#push(true);
      else this.#onChange();
    });
  }

  /** Pushes a history entry for a new view or run, so that Back returns to the previous one. */
  #push(isAnotherRun: boolean): void {
    const { address, store } = this.#deps;
    if (store.getState().linkProblem) return;
    this.view = store.getState().tab;
    this.#recordWrite();
    const fragment = this.#links.currentFragment();
    address.push(fragment, this.view, this.#overflowRun(fragment), isAnotherRun);
  }

  #write(): void {
    const { address, store } = this.#deps;
    if (!this.#canWrite()) return;
    // An invalid link stays in the address bar until the user decides what to do with it.
    if (store.getState().linkProblem) return;
    if (this.#hasSwitchedRun()) {
      this.#scheduleRunPush();
      return;
    }
    this.#recordWrite();
    const fragment = this.#links.currentFragment();
    address.replace(fragment, this.view, this.#overflowRun(fragment));
  }

  /**
   * Returns the run if it does not fit in the fragment, so that it can be stored in the history
   * entry. Shows a toast when the run first overflows.
   */
  #overflowRun(fragment: string): Run | undefined {
    const { player, store } = this.#deps;
    const isPartial = this.#links.isPartialLink(fragment);
    if (isPartial && !this.#isPartial)
      store.getState().toast(RUN_TOO_LARGE_MESSAGE, { action: 'save' });
    this.#isPartial = isPartial;
    return isPartial ? player.run() : undefined;
  }

  /** Takes a token from the bucket, and records the state and time of the upcoming write. */
  #recordWrite(): void {
    const { frames, player } = this.#deps;
    const atMs = frames.now();
    const refill = (atMs - this.#lastWrite.atMs) / WRITE_INTERVAL_MS;
    this.#writeTokens = Math.min(MAX_WRITE_BURST, this.#writeTokens + refill) - 1;
    this.#run = player.run();
    this.#lastWrite = { key: this.#stateKey(), atMs };
  }
}
