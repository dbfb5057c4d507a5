/**
 * The author's caption and the tour's controls. Beside the sandbox they fill the frame's column,
 * and other screens leave `--tour-height` free for them. Embeds show them too, so they use no React.
 */
import type { RunPlayer } from '../../app/run/run-player.ts';
import type { TourPlayer, TourState } from '../../app/tours/tour-player.ts';
import {
  createButton,
  createElement,
  createIcon,
  getText,
  setText,
} from '../../graphics/host/dom.ts';
import { watchPrinting } from '../../graphics/host/printing.ts';
import { TALK_BODY } from '../../scenario/tours/talk.ts';
import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import { buttonClass } from '../frame/button-class.ts';
import { eventTimeline } from '../frame/event-timeline.ts';
import { bindPlayButton } from '../frame/playback-controls.ts';
import stepStyles from '../frame/step-bar.module.css';
import styles from './tour-bar.module.css';

/** A longer caption is set in smaller type, so that it covers about the same area. */
const SHORT_CAPTION_LENGTH = 110;
const MIN_CAPTION_SCALE = 0.55;
/** With more moments than this, their marks would be too close to tell apart. */
const MAX_MARKS = 16;
const LIVE_HEADING = '#headline[aria-live], [aria-live] > #headline';

/** Creates a quiet button for `TourBarHost.links`. */
export const createTourLink = (label: string, onClick: () => void): HTMLButtonElement =>
  createButton(styles['link'], onClick, label);

interface TourBarHost {
  readonly tours: TourPlayer;
  readonly player: RunPlayer;
  readonly links: readonly HTMLElement[];
  /** True if the sandbox, or only a lesson's picture, is on screen. The bar then stands in for its controls. */
  showsSandbox(): boolean;
  setControlsHidden(isHidden: boolean): void;
  /** The headline on screen, which stands in for a missing caption. */
  headline(): string;
  /** A further row, below the controls. */
  readonly footer?: HTMLElement;
  /** True if the reader has only answered the moment's problem, and so has not left the moment. */
  showsAnswer?(): boolean;
  /** True if the Next button takes a step in the moment's lesson. */
  hasLessonStep?(): boolean;
  /** Returns true if the moment's lesson has taken a step in place of the tour. */
  stepLesson?(direction: 1 | -1): boolean;
}

export class TourBar {
  readonly root = createElement('section', styles['bar']);
  readonly #host: TourBarHost;
  readonly #title = createElement('cite', undefined);
  readonly #author = createElement('span', undefined);
  readonly #caption = createElement('blockquote', styles['caption']);
  readonly #count = createElement('span', styles['count']);
  readonly #marks = createElement('ol', `${stepStyles['steps']} ${styles['marks']}`);
  readonly #clock = createElement('bdi', styles['clock']);
  readonly #announcement = createElement('p', 'visually-hidden');
  readonly #previous = createButton(buttonClass('line'), () => this.#step(-1), createIcon('back'));
  readonly #next = createButton(buttonClass('filled'), () => this.#step(1));
  readonly #play = createElement('button', buttonClass('line'));
  readonly #renderPlayButton: () => void;
  readonly #explore = createButton(buttonClass('line'), () => this.#toggleExploring());
  /** True once the reader has asked for the sandbox's own controls. */
  #wantsControls = false;
  #replacesControls = false;
  /** The heading that was on screen before this moment, if it announces its own changes. */
  #previousHeading: Element | null = null;
  #rendered: TourState | null = null;

