import { Emitter } from '../../sim/engine/emitter.ts';

/**
 * Notifies subscribers when the player changes. Changes made inside `batch` produce a single
 * notification.
 */
export class ChangeNotifier {
  readonly #changes = new Emitter();
  readonly subscribe = this.#changes.subscribe;
  /** The nesting depth of `batch` calls. Notifications are deferred while it is above zero. */
  #batchDepth = 0;
  #isPending = false;

  notify(): void {
    this.#isPending = this.#batchDepth > 0;
    if (!this.#isPending) this.#changes.emit();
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
