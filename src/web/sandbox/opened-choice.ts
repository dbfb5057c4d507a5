import type { Opened } from '../../analysis/cluster-model/options.ts';
import { formatOpened } from '../../app/store/opened-text.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';

/** Null if the user has closed the machine, and undefined if the current step may choose one. */
export type OpenedValue = Opened | null | undefined;

/**
 * The machine that the user has opened. The app's store holds it, but the first screen appears
 * before the store has loaded, and embeds and saved pages have none.
 */
export class OpenedChoice {
  #value: OpenedValue;
  #save: ((value: OpenedValue) => void) | null = null;
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get value(): OpenedValue {
    return this.#value;
  }

  /** The link settings that open the same machine. */
  get linkUi(): LinkUiSettings {
    return this.#value === undefined ? {} : { open: formatOpened(this.#value) };
  }

  /** Applies the user's choice. */
  choose(value: OpenedValue): void {
    if (value === this.#value) return;
    this.show(value);
    this.#save?.(value);
  }

  /** Applies a value from the store or from a link. */
  show(value: OpenedValue): void {
    if (value === this.#value) return;
    this.#value = value;
    this.#onChange();
  }

  /** Passes the user's choices to `save`, including one that was made before the first call. */
  saveWith(save: (value: OpenedValue) => void): void {
    if (!this.#save && this.#value !== undefined) save(this.#value);
    this.#save = save;
  }
}
