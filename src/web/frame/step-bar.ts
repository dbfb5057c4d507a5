import { createButton, createElement, createIcon, setText } from '../../graphics/host/dom.ts';
import type { StepListItem } from '../../lessons/stepping/step-list.ts';
import { type Bar, barButtonClass, createMiddle } from './bar.ts';
import styles from './step-bar.module.css';

interface StepBarState {
  readonly items: readonly StepListItem[];
  readonly canGoBack: boolean;
  /** Null if there is nowhere to go, as in an embedded lesson. */
  readonly exitLabel: string | null;
}

/** About this many characters fit across a phone. A longer list labels only its current step there. */
const MAX_LIST_CHARACTERS = 60;

function createItem({ label, state, isCurrent }: StepListItem, along: number): HTMLElement {
  const item = createElement('li', undefined, createElement('span', undefined, label));
  item.dataset['state'] = state;
  item.style.setProperty('--along', String(along));
  if (isCurrent) item.ariaCurrent = 'step';
  if (state === 'stuck') item.ariaLabel = `${label} (stuck)`;
  return item;
}

/** The bar of everything that is stepped: Previous, the named steps and a way out. */
export class StepBar {
  readonly #back: HTMLButtonElement;
  readonly #list = createElement('ol', styles['steps']);
  readonly #middle = createMiddle(this.#list);
  readonly #exit: HTMLButtonElement;
  #state: StepBarState | null | undefined;

  constructor(bar: Bar, actions: { back(): void; exit(): void }) {
    const back = (): void => {
      if (this.#state?.canGoBack) actions.back();
    };
    this.#back = createButton(barButtonClass('round'), back, createIcon('back'));
    this.#back.ariaLabel = 'Previous step';
    this.#list.ariaLabel = 'Steps';
    this.#exit = createButton(barButtonClass('exit'), actions.exit);
    bar.mainButton.before(this.#back);
    bar.root.append(this.#middle, this.#exit);
  }

  /** Null hides the bar's controls. */
  render(state: StepBarState | null): void {
    if (JSON.stringify(state) === JSON.stringify(this.#state)) return;
    this.#state = state;
    const { items = [], canGoBack, exitLabel } = state ?? {};
    this.#back.hidden = !state;
    this.#back.ariaDisabled = String(!canGoBack);
    this.#middle.hidden = !state;
    this.#exit.hidden = !exitLabel;
    setText(this.#exit, exitLabel ?? '');
    const isLong = items.some(({ label }) => label.length * items.length > MAX_LIST_CHARACTERS);
    this.#list.hidden = items.length === 0;
    this.#list.toggleAttribute('data-long', isLong);
    this.#list.replaceChildren(
      ...items.map((item, i) => createItem(item, (i + 0.5) / items.length)),
    );
  }
}
