import { formatShortDuration } from '../../../graphics/scene/drawing/amount-words.ts';
import type { Micros } from '../../../sim/engine/time.ts';

/** LSNs are names, not amounts: digits without separators. */
export const lsnText = (lsn: number): string => (lsn > 0 ? String(lsn) : '–');

/** Speeds that have a shorter name than their number. */
const CALLED: Readonly<Record<Micros, string>> = { 500: '½ ms', 60000000: '1 minute' };

/** So much simulated time. */
export const rateText = (rateUs: Micros): string => CALLED[rateUs] ?? formatShortDuration(rateUs);

/** What the clock is doing, in words. */
export const paceText = (rateUs: Micros): string => `${rateText(rateUs)} per second`;
