/**
 * MySQL's backlog rises and falls with each checkpoint, so at a fixed time a large log can have less to
 * replay than a small one. A crash at a peak puts the sizes in order.
 */
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Position } from '../../sim/engine/time.ts';
import { buildRecoveryView } from '../../sim/mysql/recovery-view.ts';
import type { BaselineKernel } from '../../sim/mysql/view.ts';
import { BURST_US, CRASH_AFTER_US, crashDuringBurst, MIN_CRASH_AFTER_US } from './burst.ts';

/** Returns “Crash during a burst”, with the crash at the highest of the last peaks. `mysql` stands at `at`. */
export function crashAtBacklogPeak(
  mysql: BaselineKernel,
  at: Position,
  logMb: number,
  writer?: ActorId,
): readonly [burst: Intervention, crash: Intervention] {
  const [burst] = crashDuringBurst(at, logMb);
  const fork = mysql.fork([burst]);
  let peak = { afterUs: CRASH_AFTER_US, records: 0 };
  for (const { timeUs, notes } of fork.runUntil(at.timeUs + BURST_US)) {
    // A checkpoint that has been sent reaches the disk in spite of a crash.
    const afterUs = timeUs - 1 - at.timeUs;
    const isPeak = notes.some((note) => note.type === 'write-begun' && note.block === 'checkpoint');
    const records =
      isPeak && afterUs >= MIN_CRASH_AFTER_US ? buildRecoveryView(fork).pile.length : 0;
    if (records > peak.records) peak = { afterUs, records };
  }
  return crashDuringBurst(at, logMb, writer, peak.afterUs);
}
