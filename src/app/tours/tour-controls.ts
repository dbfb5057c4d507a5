import { createStore } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { TourPlayer, TourState } from './tour-player.ts';

interface TourScreen {
  /** True if the sandbox, or only a lesson's picture, is on screen. The tour then stands in for its controls. */
  showsSandbox(): boolean;
  /** True if the reader has only answered the moment's problem, and so has not left the moment. */
  showsAnswer?(): boolean;
  /** True if the Next button takes a step in the moment's lesson. */
  hasLessonStep?(): boolean;
  /** Returns true if the moment's lesson has taken a step in place of the tour. */
  stepLesson?(direction: 1 | -1): boolean;
}

export interface TourBarState {
  readonly place: TourState;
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
  readonly #screen: TourScreen;
  #wantsControls = false;

  constructor(tours: TourPlayer, screen: TourScreen) {
    this.tours = tours;
    this.#screen = screen;
    tours.state.subscribe((now, before) => {
      if (now?.tour !== before?.tour || now?.index !== before?.index) this.#wantsControls = false;
      this.refresh();
    });
  }

  /** Call this when a `TourScreen` method may return a new value. */
  refresh = (): void => {
    const [place, screen] = [this.tours.state.getState(), this.#screen];
    const state = place && {
      place,
      replacesControls: !this.#wantsControls && screen.showsSandbox(),
      hasLeft: this.#wantsControls || (place.phase === 'exploring' && !screen.showsAnswer?.()),
      hasLessonStep: screen.hasLessonStep?.() ?? false,
    };
    if (shallow(state, this.state.getState())) return;
    this.state.setState(state, true);
    this.tours.replacesControls.setState(state?.replacesControls ?? false);
  };

  step(direction: 1 | -1): void {
    if (!this.#screen.stepLesson?.(direction)) this.tours.step(direction);
  }

  toggleExploring(): void {
    const state = this.state.getState();
    if (!state) return;
    this.#wantsControls = !state.hasLeft;
    if (state.hasLeft) this.tours.go(state.place.index);
    this.refresh();
  }
}
