import type { Lsn } from '../../database/ids.ts';

/**
 * The epochs that a request carries (SIGMOD'18 §2.4, §4.1). A segment rejects epochs older than its
 * own and adopts newer ones, so fencing never has to wait for a lease to expire.
 */
export interface Epochs {
  /** Incremented each time recovery opens the volume for writing. Fences old writers. */
  readonly volume: number;
  /**
   * Incremented by every step of a group's membership change. Fences requests that use an old
   * member list.
   */
  readonly membership: number;
  /**
   * Incremented when the volume grows or changes its quorum model. Fences requests that use an old
   * volume layout.
   */
  readonly geometry: number;
}

export const INITIAL_EPOCHS: Epochs = { volume: 1, membership: 1, geometry: 1 };

/**
 * The LSNs that a recovery annulled (SIGMOD'17 §4.3, '18 §2.4): every record in (`above`, `upTo`]
 * from an older volume epoch, including records still in flight. These LSNs are never allocated
 * again.
 */
export interface TruncationRange {
  readonly epoch: number;
  readonly above: Lsn;
  readonly upTo: Lsn;
}

export const isInRanges = (ranges: readonly TruncationRange[], lsn: Lsn): boolean =>
  ranges.some(({ above, upTo }) => lsn > above && lsn <= upTo);
