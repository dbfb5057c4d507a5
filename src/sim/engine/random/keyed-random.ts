/**
 * Deterministic randomness without a shared generator. Each value is a pure function of a stream
 * key and its ordinal in the stream. The key is derived from the seed, sender, receiver and message
 * type (`actor-directory.ts`), so a fault in one place does not change the random values anywhere
 * else.
 *
 * Only 32-bit integer arithmetic is used, so results are identical on every platform.
 * `quantiles.ts` turns random values into latencies, using the distributions in
 * `latency-tables.ts`.
 */

/** Mixes a 32-bit word into a hash, using the body step of MurmurHash3. */
export function mixHash(hash: number, word: number): number {
  let k = Math.imul(word | 0, 0xcc9e2d51);
  k = (k << 15) | (k >>> 17);
  let h = hash ^ Math.imul(k, 0x1b873593);
  h = (h << 13) | (h >>> 19);
  return (Math.imul(h, 5) + 0xe6546b64) | 0;
}

/** Applies the MurmurHash3 finalizer, so that every output bit depends on every input bit. */
export function finalizeHash(hash: number): number {
  let h = hash;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

/** Returns a 32-bit hash of a string: FNV-1a followed by `finalizeHash`. */
export function hashText(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return finalizeHash(hash);
}

/** Returns the `ordinal`-th unsigned 32-bit random value of the stream identified by `key`. */
export const randomAt = (key: number, ordinal: number): number =>
  finalizeHash(mixHash(key, ordinal));

/** Derives an independent random value from `random`. Each `salt` gives a different one. */
export const deriveRandom = (random: number, salt: number): number =>
  finalizeHash(mixHash(random, salt));

/** Maps a uniform 32-bit value to an integer from 0 (inclusive) to `limit` (exclusive). */
export const randomIntBelow = (random: number, limit: number): number =>
  Math.floor((random * limit) / 0x1_0000_0000);
