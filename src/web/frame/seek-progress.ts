import { createStore } from 'zustand/vanilla';
import type { PlayerHandle } from '../../app/player/create-player.ts';
import { opening } from '../../app/run/large-run.ts';
import type { ReadonlyPlayer } from '../../app/run/run-player.ts';
import { formatNumber } from '../../text/format.ts';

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

export interface ShownWork extends NonNullable<ReturnType<LongWork['progress']>> {
  readonly work: LongWork;
  /** The caption that shows the line. */
  readonly caption: Element | undefined;
  readonly isAnnounced: boolean;
}

export const shownWork = createStore<readonly ShownWork[]>(() => []);

/** An embed can hide its caption, and a screen that is loading has none yet. */
const findShownCaption = (): Element | undefined =>
  [...document.querySelectorAll('[data-frame="caption"]')].find(
    (caption) =>
      caption.clientHeight > 0 && caption.querySelector('h2') && !caption.closest('[inert]'),
  );

/** Publishes the progress of long work, which `progress.tsx` shows with a button that stops it. */
export class ProgressLine {
  readonly #work: LongWork;
  #timer: number | undefined;
  #ticks = 0;

  constructor(work: LongWork) {
    this.#work = work;
  }

  /** Busy code seldom reports a change, so the line has its own timer. */
  show(): void {
    this.#timer ??= window.setInterval(this.#tick, TICK_MS);
  }

  /** The screen can change meanwhile, so each tick looks for the caption again. */
  #tick = (): void => {
    const [work, progress] = [this.#work, this.#work.progress()];
    if (!progress) return;
    const isAnnounced = ++this.#ticks >= ANNOUNCE_TICKS;
    const line = { ...progress, work, caption: findShownCaption(), isAnnounced };
    shownWork.setState((all) => {
      const index = all.findIndex((each) => each.work === work);
      return index < 0 ? [...all, line] : all.with(index, line);
    }, true);
  };

  hide(): void {
    if (this.#timer === undefined) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
    if (this.#ticks > 0)
      shownWork.setState((all) => all.filter(({ work }) => work !== this.#work), true);
    this.#ticks = 0;
  }
}

export function formatSecondsOf(doneUs: number, totalUs: number): string {
  const inSeconds = (us: number): string => (us / 1e6).toFixed(totalUs < 1e7 ? 2 : 0);
  return `${inSeconds(doneUs)} of ${inSeconds(totalUs)} s`;
}

function describeSeek(player: ReadonlyPlayer): ReturnType<LongWork['progress']> {
  const seek = player.seekProgress();
  if (!seek) return null;
  const { toUs, fraction } = seek;
  if (toUs === null) return { label: 'Searching', amount: '', fraction: null };
  // On a slow device, the picture and its clock can be seconds behind the place where Stop would end.
  return { label: 'Simulating', amount: formatSecondsOf(player.shownUs(), toUs), fraction };
}

/** Shows the progress of every long seek, with a button that stops it. */
export function mountSeekProgress({ player, director }: PlayerHandle): void {
  const line = new ProgressLine({
    name: 'Seek progress',
    stopLabel: 'Stop here',
    stop: director.pause,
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
