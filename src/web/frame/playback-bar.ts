import type { RunPlayer } from '../../app/run/run-player.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { type Bar, barButtonClass } from './bar.ts';
import { eventTimeline } from './event-timeline.ts';
import styles from './playback-bar.module.css';
import { bindPlayButton, bindTimeSlider, type Timeline } from './playback-controls.ts';

/** What “All tools” adds to the strip. */
export interface StripTools {
  readonly spacesEventsEvenly: boolean;
  /** Narrates the latest event up to a time, or else the current event. Empty if it is unknown. */
  narrate(us?: number): string;
}

/**
 * The sandbox's controls while it plays freely: Play in the bar, and a strip below the
 * picture.
 */
export class PlaybackBar {
  /** Holds the timeline and the clock. The caller puts it in the frame. */
  readonly strip = createElement('section', styles['strip']);
  readonly slider = createElement('input', undefined);
  readonly digits = createElement('span', undefined);
  /** Updates the slider and the clock. The sandbox's strip replaces this when it takes them over. */
  renderTime: () => void;
  tools: StripTools | null = null;
  readonly timeline: Timeline;
  readonly #renderPlayButton: () => void;
  readonly #playButton: HTMLElement;
  readonly #clock = createElement('span', styles['clock'], this.digits);

  constructor(bar: Bar, player: RunPlayer) {
    const playButton = Object.assign(createElement('button', barButtonClass('round')), {
      type: 'button',
    });
    // Unlike an `<output>`, a timer is not read aloud whenever it changes.
    Object.assign(this.digits, { role: 'timer', translate: false });
    this.timeline = eventTimeline(player);
    this.#renderPlayButton = bindPlayButton(playButton, player, this.timeline);
    this.renderTime = bindTimeSlider(this.slider, player, this.timeline, this.digits);
    const time = createElement('div', styles['time'], this.slider);
    this.strip.append(createElement('div', styles['timeline'], time, this.#clock));
    this.strip.ariaLabel = 'Live run';
    Object.assign(this.strip.dataset, { frame: 'below', playback: '' });
    this.#playButton = playButton;
    bar.root.prepend(playButton);
    this.render();
  }

  /** Takes the size of the sandbox's strip, so that nothing moves when that has loaded. */
  reserveStrip(): void {
    this.strip.classList.add(styles['sandbox'] ?? '');
    this.#clock.append(createElement('small', undefined, 'simulated'));
  }

  setHidden(isHidden: boolean, keepsStrip = false): void {
    this.#playButton.hidden = isHidden;
    this.strip.hidden = isHidden && !keepsStrip;
  }

  /** The tools put their own controls in place of the clock. */
  setHasTools(hasTools: boolean): void {
    this.#clock.hidden = hasTools;
  }

  render(): void {
    this.#renderPlayButton();
    this.renderTime();
  }
}