  constructor(host: TourBarHost) {
    this.#host = host;
    this.#renderPlayButton = bindPlayButton(this.#play, host.player, eventTimeline(host.player));
    Object.assign(this.#previous, { ariaLabel: 'Previous moment', title: 'Previous moment' });
    Object.assign(this.root, { id: 'tour', ariaLabel: 'Tour', tabIndex: -1 });
    // `dir` also isolates the author's text, so that it cannot reorder the words around it.
    Object.assign(this.#caption, { dir: 'auto', tabIndex: 0 });
    this.#title.dir = 'auto';
    this.#next.dataset['next'] = '';
    this.#clock.title = 'Simulated time';
    this.#announcement.ariaLive = 'polite';
    this.root.dataset['playback'] = '';
    const credit = createElement('figcaption', undefined, this.#title, this.#author);
    this.root.append(
      createElement('figure', styles['quote'], credit, this.#caption),
      createElement('div', styles['steps'], this.#previous, this.#next, this.#play),
      createElement('div', styles['progress'], this.#marks, this.#count, this.#clock),
      createElement('div', styles['explore'], this.#explore),
      createElement('div', styles['links'], ...host.links),
      host.footer ?? '',
      this.#announcement,
    );
    // Resizing the screen from within the observer's callback would be reported as a loop.
    new ResizeObserver(() => requestAnimationFrame(() => this.#reserveSpace())).observe(this.root);
    watchPrinting(() => this.#reserveSpace());
    host.tours.state.subscribe(this.render);
    host.player.subscribe(() => this.#replacesControls && this.#renderPlayback());
  }

  #step(direction: 1 | -1): void {
    if (!this.#host.stepLesson?.(direction)) this.#host.tours.step(direction);
  }

  #hasLeft = (): boolean =>
    this.#wantsControls || (this.#rendered?.phase === 'exploring' && !this.#host.showsAnswer?.());

  #toggleExploring(): void {
    const returns = this.#hasLeft();
    this.#wantsControls = !returns;
    if (returns) this.#host.tours.go(this.#rendered?.index ?? 0);
    this.render();
  }

  #reserveSpace(): void {
    const height = this.root.isConnected ? `${this.root.offsetHeight}px` : null;
    document.documentElement.style.setProperty('--tour-height', height);
  }

  /**
   * Call this when a `TourBarHost` method would return a new value. The bar renders by itself when
   * the tour changes.
   */
  readonly render = (): void => {
    const state = this.#host.tours.state.getState();
    const before = this.#rendered;
    this.#rendered = state;
    if (state && (state.tour !== before?.tour || state.index !== before.index))
      this.#renderMoment(state);
    if (state && state !== before) this.#announceHeadline(state);
    const replacesControls = !!state && !this.#wantsControls && this.#host.showsSandbox();
    this.#renderControls(replacesControls);
    // The bar comes first in the document, so that a screen reader starts with the author's words.
    if (!state) this.root.remove();
    else if (!before) document.body.prepend(this.root);
    this.#reserveSpace();
    if (replacesControls !== this.#replacesControls) this.#host.setControlsHidden(replacesControls);
    this.#replacesControls = replacesControls;
  };

  #renderControls(replacesControls: boolean): void {
    const focused = this.root.querySelector(':focus');
    this.root.toggleAttribute('data-large', replacesControls);
    this.#play.hidden = !replacesControls;
    this.#clock.hidden = !replacesControls;
    this.#explore.hidden = !replacesControls && !this.#hasLeft();
    setText(this.#explore, this.#hasLeft() ? 'Return to the tour' : 'Explore from here');
    if (focused?.matches('[hidden]')) this.#next.focus();
    this.#renderNext();
    this.#renderPlayback();
  }

  #renderNext(): void {
    const { tour, index = 0 } = this.#rendered ?? {};
    const hasStep = this.#host.hasLessonStep?.() ?? false;
    const isEnd = !hasStep && !tour?.moments[index + 1];
    const label = hasStep ? 'Forward' : 'Next moment';
    this.#next.ariaDisabled = `${isEnd}`;
    if (isEnd) setText(this.#next, 'End of tour');
    else setText(this.#next, label, [label, createIcon('next')]);
  }

  #renderMoment({ tour: { title, moments }, index, body }: TourState): void {
    this.#wantsControls = false;
    const caption = moments[index]?.caption.trim() ?? '';
    const count = `Moment ${index + 1} of ${moments.length}`;
    // The talk's words are the app's own, so they are not quoted.
    const isQuoted = body !== TALK_BODY;
    this.root.toggleAttribute('data-quoted', isQuoted);
    this.#author.hidden = !isQuoted;
    setText(this.#title, title);
    setText(this.#author, `The tour’s author ${caption ? 'writes:' : 'chose this moment.'}`);
    setText(this.#caption, caption);
    this.#caption.hidden = caption === '';
    this.root.toggleAttribute('data-uncaptioned', caption === '');
    this.#previousHeading = document.querySelector(LIVE_HEADING);
    const scale = Math.max(MIN_CAPTION_SCALE, Math.sqrt(SHORT_CAPTION_LENGTH / caption.length));
    this.#caption.style.setProperty('--caption-scale', `${Math.min(1, scale)}`);
    this.#caption.scrollTop = 0;
    setText(this.#count, count);
    const words = isQuoted ? `The author writes: ${caption}` : caption;
    setText(this.#announcement, caption ? `${count}. ${words}` : count);
    this.#previous.ariaDisabled = `${index === 0}`;
    this.#renderMarks(index, moments.length);
  }

  /** A screen reader announces a change to a headline, but not the first headline of a new screen. */
  #announceHeadline(state: TourState): void {
    if (state.phase === 'exploring') return;
    // The screen has rendered by the next frame.
    requestAnimationFrame(() => {
      const isSilent = this.#caption.hidden && !this.#previousHeading?.isConnected;
      if (isSilent && state === this.#rendered && this.#host.player.state() !== 'seeking')
        setText(this.#announcement, `${getText(this.#count)}. ${this.#host.headline()}`);
    });
  }

  /** Shows a mark for each moment or, in a long tour, for those near the current one. */
  #renderMarks(current: number, total: number): void {
    const length = Math.min(total, MAX_MARKS);
    const first = Math.max(0, Math.min(current - MAX_MARKS / 2, total - length));
    const marks = Array.from({ length }, (_, offset) => {
      const index = first + offset;
      const label = `Moment ${index + 1}`;
      const mark = createButton(undefined, () => this.#host.tours.go(index));
      const item = createElement('li', undefined, mark);
      item.dataset['state'] = index <= current ? 'reached' : 'ahead';
      if (index === current) item.ariaCurrent = mark.ariaCurrent = 'step';
      // The arrow keys move between moments, so one tab stop is enough.
      const tabIndex = index === current ? 0 : -1;
      Object.assign(mark, { ariaLabel: label, title: label, tabIndex });
      return item;
    });
    const hadFocus = this.#marks.matches(':focus-within');
    this.#marks.replaceChildren(...marks);
    if (hadFocus) marks[current - first]?.querySelector('button')?.focus();
  }

  #renderPlayback(): void {
    const { player } = this.#host;
    setText(this.#clock, formatClockTime(Math.floor(player.shownUs())));
    this.#renderPlayButton();
  }
}
