import type { SystemTypes } from './model.ts';
import type { SimEvent } from './sim-event.ts';

/**
 * A bounded cache of simulation events, indexed by event number (`count`). Events are grouped into
 * fixed-size pages, which are evicted in FIFO order.
 */
export class EventCache<S extends SystemTypes> {
  readonly #pages = new Map<number, (SimEvent<S> | undefined)[]>();
  readonly #pageSize: number;
  readonly #maxPages: number;
  /** The page last written to, cached because consecutive writes usually hit the same page. */
  #currentPage: (SimEvent<S> | undefined)[] = [];
  #currentPageStart = Number.NaN;

  constructor(pageSize: number, maxPages: number) {
    this.#pageSize = pageSize;
    this.#maxPages = maxPages;
  }

  /** Returns the first and last event numbers of the page that contains event `count`. */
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

  /** Removes all events after event number `count`. */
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
