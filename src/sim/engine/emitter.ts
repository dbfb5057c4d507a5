/** Calls its subscribers in the order in which they subscribed. */
export class Emitter<Event = void> {
  readonly #listeners = new Set<(event: Event) => void>();

  /** Returns a function that unsubscribes. */
  readonly subscribe = (listener: (event: Event) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  readonly emit = (event: Event): void => {
    for (const listener of this.#listeners) listener(event);
  };

  get hasListeners(): boolean {
    return this.#listeners.size > 0;
  }
}
