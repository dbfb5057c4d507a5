import { createStore } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { Director } from '../director/director.ts';
import type { TourPlayer, TourState } from './tour-player.ts';

interface TourScreen {
  /** True if the sandbox, or only a lesson's picture, is on screen. The tour then stands in for its controls. */
  showsSandbox(): boolean;
  /** True if the reader has only answered the moment's problem, and so has not left the moment. */
  showsAnswer?(): boolean;
  /** True if the Next button takes a step in the moment's lesson. */
  hasLessonStep?(): boolean;
  /** True if the bar's buttons act like a remote's, and not only on the moments. */
  isRemote?(): boolean;
}

export interface TourBarState {
  readonly place: TourState;
  readonly isOnDetour: boolean;
  /** True after “Explore from here”. */
  readonly wantsControls: boolean;
  readonly replacesControls: boolean;
  /** True if the reader has left the author's moment, or has asked for the screen's own controls. */
  readonly hasLeft: boolean;
  readonly hasLessonStep: boolean;
}

/** Decides what a tour's bar offers on the current screen. */
export class TourControls {
  /** Null while no tour is open. */
  readonly state = createStore<TourBarState | null>(() => null);
  readonly tours: TourPlayer;
  readonly #director: Director;
  readonly #screen: TourScreen;

  constructor(tours: TourPlayer, director: Director, screen: TourScreen) {
    this.#director = director;
    this.tours = tours;
    this.#screen = screen;
    for (const source of [tours.state, director]) source.subscribe(this.refresh);
  }

  /** Call this when a `TourScreen` method may return a new value. */
  refresh = (): void => {
    const [place, screen] = [this.tours.state.getState(), this.#screen];
    const isOnDetour = this.#director.tour() === 'detour';
    const state = place && {
      place,
      isOnDetour,
      wantsControls: this.tours.wantsControls(),
      replacesControls: !isOnDetour && screen.showsSandbox(),
      hasLeft: isOnDetour || (place.phase === 'exploring' && !screen.showsAnswer?.()),
      hasLessonStep: screen.hasLessonStep?.() ?? false,
    };
    if (shallow(state, this.state.getState())) return;
    this.state.setState(state, true);
    this.tours.replacesControls.setState(state?.replacesControls ?? false);
  };

  step(direction: 1 | -1): void {
    if (this.#screen.isRemote?.()) void this.#director.remote(direction);
    else this.tours.step(direction);
  }

  toggleExploring(): void {
    if (this.state.getState()?.hasLeft) this.tours.returnToMoment();
    else this.tours.explore();
  }
}
