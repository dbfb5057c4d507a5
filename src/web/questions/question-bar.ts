import type { RunPlayer } from '../../app/run/run-player.ts';
import { createButton, createElement, createIcon, setText } from '../../graphics/host/dom.ts';
import {
  adjacentQuestionScreen,
  type QuestionScreenName,
  questionNumber,
} from '../../lessons/questions/names.ts';
import type { QuestionCaption } from '../../lessons/questions/question.ts';
import { QUESTION_SUMMARIES, questionScreenTitle } from '../../lessons/questions/question-text.ts';
import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import landingStyles from '../landing/landing.module.css';
import { TIME_REFRESH_MS } from '../landing/playback-controls.ts';
import styles from './questions.module.css';

/**
 * The minimum length of a question's timeline, in events. `HEADROOM_FACTOR` keeps it slightly
 * longer than the events simulated so far.
 */
const MIN_TIMELINE_EVENTS = 200;
const HEADROOM_FACTOR = 1.15;
const SKIP_LABEL = 'Skip to what happens next';

/**
 * The bar below a question, with a back button, the progress indicator and time slider, and a next
 * button.
 */
export class QuestionNavBar {
  readonly root = createElement('footer', styles['bar']);
  readonly #player: RunPlayer;
  readonly #backButton: HTMLButtonElement;
  readonly #nextButton: HTMLButtonElement;
  readonly #progress = createElement('div', styles['progress']);
  readonly #slider = createElement('input', undefined);
  readonly #clock = createElement('output', landingStyles['clock']);
  #name: QuestionScreenName | null = null;
  /**
   * True in the sandbox, where the next button skips ahead in time instead of opening another
   * screen.
   */
  #isSkipMode = false;
  #renderedKey = '';
  #nextButtonKey = '';
  #timeRenderedMs = Number.NEGATIVE_INFINITY;
  /** The number of events that had been simulated when the question opened. */
  #startCount = 0;

  constructor(player: RunPlayer, callbacks: { navigate(by: 1 | -1): void; skip(): void }) {
    this.#player = player;
    const line = `${landingStyles['button']} ${landingStyles['line']}`;
    this.#backButton = createButton(
      `${line} ${landingStyles['round']} ${styles['back']}`,
      () => callbacks.navigate(-1),
      createIcon('back'),
    );
    this.#nextButton = createButton(line, () => {
      if (this.#nextButton.ariaDisabled === 'true') return;
      if (this.#isSkipMode) callbacks.skip();
      else callbacks.navigate(1);
    });
    Object.assign(this.#slider, { type: 'range', step: '1' });
    this.#clock.translate = false;
    this.#slider.ariaLabel = 'Time';
    this.#slider.addEventListener('input', () => this.#seekToEvent(this.#slider.valueAsNumber));
    this.root.ariaLabel = 'Playback';
    this.root.append(this.#backButton, this.#progress, this.#clock, this.#nextButton);
  }

  #seekToEvent(count: number): void {
    // Force a render. The user has moved the slider, and it must snap back if it was dragged past
    // the cached events.
    this.#renderedKey = '';
    const { from, to } = this.#player.cachedRange();
    const event = this.#player.eventAt(Math.max(from, Math.min(count, to)));
    if (event) this.#player.seek({ timeUs: event.timeUs, n: event.n });
  }

  render(
    name: QuestionScreenName,
    { isAnswered = false, isWaiting, inputs = [] }: QuestionCaption,
  ): void {
    // A question with sliders shows results that do not depend on time, so it has no timeline.
    const hasTimeline = !inputs.some(({ kind }) => kind === 'slider');
    if (name !== this.#name) this.#setQuestion(name, hasTimeline);
    this.#renderTime();
    // Setting an attribute to its current value still invalidates the button's style.
    const key = `${isAnswered}/${isWaiting}`;
    if (key === this.#nextButtonKey) return;
    this.#nextButtonKey = key;
    const filled = isWaiting === true || isAnswered;
    this.#nextButton.dataset['answered'] = String(isAnswered);
    this.#nextButton.ariaDisabled = String(isWaiting === false);
    this.#nextButton.className = `${landingStyles['button']} ${landingStyles[filled ? 'filled' : 'line']} ${styles['next']}`;
  }

  #setQuestion(name: QuestionScreenName, hasTimeline: boolean): void {
    this.#name = name;
    this.#timeRenderedMs = Number.NEGATIVE_INFINITY;
    this.#startCount = this.#player.count();
    this.#isSkipMode = name === 'own';
    this.#clock.hidden = !this.#isSkipMode;
    const currentIndex = (questionNumber(name) ?? QUESTION_SUMMARIES.length + 1) - 1;
    const sections = (this.#isSkipMode ? [currentIndex] : QUESTION_SUMMARIES.map((_, i) => i)).map(
      (i) => {
        const isTimeline = i === currentIndex && hasTimeline;
        const section = createElement(
          'span',
          isTimeline ? landingStyles['time'] : undefined,
          ...(isTimeline ? [this.#slider] : []),
        );
        section.dataset['is'] = isTimeline ? 'current' : i > currentIndex ? 'upcoming' : 'past';
        return section;
      },
    );
    this.#progress.replaceChildren(...sections);
    const [previous, next] = [adjacentQuestionScreen(name, -1), adjacentQuestionScreen(name, 1)];
    this.#backButton.ariaLabel = previous ? `Back: ${questionScreenTitle(previous)}` : 'Back';
    this.#backButton.hidden = previous === null || this.#isSkipMode;
    const nextLabel = this.#isSkipMode ? SKIP_LABEL : next && questionScreenTitle(next);
    this.#nextButton.hidden = nextLabel === null;
    this.#nextButton.replaceChildren(nextLabel ?? '', createIcon('next'));
  }

  #renderTime(): void {
    const player = this.#player;
    const nowMs = performance.now();
    if (player.isPlaying() && nowMs - this.#timeRenderedMs < TIME_REFRESH_MS) return;
    this.#timeRenderedMs = nowMs;
    const count = player.count();
    const from = Math.min(this.#startCount, count);
    const length = Math.max(
      MIN_TIMELINE_EVENTS,
      Math.ceil((player.cachedRange().to - from) * HEADROOM_FACTOR),
    );
    const key = `${from}/${count}/${length}`;
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    Object.assign(this.#slider, { min: String(from), max: String(from + length) });
    this.#slider.valueAsNumber = count;
    const time = formatClockTime(player.position().timeUs);
    this.#slider.ariaValueText = time;
    setText(this.#clock, time);
    this.#slider.style.setProperty('--done', `${((100 * (count - from)) / length).toFixed(1)}%`);
  }
}
