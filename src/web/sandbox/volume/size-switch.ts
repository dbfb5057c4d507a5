import { DATABASE_SIZES, type DatabaseSize } from '../../../app/run/database-size.ts';
import { createButton, createElement } from '../../../graphics/host/dom.ts';
import type { PageShell } from '../page-shell.ts';
import styles from './volume.module.css';

/** Two buttons that choose between the first screen's clusters. */
export class SizeSwitch {
  readonly root = createElement('div', styles['size']);
  readonly #buttons: readonly HTMLElement[];

  constructor({ header, openSize, isEmbedded }: PageShell, loadTiles: () => Promise<boolean>) {
    const open = async (size: DatabaseSize): Promise<void> => {
      // If the tiles cannot be loaded, the caption says so and the run stays.
      if (size === '10 GB' || (await loadTiles())) openSize?.(size);
    };
    // An embed and a saved run show one run.
    if (openSize && !isEmbedded) header.root.querySelector('[data-questions]')?.before(this.root);
    this.#buttons = DATABASE_SIZES.map((size) =>
      createButton(undefined, () => void open(size), size),
    );
    const label = createElement('span', styles['label'], 'Database size');
    label.ariaHidden = 'true';
    Object.assign(this.root, {
      hidden: true,
      role: 'group',
      ariaLabel: 'Database size',
      title: 'Two separate clusters',
    });
    this.root.append(label, createElement('span', styles['options'], ...this.#buttons));
  }

  /** Any other run has no switch. */
  render(current: DatabaseSize | null): void {
    this.root.toggleAttribute('hidden', !current);
    this.#buttons.forEach((button, k) => {
      const isPressed = String(DATABASE_SIZES[k] === current);
      if (button.ariaPressed !== isPressed) button.ariaPressed = isPressed;
    });
  }
}
