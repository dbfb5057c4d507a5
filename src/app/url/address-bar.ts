import type { Run } from '../../scenario/run.ts';
import type { Frames } from '../clock/frames.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import type { ViewTab } from '../store/views.ts';
import { linkUiFromState } from './link-look.ts';

/** The page's address and clipboard. */
export interface Address {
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
  onMove(listeners: { toLink(fragment: string): void; toView(view: string): void }): void;
  /** False when the browser does not let the page write to the clipboard. */
  copy(text: string): Promise<boolean>;
}

interface BarParts {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: Frames;
  readonly address: Address;
}

/** Who makes what stands in the address. */
interface Links {
  /** The link of the present moment. */
  present(): string;
  /** Whether a link tells only a part of its run. */
  isPart(fragment: string): boolean;
}

/** Browsers refuse pages that rewrite their address too often: the strictest takes a hundred in half a minute. */
const APART_MS = 1_000;
/** What was done is written at once, as long as no more than so many were in a row. */
const MAX_WRITE_BURST = 20;

const TOO_LARGE =
  'This run is too large for a link. It survives a reload, but to share it, save it as a file.';

/** Keeps the address bar telling the present moment. */
export class AddressBar {
  readonly #parts: BarParts;
  readonly #links: Links;
  #written: { readonly key: string; readonly atMs: number } = { key: '', atMs: -APART_MS };
  #waiting = false;
  /** How many may be written at once. */
  #spare = MAX_WRITE_BURST;
  /** The run that the address tells. */
  #run: Run | null = null;
  /** What the address names is being opened. */
  #isOpening = false;
  #isLeaving = false;
  #held = false;
  /** The address tells only a part of the run, and that has been said. */
  #isPart = false;
  /** The view that the address is of. */
  view: ViewTab = 'cluster';

  constructor(parts: BarParts, links: Links) {
    this.#parts = parts;
    this.#links = links;
  }

  /** From now on the address follows the run. */
  follow(): void {
    const { player, store, frames } = this.#parts;
    this.view = store.getState().tab;
    // The page has just opened, and has better things to do than to say what it opened with.
    this.#written = { key: '', atMs: frames.now() };
    player.subscribe(() => this.#changed());
    // Something may have been done before links could be made.
    if (player.canUndo()) this.#changed();
    else this.#run = player.run();
    // Whoever goes may come back, and a page that is left is out of sight first.
    frames.onVisibility(() => {
      if (!frames.visible() && player.state() !== 'seeking') this.#write();
    });
    store.subscribe(({ isLanding }, before) => {
      // Whoever reloads right after a change of stage means the new one.
      if (isLanding !== before.isLanding && player.state() !== 'seeking') this.#write();
      else this.#changed();
    });
  }

  /** A run is opened from what stands there already, or from a part of it; its look comes a moment later. */
  setOpenedRun(run: Run, isPart: boolean): void {
    this.#run = run;
    this.#isPart = isPart;
  }

  /** The address names a question or a step, whose run comes a moment later: that needs no place of its own. */
  async opens<T>(opening: () => Promise<T>): Promise<T> {
    this.#isOpening = true;
    try {
      return await opening();
    } finally {
      this.#isOpening = false;
      this.#run = this.#parts.player.run();
    }
  }

  /** Whether the run of the address was left, rather than gone on with. */
  #isLeft(): boolean {
    const { player, address } = this.#parts;
    const [urlRun, now] = [this.#run, player.run()];
    if (urlRun === null || urlRun === now || this.#isOpening) return false;
    // A page that has just opened has told no run yet, and nothing was done in it.
    if (address.fragment() === '') return false;
    if (urlRun.scenario !== now.scenario || urlRun.seed !== now.seed) return true;
    const isFresh = !player.canUndo() && !player.canRedo();
    return isFresh && urlRun.interventions.some((each) => !now.interventions.includes(each));
  }

  /** What could not be opened stays there, whatever was written meanwhile. */
  keep(fragment: string): void {
    this.#parts.address.replace(fragment, this.view);
  }

  /** Leaves the address as it is. Returns what ends that. */
  hold(): () => void {
    this.#held = true;
    return () => {
      this.#held = false;
      this.#changed();
    };
  }

  /** What the address should tell, apart from the passing of time while playing. */
  #key(): string {
    const { player, store } = this.#parts;
    const page = store.getState();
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
      page.isLanding,
      ...Object.entries(linkUiFromState(page)),
    ].join('|');
  }

  #changed(): void {
    const { frames, player } = this.#parts;
    // Half of a long way is no moment to come back to.
    if (player.state() === 'seeking' || this.#held) return;
    if (this.#isLeft()) {
      this.#leave();
      return;
    }
    if (this.#parts.store.getState().tab !== this.view) this.#push(false);
    const sinceMs = frames.now() - this.#written.atMs;
    // Whoever reloads right after an act means the run with it.
    if (
      player.run().interventions !== this.#run?.interventions &&
      this.#spare + sinceMs / APART_MS >= 1
    ) {
      this.#write();
      return;
    }
    if (this.#waiting || this.#key() === this.#written.key) return;
    this.#waiting = true;
    frames.after(Math.max(0, APART_MS - sinceMs), () => {
      this.#waiting = false;
      // Something else may have been written meanwhile.
      if (frames.now() - this.#written.atMs < APART_MS) this.#changed();
      else this.#write();
    });
  }

  /** Not at once: whoever opens a run goes on to say how it is looked at. */
  #leave(): void {
    const { frames, player } = this.#parts;
    if (this.#isLeaving) return;
    this.#isLeaving = true;
    frames.after(this.#spare >= 1 ? 0 : APART_MS, () => {
      this.#isLeaving = false;
      if (this.#isLeft() && !this.#held && player.state() !== 'seeking') this.#push(true);
      else this.#changed();
    });
  }

  /** Another view or run is another place: Back leads from it to the one before. */
  #push(isAnotherRun: boolean): void {
    const { address, store } = this.#parts;
    if (store.getState().linkProblem) return;
    this.view = store.getState().tab;
    this.#note();
    const fragment = this.#links.present();
    address.push(fragment, this.view, this.#beside(fragment), isAnotherRun);
  }

  #write(): void {
    const { address, store } = this.#parts;
    if (this.#held) return;
    // A link that could not be read stays in the address until the person decides what to do.
    if (store.getState().linkProblem) return;
    if (this.#isLeft()) {
      this.#leave();
      return;
    }
    this.#note();
    const fragment = this.#links.present();
    address.replace(fragment, this.view, this.#beside(fragment));
  }

  /** What has to be kept beside an address for a reload: the run, if it does not fit in. Says so once. */
  #beside(fragment: string): Run | undefined {
    const { player, store } = this.#parts;
    const isPart = this.#links.isPart(fragment);
    if (isPart && !this.#isPart) store.getState().toast(TOO_LARGE, { action: 'save' });
    this.#isPart = isPart;
    return isPart ? player.run() : undefined;
  }

  /** Remembers what is about to be written, and when. */
  #note(): void {
    const { frames, player } = this.#parts;
    const atMs = frames.now();
    const spared = (atMs - this.#written.atMs) / APART_MS;
    this.#spare = Math.min(MAX_WRITE_BURST, this.#spare + spared) - 1;
    this.#run = player.run();
    this.#written = { key: this.#key(), atMs };
  }
}
