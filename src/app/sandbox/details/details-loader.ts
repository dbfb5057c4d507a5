import { loadDetails } from './load-details.ts';

/** Tracks one page's request for the code that steps and opened machines need. */
export class DetailsLoader {
  readonly #onChange: () => void;
  readonly #onFailure: () => void;
  #loading: Promise<boolean> | null = null;

  constructor(onChange: () => void, onFailure: () => void) {
    this.#onChange = onChange;
    this.#onFailure = onFailure;
  }

  isLoading = (): boolean => this.#loading !== null;

  /** Resolves to false, after calling `onFailure`, if the code could not be loaded. */
  load(): Promise<boolean> {
    if (this.#loading) return this.#loading;
    const loading = loadDetails()
      .then(
        () => true,
        () => {
          this.#onFailure();
          return false;
        },
      )
      .finally(() => {
        this.#loading = null;
        this.#onChange();
      });
    this.#loading = loading;
    this.#onChange();
    return loading;
  }
}
