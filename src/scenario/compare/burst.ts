/** The bursts of writes that precede the reader's word in Compare, or a crash. */
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import {
  endOfInstant,
  type Micros,
  millis,
  type Position,
  seconds,
} from '../../sim/engine/time.ts';
import type { ActOf } from '../acts/act-families.ts';

/** In writes per second. */
export const BURST_RATES = [30, 600, 1_000, 1_500] as const;
/** One applier, as in the paper, or four, which is today's default. */
export const APPLIER_CHOICES = [1, 4] as const;
export const BURST_US: Micros = millis(500);

export type BurstAct = ActOf<'write'> & { readonly perSecond: number };

const pacedWrites = (perSecond: number): BurstAct => ({
  op: 'write',
  count: Math.round((perSecond * BURST_US) / seconds(1)),
  perSecond,
});

export const burstAct = (perSecond: number, appliers: number): BurstAct => ({
  ...pacedWrites(perSecond),
  appliers,
});

/** The sizes of MySQL's redo log to choose from. The middle one is its default. */
export const LOG_SIZES_MB = [64, 256, 1_000] as const;
const CRASH_BURST_RATE = 1_500;
/** The crash comes before the burst ends, because MySQL empties its log soon after that. */
export const CRASH_AFTER_US: Micros = millis(450);
/** Compare chooses the moment of the crash between this time and the burst's end (see `backlog-peak.ts`). */
export const MIN_CRASH_AFTER_US: Micros = millis(350);

/** Returns the two interventions of "Crash during a burst", which starts at `at`. */
export const crashDuringBurst = (
  at: Position,
  logMb: number,
  writer: ActorId = INITIAL_WRITER_ID,
  afterUs = CRASH_AFTER_US,
  perSecond = CRASH_BURST_RATE,
): readonly [burst: Intervention & { readonly act: BurstAct }, crash: Intervention] => [
  { at, act: { ...pacedWrites(perSecond), logMb } },
  { at: endOfInstant(at.timeUs + afterUs), act: { op: 'crash', target: writer } },
];

export const isBurst = (act: Act): act is BurstAct =>
  act.op === 'write' && act.perSecond !== undefined;

export const burstLengthUs = ({ count, perSecond }: BurstAct): Micros => seconds(count / perSecond);
