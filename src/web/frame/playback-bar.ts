import type { RunPlayer } from '../../app/run/run-player.ts';
import { createElement, createSvg } from '../../graphics/host/dom.ts';
import { type Bar, barButtonClass } from './bar.ts';
import styles from './playback-bar.module.css';
import {
  bindPlayButton,
  bindTimeSlider,
  eventTimeline,
  type Timeline,
} from './playback-controls.ts';

/** The controls of a run that plays freely: Play in the bar, and a strip below the picture. */
export class PlaybackBar {
  /** Holds the timeline, the clock and `links`. The caller puts it in the frame. */
  readonly strip = createElement('section', styles['strip']);
  readonly #timeline: Timeline;
  readonly #updates: readonly (() => void)[];
  readonly #controls: readonly HTMLElement[];
  readonly #stripContent: readonly HTMLElement[];
  readonly #marks = createSvg('0 0 1000 24', '', '');
  #marksKey = '';

  constructor(bar: Bar, player: RunPlayer, links: readonly HTMLElement[] = []) {
    const playButton = Object.assign(createElement('button', barButtonClass('round')), {
      type: 'button',
    });
    const slider = createElement('input', undefined);
    // Unlike an `<output>`, a timer is not read aloud whenever it changes.
    const clock = Object.assign(createElement('span', styles['clock']), {
      role: 'timer',
      translate: false,
    });
    this.#timeline = eventTimeline(player);
    this.#updates = [
      bindPlayButton(playButton, player, this.#timeline),
      bindTimeSlider(slider, player, this.#timeline, clock),
    ];
    this.#marks.children[0]?.setAttribute('class', styles['fault'] ?? '');
    this.#marks.children[1]?.setAttribute('class', styles['committed'] ?? '');
    this.#marks.setAttribute('preserveAspectRatio', 'none');
    const time = createElement('div', styles['time'], this.#marks, slider);
    this.#stripContent = [createElement('div', styles['timeline'], time, clock), ...links];
    this.setStripEmpty(false);
    this.strip.ariaLabel = 'Live run';
    Object.assign(this.strip.dataset, { frame: 'below', playback: '' });
    this.#controls = [playButton, this.strip];
    bar.root.prepend(playButton);
    this.render();
  }

  setHidden(isHidden: boolean): void {
    for (const control of this.#controls) control.hidden = isHidden;
  }

  /** Leaves the strip to other controls, or takes it back. */
  setStripEmpty(isEmpty: boolean): void {
    if (isEmpty) for (const each of this.#stripContent) each.remove();
    else this.strip.prepend(...this.#stripContent.filter(({ parentNode }) => !parentNode));
  }

  render(): void {
    for (const update of this.#updates) update();
  }

  /**
   * Draws tick marks for faults above the timeline and for commits below it. Both lists hold event
   * numbers.
   */
  renderMarks(acts: readonly number[], commits: readonly number[]): void {
    const length = this.#timeline.read().max;
    const key = `${length}|${acts}|${commits}`;
    if (this.#marksKey === key) return;
    this.#marksKey = key;
    const scale = 1_000 / length;
    const ticks = (counts: readonly number[], from: number, length: number): string =>
      counts.map((count) => `M${(count * scale).toFixed(1)} ${from}v${length}`).join('');
    this.#marks.children[0]?.setAttribute('d', ticks(acts, 0, 8));
    this.#marks.children[1]?.setAttribute('d', ticks(commits, 17, 6));
  }
}
