import { formatShortDuration } from '../../../graphics/scene/drawing/quantity-text.ts';
import type { Micros } from '../../../sim/engine/time.ts';

/** LSNs are names, not amounts: digits without separators. */
export const formatLsn = (lsn: number): string => (lsn > 0 ? String(lsn) : '–');

/** Speeds that have a shorter name than their number. */
const RATE_LABELS: Readonly<Record<Micros, string>> = { 500: '½ ms', 60000000: '1 minute' };

/** So much simulated time. */
export const formatRateDuration = (rateUs: Micros): string =>
  RATE_LABELS[rateUs] ?? formatShortDuration(rateUs);

/** What the clock is doing, in words. */
export const formatPlaybackRate = (rateUs: Micros): string =>
  `${formatRateDuration(rateUs)} per second`;
