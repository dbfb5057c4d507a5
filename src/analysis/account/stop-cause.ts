import type { Micros } from '../../sim/engine/time.ts';
import type { Piece } from './clients/pieces.ts';

/**
 * Names why writes have stopped at a time, or why they had, if the stop is over by then. The account
 * blames a missing writer until the next commit, although a writer opens before its clients reconnect.
 */
export function stopCauseAt(
  { cause, phases, fromUs, evidentUs = fromUs, toUs, isOpen }: Piece,
  us: Micros,
): string | undefined {
  const isOver = !isOpen && us >= toUs;
  // A stop can begin with a write that was sent before the writer failed.
  const sinceUs = isOver ? evidentUs : Math.max(us, evidentUs);
  const last = phases?.at(-1);
  const hasWriter = last?.kind === 'reconnecting' && last.fromUs <= sinceUs;
  return cause === 'no writer' && hasWriter ? 'clients reconnecting' : cause;
}
