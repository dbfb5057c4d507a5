/** Shows a restarted segment's gap, and the records that a peer copies into it. */
import { min } from 'd3-array';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Context } from '../context.ts';
import type { NodeModel, Note } from '../model.ts';

/** Returns the LSN at which the earliest gap ends, or null if no record has arrived beyond one. */
export function firstGapEnd({ options: { catchUps = [] } }: Context): Lsn | null {
  return min(catchUps, ({ gapEnd }) => gapEnd) ?? null;
}

export const isCatchingUp = ({ options }: Context, id: string): boolean =>
  options.catchUps?.some(({ segment, filled }) => segment === id && !filled) ?? false;

/** Returns the catch-up in which the segment is receiving records or, until they arrive, sending them. */
const findTransfer = ({ options: { catchUps = [] } }: Context, id: string | undefined) =>
  catchUps.find(({ segment, transfer }) => transfer && segment === id) ??
  catchUps.find(({ transfer, filled }) => transfer && transfer.peer === id && !filled);

export function gossipRange(context: Context, segment?: SegmentView): NodeModel['gossip'] {
  const found = findTransfer(context, segment?.id);
  if (!found?.transfer) return undefined;
  const { first, last } = found.transfer;
  // A peer also sends the records beyond the gap, which the segment already has.
  return { first, last: Math.min(last, found.gapEnd ?? last) };
}

export function gossipNote(context: Context, { id }: SegmentView): Note | null {
  const found = findTransfer(context, id);
  if (!found) return isCatchingUp(context, id) ? { wordings: ['catching up'], tone: 'warn' } : null;
  const received = found.filled ? 'gap filled' : 'receiving';
  return { wordings: [found.segment === id ? received : 'sending'], tone: 'gossip' };
}
