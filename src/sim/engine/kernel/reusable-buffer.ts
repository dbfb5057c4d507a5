const NONE: readonly never[] = [];

/** What one event adds up to, without the spare room that growing an array leaves in each account. */
export class ReusableBuffer<T> {
  readonly #items: T[] = [];
  #count = 0;

  add(item: T): void {
    this.#items[this.#count++] = item;
  }

  clear(): void {
    this.#count = 0;
  }

  take(): readonly T[] {
    const count = this.#count;
    if (count === 0) return NONE;
    this.#count = 0;
    // Mostly there is one: written out, that costs a fraction of a slice.
    return count === 1 ? [this.#items[0] as T] : this.#items.slice(0, count);
  }
}
