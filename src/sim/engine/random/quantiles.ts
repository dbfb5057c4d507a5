import type { Micros } from '../time.ts';

/**
 * A latency distribution, stored as 257 quantiles in integer microseconds.
 *
 * The ranks from 0 to 1 are divided into 16 intervals, called octaves: 0 to 1/2, 1/2 to 3/4, and so
 * on, with the last one extending to 1. Each octave has 16 evenly spaced entries, and a final entry
 * holds rank 1. The tail is thus resolved up to rank 1 − 1/524288, and p99 is as precise as the
 * median.
 */
export type QuantileTable = readonly number[];

/**
 * Decodes a delta-encoded table. Delta encoding makes the tables a quarter of the size after
 * compression.
 */
export function quantilesFromDeltas(deltas: readonly number[]): QuantileTable {
  let value = 0;
  return deltas.map((delta) => {
    value += delta;
    return value;
  });
}

const OCTAVES = 16;
const STEP_BITS = 4;
const STEPS_PER_OCTAVE = 1 << STEP_BITS;

export const QUANTILE_COUNT = OCTAVES * STEPS_PER_OCTAVE + 1;

/** Returns the quantile rank, from 0 to 1, of the table entry at `index`. */
export function quantileRankAt(index: number): number {
  const octave = Math.min(index >> STEP_BITS, OCTAVES - 1);
  const start = 1 - 1 / (1 << octave);
  const width = 1 / (1 << Math.min(octave + 1, OCTAVES - 1));
  return start + (width * (index - octave * STEPS_PER_OCTAVE)) / STEPS_PER_OCTAVE;
}

/**
 * Samples a duration by treating a uniform 32-bit value as a rank and interpolating linearly
 * between table entries.
 */
export function sampleDurationUs(table: QuantileTable, random: number): Micros {
  const octave = Math.min(Math.clz32(~random), OCTAVES - 1);
  const bits = 31 - Math.min(octave, OCTAVES - 2) - STEP_BITS;
  const index = octave * STEPS_PER_OCTAVE + ((random >>> bits) & (STEPS_PER_OCTAVE - 1));
  const low = table[index] ?? 0;
  const high = table[index + 1] ?? low;
  const stepSize = 1 << bits;
  return low + Math.floor(((high - low) * (random & (stepSize - 1))) / stepSize + 0.5);
}
