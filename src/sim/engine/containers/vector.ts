const CHUNK_BITS = 5;
const CHUNK_SIZE = 1 << CHUNK_BITS;

/**
 * An immutable fixed-length array. `with` copies only one 32-entry chunk and the list of chunks,
 * and stays cheap up to 32,768 entries. An event thus costs about the same with a thousand
 * protection groups as with one.
 */
export class Vector<T> {
  readonly #chunks: readonly (readonly T[])[];
  readonly length: number;

  private constructor(chunks: readonly (readonly T[])[], length: number) {
    this.#chunks = chunks;
    this.length = length;
  }

  static of<T>(items: readonly T[]): Vector<T> {
    const chunks: T[][] = [];
    for (let i = 0; i < items.length; i += CHUNK_SIZE) chunks.push(items.slice(i, i + CHUNK_SIZE));
    return new Vector(chunks, items.length);
  }

  at(index: number): T | undefined {
    return this.#chunks[index >> CHUNK_BITS]?.[index & (CHUNK_SIZE - 1)];
  }

  with(index: number, item: T): Vector<T> {
    const chunk = this.#chunks[index >> CHUNK_BITS];
    if (chunk === undefined || index >= this.length) return this;
    const newChunk = chunk.slice();
    newChunk[index & (CHUNK_SIZE - 1)] = item;
    if (this.length <= CHUNK_SIZE) return new Vector([newChunk], this.length);
    const chunks = this.#chunks.slice();
    chunks[index >> CHUNK_BITS] = newChunk;
    return new Vector(chunks, this.length);
  }

  every(test: (item: T, index: number) => boolean): boolean {
    return this.#chunks.every((chunk, k) =>
      chunk.every((item, i) => test(item, k * CHUNK_SIZE + i)),
    );
  }

  *[Symbol.iterator](): Generator<T> {
    for (const chunk of this.#chunks) yield* chunk;
  }

  toJSON(): readonly T[] {
    return [...this];
  }
}
