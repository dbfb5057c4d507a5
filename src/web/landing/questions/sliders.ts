import { createElement } from '../../../graphics/host/dom.ts';
import type { QuestionInput } from '../../../lessons/questions/question.ts';
import styles from './questions.module.css';

export type FieldOf<Kind> = Extract<QuestionInput, { readonly kind: Kind }>;

/** What can be set. The slider that somebody moves stays under their hand. */
export class Sliders {
  readonly root = createElement('div', styles['fields']);
  readonly #choose: (slider: number, step: number) => void;
  #labels = '';

  constructor(choose: (slider: number, step: number) => void) {
    this.#choose = choose;
  }

  show(sliders: readonly FieldOf<'slider'>[]): void {
    const labels = sliders.map(({ label }) => label).join();
    if (labels !== this.#labels) {
      this.#labels = labels;
      this.root.replaceChildren(...sliders.map(({ label }, i) => this.#slider(label, i)));
    }
    for (const [i, slider] of sliders.entries()) this.#set(i, slider);
  }

  #slider(label: string, i: number): HTMLElement {
    const input = createElement('input', undefined);
    Object.assign(input, { type: 'range', min: '0', step: '1' });
    input.addEventListener('input', () => this.#choose(i, input.valueAsNumber));
    return createElement('label', undefined, label, createElement('b', undefined), input);
  }

  #set(i: number, { steps, selectedIndex }: FieldOf<'slider'>): void {
    const [value, input] = this.root.children[i]?.children ?? [];
    const valueText = steps[selectedIndex] ?? '';
    if (!value || !(input instanceof HTMLInputElement) || value.textContent === valueText) return;
    value.textContent = valueText;
    input.max = String(steps.length - 1);
    input.valueAsNumber = selectedIndex;
    input.ariaValueText = valueText;
  }
}
