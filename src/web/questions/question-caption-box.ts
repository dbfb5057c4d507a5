import { createButton, createElement, createSvg, setText } from '../../graphics/host/dom.ts';
import { markGlossaryTerms } from '../../graphics/host/terms.ts';
import { type QuestionScreenName, questionNumber } from '../../lessons/questions/names.ts';
import type { QuestionAction, QuestionCaption } from '../../lessons/questions/question.ts';
import { questionScreenTitle, relatedChapterId } from '../../lessons/questions/question-text.ts';
import type { CaptionTerm } from '../../text/terms.ts';
import landingStyles from '../landing/landing.module.css';
import styles from './questions.module.css';
import { type QuestionInputOfKind, QuestionSliders } from './sliders.ts';

interface CaptionBoxCallbacks {
  runAction(action: QuestionAction): void;
  setSlider(slider: number, step: number): void;
  undo(): void;
  /** Opens the list of all questions. */
  openList(): void;
  /** Opens the story chapter related to the current question. */
  openChapter(chapter: string): void;
}

const LIST_ICON_PATH = 'M4 6h16M4 12h16M4 18h10';

/** Creates the "Assumptions" popup, which opens over the picture and closes when it loses focus. */
function createAssumptionsPopup(text: string): HTMLElement {
  const link = createElement('summary', landingStyles['link'], 'Assumptions');
  const details = createElement(
    'details',
    styles['assumptions'],
    link,
    createElement('p', undefined, text),
  );
  details.addEventListener('focusout', () => {
    details.open = false;
  });
  return details;
}

/**
 * The caption below a question's picture: the question's title, a headline, a detail line, and the
 * inputs and buttons.
 */
export class QuestionCaptionBox {
  readonly root = createElement('section', styles['caption']);
  readonly #callbacks: CaptionBoxCallbacks;
  readonly #number = createElement('b', undefined);
  readonly #title = createElement('span', undefined);
  readonly #headline = createElement('h2', styles['headline']);
  readonly #detail = createElement('p', styles['detail']);
  readonly #actionsForm = createElement('form', styles['actions']);
  readonly #sliders: QuestionSliders;
  readonly #rendered = new Map<HTMLElement, string>();
  #caption: QuestionCaption | null = null;
  /** The text field, or null if the caption has none. */
  #input: HTMLInputElement | null = null;
  #renderedKey = '';
  #example: string | undefined;

  constructor(callbacks: CaptionBoxCallbacks) {
    this.#callbacks = callbacks;
    this.#sliders = new QuestionSliders(callbacks.setSlider);
    const list = createButton(
      styles['title'],
      callbacks.openList,
      createSvg('0 0 24 24', LIST_ICON_PATH),
      this.#number,
      this.#title,
    );
    list.ariaHasPopup = 'dialog';
    this.#headline.id = 'headline';
    this.#headline.tabIndex = -1;
    this.#headline.ariaLive = 'polite';
    const lines = createElement('div', undefined, this.#headline, this.#detail);
    this.#actionsForm.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#submit();
    });
    this.root.append(list, lines, this.#sliders.root, this.#actionsForm);
  }

  get says(): string {
    return this.#caption?.headline ?? '';
  }

  render(name: QuestionScreenName, caption: QuestionCaption, canUndo: boolean): void {
    const { headline, detail, action, inputs = [], assumptions, isAnswered } = caption;
    this.#caption = caption;
    this.#sliders.render(inputs.filter((field) => field.kind === 'slider'));
    const textField = inputs.find((field) => field.kind === 'text');
    const key = JSON.stringify([
      name,
      headline,
      detail,
      action?.label,
      textField,
      assumptions,
      canUndo,
      isAnswered,
    ]);
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    setText(this.#number, String(questionNumber(name) ?? ''));
    setText(this.#title, questionScreenTitle(name));
    this.#renderCaption(headline, detail);
    this.#renderActions(caption, canUndo, caption.isAnswered ? relatedChapterId(name) : null);
  }

  /**
   * Renders each line only if it changed, so that a focused term keeps its focus and screen readers
   * do not announce the line again.
   */
  #renderCaption(headline: string, detail: string): void {
    const markedTerms = new Set<CaptionTerm>();
    for (const [line, text] of [
      [this.#headline, headline],
      [this.#detail, detail],
    ] as const) {
      // A term is underlined only once, so the second line's cache key includes the terms marked in
      // the first.
      const key = JSON.stringify([text, ...markedTerms]);
      const content = markGlossaryTerms(text, markedTerms);
      if (this.#rendered.get(line) !== key) line.replaceChildren(...content);
      this.#rendered.set(line, key);
    }
  }

  /**
   * Rebuilds the buttons. If one of the old controls had focus, focus moves to the first new
   * button.
   */
  #renderActions(
    { action, inputs, assumptions, isAnswered }: QuestionCaption,
    canUndo: boolean,
    chapter: string | null,
  ): void {
    const hadFocus = this.#actionsForm.contains(document.activeElement);
    const textField = inputs?.find((field) => field.kind === 'text');
    this.#syncInput(textField);
    // Only one button at a time has the filled (primary) style. Once the question is answered, that
    // style moves to the navigation bar's next button.
    const className = `${landingStyles['button']} ${landingStyles[isAnswered ? 'line' : 'filled']} ${styles['action']}`;
    const primary = action && createButton(className, () => this.#submit(), action.label);
    if (primary) primary.dataset['is'] = 'action';
    this.#actionsForm.replaceChildren(
      ...(this.#input ? [this.#input] : []),
      ...(primary ? [primary] : []),
      ...(canUndo ? [createButton(landingStyles['link'], this.#callbacks.undo, 'Undo')] : []),
      ...(assumptions ? [createAssumptionsPopup(assumptions)] : []),
      ...(chapter ? [createMoreButton(() => this.#callbacks.openChapter(chapter))] : []),
    );
    if (hadFocus) (this.#actionsForm.querySelector('button') ?? this.#headline).focus();
  }

  /**
   * Recreates the text field only if its example changed, so that partly typed text survives a
   * render.
   */
  #syncInput(textField: QuestionInputOfKind<'text'> | undefined): void {
    if (textField?.example !== this.#example)
      this.#input = textField ? createTextInput(textField) : null;
    this.#example = textField?.example;
  }

  #submit(): void {
    const { action, inputs } = this.#caption ?? {};
    const textField = inputs?.find((field) => field.kind === 'text');
    const primary = textField && this.#input ? textField.actionFor(this.#input.value) : action;
    if (primary) this.#callbacks.runAction(primary);
  }
}

/** Creates the "More about this" button, which is shortened to "More" on phones. */
const createMoreButton = (open: () => void): HTMLButtonElement =>
  createButton(
    landingStyles['link'],
    open,
    'More',
    createElement('span', styles['about'], ' about this'),
  );

/**
 * Creates a text field prefilled with an example. The example is selected on focus, so typing
 * replaces it.
 */
function createTextInput({ label, example }: QuestionInputOfKind<'text'>): HTMLInputElement {
  const input = createElement('input', styles['input']);
  Object.assign(input, { value: example, maxLength: 40, spellcheck: false, autocomplete: 'off' });
  input.ariaLabel = label;
  input.addEventListener('focus', () => input.select());
  return input;
}
