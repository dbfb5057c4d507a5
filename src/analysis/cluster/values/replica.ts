/** Finds what a replica last did with the followed row's redo, and whether it has evicted the page. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Replica } from '../../../sim/aurora/replica/replica.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { type RowAddress, valueInRecord } from '../../requests/row/row-value.ts';
import type { Context } from '../context.ts';
import type { StreamActivity } from '../value-model.ts';

/** The searches cover this many recent events. */
const MAX_EVENTS = 1_000;

/** Yields the replica's events, newest first, since it started or last read the row's page. */
function* recentEvents({ eventsNewestFirst }: Context, id: string, { page }: RowAddress) {
  let age = 0;
  for (const event of eventsNewestFirst()) {
    if (++age > MAX_EVENTS) return;
    const { envelope, notes } = event;
    if (envelope.to !== id || envelope.lost !== null) continue;
    if (notes.some(({ type }) => type === 'instance')) return;
    if (envelope.type === 'PAGE' && envelope.message.page.no === page) return;
    yield event;
  }
}

const isQueued = ({ queue }: Replica, lsn: Lsn): boolean =>
  queue.at(queue.firstIndex((each) => each.lsn >= lsn))?.lsn === lsn;

type Outcome = Pick<StreamActivity, 'kind' | 'lsn' | 'atUs'>;

const outcomesOf = ({ notes, timeUs: atUs }: AuroraEvent): readonly Outcome[] =>
  notes.flatMap((note): Outcome | [] => {
    if (note.type === 'replica-applied') return { kind: 'applied', lsn: note.lsn, atUs };
    return note.type === 'replica-skipped' ? { kind: 'skipped', lsn: note.lsn, atUs } : [];
  });

function latestRecord(context: Context, replica: Replica, row: RowAddress): StreamActivity | null {
  const later: AuroraEvent[] = [];
  for (const event of recentEvents(context, replica.id, row)) {
    const { envelope, timeUs: atUs } = event;
    later.push(event);
    const records = envelope.type === 'STREAM' ? envelope.message.records : [];
    const record = records.findLast((each) => valueInRecord(each, row) !== undefined);
    if (!record) continue;
    const [{ lsn }, value] = [record, valueInRecord(record, row) ?? null];
    if (isQueued(replica, lsn)) return { kind: 'queued', lsn, value, atUs };
    const outcome = later.flatMap(outcomesOf).find((each) => each.lsn === lsn);
    return outcome ? { ...outcome, value } : null;
  }
  return null;
}

/** The followed write remembers its record, however many events have passed. */
function followedRecord(context: Context, replica: Replica): StreamActivity | null {
  const { write, request } = context;
  if (!write || !request.change || write.isDiscarded) return null;
  const { lsn, after: value } = request.change;
  const kind = isQueued(replica, lsn) ? 'queued' : write.replayed[replica.id];
  return kind ? { kind, lsn, value } : null;
}

export function streamActivity(
  context: Context,
  replica: Replica,
  row: RowAddress,
  isCached: boolean,
): StreamActivity | null {
  if (context.hides('replica stream')) return null;
  const [followed, latest] = [
    followedRecord(context, replica),
    latestRecord(context, replica, row),
  ];
  const isLatest = followed ? followed.lsn === latest?.lsn : context.shows('replica activity');
  const record = isLatest ? latest : followed;
  // Once the page has been evicted or fetched, the record's fate no longer explains what it shows.
  return record?.kind === (isCached ? 'skipped' : 'applied') ? null : record;
}

export function hasEvicted(context: Context, replica: Replica, row: RowAddress): boolean {
  if (context.hides('replica stream')) return false;
  for (const { notes } of recentEvents(context, replica.id, row))
    if (notes.some((note) => note.type === 'evicted' && note.page === row.page)) return true;
  return false;
}
