/** Everybody who shows the run: of several things that are done together they hear once. */
export class Audience {
  readonly #listeners = new Set<() => void>();
  /** So many things are done together of which only the last is shown. */
  #depth = 0;
  #isOwed = false;

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  notify(): void {
    this.#isOwed = this.#depth > 0;
    if (!this.#isOwed) for (const listener of this.#listeners) listener();
  }

  together(work: () => void): void {
    this.#depth++;
    try {
      work();
    } finally {
      this.#depth--;
      if (this.#isOwed) this.notify();
    }
  }
}
