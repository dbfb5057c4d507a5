import { isOpening } from '../../app/run/opened-after-acts.ts';
import type { RunPlayer, SeekProgress } from '../../app/run/run-player.ts';
import { createButton, createElement, setText } from '../../graphics/host/dom.ts';
import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import { buttonClass } from './button-class.ts';
import styles from './seek-progress.module.css';

const OPENING_LABEL = 'Simulating';
const STOP_LABEL = 'Stop here';
/** A shorter seek shows no progress, which would only flash. */
const TICK_MS = 250;
/** A seek that lasts this many ticks is announced to screen readers. */
const ANNOUNCE_TICKS = 4;

const describeSeek = ({ toUs }: SeekProgress): string =>
  toUs === null ? 'Searching for the next event' : `Going to ${formatClockTime(toUs)}`;

class SeekProgressView {
  readonly #player: RunPlayer;
  readonly #text = createElement('span', undefined);
  readonly #bar = createElement('progress', undefined);
  readonly #amount = createElement('bdi', styles['amount']);
  readonly #stop = createButton(undefined, () => this.#player.pause(), STOP_LABEL);
  readonly #root = createElement('section', undefined);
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
    const opensLink = isOpening(this.#player);
    const caption = opensLink && document.querySelector('[data-shows-opening]');
    this.#place(caption || null);
    const hasEnd = seek.toUs !== null;
    setText(this.#text, caption ? OPENING_LABEL : describeSeek(seek));
    setText(this.#amount, this.#describeAmount(seek, !!caption));
    if (hasEnd) this.#bar.value = seek.fraction;
    else this.#bar.removeAttribute('value');
    // The bar can still move between the banner and the caption, but the announcement is made once.
    if (++this.#ticks === ANNOUNCE_TICKS)
      this.#liveRegion.textContent = `${opensLink ? OPENING_LABEL : describeSeek(seek)}. Choose “${STOP_LABEL}” to cancel.`;
  };

  /** On a slow device, the picture and its clock can be seconds behind the place where Stop would end. */
  #describeAmount({ toUs, fraction }: SeekProgress, namesTime: boolean): string {
    if (toUs === null) return '';
    if (!namesTime) return `${Math.floor(100 * fraction)}%`;
    const inSeconds = (us: number): string => (us / 1e6).toFixed(toUs < 1e7 ? 2 : 0);
    return `${inSeconds(this.#player.shownUs())} of ${inSeconds(toUs)} s`;
  }

  #place(caption: Element | null): void {
    const root = this.#root;
    if (root.parentNode === (caption ?? document.body)) return;
    const hadFocus = document.activeElement === this.#stop;
    root.className = styles[caption ? 'line' : 'banner'] ?? '';
    this.#stop.className = caption ? 'link' : buttonClass('line');
    if (caption) caption.querySelector('h2')?.after(root);
    else document.body.prepend(root);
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

/**
 * Shows the progress of every long seek, with a button that stops it. While the sandbox opens a link,
 * that is a line in its caption, and otherwise a banner.
 */
export function mountSeekProgress(player: RunPlayer): void {
  const { follow } = new SeekProgressView(player);
  follow();
  player.subscribe(follow);
}
