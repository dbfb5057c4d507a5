import type { RunPlayer } from '../../../app/run/run-player.ts';
import { createButton, createElement, createIcon } from '../../../graphics/host/dom.ts';
import {
  adjacentQuestionScreen,
  type QuestionScreenName,
  questionNumber,
} from '../../../lessons/questions/names.ts';
import type { QuestionCaption } from '../../../lessons/questions/question.ts';
import { QUESTION_SUMMARIES, questionScreenTitle } from '../../../lessons/questions/words.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import landingStyles from '../simple.module.css';
import styles from './questions.module.css';

/** The track of a question is at least so many events long, and always a little longer than what has happened. */
const MIN_TIMELINE_EVENTS = 200;
const HEADROOM_FACTOR = 1.15;
const SKIP = 'Skip to what happens next';

/** The way back, time, and the way on. */
export class QuestionBar {
  readonly root = createElement('footer', styles['bar']);
  readonly #player: RunPlayer;
  readonly #back: HTMLButtonElement;
  readonly #on: HTMLButtonElement;
  readonly #film = createElement('div', styles['film']);
  readonly #slider = createElement('input', undefined);
  readonly #clock = createElement('output', landingStyles['clock']);
  #name: QuestionScreenName | null = null;
  /** In a cluster of one's own the way on is to what happens next. */
  #skips = false;
  #shown = '';
  /** How many events were over when the question was asked. */
  #from = 0;

  constructor(player: RunPlayer, acts: { go(by: 1 | -1): void; skip(): void }) {
    this.#player = player;
    const line = `${landingStyles['button']} ${landingStyles['line']}`;
    this.#back = createButton(
      `${line} ${landingStyles['round']} ${styles['back']}`,
      () => acts.go(-1),
      createIcon('back'),
    );
    this.#on = createButton(line, () => {
      if (this.#on.ariaDisabled === 'true') return;
      if (this.#skips) acts.skip();
      else acts.go(1);
    });
    Object.assign(this.#slider, { type: 'range', step: '1' });
    this.#slider.ariaLabel = 'Time';
    this.#slider.addEventListener('input', () => this.#goTo(this.#slider.valueAsNumber));
    this.root.ariaLabel = 'Playback';
    this.root.append(this.#back, this.#film, this.#clock, this.#on);
  }

  #goTo(count: number): void {
    // Whoever drags the slider has moved it: it may have to go back.
    this.#shown = '';
    const { from, to } = this.#player.cachedRange();
    const event = this.#player.eventAt(Math.max(from, Math.min(count, to)));
    if (event) this.#player.seek({ timeUs: event.timeUs, n: event.n });
  }

  show(
    name: QuestionScreenName,
    { isAnswered = false, isWaiting, inputs = [] }: QuestionCaption,
  ): void {
    // What sliders tell is true at any time.
    const hasTime = !inputs.some(({ kind }) => kind === 'slider');
    if (name !== this.#name) this.#turn(name, hasTime);
    const filled = isWaiting === true || isAnswered;
    this.#on.dataset['answered'] = String(isAnswered);
    this.#on.ariaDisabled = String(isWaiting === false);
    this.#on.className = `${landingStyles['button']} ${landingStyles[filled ? 'filled' : 'line']} ${styles['on']}`;
    this.#showTime();
  }

  #turn(name: QuestionScreenName, hasTime: boolean): void {
    this.#name = name;
    this.#from = this.#player.count();
    this.#skips = name === 'own';
    this.#clock.hidden = !this.#skips;
    const here = (questionNumber(name) ?? QUESTION_SUMMARIES.length + 1) - 1;
    const stretches = (this.#skips ? [here] : QUESTION_SUMMARIES.map((_, i) => i)).map((i) => {
      const isTime = i === here && hasTime;
      const stretch = createElement(
        'span',
        isTime ? landingStyles['time'] : undefined,
        ...(isTime ? [this.#slider] : []),
      );
      stretch.dataset['is'] = isTime ? 'here' : i > here ? 'ahead' : 'over';
      return stretch;
    });
    this.#film.replaceChildren(...stretches);
    const [before, next] = [adjacentQuestionScreen(name, -1), adjacentQuestionScreen(name, 1)];
    this.#back.ariaLabel = before ? `Back: ${questionScreenTitle(before)}` : 'Back';
    this.#back.hidden = before === null || this.#skips;
    const onward = this.#skips ? SKIP : next && questionScreenTitle(next);
    this.#on.hidden = onward === null;
    this.#on.replaceChildren(onward ?? '', createIcon('next'));
  }

  #showTime(): void {
    const player = this.#player;
    const count = player.count();
    const from = Math.min(this.#from, count);
    const length = Math.max(
      MIN_TIMELINE_EVENTS,
      Math.ceil((player.cachedRange().to - from) * HEADROOM_FACTOR),
    );
    const key = `${from}/${count}/${length}`;
    if (key === this.#shown) return;
    this.#shown = key;
    Object.assign(this.#slider, { min: String(from), max: String(from + length) });
    this.#slider.valueAsNumber = count;
    const time = formatClockTime(player.position().timeUs);
    this.#slider.ariaValueText = time;
    this.#clock.textContent = time;
    this.#slider.style.setProperty('--done', `${((100 * (count - from)) / length).toFixed(1)}%`);
  }
}
