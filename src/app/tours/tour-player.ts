/**
 * Follows a tour. It holds the current moment, plays from one moment to the next, and detects when
 * the reader has changed what the author showed. Its host, the router or an embed, opens the screens.
 */

import { createStore } from 'zustand/vanilla';
import { deepEqual } from '../../base/json-values.ts';
import type { LinkContent } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import type { Position } from '../../sim/engine/time.ts';
import { travelerOf } from '../director/traveler.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { AnswerSheet } from './answer-sheet.ts';
import { continueRun, legsTo } from './play-to.ts';

export interface TourPlace {
  readonly tour: Tour;
  /** The tour as its address holds it. */
  readonly body: string;
  readonly index: number;
  /** The answers of a student's link, which the tour shows in place of the reader's own. */
  readonly submission?: AnswerSheet | undefined;
}

export interface TourState extends TourPlace {
  /** `exploring` means that the screen no longer shows the author's moment. */
  readonly phase: 'arriving' | 'arrived' | 'exploring';
}

/** A moment that is a position in a run, as opposed to the start of a lesson. */
type RunMoment = LinkContent & { readonly step: string | null };

interface TourHost
  extends Pick<PlayerHandle, 'player' | 'director' | 'frames' | 'stepSelection' | 'reducedMotion'> {
  /** Loads the moment's screen, and then calls `show`. */
  open(place: TourPlace): void;
  /** Returns the same value for as long as the same screen is open. */
  screen(): unknown;
  /** Returns everything that a link to the page would hold. */
  snapshot(): object;
  /** True if the screen shows something other than the moment, and not just another view of it. */
  hasLeft(place: TourPlace): boolean;
}

export class TourPlayer {
  /** Null while no tour is open. */
  readonly state = createStore<TourState | null>(() => null);
  /** True while the tour's caption and controls stand in for the screen's own. */
  readonly replacesControls = createStore(() => false);
  readonly #host: TourHost;
  /** Runs ahead of the shown moment while a screen loads, so that no key press is lost. */
  #requestedIndex = 0;
  #target: { run: Run; screen: unknown; timeUs: number | undefined } | null = null;
  /** The page as it was on arrival. */
  #original: object | null = null;
  #stopPlayback = (): void => {};
  #isTraveling = false;
  #wantsControls = false;

  constructor(host: TourHost) {
    this.#host = host;
    host.player.subscribe(this.refresh);
    host.stepSelection.subscribe(this.refresh);
    host.director.cast('tour', { move: this.step, returnToMoment: this.returnToMoment });
  }

  /** Opens a moment as its author left it. Returns false past either end of the tour. */
  go(index: number): boolean {
    const state = this.state.getState();
    if (!state?.tour.moments[index]) return false;
    this.#requestedIndex = index;
    this.#host.open({ tour: state.tour, body: state.body, index, submission: state.submission });
    return true;
  }

  /** Returns from a student's answers to the reader's own. */
  closeSubmission(): void {
    const state = this.state.getState();
    if (state) this.#host.open({ tour: state.tour, body: state.body, index: state.index });
  }

  canStep = (direction: 1 | -1): boolean =>
    this.state.getState()?.tour.moments[this.#requestedIndex + direction] !== undefined;

  step = (direction: 1 | -1): boolean => this.go(this.#requestedIndex + direction);

  /**
   * Shows a loaded moment, or the reader's `own` version of it. `showScreen` must leave the run and
   * the stepper alone if its argument is true, because playback will then lead to the moment.
   */
  show(
    { tour, body, index, submission }: TourPlace,
    moment: RunMoment | 'lesson' | 'own',
    showScreen: (isRunOpen: boolean) => void,
  ): void {
    const { player, reducedMotion } = this.#host;
    const before = this.state.getState();
    const mayPlay = before?.tour === tour && index > before.index && !reducedMotion();
    const paused = typeof moment === 'object' && !moment.play ? moment : null;
    player.batch(() => {
      this.#forgetMoment();
      this.#requestedIndex = index;
      this.#wantsControls = false;
      this.#host.director.setTour('moment');
      this.state.setState({
        tour,
        body,
        index,
        submission,
        phase: moment === 'own' ? 'exploring' : 'arriving',
      });
      const at = paused?.at;
      const plays = mayPlay && at && continueRun(player, paused.run, at);
      showScreen(Boolean(plays));
      if (plays) this.#travel(at, paused.step);
      if (moment !== 'own')
        this.#target = { run: player.run(), screen: this.#host.screen(), timeUs: at?.timeUs };
    });
    this.refresh();
  }

  #travel(at: Position, step: string | null): void {
    this.#isTraveling = true;
    this.#stopPlayback = travelerOf(this.#host.player).go(legsTo(this.#host, at, step), {
      onEnd: () => {
        this.#isTraveling = false;
        this.refresh();
      },
    });
  }

  wantsControls = (): boolean => this.#wantsControls;

  /** Starts a detour at the moment itself, so that the screen shows its own caption and controls. */
  explore(): void {
    this.#wantsControls = true;
    this.refresh();
  }

  /** Ends a detour. */
  returnToMoment = (): void => void this.go(this.state.getState()?.index ?? 0);

  /** Ends the tour, and leaves its screen open. */
  close(): void {
    this.#forgetMoment();
    this.state.setState(null);
    this.#host.director.setTour('none');
  }

  #forgetMoment(): void {
    this.#target = null;
    this.#original = null;
    this.#stopPlayback();
  }

  /** Call this after any change that a link may hold. */
  readonly refresh = (): void => {
    if (this.#original)
      this.#setPhase(deepEqual(this.#original, this.#host.snapshot()) ? 'arrived' : 'exploring');
    // A screen may still be restoring its settings, or playback changing its speed.
    else if (this.#target) queueMicrotask(() => this.#checkArrival());
    this.#checkDetour();
  };

  /** On a detour, the author's caption does not describe the screen, which shows its own instead. */
  #checkDetour(): void {
    const state = this.state.getState();
    if (!state) return;
    const hasLeft = state.phase === 'exploring' && this.#host.hasLeft(state);
    this.#host.director.setTour(this.#wantsControls || hasLeft ? 'detour' : 'moment');
  }

  #checkArrival(): void {
    const { player, screen, snapshot } = this.#host;
    const target = this.#target;
    if (!target) return;
    const isUnchanged = player.run() === target.run && screen() === target.screen;
    if (isUnchanged && (this.#isTraveling || player.state() !== 'paused' || player.isWaiting()))
      return;
    const { timeUs } = player.position();
    this.#forgetMoment();
    if (isUnchanged && timeUs === (target.timeUs ?? timeUs)) this.#original = snapshot();
    this.#setPhase(this.#original ? 'arrived' : 'exploring');
    this.#checkDetour();
  }

  #setPhase(phase: TourState['phase']): void {
    if (this.state.getState()?.phase !== phase) this.state.setState({ phase });
  }
}
