/** Finds “Crash during a burst” in a run, so that a link needs nothing else to restore the log's size. */
import { BURST_US, isBurst, MIN_CRASH_AFTER_US } from '../../../../scenario/compare/burst.ts';
import { interventionsUpTo, type Run } from '../../../../scenario/run.ts';
import { isInstanceId } from '../../../../sim/aurora/volume/topology.ts';
import type { Micros, Position } from '../../../../sim/engine/time.ts';

export interface CrashBurst {
  readonly at: Position;
  /** The index of its act in the run. */
  readonly index: number;
  readonly perSecond: number;
  readonly logMb: number;
  /** False if the crash has been left out, or replaced by another action. */
  readonly hasCrash: boolean;
  /** When the crash comes, or else the last write. */
  readonly endUs: Micros;
}

/** Returns null if the reader has done anything else between the burst and the playhead. */
export function latestCrashBurst(run: Run, before: Position): CrashBurst | null {
  const applied = interventionsUpTo(run, before);
  const index = applied.findLastIndex(({ act }) => isBurst(act));
  const { at, act } = applied[index] ?? {};
  if (!at || !act || !isBurst(act) || act.logMb === undefined) return null;
  const next = run.interventions[index + 1];
  const afterUs =
    next?.act.op === 'crash' && isInstanceId(next.act.target) ? next.at.timeUs - at.timeUs : 0;
  const hasCrash = MIN_CRASH_AFTER_US <= afterUs && afterUs < BURST_US;
  if (applied.length > index + (hasCrash ? 2 : 1)) return null;
  const endUs = at.timeUs + (hasCrash ? afterUs : BURST_US);
  return { at, index, perSecond: act.perSecond, logMb: act.logMb, hasCrash, endUs };
}
