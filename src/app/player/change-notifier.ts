/** Everybody who shows the run: of several things that are done together they hear once. */
export class ChangeNotifier {
  readonly #listeners = new Set<() => void>();
  /** So many things are done together of which only the last is shown. */
  #batchDepth = 0;
  #isPending = false;

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  notify(): void {
    this.#isPending = this.#batchDepth > 0;
    if (!this.#isPending) for (const listener of this.#listeners) listener();
  }

  batch(work: () => void): void {
    this.#batchDepth++;
    try {
      work();
    } finally {
      this.#batchDepth--;
      if (this.#isPending) this.notify();
    }
  }
}
