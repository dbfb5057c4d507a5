import { deriveRandom, randomIntBelow } from '../../sim/engine/random/keyed-random.ts';

/** A deterministic random number generator: the seed alone determines the sequence of values. */
export class SeededRng {
  readonly #seed: number;
  #drawCount = 0;

  constructor(seed: number) {
    this.#seed = seed;
  }

  /** Returns a random integer from 0 up to, but not including, `limit`. */
  below(limit: number): number {
    this.#drawCount++;
    return randomIntBelow(deriveRandom(this.#seed, this.#drawCount), limit);
  }

  /** Returns a random integer between `from` and `to`, inclusive. */
  between(from: number, to: number): number {
    return from + this.below(to - from + 1);
  }

  chancePermille(permille: number): boolean {
    return this.below(1_000) < permille;
  }

  pick<T>(items: readonly [T, ...T[]]): T;
  pick<T>(items: readonly T[]): T | undefined;
  pick<T>(items: readonly T[]): T | undefined {
    return items[this.below(items.length)];
  }

  /** Picks `count` random items without replacement, or all items if there are fewer. */
  sample<T>(items: readonly T[], count: number): readonly T[] {
    const remaining = [...items];
    const selected: T[] = [];
    while (selected.length < count && remaining.length > 0)
      selected.push(...remaining.splice(this.below(remaining.length), 1));
    return selected;
  }
}
