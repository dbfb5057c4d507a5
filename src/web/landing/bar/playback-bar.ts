import type { PlayerHandle } from '../../../app/player/create-player.ts';
import { createButton, createElement, createIcon, createSvg } from '../../../graphics/host/dom.ts';
import { QUESTIONS } from '../../../lessons/questions/table.ts';
import type { StepListItem } from '../../../lessons/stepping/step-list.ts';
import { guardDoubleClicks } from '../../frame/double-click.ts';
import styles from '../../frame/frame.module.css';
import {
  bindPlayButton,
  bindTimeSlider,
  eventTimeline,
  type Timeline,
} from '../../frame/playback-controls.ts';
import type { StepControls } from '../landing-screen.ts';
import { createWordField } from './word-field.ts';

const MIN_TIMELINE_EVENTS = 800;

export interface PlaybackBarCallbacks {
  forward(): void;
  back(): void;
  showRead(): void;
  exit(): void;
  readonly openQuestions: (() => void) | null;
  readonly openLose: (() => void) | undefined;
}

const buttonClass = (isPrimary: boolean): string =>
  `${styles['button']} ${styles['wide']} ${styles[isPrimary ? 'filled' : 'line']}`;

/** On a small screen, a longer list labels only its current step. */
const MAX_LABELED_STEPS = 6;

function stepButtonContent(steps: StepControls | null): readonly (string | Node)[] {
  if (!steps) return ['Step through a write'];
  return steps.action === 'remedy' ? [createIcon('power'), steps.label] : [steps.label];
}

function createStepItem({ label, state, isCurrent }: StepListItem): HTMLElement {
  const item = createElement('li', undefined, label);
  item.dataset['state'] = state;
  if (isCurrent) item.ariaCurrent = 'step';
  if (state === 'stuck') item.ariaLabel = `${label} (stuck)`;
  return item;
}

/** The controls below the picture. The main button keeps its place when stepping starts and ends. */
export class LandingPlaybackBar {
  readonly root = createElement('footer', styles['bar']);
  readonly #timeline: Timeline;
  readonly #updates: readonly (() => void)[];
  readonly #backButton: HTMLButtonElement;
  readonly #stepButton: HTMLButtonElement;
  readonly #questionsButton: HTMLButtonElement | null;
  readonly #liveControls: readonly HTMLElement[];
  readonly #stepControls: readonly HTMLElement[];
  readonly #stepList = createElement('ol', styles['steps']);
  readonly #marks = createSvg('0 0 1000 24', '', '');
  #asksForWord = false;
  #stepsKey = '';
  #marksKey = '';

  constructor({ player, word }: PlayerHandle, acts: PlaybackBarCallbacks) {
    const round = `${styles['button']} ${styles['line']} ${styles['round']}`;
    const playButton = Object.assign(createElement('button', round), { type: 'button' });
    const slider = createElement('input', undefined);
    const clock = createElement('output', styles['clock']);
    this.#timeline = eventTimeline(player, MIN_TIMELINE_EVENTS);
    this.#updates = [
      bindPlayButton(playButton, player, this.#timeline),
      bindTimeSlider(slider, player, this.#timeline, clock),
    ];
    this.#backButton = createButton(`${round} ${styles['back']}`, acts.back, createIcon('back'));
    this.#backButton.ariaLabel = 'Previous step';
    this.#stepButton = createButton(`${buttonClass(true)} ${styles['step']}`, () => {
      if (!this.#asksForWord) return acts.forward();
      acts.exit();
      wordField.querySelector('input')?.focus();
    });
    guardDoubleClicks(this.root);
    // The label changes only once the first step has loaded, which can outlast a double click.
    this.#stepButton.addEventListener(
      'click',
      (event) => {
        if (event.detail > 1 && this.#stepList.hidden) event.stopImmediatePropagation();
      },
      true,
    );
    // The control that calls this is about to be hidden.
    const handOver = (action: () => void) => (): void => {
      this.focusMainButton();
      action();
    };
    const sideButton = (name: string, label: string, action: () => void): HTMLButtonElement =>
      createButton(`${buttonClass(false)} ${styles[name]}`, action, label);
    const wordField = createWordField(word, handOver(acts.forward));
    const sideButtons = [sideButton('side', 'Step through a read', handOver(acts.showRead))];
    if (acts.openLose) sideButtons.push(sideButton('side', 'Try to lose a write', acts.openLose));
    const exitButton = sideButton('exit', 'Back to live', handOver(acts.exit));
    this.#questionsButton =
      acts.openQuestions && sideButton('side', `${QUESTIONS.length} questions`, acts.openQuestions);
    this.#questionsButton?.toggleAttribute('data-questions');
    clock.translate = false;
    this.#stepList.ariaLabel = 'Steps';
    this.#marks.children[0]?.setAttribute('class', styles['fault'] ?? '');
    this.#marks.children[1]?.setAttribute('class', styles['committed'] ?? '');
    this.#marks.setAttribute('preserveAspectRatio', 'none');
    const time = createElement('div', styles['time'], this.#marks, slider);
    this.root.ariaLabel = 'Playback';
    this.root.addEventListener('keydown', (event) => this.#onKeyDown(event, acts));
    this.#liveControls = [wordField, time, clock, ...sideButtons];
    this.#stepControls = [this.#backButton, this.#stepList, exitButton];
    this.root.toggleAttribute('data-stepper');
    this.root.append(
      playButton,
      this.#backButton,
      this.#stepButton,
      ...this.#liveControls,
      this.#stepList,
      exitButton,
    );
    // The bar is in the page before the first frame, and its buttons must already have their names.
    this.renderSteps(null);
    this.render();
  }

  focusMainButton(): void {
    this.#stepButton.focus();
  }

  /** Puts the button that opens the course after the header's logo, or else in the bar. */
  placeQuestionsButton(header: HTMLElement | null): void {
    const button = this.#questionsButton;
    if (!button || button.parentNode === (header ?? this.root)) return;
    if (header) header.firstElementChild?.after(button);
    else this.root.append(button);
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

  /**
   * Renders the step controls. While the user is stepping, the list of steps replaces the timeline.
   */
  renderSteps(steps: StepControls | null): void {
    const key = JSON.stringify(steps);
    if (key === this.#stepsKey) return;
    this.#stepsKey = key;
    this.#asksForWord = steps?.asksForWord ?? false;
    const { items = [], canGoBack } = steps ?? {};
    this.root.toggleAttribute('data-stepping', steps !== null);
    for (const control of this.#liveControls) control.hidden = steps !== null;
    for (const control of this.#stepControls) control.hidden = steps === null;
    this.#backButton.ariaDisabled = String(!canGoBack);
    this.#stepButton.replaceChildren(...stepButtonContent(steps));
    this.#stepList.toggleAttribute('data-long', items.length > MAX_LABELED_STEPS);
    this.#stepList.replaceChildren(...items.map(createStepItem));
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
