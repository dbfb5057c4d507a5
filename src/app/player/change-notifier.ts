/**
 * Notifies subscribers when the player changes. Changes made inside `batch` produce a single
 * notification.
 */
export class ChangeNotifier {
  readonly #listeners = new Set<() => void>();
  /** The nesting depth of `batch` calls. Notifications are deferred while it is above zero. */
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
