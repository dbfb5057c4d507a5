import { createButton, createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import {
  findNearestInDirection,
  isArrowKey,
} from '../../graphics/scene/drawing/spatial-navigation.ts';
import type { QuestionName, QuestionScreenName } from '../../lessons/questions/names.ts';
import { QUESTION_SUMMARIES, questionScreenTitle } from '../../lessons/questions/question-text.ts';
import landingStyles from '../landing/landing.module.css';
import { createQuestionGlyph } from './glyphs.ts';
import styles from './question-list.module.css';
import { createReferenceLinks } from './reference-links.ts';

interface QuestionListCallbacks {
  open(name: QuestionScreenName): void;
  /** Called instead of `open` when the user selects the current question. */
  onSelectCurrent?(): void;
  /** Opens the story's list of chapters or puzzles. */
  openStoryList(page: 'chapters' | 'puzzles'): void;
}

const CLOSE_ICON_PATH = 'M6 6l12 12M18 6L6 18';

/** A full-screen dialog that lists all questions and marks the current and answered ones. */
export class QuestionListDialog {
  readonly root = createElement('dialog', styles['list']);
  readonly #callbacks: QuestionListCallbacks;

  constructor(callbacks: QuestionListCallbacks) {
    this.#callbacks = callbacks;
    this.root.ariaLabel = 'Questions';
    this.root.addEventListener('keydown', (event) => this.#onArrowKey(event));
  }

  /**
   * Opens the dialog and focuses the current question. The browser restores the previous focus when
   * the dialog closes.
   */
  open(current: QuestionScreenName, seen: readonly QuestionScreenName[]): void {
    const close = createButton(
      `${landingStyles['button']} ${styles['close']}`,
      () => this.root.close(),
      createSvg('0 0 24 24', CLOSE_ICON_PATH),
      createElement('span', undefined, 'Close'),
    );
    close.ariaLabel = 'Close';
    const rows = QUESTION_SUMMARIES.map(({ name }) =>
      createElement('li', undefined, this.#createRow(name, name === current, seen.includes(name))),
    );
    this.root.replaceChildren(
      close,
      createElement('ol', undefined, ...rows),
      this.#createFooterNav(current),
    );
    this.root.showModal();
    this.root.querySelector<HTMLElement>('[aria-current]')?.focus();
  }

  #createRow(name: QuestionName, isCurrent: boolean, isSeen: boolean): HTMLElement {
    const row = this.#createQuestionButton(name, isCurrent);
    const glyph = createQuestionGlyph(name);
    glyph.classList.add(styles['glyph'] ?? '');
    row.prepend(glyph);
    if (isCurrent) row.append(createElement('small', undefined, 'current'));
    else if (isSeen) {
      const mark = createElement('small', undefined, createIcon('done'));
      mark.role = 'img';
      mark.ariaLabel = 'answered';
      row.append(mark);
    }
    row.dataset['is'] = isCurrent ? 'current' : isSeen ? 'seen' : 'upcoming';
    return row;
  }

  #createQuestionButton(name: QuestionScreenName, isCurrent: boolean): HTMLButtonElement {
    const control = this.#createClosingButton(questionScreenTitle(name), () =>
      isCurrent ? this.#callbacks.onSelectCurrent?.() : this.#callbacks.open(name),
    );
    if (isCurrent) control.ariaCurrent = 'step';
    return control;
  }

  #createClosingButton(label: string, callback: () => void): HTMLButtonElement {
    return createButton(
      undefined,
      () => {
        this.root.close();
        callback();
      },
      createElement('span', undefined, label),
    );
  }

  /**
   * Creates the secondary links: the answers, the sandbox, the chapters, the puzzles, the
   * incidents, and the reference pages.
   */
  #createFooterNav(current: QuestionScreenName): HTMLElement {
    const extraScreens = ['answers', 'own'] as const;
    return createElement(
      'nav',
      undefined,
      ...extraScreens.map((name) => this.#createQuestionButton(name, name === current)),
      this.#createClosingButton('Chapters', () => this.#callbacks.openStoryList('chapters')),
      this.#createClosingButton('Puzzles', () => this.#callbacks.openStoryList('puzzles')),
      this.#createClosingButton('Incidents', () => this.#callbacks.open('incidents')),
      ...createReferenceLinks(),
    );
  }

  /** Moves focus to the nearest button or link in the direction of the arrow key. */
  #onArrowKey(event: KeyboardEvent): void {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey } = event;
    if (!isArrowKey(key) || altKey || ctrlKey || metaKey || shiftKey) return;
    if (!(target instanceof HTMLElement)) return;
    event.preventDefault();
    const rectOf = (each: Element) => {
      const { x, y, width: w, height: h } = each.getBoundingClientRect();
      return { x, y, w, h };
    };
    const all = [...this.root.querySelectorAll<HTMLElement>('button, a')];
    findNearestInDirection(all, rectOf(target), key, rectOf)?.focus();
  }
}
