import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ActorDirectory } from './actor-directory.ts';
import {
  deriveRandom,
  finalizeHash,
  hashText,
  mixHash,
  randomAt,
  randomIntBelow,
} from './keyed-random.ts';
import { QUANTILE_COUNT, quantileRankAt, sampleDurationUs } from './quantiles.ts';

const word = fc.integer({ min: 0, max: 0xffff_ffff });

/**
 * Returns the chi-square statistic of the draws over equal buckets. For uniform draws it is close
 * to the number of buckets.
 */
function chiSquare(
  draws: readonly number[],
  buckets: number,
  bucketOf: (random: number) => number,
) {
  const counts = new Array<number>(buckets).fill(0);
  for (const random of draws) counts[bucketOf(random)]!++;
  const expected = draws.length / buckets;
  return counts.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
}

/** The chi-square value that uniform draws exceed about once in 10,000 trials. */
const chiSquareLimit = (buckets: number): number => buckets - 1 + 4 * Math.sqrt(2 * (buckets - 1));

describe('keyed randomness', () => {
  const streams = ['W>0/c:WRITE', 'W>0/d:WRITE', 'W:tick', 'R1>W:READ'];
  const drawsOf = (name: string) =>
    Array.from({ length: 64_000 }, (_, ordinal) => randomAt(hashText(name), ordinal));

  it.each(streams)('is uniform within the stream %s', (name) => {
    const draws = drawsOf(name);
    expect(chiSquare(draws, 64, (random) => random >>> 26)).toBeLessThan(chiSquareLimit(64));
    expect(chiSquare(draws, 64, (random) => random & 63)).toBeLessThan(chiSquareLimit(64));
    expect(chiSquare(draws, 100, (random) => randomIntBelow(random, 100))).toBeLessThan(
      chiSquareLimit(100),
    );
  });

  it('is uniform across streams with similar names', () => {
    const draws = Array.from({ length: 64_000 }, (_, i) => randomAt(hashText(`${i}/c`), 0));
    expect(chiSquare(draws, 64, (random) => random >>> 26)).toBeLessThan(chiSquareLimit(64));
  });

  it('has no correlation between consecutive values or between derived values', () => {
    const draws = drawsOf('W>0/c:WRITE');
    const pair = (a: number, b: number) => (a >>> 29) * 8 + (b >>> 29);
    const consecutive = draws.map((random, i) => pair(random, draws[i + 1] ?? 0));
    const derivedPair = (random: number) => pair(deriveRandom(random, 1), deriveRandom(random, 2));
    const baseAndDerivedPair = (random: number) => pair(random, deriveRandom(random, 1));
    expect(chiSquare(consecutive, 64, (bucket) => bucket)).toBeLessThan(chiSquareLimit(64));
    expect(chiSquare(draws, 64, derivedPair)).toBeLessThan(chiSquareLimit(64));
    expect(chiSquare(draws, 64, baseAndDerivedPair)).toBeLessThan(chiSquareLimit(64));
  });

  it('is a pure function of the key and the ordinal', async () => {
    await fc.assert(
      fc.property(word, word, word, (key, ordinal, other) => {
        const first = randomAt(key, ordinal);
        randomAt(other, ordinal);
        expect(randomAt(key, ordinal)).toBe(first);
        expect(Number.isInteger(first) && first >= 0 && first <= 0xffff_ffff).toBe(true);
      }),
    );
  });

  it('keeps randomIntBelow under its limit and reaches both ends of the range', async () => {
    await fc.assert(
      fc.property(word, fc.integer({ min: 1, max: 10_000_000 }), (random, limit) => {
        const value = randomIntBelow(random, limit);
        expect(Number.isInteger(value) && value >= 0 && value < limit).toBe(true);
      }),
    );
    expect(randomIntBelow(0, 6)).toBe(0);
    expect(randomIntBelow(0xffff_ffff, 6)).toBe(5);
  });

  it('produces the same exact values on every platform', () => {
    expect([hashText(''), hashText('W'), hashText('0/c')]).toMatchInlineSnapshot(`
      [
        2872998923,
        2537686225,
        499170685,
      ]
    `);
    expect([
      mixHash(1, 2),
      mixHash(-1, 0xffff_ffff),
      finalizeHash(0),
      finalizeHash(1),
    ]).toMatchInlineSnapshot(`
      [
        2001329867,
        -1203112466,
        0,
        1364076727,
      ]
    `);
    expect([
      randomAt(7, 0),
      randomAt(7, 1),
      deriveRandom(7, 1),
      deriveRandom(7, 2),
    ]).toMatchInlineSnapshot(`
      [
        612140530,
        2104274185,
        2104274185,
        1087460337,
      ]
    `);
  });
});

