/** The parts of write forwarding that the writer and the replicas share. */

import type { SessionId } from '../../database/ids.ts';
import { arm, disarm, type Effect } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ForwardTimerMessage } from '../messages/messages-forwarding.ts';
export const IDLE_TIMEOUT_ERROR =
  'The forwarded transaction was idle for a minute (aurora_fwd_writer_idle_timeout) and was rolled back. Start it again.';

/** Returns the list with `item` replacing any entry that has the same session ID. */
export const upsertById = <T extends { readonly id: SessionId }>(
  items: readonly T[],
  item: T,
): readonly T[] => [...items.filter(({ id }) => id !== item.id), item];

export function armForwardTimer(session: SessionId, delayUs: Micros): Effect {
  const due: ForwardTimerMessage = { type: 'FORWARD_DUE', session };
  return arm(`forward ${session}`, delayUs, due);
}

export const disarmForwardTimer = (session: SessionId): Effect => disarm(`forward ${session}`);
