import type { RunPlayer } from '../../app/run/run-player.ts';
import {
  SEEK_ANNOUNCE_DELAY_MS,
  STOP_SEEK_LABEL,
  seekAnnouncement,
  seekProgressText,
} from '../../app/selectors/seek-text.ts';
import { createButton, createElement } from '../../graphics/host/dom.ts';
import styles from './seek-progress-banner.module.css';
import landingStyles from './simple.module.css';

/** A long way through a run, over any stage but the workbench: how far it has come, and a way to end it where it is. */
export class SeekProgressBanner {
  readonly #player: RunPlayer;
  readonly #label = createElement('span', undefined);
  readonly #bar = createElement('progress', undefined);
  readonly #percent = createElement('span', styles['percent']);
  readonly #root: HTMLElement;
  /** There from the beginning: screen readers do not listen to what comes with its words in it. */
  readonly #liveRegion = createElement('p', 'visually-hidden');
  #announceTimer = 0;
  #isEnabled = false;

  /** Shows nothing before it is told to. */
  constructor(player: RunPlayer) {
    this.#player = player;
    const stop = createButton(
      `${landingStyles['button']} ${landingStyles['line']}`,
      () => player.pause(),
      STOP_SEEK_LABEL,
    );
    const label = createElement('label', undefined, this.#label, this.#bar);
    this.#root = createElement('section', styles['banner'], label, this.#percent, stop);
    this.#root.ariaLabel = 'Seek progress';
    this.#liveRegion.ariaLive = 'polite';
    document.body.append(this.#liveRegion);
    player.subscribe(() => this.#update());
  }

  /** Steps aside for the workbench, which has its own, or comes back. */
  setEnabled(on: boolean): void {
    this.#isEnabled = on;
    this.#update();
  }

  #update(): void {
    const seeking = this.#isEnabled ? this.#player.seekProgress() : null;
    if (seeking === null) {
      if (this.#root.isConnected) this.#unmount();
      return;
    }
    const isDeterminate = seeking.toUs !== null;
    this.#label.textContent = seekProgressText(seeking);
    this.#percent.textContent = isDeterminate ? `${Math.floor(100 * seeking.fraction)}%` : '';
    if (isDeterminate) this.#bar.value = seeking.fraction;
    else this.#bar.removeAttribute('value');
    if (!this.#root.isConnected) this.#mount();
  }

  #mount(): void {
    // First in the page, so that one press of Tab finds its button.
    document.body.prepend(this.#root);
    this.#announceTimer = window.setTimeout(() => {
      this.#liveRegion.textContent = seekAnnouncement(this.#label.textContent);
    }, SEEK_ANNOUNCE_DELAY_MS);
  }

  #unmount(): void {
    clearTimeout(this.#announceTimer);
    this.#liveRegion.textContent = '';
    if (this.#root.contains(document.activeElement)) document.getElementById('playback')?.focus();
    this.#root.remove();
  }
}
