import { newArray } from './arrays.ts';

const CHUNK_BITS = 6;
const CHUNK_SIZE = 1 << CHUNK_BITS;

/**
 * An immutable list that supports appending at the end and dropping from the front in amortized
 * constant time. Each operation returns a new version that shares storage with the old one. The
 * first `push` on a version writes into that shared storage, which is safe because older versions
 * never read beyond their own length.
 */
export class AppendLog<T> {
  readonly #chunks: T[][];
  /** Index of the first live entry within the first chunk. */
  readonly #offset: number;
  readonly length: number;

  private constructor(chunks: T[][], skip: number, length: number) {
    this.#chunks = chunks;
    this.#offset = skip;
    this.length = length;
  }

  static readonly #EMPTY = new AppendLog<never>(newArray(), 0, 0);

  static empty<T>(): AppendLog<T> {
    return AppendLog.#EMPTY;
  }

  static of<T>(items: Iterable<T>): AppendLog<T> {
    let log = AppendLog.empty<T>();
    for (const item of items) log = log.push(item);
    return log;
  }

  at(index: number): T | undefined {
    if (index < 0 || index >= this.length) return undefined;
    const offset = this.#offset + index;
    return this.#chunks[offset >> CHUNK_BITS]?.[offset & (CHUNK_SIZE - 1)];
  }

  get last(): T | undefined {
    return this.at(this.length - 1);
  }

  push(item: T): AppendLog<T> {
    const end = this.#offset + this.length;
    const at = end >> CHUNK_BITS;
    const used = end & (CHUNK_SIZE - 1);
    const tail = this.#chunks[at];
    if (tail === undefined && this.length > 0) {
      this.#chunks.push([item]);
      return new AppendLog(this.#chunks, this.#offset, this.length + 1);
    }
    if (tail?.length === used) {
      tail.push(item);
      return new AppendLog(this.#chunks, this.#offset, this.length + 1);
    }
    if (tail === undefined) return new AppendLog([[item]], 0, 1);
    const newChunk = [...tail.slice(0, used), item];
    return new AppendLog([...this.#chunks.slice(0, at), newChunk], this.#offset, this.length + 1);
  }

  /** Returns the list as it was when it had `count` entries. */
  take(count: number): AppendLog<T> {
    if (count <= 0) return AppendLog.empty<T>();
    return count >= this.length ? this : new AppendLog(this.#chunks, this.#offset, count);
  }

  /** Returns the list without its first `count` entries. */
  drop(count: number): AppendLog<T> {
    if (count <= 0) return this;
    if (count >= this.length) return AppendLog.empty<T>();
    const offset = this.#offset + count;
    const droppedChunks = offset >> CHUNK_BITS;
    const end = Math.ceil((this.#offset + this.length) / CHUNK_SIZE);
    return new AppendLog(
      droppedChunks === 0 ? this.#chunks : this.#chunks.slice(droppedChunks, end),
      offset & (CHUNK_SIZE - 1),
      this.length - count,
    );
  }

  /**
   * Returns the index of the first entry that satisfies `predicate`, or `length` if none does. It
   * uses binary search, so all matching entries must come after all others.
   */
  firstIndex(predicate: (item: T) => boolean): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const item = this.at(middle);
      if (item !== undefined && predicate(item)) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  slice(from: number, to: number = this.length): readonly T[] {
    const out: T[] = [];
    for (let i = Math.max(0, from); i < Math.min(to, this.length); i++) {
      const item = this.at(i);
      if (item !== undefined) out.push(item);
    }
    return out;
  }

  *[Symbol.iterator](): Generator<T> {
    for (let i = 0; i < this.length; i++) {
      const item = this.at(i);
      if (item !== undefined) yield item;
    }
  }

  /** Serializes as a plain array, so that state digests and inspectors show the entries. */
  toJSON(): readonly T[] {
    return this.slice(0);
  }
}
