import type { Micros } from '../../sim/engine/time.ts';
import { formatShortDuration } from '../../text/time.ts';

/**
 * Formats an LSN without thousands separators, since it is an identifier. Zero is shown as a dash.
 */
export const formatLsn = (lsn: number): string => (lsn > 0 ? String(lsn) : '–');

/** Special labels for playback rates that read better than the default format. */
const RATE_LABELS: Readonly<Record<Micros, string>> = { 500: '½ ms', 60000000: '1 minute' };

/** Formats the simulated time that passes per second of playback. */
export const formatRateDuration = (rateUs: Micros): string =>
  RATE_LABELS[rateUs] ?? formatShortDuration(rateUs);

/** Formats a playback rate, such as "½ ms per second". */
export const formatPlaybackRate = (rateUs: Micros): string =>
  `${formatRateDuration(rateUs)} per second`;
