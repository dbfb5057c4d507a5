import type { RunPlayer } from '../../app/run/run-player.ts';
import {
  createButton,
  createElement,
  createIcon,
  createSvg,
  setText,
} from '../../graphics/host/dom.ts';
import type { StepListItem } from '../../lessons/stepping/step-list.ts';
import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import styles from './landing.module.css';
import type { StepControls } from './landing-screen.ts';

/**
 * The minimum length of the timeline, in events. The timeline is always slightly longer than the
 * run so far.
 */
const MIN_TIMELINE_EVENTS = 400;
const HEADROOM_FACTOR = 1.15;
/** The timeline grows by this many events at a time, so that its marks rarely move. */
const GROWTH_STEP_EVENTS = 100;

/**
 * The minimum interval between updates of the clock and the slider during playback. Each update
 * triggers a layout, and a faster clock would be unreadable.
 */
export const TIME_REFRESH_MS = 100;

const timelineLength = (events: number): number =>
  Math.max(
    MIN_TIMELINE_EVENTS,
    Math.ceil((events * HEADROOM_FACTOR) / GROWTH_STEP_EVENTS) * GROWTH_STEP_EVENTS,
  );

export interface PlaybackBarCallbacks {
  play(): void;
  forward(): void;
  back(): void;
  readonly openQuestions: (() => void) | null;
}

const buttonClass = (isPrimary: boolean): string =>
  `${styles['button']} ${styles['wide']} ${styles[isPrimary ? 'filled' : 'line']}`;

/** On a small screen, a longer list labels only its current step. */
const MAX_LABELED_STEPS = 5;

function stepButtonContent(steps: StepControls | null): readonly (string | Node)[] {
  if (!steps) return ['Step through a write'];
  return steps.action === 'remedy'
    ? [createIcon('power'), steps.label]
    : [steps.label, createIcon('next')];
}

function createStepItem({ label, state, isCurrent }: StepListItem): HTMLElement {
  const item = createElement('li', undefined, label);
  item.dataset['state'] = state;
  if (isCurrent) item.ariaCurrent = 'step';
  if (state === 'stuck') item.ariaLabel = `${label} (stuck)`;
  return item;
}

/**
 * The play button, step controls, timeline and clock. The timeline spaces events evenly, regardless
 * of the simulated time between them.
 */
export class LandingPlaybackBar {
  readonly root = createElement('footer', styles['bar']);
  readonly #player: RunPlayer;
  readonly #playButton: HTMLButtonElement;
  readonly #backButton: HTMLButtonElement;
  readonly #stepButton: HTMLButtonElement;
  readonly #questionsButton: HTMLButtonElement;
  readonly #stepList = createElement('ol', styles['steps']);
  readonly #slider = createElement('input', undefined);
  readonly #clock = createElement('output', styles['clock']);
  readonly #marks = createSvg('0 0 1000 24', '', '');
  #stepsKey = '';
  #wasPlaying: boolean | null = null;
  #sliderKey = '';
  #marksKey = '';
  #timeRenderedMs = Number.NEGATIVE_INFINITY;

