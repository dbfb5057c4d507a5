import { createElement, getText, setText } from '../../graphics/host/dom.ts';
import type { QuestionInput } from '../../lessons/questions/question.ts';
import styles from './questions.module.css';

export type QuestionInputOfKind<Kind> = Extract<QuestionInput, { readonly kind: Kind }>;

/**
 * A question's sliders. The elements are updated in place, so that rendering does not interrupt a
 * drag.
 */
export class QuestionSliders {
  readonly root = createElement('div', styles['fields']);
  readonly #onChange: (slider: number, step: number) => void;
  #labelsKey = '';
  /** Kept as references, because a page translator adds elements to each label. */
  readonly #fields: { readonly value: HTMLElement; readonly input: HTMLInputElement }[] = [];

  constructor(onChange: (slider: number, step: number) => void) {
    this.#onChange = onChange;
  }

  render(sliders: readonly QuestionInputOfKind<'slider'>[]): void {
    const labels = sliders.map(({ label }) => label).join();
    if (labels !== this.#labelsKey) {
      this.#labelsKey = labels;
      this.root.replaceChildren(...sliders.map(({ label }, i) => this.#createSlider(label, i)));
    }
    for (const [i, slider] of sliders.entries()) this.#updateSlider(i, slider);
  }

  #createSlider(label: string, i: number): HTMLElement {
    const input = createElement('input', undefined);
    Object.assign(input, { type: 'range', min: '0', step: '1' });
    input.addEventListener('input', () => this.#onChange(i, input.valueAsNumber));
    const value = createElement('b', undefined);
    this.#fields[i] = { value, input };
    return createElement('label', undefined, label, value, input);
  }

  #updateSlider(i: number, { steps, selectedIndex }: QuestionInputOfKind<'slider'>): void {
    const { value, input } = this.#fields[i] ?? {};
    const valueText = steps[selectedIndex] ?? '';
    if (!value || !input || getText(value) === valueText) return;
    setText(value, valueText);
    input.max = String(steps.length - 1);
    input.valueAsNumber = selectedIndex;
    input.ariaValueText = valueText;
  }
}
