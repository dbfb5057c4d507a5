import { newArray } from '../containers/arrays.ts';
import type { Message } from '../effect.ts';
import type { ActorLink } from '../random/actor-directory.ts';
import type { Envelope } from '../sim-event.ts';
import type { Micros } from '../time.ts';

/** The sort key of a queue entry. */
interface Timed {
  readonly atUs: Micros;
  readonly order: number;
}

/** A queued envelope, with the link that it is sent over. */
export interface QueuedEnvelope extends Timed {
  readonly envelope: Envelope<Message>;
  readonly link: ActorLink;
}

/** A binary min-heap of envelopes, ordered by arrival time and then by scheduling order. */
export class EnvelopeQueue<T extends Timed> {
  #items = newArray<T>();
  /**
   * An entry that precedes everything in the heap. Many envelopes are delivered right after they
   * are scheduled, and holding them here avoids sifting them up and down the whole heap.
   */
  #front: T | undefined;

  get size(): number {
    return this.#items.length + (this.#front === undefined ? 0 : 1);
  }

  get first(): T | undefined {
    return this.#front ?? this.#items[0];
  }

  /** A copy of all entries, in no particular order. */
  get all(): readonly T[] {
    return this.#front === undefined ? this.#items.slice() : [...this.#items, this.#front];
  }

  push(item: T): void {
    const { first } = this;
    if (first !== undefined && isEarlier(first, item)) {
      this.#insert(item);
      return;
    }
    this.#moveFrontToHeap();
    this.#front = item;
  }

  #moveFrontToHeap(): void {
    if (this.#front !== undefined) this.#insert(this.#front);
    this.#front = undefined;
  }

  #insert(item: T): void {
    const items = this.#items;
    let hole = items.length;
    items.push(item);
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const above = items[parent];
      if (above === undefined || isEarlier(above, item)) break;
      items[hole] = above;
      hole = parent;
    }
    items[hole] = item;
  }

  pop(): T | undefined {
    const front = this.#front;
    this.#front = undefined;
    if (front !== undefined) return front;
    const items = this.#items;
    const top = items[0];
    const last = items.pop();
    if (last !== undefined && items.length > 0) this.#siftDown(last);
    return top;
  }

  #siftDown(item: T): void {
    const items = this.#items;
    const size = items.length;
    let hole = 0;
    for (let child = 1; child < size; child = 2 * hole + 1) {
      let earliest = items[child] as T;
      const right = child + 1 < size ? items[child + 1] : undefined;
      if (right !== undefined && isEarlier(right, earliest)) {
        earliest = right;
        child++;
      }
      if (isEarlier(item, earliest)) break;
      items[hole] = earliest;
      hole = child;
    }
    items[hole] = item;
  }

  /** Returns a copy of the entries for `restore`. */
  save(): readonly T[] {
    this.#moveFrontToHeap();
    return this.#items.slice();
  }

  restore(saved: readonly T[]): void {
    this.#front = undefined;
    this.#items = saved.slice();
  }
}

const isEarlier = (a: Timed, b: Timed): boolean =>
  a.atUs < b.atUs || (a.atUs === b.atUs && a.order < b.order);