  constructor(player: RunPlayer, acts: PlaybackBarCallbacks) {
    this.#player = player;
    const round = `${styles['button']} ${styles['line']} ${styles['round']}`;
    this.#playButton = createButton(round, acts.play);
    this.#backButton = createButton(`${round} ${styles['back']}`, acts.back, createIcon('back'));
    this.#backButton.ariaLabel = 'Previous step';
    this.#stepButton = createButton(undefined, acts.forward);
    this.#questionsButton = createButton(
      undefined,
      () => acts.openQuestions?.(),
      '12 questions',
      createIcon('next'),
    );
    this.#questionsButton.hidden = acts.openQuestions === null;
    this.#questionsButton.dataset['questions'] = '';
    this.#clock.translate = false;
    this.#stepList.ariaLabel = 'Steps';
    Object.assign(this.#slider, { type: 'range', min: '0', step: '1' });
    this.#slider.ariaLabel = 'Time';
    this.#slider.addEventListener('input', () => this.#seekToEvent(Number(this.#slider.value)));
    this.#marks.children[0]?.setAttribute('class', styles['fault'] ?? '');
    this.#marks.children[1]?.setAttribute('class', styles['committed'] ?? '');
    this.#marks.setAttribute('preserveAspectRatio', 'none');
    const time = createElement('div', styles['time'], this.#marks, this.#slider);
    this.root.ariaLabel = 'Playback';
    this.root.addEventListener('keydown', (event) => this.#onKeyDown(event, acts));
    this.root.append(
      this.#playButton,
      this.#backButton,
      this.#stepButton,
      time,
      this.#stepList,
      this.#clock,
      this.#questionsButton,
    );
  }

  /** While the list of steps replaces the slider, the arrow keys move through the steps. */
  #onKeyDown(event: KeyboardEvent, { forward, back }: PlaybackBarCallbacks): void {
    const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
    const move = { ArrowRight: forward, ArrowLeft: back }[key];
    if (!move || this.#stepList.hidden || altKey || ctrlKey || metaKey || shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    move();
  }

  #seekToEvent(count: number): void {
    // Force the slider to be redrawn, because the user may have dragged it past the last event.
    this.#sliderKey = '';
    const { to } = this.#player.cachedRange();
    const event = this.#player.eventAt(Math.min(count, to));
    if (event) this.#player.seek({ timeUs: event.timeUs, n: event.n });
    else if (count <= 0) this.#player.seek({ timeUs: 0, n: 0 });
  }

  /**
   * Renders the step controls. While the user is stepping, the list of steps replaces the timeline.
   */
  renderSteps(steps: StepControls | null): void {
    const key = JSON.stringify(steps);
    if (key === this.#stepsKey) return;
    this.#stepsKey = key;
    const { items = [], action, canGoBack } = steps ?? {};
    this.root.toggleAttribute('data-stepping', steps !== null);
    this.#backButton.hidden = this.#stepList.hidden = !steps;
    this.#backButton.ariaDisabled = String(!canGoBack);
    this.#stepButton.replaceChildren(...stepButtonContent(steps));
    const isPrimary = action === 'step' || action === 'remedy' || action === 'write';
    this.#stepButton.className = `${buttonClass(isPrimary)} ${styles['step']}`;
    this.#questionsButton.className = buttonClass(!isPrimary);
    this.#stepList.toggleAttribute('data-long', items.length > MAX_LABELED_STEPS);
    this.#stepList.replaceChildren(...items.map(createStepItem));
  }

  render(): void {
    const playing = this.#player.isPlaying();
    if (playing !== this.#wasPlaying) {
      this.#wasPlaying = playing;
      this.#playButton.ariaLabel = playing ? 'Pause' : 'Play';
      this.#playButton.replaceChildren(createIcon(playing ? 'pause' : 'play'));
    }
    this.#renderTime(playing);
  }

  #renderTime(playing: boolean): void {
    const nowMs = performance.now();
    if (playing && nowMs - this.#timeRenderedMs < TIME_REFRESH_MS) return;
    this.#timeRenderedMs = nowMs;
    const length = timelineLength(this.#player.cachedRange().to);
    const count = this.#player.count();
    const text = formatClockTime(this.#player.shownUs());
    setText(this.#clock, text);
    const at = `${count}/${length}/${playing || text}`;
    if (this.#sliderKey === at) return;
    this.#sliderKey = at;
    this.#slider.max = String(length);
    this.#slider.valueAsNumber = count;
    this.#slider.ariaValueText = text;
    this.#slider.style.setProperty('--done', `${((100 * count) / length).toFixed(2)}%`);
  }

  /**
   * Draws tick marks for faults above the timeline and for commits below it. Both lists hold event
   * numbers.
   */
  renderMarks(acts: readonly number[], commits: readonly number[]): void {
    const length = timelineLength(this.#player.cachedRange().to);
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
