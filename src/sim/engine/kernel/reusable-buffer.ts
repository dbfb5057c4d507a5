import { EMPTY, newArray } from '../containers/arrays.ts';

/**
 * Collects the items produced during one event. `take` returns an array of exactly the right size,
 * so stored events do not retain the spare capacity of a grown array.
 */
export class ReusableBuffer<T> {
  readonly #items = newArray<T>();
  #count = 0;

  add(item: T): void {
    this.#items[this.#count++] = item;
  }

  clear(): void {
    this.#count = 0;
  }

  take(): readonly T[] {
    const count = this.#count;
    if (count === 0) return EMPTY;
    this.#count = 0;
    // A single item is the common case, and an array literal is much faster than `slice`.
    return count === 1 ? [this.#items[0] as T] : this.#items.slice(0, count);
  }
}
