import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { comparePositions } from '../../sim/engine/time.ts';
import { runToCompletion } from '../clock/sliced-task.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';
import { findEvent } from './find-event.ts';

/** Returns the statement that reaches an instance in this event, if there is one. */
export const statementIn = ({ envelope }: AuroraEvent): Statement | undefined =>
  envelope.type === 'QUERY' ? envelope.message.statement : undefined;

/**
 * Returns the event in which the first matching statement of a `sql` act reaches an instance, or
 * null if the run has not been computed that far. The act may have queued behind earlier ones.
 */
export function findStatement(
  player: ReadonlyPlayer,
  { at, act }: Intervention,
  matches: (statement: Statement) => boolean,
): AuroraEvent | null {
  if (act.op !== 'sql') return null;
  // No event matches exactly, so the binary search closes in on the first one after the act.
  let first = Infinity;
  const compare = (event: AuroraEvent): number => {
    if (comparePositions(event, at) <= 0) return -1;
    first = Math.min(first, event.count);
    return 1;
  };
  runToCompletion(findEvent(player, compare));
  for (let count = first; count <= player.cachedRange().to; count++) {
    const event = player.eventAt(count);
    if (event?.envelope.type !== 'QUERY') continue;
    const { session, statement } = event.envelope.message;
    if (session === act.session && act.statements.includes(statement) && matches(statement))
      return event;
  }
  return null;
}
