import { createButton, createElement, createSvg } from '../../../graphics/host/dom.ts';
import { markGlossaryTerms } from '../../../graphics/host/terms.ts';
import { type QuestionScreenName, questionNumber } from '../../../lessons/questions/names.ts';
import type { QuestionAction, QuestionCaption } from '../../../lessons/questions/question.ts';
import { questionScreenTitle, relatedChapterId } from '../../../lessons/questions/words.ts';
import type { CaptionTerm } from '../../../text/terms.ts';
import landingStyles from '../simple.module.css';
import styles from './questions.module.css';
import { type FieldOf, Sliders } from './sliders.ts';

interface CaptionBoxCallbacks {
  press(action: QuestionAction): void;
  choose(slider: number, step: number): void;
  undo(): void;
  /** Opens all questions. */
  list(): void;
  /** Opens what the story has about this one. */
  readOn(chapter: string): void;
}

const LINES = 'M4 6h16M4 12h16M4 18h10';

/** What figures rest on, over the picture until somebody presses elsewhere. */
function assumptions(text: string): HTMLElement {
  const link = createElement('summary', landingStyles['link'], 'Assumptions');
  const made = createElement(
    'details',
    styles['assumes'],
    link,
    createElement('p', undefined, text),
  );
  made.addEventListener('focusout', () => {
    made.open = false;
  });
  return made;
}

/** The question, one sentence, one line of why, and what to do. */
export class QuestionCaptionBox {
  readonly root = createElement('section', styles['telling']);
  readonly #acts: CaptionBoxCallbacks;
  readonly #number = createElement('b', undefined);
  readonly #title = new Text();
  readonly #headline = createElement('h2', styles['says']);
  readonly #why = createElement('p', styles['why']);
  readonly #does = createElement('form', styles['does']);
  readonly #sliders: Sliders;
  readonly #rendered = new Map<HTMLElement, string>();
  #caption: QuestionCaption | null = null;
  /** What somebody types; null where there is nothing to type. */
  #input: HTMLInputElement | null = null;
  #shown = '';
  #example: string | undefined;

  constructor(acts: CaptionBoxCallbacks) {
    this.#acts = acts;
    this.#sliders = new Sliders(acts.choose);
    const list = createButton(
      styles['asks'],
      acts.list,
      createSvg('0 0 24 24', LINES),
      this.#number,
      this.#title,
    );
    list.ariaHasPopup = 'dialog';
    this.#headline.id = 'says';
    this.#headline.tabIndex = -1;
    this.#headline.ariaLive = 'polite';
    const lines = createElement('div', undefined, this.#headline, this.#why);
    this.#does.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#press();
    });
    this.root.append(list, lines, this.#sliders.root, this.#does);
  }

  get says(): string {
    return this.#headline.textContent;
  }

  show(name: QuestionScreenName, caption: QuestionCaption, canUndo: boolean): void {
    const { headline, detail, action, inputs = [], assumptions, isAnswered } = caption;
    this.#caption = caption;
    this.#sliders.show(inputs.filter((field) => field.kind === 'slider'));
    const typed = inputs.find((field) => field.kind === 'text');
    const key = JSON.stringify([
      name,
      headline,
      detail,
      action?.label,
      typed,
      assumptions,
      canUndo,
      isAnswered,
    ]);
    if (key === this.#shown) return;
    this.#shown = key;
    this.#number.textContent = String(questionNumber(name) ?? '');
    this.#title.data = questionScreenTitle(name);
    this.#showCaption(headline, detail);
    this.#offer(caption, canUndo, caption.isAnswered ? relatedChapterId(name) : null);
  }

  /** A line is rendered only when it changes, so a focused term keeps the focus and is not announced again. */
  #showCaption(says: string, why: string): void {
    const seen = new Set<CaptionTerm>();
    for (const [line, text] of [
      [this.#headline, says],
      [this.#why, why],
    ] as const) {
      // Each term is marked once, so the second line also depends on the terms of the first.
      const key = JSON.stringify([text, ...seen]);
      const content = markGlossaryTerms(text, seen);
      if (this.#rendered.get(line) !== key) line.replaceChildren(...content);
      this.#rendered.set(line, key);
    }
  }

  /** Keys go on from the button that takes the place of the one that was pressed. */
  #offer(
    { action, inputs, assumptions: assumes, isAnswered }: QuestionCaption,
    canUndo: boolean,
    more: string | null,
  ): void {
    const had = this.#does.contains(document.activeElement);
    const typed = inputs?.find((field) => field.kind === 'text');
    this.#keepInput(typed);
    // One button at a time is filled: once the answer is there, the way on.
    const className = `${landingStyles['button']} ${landingStyles[isAnswered ? 'line' : 'filled']} ${styles['deed']}`;
    const does = action && createButton(className, () => this.#press(), action.label);
    if (does) does.dataset['is'] = 'deed';
    this.#does.replaceChildren(
      ...(this.#input ? [this.#input] : []),
      ...(does ? [does] : []),
      ...(canUndo ? [createButton(landingStyles['link'], this.#acts.undo, 'Undo')] : []),
      ...(assumes ? [assumptions(assumes)] : []),
      ...(more ? [moreAbout(() => this.#acts.readOn(more))] : []),
    );
    if (had) (this.#does.querySelector('button') ?? this.#headline).focus();
  }

  /** What somebody has begun to type stays. */
  #keepInput(typed: FieldOf<'text'> | undefined): void {
    if (typed?.example !== this.#example) this.#input = typed ? inputFor(typed) : null;
    this.#example = typed?.example;
  }

  #press(): void {
    const { action, inputs } = this.#caption ?? {};
    const typed = inputs?.find((field) => field.kind === 'text');
    const does = typed && this.#input ? typed.actionFor(this.#input.value) : action;
    if (does) this.#acts.press(does);
  }
}

/** A phone has room for one word of it. */
const moreAbout = (open: () => void): HTMLButtonElement =>
  createButton(
    landingStyles['link'],
    open,
    'More',
    createElement('span', styles['about'], ' about this'),
  );

/** With an example, which goes with the first key. */
function inputFor({ label, example }: FieldOf<'text'>): HTMLInputElement {
  const input = createElement('input', styles['typed']);
  Object.assign(input, { value: example, maxLength: 40, spellcheck: false, autocomplete: 'off' });
  input.ariaLabel = label;
  input.addEventListener('focus', () => input.select());
  return input;
}
