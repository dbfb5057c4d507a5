import type { Run } from '../../scenario/run.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import type { ViewTab } from '../store/views.ts';
import { linkUiFromState } from './link-ui.ts';

/** The page's address and clipboard. */
export interface UrlAdapter {
  /** The fragment with its "#", or ''. */
  fragment(): string;
  /** The address without its fragment. */
  base(): string;
  /** Writes what stands there in place of what stood there; both are of this view. */
  replace(fragment: string, view: ViewTab, run?: Run): void;
  /** Writes it as a place of its own, to which the browser's Back leads from the next one. */
  push(fragment: string, view: ViewTab, run: Run | undefined, isAnotherRun: boolean): void;
  /** The run that the browser keeps beside an address which is too short for it; a reload finds it there. */
  storedRun(): unknown;
  /** Tells where somebody went: to a link or back to a run that was left, or to another view of the same run. */
  onNavigate(listeners: { onLink(fragment: string): void; onView(view: string): void }): void;
  /** False when the browser does not let the page write to the clipboard. */
  copyToClipboard(text: string): Promise<boolean>;
}

interface AddressBarDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  readonly address: UrlAdapter;
}

/** Who makes what stands in the address. */
interface LinkSource {
  /** The link of the present moment. */
  currentFragment(): string;
  /** Whether a link tells only a part of its run. */
  isPartialLink(fragment: string): boolean;
}

/** Browsers refuse pages that rewrite their address too often: the strictest takes a hundred in half a minute. */
const WRITE_INTERVAL_MS = 1_000;
/** What was done is written at once, as long as no more than so many were in a row. */
const MAX_WRITE_BURST = 20;

const RUN_TOO_LARGE_MESSAGE =
  'This run is too large for a link. It survives a reload, but to share it, save it as a file.';

