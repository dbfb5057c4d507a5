import type { Commit } from '../../../analysis/account/clients/experience.ts';
import type { Axis } from '../../../app/sandbox/strip/knots.ts';
import { createButton } from '../../../graphics/host/dom.ts';
import styles from './strip.module.css';
import { percent } from './strip-rows.ts';

/**
 * Offers to step through the write at the handle. It covers a little of the picture, so it shows only
 * while the user works with the strip.
 */
export class StepButton {
  readonly root: HTMLElement;
  #commit: Commit | undefined;
  #isInUse = false;

  constructor(slider: HTMLElement, stepThrough: (commit: Commit) => void) {
    const press = (): void => this.#commit && stepThrough(this.#commit);
    this.root = createButton(styles['step'], press, 'Step through this write');
    this.root.hidden = true;
    slider.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' || event.repeat || !this.#commit) return;
      // The focus moves to the main button, which the same key must not press.
      event.preventDefault();
      press();
    });
  }

  get commit(): Commit | undefined {
    return this.#commit;
  }

  /** Follows the user into and out of `strip`, until the returned function is called. */
  follow(strip: HTMLElement): () => void {
    const update = ({ target }: Event): void => {
      this.#isInUse = target instanceof Node && strip.contains(target);
      this.#show();
    };
    // A finger does not move the focus, and a screen reader may only change the value.
    const types = ['pointerdown', 'focusin', 'input'];
    for (const type of types) document.addEventListener(type, update, true);
    return () => {
      for (const type of types) document.removeEventListener(type, update, true);
    };
  }

  render(commit: Commit | undefined, axis: Axis): void {
    this.#commit = commit?.arrivalCount ? commit : undefined;
    if (commit) this.root.style.setProperty('--at', percent(axis(commit.timeUs)));
    this.#show();
  }

  #show(): void {
    this.root.toggleAttribute('hidden', !this.#commit || !this.#isInUse);
  }
}
