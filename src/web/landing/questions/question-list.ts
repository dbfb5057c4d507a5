import { createButton, createElement, createIcon, createSvg } from '../../../graphics/host/dom.ts';
import { findNearestInDirection, isArrowKey } from '../../../graphics/scene/drawing/neighbour.ts';
import type { QuestionName, QuestionScreenName } from '../../../lessons/questions/names.ts';
import { QUESTION_SUMMARIES, questionScreenTitle } from '../../../lessons/questions/words.ts';
import landingStyles from '../simple.module.css';
import { glyphOf } from './glyphs.ts';
import styles from './question-list.module.css';
import { referenceLinks } from './reference-links.ts';

interface ListActs {
  open(name: QuestionScreenName): void;
  /** Called instead of `open` for the current question. */
  stay?(): void;
  /** Opens one of the lists that the story has. */
  read(page: 'chapters' | 'puzzles'): void;
}

const CROSS = 'M6 6l12 12M18 6L6 18';

/** All questions in place of the stage: which were seen, and where somebody is. */
export class QuestionList {
  readonly root = createElement('dialog', styles['list']);
  readonly #acts: ListActs;

  constructor(acts: ListActs) {
    this.#acts = acts;
    this.root.ariaLabel = 'Questions';
    this.root.addEventListener('keydown', (event) => this.#move(event));
  }

  /** Where the browser gives the focus back when it closes is where it was. */
  open(here: QuestionScreenName, seen: readonly QuestionScreenName[]): void {
    const close = createButton(
      `${landingStyles['button']} ${styles['close']}`,
      () => this.root.close(),
      createSvg('0 0 24 24', CROSS),
      createElement('span', undefined, 'Close'),
    );
    close.ariaLabel = 'Close';
    const rows = QUESTION_SUMMARIES.map(({ name }) =>
      createElement('li', undefined, this.#row(name, name === here, seen.includes(name))),
    );
    this.root.replaceChildren(close, createElement('ol', undefined, ...rows), this.#more(here));
    this.root.showModal();
    this.root.querySelector<HTMLElement>('[aria-current]')?.focus();
  }

  #row(name: QuestionName, isHere: boolean, isSeen: boolean): HTMLElement {
    const row = this.#leadsTo(name, isHere);
    const glyph = glyphOf(name);
    glyph.classList.add(styles['glyph'] ?? '');
    row.prepend(glyph);
    if (isHere) row.append(createElement('small', undefined, 'current'));
    else if (isSeen) {
      const mark = createElement('small', undefined, createIcon('done'));
      mark.role = 'img';
      mark.ariaLabel = 'answered';
      row.append(mark);
    }
    row.dataset['is'] = isHere ? 'here' : isSeen ? 'seen' : 'ahead';
    return row;
  }

  #leadsTo(name: QuestionScreenName, isHere: boolean): HTMLButtonElement {
    const made = this.#closes(questionScreenTitle(name), () =>
      isHere ? this.#acts.stay?.() : this.#acts.open(name),
    );
    if (isHere) made.ariaCurrent = 'step';
    return made;
  }

  #closes(label: string, then: () => void): HTMLButtonElement {
    return createButton(
      undefined,
      () => {
        this.root.close();
        then();
      },
      createElement('span', undefined, label),
    );
  }

  /** What else there is, quietly. */
  #more(here: QuestionScreenName): HTMLElement {
    const stops = ['answers', 'own'] as const;
    return createElement(
      'nav',
      undefined,
      ...stops.map((name) => this.#leadsTo(name, name === here)),
      this.#closes('Chapters', () => this.#acts.read('chapters')),
      this.#closes('Puzzles', () => this.#acts.read('puzzles')),
      ...referenceLinks(),
    );
  }

  /** Arrow keys go to the nearest button or link that way. */
  #move(event: KeyboardEvent): void {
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
