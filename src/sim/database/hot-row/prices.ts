/**
 * The values of the workload's hot row. They are rising prices, so that a picture of several reads as
 * one row's history, in order.
 */
import type { Value } from '../ids.ts';
import { DEFAULT_KEYS, initialItem, mapRows, type VolumeSpec } from '../volume.ts';

/** The prices of one round. Their steps are uneven, because consecutive numbers look like IDs. */
const PRICES = [12, 15, 19, 24, 30];
const DOLLARS_PER_ROUND = 20;
/** The prices start over after $9990, because a fifth digit would not fit a record on a phone. */
const ROUNDS = 499;

/** Returns the price at a position in the sequence. Position 0 is the row's initial value. */
export function hotRowPrice(position: number): string {
  const round = Math.floor(position / PRICES.length) % ROUNDS;
  return `$${round * DOLLARS_PER_ROUND + (PRICES[position % PRICES.length] ?? 0)}`;
}

/** Built volumes are cached by identity, so the same arguments must return the same object. */
const latestPriced = new WeakMap<VolumeSpec, { readonly id: number; readonly spec: VolumeSpec }>();

/** Gives order `id` the initial price, unless the scenario has its own values for that row. */
export function withInitialPrice(spec: VolumeSpec, id: number): VolumeSpec {
  const latest = latestPriced.get(spec);
  if (latest?.id === id) return latest.spec;
  const item = initialItem((id - DEFAULT_KEYS.first) / DEFAULT_KEYS.step);
  const isBuiltIn = (row: readonly Value[]) => row.length === 2 && row[0] === id && row[1] === item;
  const priced = mapRows(spec, 'shop', 'orders', (row) =>
    isBuiltIn(row) ? [id, hotRowPrice(0)] : row,
  );
  latestPriced.set(spec, { id, spec: priced });
  return priced;
}
