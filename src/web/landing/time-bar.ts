import type { RunPlayer } from '../../app/run/run-player.ts';
import { createButton, createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import styles from './simple.module.css';
import type { StepState } from './stepping/stepping.ts';

/** The track is at least so many events long, and always a little longer than what has happened. */
const MIN_TIMELINE_EVENTS = 400;
const HEADROOM_FACTOR = 1.15;
/** It grows by so many at a time: what stands on it moves seldom. */
const GROWTH = 100;

/** While time runs its digits change so often, which is as fast as anybody reads: each change lays the page out. */
const CLOCK_MS = 100;

const lengthFor = (events: number): number =>
  Math.max(MIN_TIMELINE_EVENTS, Math.ceil((events * HEADROOM_FACTOR) / GROWTH) * GROWTH);

export interface TimeBarActs {
  play(): void;
  forward(): void;
  back(): void;
  readonly openQuestions: (() => void) | null;
}

const buttonClass = (isMain: boolean): string =>
  `${styles['button']} ${styles['wide']} ${styles[isMain ? 'filled' : 'line']}`;

/** Play, step and time: what happened is spread evenly, however long it took. */
export class TimeBar {
  readonly root = createElement('footer', styles['bar']);
  readonly #player: RunPlayer;
  readonly #play: HTMLButtonElement;
  readonly #back: HTMLButtonElement;
  readonly #step: HTMLButtonElement;
  readonly #questions: HTMLButtonElement;
  readonly #rail = createElement('ol', styles['rail']);
  readonly #slider = createElement('input', undefined);
  readonly #time = new Text();
  readonly #clock = createElement('output', styles['clock'], this.#time);
  readonly #marks = createSvg('0 0 1000 24', '', '');
  #shown = '';
  #playing: boolean | null = null;
  #shownAt = '';
  #marked = '';
  #clockMs = 0;

  constructor(player: RunPlayer, acts: TimeBarActs) {
    this.#player = player;
    const round = `${styles['button']} ${styles['line']} ${styles['round']}`;
    this.#play = createButton(round, acts.play);
    this.#back = createButton(`${round} ${styles['back']}`, acts.back, createIcon('back'));
    this.#back.ariaLabel = 'Previous step';
    this.#step = createButton(undefined, acts.forward);
    this.#questions = createButton(
      undefined,
      () => acts.openQuestions?.(),
      '12 questions',
      createIcon('next'),
    );
    this.#questions.hidden = acts.openQuestions === null;
    this.#questions.dataset['questions'] = '';
    this.#rail.ariaLabel = 'Steps';
    Object.assign(this.#slider, { type: 'range', min: '0', step: '1' });
    this.#slider.ariaLabel = 'Time';
    this.#slider.addEventListener('input', () => this.#goTo(Number(this.#slider.value)));
    this.#marks.children[0]?.setAttribute('class', styles['broke'] ?? '');
    this.#marks.children[1]?.setAttribute('class', styles['committed'] ?? '');
    this.#marks.setAttribute('preserveAspectRatio', 'none');
    const time = createElement('div', styles['time'], this.#marks, this.#slider);
    this.root.ariaLabel = 'Playback';
    this.root.append(
      this.#play,
      this.#back,
      this.#step,
      time,
      this.#rail,
      this.#clock,
      this.#questions,
    );
  }

  #goTo(count: number): void {
    // Whoever drags the slider has moved it: it may have to go back.
    this.#shownAt = '';
    const { to } = this.#player.cachedRange();
    const event = this.#player.eventAt(Math.min(count, to));
    if (event) this.#player.seek({ timeUs: event.timeUs, n: event.n });
    else if (count <= 0) this.#player.seek({ timeUs: 0, n: 0 });
  }

  /** While the user steps, the list of steps replaces the timeline. */
  showSteps(steps: StepState | undefined): void {
    const key = JSON.stringify(steps ?? null);
    if (key === this.#shown) return;
    this.#shown = key;
    const { names = [], reached = 0, next, status = 'done' } = steps ?? {};
    this.root.toggleAttribute('data-stepping', steps !== undefined);
    this.#back.hidden = this.#rail.hidden = !steps;
    this.#step.replaceChildren(...(next ? [next, createIcon('next')] : ['Step through a write']));
    this.#step.ariaDisabled = String(status === 'stuck');
    this.#step.className = `${buttonClass(status === 'ready')} ${styles['step']}`;
    this.#questions.className = buttonClass(status !== 'ready');
    const items = names.map((name, k) => {
      const item = createElement('li', undefined, name);
      item.dataset['state'] = k < reached ? 'reached' : 'ahead';
      if (k === reached - 1) item.ariaCurrent = 'step';
      return item;
    });
    this.#rail.replaceChildren(...items);
  }

  show(): void {
    const playing = this.#player.isPlaying();
    if (playing !== this.#playing) {
      this.#playing = playing;
      this.#play.ariaLabel = playing ? 'Pause' : 'Play';
      this.#play.replaceChildren(createIcon(playing ? 'pause' : 'play'));
    }
    this.#showTime(playing);
  }

  #showTime(playing: boolean): void {
    const length = lengthFor(this.#player.cachedRange().to);
    const count = this.#player.count();
    const text = formatClockTime(this.#player.shownUs());
    const nowMs = performance.now();
    if (!playing || nowMs - this.#clockMs >= CLOCK_MS) {
      this.#clockMs = nowMs;
      if (this.#time.data !== text) this.#time.data = text;
    }
    const at = `${count}/${length}`;
    if (this.#shownAt === at) return;
    this.#shownAt = at;
    this.#slider.max = String(length);
    this.#slider.valueAsNumber = count;
    this.#slider.ariaValueText = text;
    this.#slider.style.setProperty('--done', `${((100 * count) / length).toFixed(2)}%`);
  }

  /** Where something was broken or mended, above, and where a commit was answered, below. */
  mark(acts: readonly number[], commits: readonly number[]): void {
    const length = lengthFor(this.#player.cachedRange().to);
    const key = `${length}|${acts}|${commits}`;
    if (this.#marked === key) return;
    this.#marked = key;
    const scale = 1_000 / length;
    const ticks = (counts: readonly number[], from: number, length: number): string =>
      counts.map((count) => `M${(count * scale).toFixed(1)} ${from}v${length}`).join('');
    this.#marks.children[0]?.setAttribute('d', ticks(acts, 0, 8));
    this.#marks.children[1]?.setAttribute('d', ticks(commits, 17, 6));
  }
}