/** Keeps the address bar telling the present moment. */
export class AddressBarSync {
  readonly #deps: AddressBarDeps;
  readonly #links: LinkSource;
  #lastWrite: { readonly key: string; readonly atMs: number } = {
    key: '',
    atMs: -WRITE_INTERVAL_MS,
  };
  #isWriteScheduled = false;
  /** How many may be written at once. */
  #writeTokens = MAX_WRITE_BURST;
  /** The run that the address tells. */
  #run: Run | null = null;
  /** What the address names is being opened. */
  #isOpening = false;
  #isPushScheduled = false;
  #isSuspended = false;
  /** The address tells only a part of the run, and that has been said. */
  #isPartial = false;
  /** The view that the address is of. */
  view: ViewTab = 'cluster';

  constructor(deps: AddressBarDeps, links: LinkSource) {
    this.#deps = deps;
    this.#links = links;
  }

  /** From now on the address follows the run. */
  start(): void {
    const { player, store, frames } = this.#deps;
    this.view = store.getState().tab;
    // The page has just opened, and has better things to do than to say what it opened with.
    this.#lastWrite = { key: '', atMs: frames.now() };
    player.subscribe(() => this.#onChange());
    // Something may have been done before links could be made.
    if (player.canUndo()) this.#onChange();
    else this.#run = player.run();
    // Whoever goes may come back, and a page that is left is out of sight first.
    frames.onVisibilityChange(() => {
      if (!frames.isVisible() && player.state() !== 'seeking') this.#write();
    });
    store.subscribe(({ isLanding }, before) => {
      // Whoever reloads right after a change of stage means the new one.
      if (isLanding !== before.isLanding && player.state() !== 'seeking') this.#write();
      else this.#onChange();
    });
  }

  /** A run is opened from what stands there already, or from a part of it; its look comes a moment later. */
  setOpenedRun(run: Run, isPartial: boolean): void {
    this.#run = run;
    this.#isPartial = isPartial;
  }

  /** The address names a question or a step, whose run comes a moment later: that needs no place of its own. */
  async whileOpening<T>(opening: () => Promise<T>): Promise<T> {
    this.#isOpening = true;
    try {
      return await opening();
    } finally {
      this.#isOpening = false;
      this.#run = this.#deps.player.run();
    }
  }

  /** Whether the run of the address was left, rather than gone on with. */
  #hasSwitchedRun(): boolean {
    const { player, address } = this.#deps;
    const [urlRun, currentRun] = [this.#run, player.run()];
    if (urlRun === null || urlRun === currentRun || this.#isOpening) return false;
    // A page that has just opened has told no run yet, and nothing was done in it.
    if (address.fragment() === '') return false;
    if (urlRun.scenario !== currentRun.scenario || urlRun.seed !== currentRun.seed) return true;
    const isFresh = !player.canUndo() && !player.canRedo();
    return isFresh && urlRun.interventions.some((each) => !currentRun.interventions.includes(each));
  }

  /** What could not be opened stays there, whatever was written meanwhile. */
  restoreFragment(fragment: string): void {
    this.#deps.address.replace(fragment, this.view);
  }

  /** Leaves the address as it is. Returns what ends that. */
  suspend(): () => void {
    this.#isSuspended = true;
    return () => {
      this.#isSuspended = false;
      this.#onChange();
    };
  }

  /** What the address should tell, apart from the passing of time while playing. */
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
      ...Object.entries(linkUiFromState(uiState)),
    ].join('|');
  }

  #onChange(): void {
    const { frames, player } = this.#deps;
    // Half of a long way is no moment to come back to.
    if (player.state() === 'seeking' || this.#isSuspended) return;
    if (this.#hasSwitchedRun()) {
      this.#scheduleRunPush();
      return;
    }
    if (this.#deps.store.getState().tab !== this.view) this.#push(false);
    const sinceMs = frames.now() - this.#lastWrite.atMs;
    // Whoever reloads right after an act means the run with it.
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
      // Something else may have been written meanwhile.
      if (frames.now() - this.#lastWrite.atMs < WRITE_INTERVAL_MS) this.#onChange();
      else this.#write();
    });
  }

  /** Not at once: whoever opens a run goes on to say how it is looked at. */
  #scheduleRunPush(): void {
    const { frames, player } = this.#deps;
    if (this.#isPushScheduled) return;
    this.#isPushScheduled = true;
    frames.after(this.#writeTokens >= 1 ? 0 : WRITE_INTERVAL_MS, () => {
      this.#isPushScheduled = false;
      if (this.#hasSwitchedRun() && !this.#isSuspended && player.state() !== 'seeking')
        this.#push(true);
      else this.#onChange();
    });
  }

  /** Another view or run is another place: Back leads from it to the one before. */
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
    if (this.#isSuspended) return;
    // A link that could not be read stays in the address until the person decides what to do.
    if (store.getState().linkProblem) return;
    if (this.#hasSwitchedRun()) {
      this.#scheduleRunPush();
      return;
    }
    this.#recordWrite();
    const fragment = this.#links.currentFragment();
    address.replace(fragment, this.view, this.#overflowRun(fragment));
  }

  /** What has to be kept beside an address for a reload: the run, if it does not fit in. Says so once. */
  #overflowRun(fragment: string): Run | undefined {
    const { player, store } = this.#deps;
    const isPartial = this.#links.isPartialLink(fragment);
    if (isPartial && !this.#isPartial)
      store.getState().toast(RUN_TOO_LARGE_MESSAGE, { action: 'save' });
    this.#isPartial = isPartial;
    return isPartial ? player.run() : undefined;
  }

  /** Remembers what is about to be written, and when. */
  #recordWrite(): void {
    const { frames, player } = this.#deps;
    const atMs = frames.now();
    const refill = (atMs - this.#lastWrite.atMs) / WRITE_INTERVAL_MS;
    this.#writeTokens = Math.min(MAX_WRITE_BURST, this.#writeTokens + refill) - 1;
    this.#run = player.run();
    this.#lastWrite = { key: this.#stateKey(), atMs };
  }
}
