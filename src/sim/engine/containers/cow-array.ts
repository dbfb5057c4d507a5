import { mapped, newArray } from './arrays.ts';

const CHUNK_BITS = 5;
const CHUNK_SIZE = 1 << CHUNK_BITS;

/** A snapshot of a `CowArray`. It shares each chunk with the array until that chunk is modified. */
export type CowArraySnapshot<T> = readonly (readonly (T | undefined)[])[];

/**
 * A growable copy-on-write array. `save` copies one reference per 32 entries, and a chunk is copied
 * only on the first write after a save. This lets the keyframes (simulation snapshots) of a large
 * cluster share their unchanged state.
 */
export class CowArray<T> {
  #chunks = newArray<(T | undefined)[]>();
  #owned = newArray<boolean>();

  get(index: number): T | undefined {
    return this.#chunks[index >> CHUNK_BITS]?.[index & (CHUNK_SIZE - 1)];
  }

  set(index: number, value: T): void {
    const at = index >> CHUNK_BITS;
    let chunk = this.#chunks[at];
    if (chunk === undefined) {
      while (this.#chunks.length <= at) {
        this.#chunks.push(Array.from({ length: CHUNK_SIZE }));
        this.#owned.push(true);
      }
      chunk = this.#chunks[at] ?? [];
    }
    if (!this.#owned[at]) {
      chunk = chunk.slice();
      this.#chunks[at] = chunk;
      this.#owned[at] = true;
    }
    chunk[index & (CHUNK_SIZE - 1)] = value;
  }

  save(): CowArraySnapshot<T> {
    this.#owned.fill(false);
    return this.#chunks.slice();
  }

  restore(saved: CowArraySnapshot<T>): void {
    this.#chunks = saved.slice() as (T | undefined)[][];
    this.#owned = mapped(this.#chunks, () => false);
  }
}
