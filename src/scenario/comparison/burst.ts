/** The burst of writes that Compare sends before the reader's word. */
import type { Act } from '../../sim/aurora/intervention.ts';
import { type Micros, millis, seconds } from '../../sim/engine/time.ts';
import type { ActOf } from '../acts/act-families.ts';

/** In writes per second. */
export const BURST_RATES = [30, 600, 1_000, 1_500] as const;
/** One applier, as in the paper, or four, which is today's default. */
export const APPLIER_CHOICES = [1, 4] as const;
export const BURST_US: Micros = millis(500);

export type BurstAct = ActOf<'write'> & { readonly perSecond: number };

export const burstAct = (perSecond: number, appliers: number): BurstAct => ({
  op: 'write',
  count: Math.round((perSecond * BURST_US) / seconds(1)),
  perSecond,
  appliers,
});

export const isBurst = (act: Act): act is BurstAct =>
  act.op === 'write' && act.perSecond !== undefined;

export const burstLengthUs = ({ count, perSecond }: BurstAct): Micros => seconds(count / perSecond);
