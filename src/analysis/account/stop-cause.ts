import type { Micros } from '../../sim/engine/time.ts';
import type { Account } from './account.ts';
import type { Piece } from './clients/pieces.ts';
import { type MachineSpan, periodAt } from './machines/machine.ts';

const isOpenWriter = ({ role, status }: MachineSpan): boolean =>
  role === 'writer' && ['healthy', 'slow'].includes(status.name);

/**
 * Names why writes have stopped at a time, or why they had, if the stop is over by then. The account
 * blames a missing writer until the next commit, although a writer opens before its clients reconnect.
 */
export function stopCauseAt(
  { machines }: Account,
  { cause, fromUs, evidentUs = fromUs, toUs, isOpen }: Piece,
  us: Micros,
): string | undefined {
  if (cause !== 'no writer') return cause;
  const isOver = !isOpen && us >= toUs;
  // A stop can begin with a write that was sent before the writer failed.
  const sinceUs = isOver ? evidentUs : Math.max(us, evidentUs);
  const hasWriter = machines.some(({ spans }) => {
    const span = periodAt(spans, sinceUs);
    return span && isOpenWriter(span) && (!isOver || span.toUs >= toUs);
  });
  return hasWriter ? 'clients reconnecting' : cause;
}
