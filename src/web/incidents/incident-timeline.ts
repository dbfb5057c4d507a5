import type { IncidentControls } from '../../app/questions/incident-controls.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { createButton, createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import { TIME_REFRESH_MS } from '../landing/playback-controls.ts';
import styles from './incident-page.module.css';

export const createReplayIcon = (): SVGElement =>
  createSvg('0 0 24 24', 'M4 12a8 8 0 1 0 2.6-5.9L4 8.5M4 4v4.5h4.5');

/** The play button, and an invisible slider over the current strip, which makes it the timeline. */
export class IncidentTimeline {
  readonly slider = createElement('input', styles['slider']);
  readonly playButton: HTMLButtonElement;
  readonly #player: RunPlayer;
  readonly #controls: IncidentControls;
  #valueText = '';
  #valueRenderedMs = Number.NEGATIVE_INFINITY;
  #label = '';

  constructor(player: RunPlayer, controls: IncidentControls) {
    this.#player = player;
    this.#controls = controls;
    const toggle = (): void => (player.isPlaying() ? player.pause() : controls.play());
    this.playButton = createButton(styles['play'], toggle);
    Object.assign(this.slider, { type: 'range', min: '0', step: '1', ariaLabel: 'Time' });
    this.slider.addEventListener('input', () => controls.seek(this.slider.valueAsNumber * 1e6));
    this.slider.addEventListener('keydown', (event) => {
      if (event.key !== ' ') return;
      event.preventDefault();
      if (!event.repeat) toggle();
    });
  }

  get elements(): readonly HTMLElement[] {
    return [this.playButton, this.slider];
  }

  #renderSlider(seconds: number, max: number): void {
    const text = `${seconds} of ${max} simulated seconds`;
    const nowMs = performance.now();
    const isTooSoon = this.#player.isPlaying() && nowMs - this.#valueRenderedMs < TIME_REFRESH_MS;
    if (this.#valueText === text || isTooSoon) return;
    this.#valueText = text;
    this.#valueRenderedMs = nowMs;
    Object.assign(this.slider, { max: String(max), value: String(seconds), ariaValueText: text });
  }

  render(): void {
    const { playButton } = this;
    const endUs = this.#controls.endUs();
    const timeUs = this.#player.seekProgress()?.toUs ?? this.#player.shownUs();
    this.#renderSlider(Math.round(Math.min(timeUs, endUs) / 1e6), Math.round(endUs / 1e6));
    const label = this.#player.isPlaying() ? 'Pause' : timeUs >= endUs ? 'Replay' : 'Play';
    if (this.#label === label) return;
    this.#label = label;
    playButton.ariaLabel = label;
    playButton.replaceChildren(
      label === 'Replay' ? createReplayIcon() : createIcon(label === 'Play' ? 'play' : 'pause'),
    );
  }
}
