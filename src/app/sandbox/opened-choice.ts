import type { Opened } from '../../analysis/cluster/options.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import { formatOpened } from '../store/opened-text.ts';

/** Null if the user has closed the machine, and undefined if the current step may choose one. */
export type OpenedValue = Opened | null | undefined;

/**
 * Something that the user has chosen in the picture. The app's store holds it, but the first screen
 * appears before the store has loaded, and embeds and saved pages have none.
 */
export class Choice<T> {
  #value: T;
  #save: ((value: T) => void) | null = null;
  readonly #initial: T;
  readonly #onChange: () => void;

  constructor(initial: T, onChange: () => void) {
    this.#value = initial;
    this.#initial = initial;
    this.#onChange = onChange;
  }

  get value(): T {
    return this.#value;
  }

  /** Applies the user's choice. */
  choose(value: T): void {
    if (value === this.#value) return;
    this.show(value);
    this.#save?.(value);
  }

  /** Applies a value from the store or from a link. */
  show(value: T): void {
    if (value === this.#value) return;
    this.#value = value;
    this.#onChange();
  }

  /** Passes the user's choices to `save`, including one that was made before the first call. */
  saveWith(save: (value: T) => void): void {
    if (!this.#save && this.#value !== this.#initial) save(this.#value);
    this.#save = save;
  }
}

/** The machine or the protection group that the user has opened. */
export class OpenedChoice extends Choice<OpenedValue> {
  constructor(onChange: () => void) {
    super(undefined, onChange);
  }

  /** The link settings that open the same machine. */
  get linkUi(): LinkUiSettings {
    return this.value === undefined ? {} : { open: formatOpened(this.value) };
  }
}
