import type { RunPlayer, SeekProgress } from '../../app/run/run-player.ts';
import { createButton, createElement, setText } from '../../graphics/host/dom.ts';
import styles from './seek-progress.module.css';

const STOP_LABEL = 'Stop here';
/** A shorter seek shows no progress, which would only flash. */
const TICK_MS = 250;
/** A seek that lasts this many ticks is announced to screen readers. */
const ANNOUNCE_TICKS = 4;

/** An embed can hide its caption, and a screen that is loading has none yet. */
const findShownCaption = (): Element | undefined =>
  [...document.querySelectorAll('[data-frame="caption"]')].find(
    (caption) => caption.clientHeight > 0 && !caption.closest('[inert]'),
  );

class SeekProgressView {
  readonly #player: RunPlayer;
  readonly #text = createElement('span', undefined);
  readonly #bar = createElement('progress', undefined);
  readonly #amount = createElement('bdi', styles['amount']);
  readonly #stop = createButton('link', () => this.#player.pause(), STOP_LABEL);
  readonly #root = createElement('section', styles['line']);
  readonly #liveRegion = createElement('p', 'visually-hidden');
  #timer: number | undefined;
  #ticks = 0;

  constructor(player: RunPlayer) {
    this.#player = player;
    const label = createElement('label', undefined, this.#text, this.#bar);
    this.#root.append(label, this.#amount, this.#stop);
    this.#root.ariaLabel = 'Seek progress';
    // Screen readers do not announce a live region that is inserted with its text already in it.
    this.#liveRegion.ariaLive = 'polite';
    document.body.append(this.#liveRegion);
  }

  /** A seeking player seldom reports a change, so the bar has its own timer. */
  follow = (): void => {
    if (this.#player.state() === 'seeking') this.#timer ??= window.setInterval(this.#tick, TICK_MS);
    else if (this.#timer !== undefined) this.#hide();
  };

  #tick = (): void => {
    const seek = this.#player.seekProgress();
    if (!seek) return;
    this.#place();
    const hasEnd = seek.toUs !== null;
    const label = hasEnd ? 'Simulating' : 'Searching';
    setText(this.#text, label);
    setText(this.#amount, this.#describeAmount(seek));
    if (hasEnd) this.#bar.value = seek.fraction;
    else this.#bar.removeAttribute('value');
    if (++this.#ticks === ANNOUNCE_TICKS)
      this.#liveRegion.textContent = `${label}. Choose “${STOP_LABEL}” to cancel.`;
  };

  /** On a slow device, the picture and its clock can be seconds behind the place where Stop would end. */
  #describeAmount({ toUs }: SeekProgress): string {
    if (toUs === null) return '';
    const inSeconds = (us: number): string => (us / 1e6).toFixed(toUs < 1e7 ? 2 : 0);
    return `${inSeconds(this.#player.shownUs())} of ${inSeconds(toUs)} s`;
  }

  /** The screen can change during a seek, so each tick looks for the caption again. */
  #place(): void {
    const [root, caption] = [this.#root, findShownCaption()];
    const headline = caption?.querySelector('h2');
    if (root.parentNode === (headline?.parentNode ?? caption ?? document.body)) return;
    const hadFocus = document.activeElement === this.#stop;
    if (headline) headline.after(root);
    else (caption ?? document.body).append(root);
    if (hadFocus) this.#stop.focus();
    addEventListener('keydown', this.#takeFirstTab);
  }

  /** On a page that has just opened, one press of Tab reaches the button. */
  #takeFirstTab = (event: KeyboardEvent): void => {
    if (event.key !== 'Tab' || event.shiftKey || event.target !== document.body) return;
    event.preventDefault();
    this.#stop.focus();
  };

  #hide(): void {
    clearInterval(this.#timer);
    removeEventListener('keydown', this.#takeFirstTab);
    this.#timer = undefined;
    this.#ticks = 0;
    this.#liveRegion.textContent = '';
    if (this.#root.contains(document.activeElement)) document.getElementById('playback')?.focus();
    this.#root.remove();
  }
}

/** Shows the progress of every long seek, with a button that stops it, as a line in the caption. */
export function mountSeekProgress(player: RunPlayer): void {
  const { follow } = new SeekProgressView(player);
  follow();
  player.subscribe(follow);
}