describe('an actor directory', () => {
  it("derives a link's key from the seed and its names, regardless of registration order", () => {
    const one = new ActorDirectory(5);
    const other = new ActorDirectory(5);
    for (let i = 0; i < 1_000; i++) other.link(other.entry(`x${i}`), 'y', `kind ${i}`);
    const keyIn = (directory: ActorDirectory) =>
      directory.link(directory.entry('W'), '0/c', 'WRITE').key;
    expect(keyIn(other)).toBe(keyIn(one));
    expect(keyIn(new ActorDirectory(6))).not.toBe(keyIn(one));
  });

  it('keeps links distinct even with many message types', () => {
    const directory = new ActorDirectory(1);
    const link = (from: string, to: string, kind: number) =>
      directory.link(directory.entry(from), to, `kind ${kind}`);
    const seen = new Set<unknown>();
    for (let kind = 0; kind < 1_200; kind++)
      for (const to of ['a', 'b', 'c']) seen.add(link('a', to, kind)).add(link(to, 'd', kind));
    expect(seen.size).toBe(7_200);
    expect(new Set([...seen].map((each) => (each as { index: number }).index)).size).toBe(7_200);
    expect(link('a', 'b', 7)).toBe(link('a', 'b', 7));
    expect(link('b', 'a', 7).key).not.toBe(link('a', 'b', 7).key);
  });

  it('has no index for an unregistered actor', () => {
    const directory = new ActorDirectory(1);
    expect(directory.indexOf('W')).toBeUndefined();
    expect(directory.entry('W').index).toBe(directory.indexOf('W'));
    expect(directory.names).toEqual(['W']);
  });
});

describe('a quantile table', () => {
  const table = Array.from({ length: QUANTILE_COUNT }, (_, i) =>
    Math.round(1_000_000 * quantileRankAt(i)),
  );

  it('has ranks that rise from 0 to 1', () => {
    const ranks = table.map((_, index) => quantileRankAt(index));
    expect(ranks[0]).toBe(0);
    expect(ranks[16]).toBe(0.5);
    expect(ranks[32]).toBe(0.75);
    expect(ranks.at(-1)).toBe(1);
    expect(ranks.every((rank, i) => i === 0 || rank > (ranks[i - 1] ?? 1))).toBe(true);
  });

  it('returns the value at the rank that the random number represents', async () => {
    await fc.assert(
      fc.property(word, (random) => {
        expect(
          Math.abs(sampleDurationUs(table, random) - (random / 2 ** 32) * 1_000_000),
        ).toBeLessThan(2);
      }),
    );
    for (const random of [0, 1, 0x7fff_ffff, 0x8000_0000, 0xfffe_ffff, 0xffff_0000, 0xffff_ffff])
      expect(
        Math.abs(sampleDurationUs(table, random) - (random / 2 ** 32) * 1_000_000),
      ).toBeLessThan(2);
  });

  it('rounds to the nearest microsecond', () => {
    expect(sampleDurationUs([0, 10], 2 ** 27 * 0.14)).toBe(1);
    expect(sampleDurationUs([0, 10], 2 ** 27 * 0.16)).toBe(2);
  });

  it('is monotonic in the random number', async () => {
    const values = fc.array(fc.nat(1_000), {
      minLength: QUANTILE_COUNT,
      maxLength: QUANTILE_COUNT,
    });
    await fc.assert(
      fc.property(values, word, word, (steps, one, other) => {
        let sum = 0;
        const rising = steps.map((step) => (sum += step));
        const [less, more] = one < other ? [one, other] : [other, one];
        expect(sampleDurationUs(rising, less)).toBeLessThanOrEqual(sampleDurationUs(rising, more));
      }),
    );
  });

  it('is continuous at the boundaries between octaves', () => {
    for (let octave = 1; octave < 16; octave++) {
      const edge = 2 ** 32 - 2 ** (32 - octave);
      expect(sampleDurationUs(table, edge)).toBe(table[octave * 16]);
      expect((table[octave * 16] ?? 0) - sampleDurationUs(table, edge - 1)).toBeLessThanOrEqual(1);
    }
  });
});
