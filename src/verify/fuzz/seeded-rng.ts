import { deriveRandom, randomIntBelow } from '../../sim/engine/random/keyed-random.ts';

/** Throws that follow from a seed alone, one after another. */
export class SeededRng {
  readonly #seed: number;
  #drawCount = 0;

  constructor(seed: number) {
    this.#seed = seed;
  }

  /** A whole number from 0 up to but excluding `limit`. */
  below(limit: number): number {
    this.#drawCount++;
    return randomIntBelow(deriveRandom(this.#seed, this.#drawCount), limit);
  }

  /** A whole number, both ends included. */
  between(from: number, to: number): number {
    return from + this.below(to - from + 1);
  }

  /** True so many times in a thousand. */
  chancePermille(permille: number): boolean {
    return this.below(1_000) < permille;
  }

  pick<T>(items: readonly [T, ...T[]]): T;
  pick<T>(items: readonly T[]): T | undefined;
  pick<T>(items: readonly T[]): T | undefined {
    return items[this.below(items.length)];
  }

  /** So many different ones, or all when there are fewer. */
  sample<T>(items: readonly T[], count: number): readonly T[] {
    const remaining = [...items];
    const selected: T[] = [];
    while (selected.length < count && remaining.length > 0)
      selected.push(...remaining.splice(this.below(remaining.length), 1));
    return selected;
  }
}
