import { createButton, createElement, createIcon, setText } from '../../graphics/host/dom.ts';
import type { StepListItem } from '../../lessons/stepping/step-list.ts';
import { type Bar, barButtonClass } from './bar.ts';
import styles from './step-bar.module.css';

interface StepBarItem extends StepListItem {
  /** How much of the segment is filled, from 0 to 1, if it stands for several steps. */
  readonly fraction?: number;
}

interface StepBarState {
  readonly items: readonly StepBarItem[];
  readonly canGoBack: boolean;
  /** Null if there is nowhere to go, as in an embedded lesson. */
  readonly exitLabel: string | null;
}

function createItem({ label, state, isCurrent, fraction }: StepBarItem): HTMLElement {
  const item = createElement('li', undefined, createElement('span', undefined, label));
  item.dataset['state'] = state;
  if (fraction !== undefined) item.style.setProperty('--filled', `${100 * fraction}%`);
  if (isCurrent) item.ariaCurrent = 'step';
  if (state === 'stuck') item.ariaLabel = `${label} (stuck)`;
  return item;
}

/** The bar of everything that is stepped: Previous, a segment for each step and a way out. */
export class StepBar {
  readonly #back: HTMLButtonElement;
  readonly #list = createElement('ol', styles['steps']);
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
    bar.root.append(this.#list, this.#exit);
  }

  /** Null hides the bar's controls. */
  render(state: StepBarState | null): void {
    if (JSON.stringify(state) === JSON.stringify(this.#state)) return;
    this.#state = state;
    const { items = [], canGoBack, exitLabel } = state ?? {};
    this.#back.hidden = !state;
    this.#back.ariaDisabled = String(!canGoBack);
    this.#exit.hidden = !exitLabel;
    setText(this.#exit, exitLabel ?? '');
    this.#list.hidden = items.length === 0;
    this.#list.replaceChildren(...items.map(createItem));
  }
}
