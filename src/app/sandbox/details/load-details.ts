import { loadStepper } from '../../stepper/lazy-stepper.ts';
import type { DETAILS } from './details.ts';

let details: typeof DETAILS | null = null;

/** Returns the code for stepping and for opened machines, or null until `loadDetails` has resolved. */
export const loadedDetails = (): typeof DETAILS | null => details;

const companions: (() => Promise<unknown>)[] = [loadStepper];

/** Makes `loadDetails` also wait for `load`, so that a screen gets its own code at the same time. */
export function loadWithDetails(load: () => Promise<void>): void {
  companions.push(load);
}

export async function loadDetails(): Promise<void> {
  const [module] = await Promise.all([import('./details.ts'), ...companions.map((load) => load())]);
  details = module.DETAILS;
}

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
