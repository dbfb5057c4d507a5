import type { SystemTypes } from './model.ts';
import type { SimEvent } from './sim-event.ts';

/** Accounts of events by their count, in pages. Keeps the pages begun last and lets go of others. */
export class EventCache<S extends SystemTypes> {
  readonly #pages = new Map<number, (SimEvent<S> | undefined)[]>();
  readonly #pageSize: number;
  readonly #maxPages: number;
  /** The page written to last: mostly it is written to again. */
  #currentPage: (SimEvent<S> | undefined)[] = [];
  #currentPageStart = Number.NaN;

  constructor(pageSize: number, maxPages: number) {
    this.#pageSize = pageSize;
    this.#maxPages = maxPages;
  }

  /** The counts of the first and last event of the page that an event lies in. */
  pageRange(count: number): readonly [first: number, last: number] {
    const first = count - ((count - 1) % this.#pageSize);
    return [first, first + this.#pageSize - 1];
  }

  get(count: number): SimEvent<S> | undefined {
    const [first] = this.pageRange(count);
    return this.#pages.get(first)?.[count - first];
  }

  set(event: SimEvent<S>): void {
    let at = event.count - this.#currentPageStart;
    if (!(at >= 0 && at < this.#pageSize)) {
      this.#openPageOf(event.count);
      at = event.count - this.#currentPageStart;
    }
    this.#currentPage[at] = event;
  }

  #openPageOf(count: number): void {
    const [first] = this.pageRange(count);
    this.#currentPageStart = first;
    this.#currentPage = this.#pages.get(first) ?? [];
    if (this.#pages.has(first)) return;
    this.#pages.set(first, this.#currentPage);
    this.#evictOldest();
  }

  /** Forgets every event after `count`. */
  truncate(count: number): void {
    this.#currentPageStart = Number.NaN;
    for (const [first, page] of this.#pages) {
      if (first > count) this.#pages.delete(first);
      else page.length = Math.min(page.length, count - first + 1);
    }
  }

  #evictOldest(): void {
    for (const first of this.#pages.keys()) {
      if (this.#pages.size <= this.#maxPages) break;
      this.#pages.delete(first);
    }
  }
}
