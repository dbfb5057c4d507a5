import { opening } from '../../app/run/large-run.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { createButton, createElement, setText } from '../../graphics/host/dom.ts';
import { formatNumber } from '../../text/format.ts';
import styles from './seek-progress.module.css';

/** Shorter work shows no progress, which would only flash. */
const TICK_MS = 250;
/** Work that lasts this many ticks is announced to screen readers. */
const ANNOUNCE_TICKS = 4;

interface LongWork {
  /** The accessible name of the line. */
  readonly name: string;
  readonly stopLabel: string;
  stop(): void;
  /** `fraction` is null if the end is unknown. */
  progress(): { label: string; amount: string; fraction: number | null } | null;
}

/** An embed can hide its caption, and a screen that is loading has none yet. */
const findShownCaption = (): Element | undefined =>
  [...document.querySelectorAll('[data-frame="caption"]')].find(
    (caption) => caption.clientHeight > 0 && !caption.closest('[inert]'),
  );

/** Shows the progress of long work, with a button that stops it, as a line in the caption. */
export class ProgressLine {
  readonly #work: LongWork;
  readonly #text = createElement('span', undefined);
  readonly #bar = createElement('progress', undefined);
  readonly #amount = createElement('bdi', styles['amount']);
  readonly #stop: HTMLElement;
  readonly #root = createElement('section', styles['line']);
  readonly #liveRegion = createElement('p', 'visually-hidden');
  #timer: number | undefined;
  #ticks = 0;

  constructor(work: LongWork) {
    this.#work = work;
    this.#stop = createButton('link', work.stop, work.stopLabel);
    const label = createElement('label', undefined, this.#text, this.#bar);
    this.#root.append(label, this.#amount, this.#stop);
    this.#root.ariaLabel = work.name;
    this.#liveRegion.ariaLive = 'polite';
  }

  /** Busy code seldom reports a change, so the line has its own timer. */
  show(): void {
    this.#timer ??= window.setInterval(this.#tick, TICK_MS);
  }

  #tick = (): void => {
    const progress = this.#work.progress();
    if (!progress) return;
    const { label, amount, fraction } = progress;
    this.#place();
    setText(this.#text, label);
    setText(this.#amount, amount);
    if (fraction === null) this.#bar.removeAttribute('value');
    else this.#bar.value = fraction;
    // Screen readers do not announce a live region that is inserted with its text already in it.
    if (++this.#ticks === 1) document.body.append(this.#liveRegion);
    if (this.#ticks === ANNOUNCE_TICKS)
      this.#liveRegion.textContent = `${label}. Choose “${this.#work.stopLabel}” to cancel.`;
  };

  /** The screen can change meanwhile, so each tick looks for the caption again. */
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

  hide(): void {
    if (this.#timer === undefined) return;
    clearInterval(this.#timer);
    removeEventListener('keydown', this.#takeFirstTab);
    this.#timer = undefined;
    this.#ticks = 0;
    this.#liveRegion.textContent = '';
    this.#liveRegion.remove();
    if (this.#root.contains(document.activeElement)) document.getElementById('playback')?.focus();
    this.#root.remove();
  }
}

export function formatSecondsOf(doneUs: number, totalUs: number): string {
  const inSeconds = (us: number): string => (us / 1e6).toFixed(totalUs < 1e7 ? 2 : 0);
  return `${inSeconds(doneUs)} of ${inSeconds(totalUs)} s`;
}

function describeSeek(player: RunPlayer): ReturnType<LongWork['progress']> {
  const seek = player.seekProgress();
  if (!seek) return null;
  const { toUs, fraction } = seek;
  if (toUs === null) return { label: 'Searching', amount: '', fraction: null };
  // On a slow device, the picture and its clock can be seconds behind the place where Stop would end.
  return { label: 'Simulating', amount: formatSecondsOf(player.shownUs(), toUs), fraction };
}

/** Shows the progress of every long seek, with a button that stops it. */
export function mountSeekProgress(player: RunPlayer): void {
  const line = new ProgressLine({
    name: 'Seek progress',
    stopLabel: 'Stop here',
    stop: () => player.pause(),
    progress: () => describeSeek(player),
  });
  const follow = (): void => (player.state() === 'seeking' ? line.show() : line.hide());
  follow();
  player.subscribe(follow);
}

/** Shows the same line while a very large run is being prepared. */
export function mountOpeningProgress(): void {
  const line = new ProgressLine({
    name: 'Opening progress',
    stopLabel: 'Stop',
    stop: () => opening.setState(null),
    progress: () => {
      const { groups = 0, fraction } = opening.getState() ?? {};
      const label = `Creating ${formatNumber(groups)} protection groups`;
      return { label, amount: '', fraction: fraction?.() ?? null };
    },
  });
  opening.subscribe((state) => (state ? line.show() : line.hide()));
}
