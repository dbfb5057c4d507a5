import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryResult } from '../../sim/database/statements/statement.ts';
import { comparePositions } from '../../sim/engine/time.ts';
import { findFirstEventAtOrAfter } from '../run/find-first-event.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';
import type { CheckedEventQuery } from './console-arguments.ts';

/** One simulation event as plain data, as returned by `events()`. */
export interface EventRow {
  readonly count: number;
  readonly timeUs: number;
  readonly n: number;
  readonly type: string;
  readonly from: string;
  readonly to: string;
  readonly sentUs: number;
  readonly timer: string | null;
  readonly lost: string | null;
  readonly accepted: boolean;
  /** The structured log entries that the event produced. Their fields depend on `type`. */
  readonly notes: readonly { readonly type: string; readonly [field: string]: unknown }[];
  /** The statement's result if this event is a reply to a SQL statement, otherwise null. */
  readonly result: QueryResult | null;
  readonly sent: number;
}

export const jsonClone = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

function toEventRow({ envelope, ...event }: AuroraEvent): EventRow {
  const { type, from, to, sentUs, timer, lost, message } = envelope;
  const { count, timeUs, n, accepted, notes, sent } = event;
  return jsonClone<EventRow>({
    count,
    timeUs,
    n,
    type,
    from,
    to,
    sentUs,
    timer,
    lost,
    accepted,
    notes,
    result: type === 'REPLY' ? message.result : null,
    sent: sent.length,
  });
}

const matchesEventQuery = (
  { envelope, notes }: AuroraEvent,
  { type, actor }: CheckedEventQuery,
): boolean =>
  (type === null || envelope.type === type || notes.some((note) => note.type === type)) &&
  (actor === null || envelope.from === actor || envelope.to === actor);

/**
 * Yields the events that match the query, oldest first. It is a generator because all events of a
 * long run might not fit in memory.
 */
export function* queryEvents(
  player: ReadonlyPlayer,
  query: CheckedEventQuery,
): Generator<EventRow> {
  let remaining = query.limit;
  for (
    let count = query.from ? findFirstEventAtOrAfter(player, query.from) : 1;
    remaining > 0;
    count++
  ) {
    const event = player.eventAt(count);
    if (event === null || comparePositions(event, query.to ?? event) > 0) return;
    if (!matchesEventQuery(event, query)) continue;
    yield toEventRow(event);
    remaining--;
  }
}
