import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn, SessionId } from '../../sim/database/ids.ts';

/** Where a segment got a record from: the writer, or a peer segment through gossip. */
export type RecordSource = { readonly from: 'writer' } | { readonly from: SegmentId };

const mtrThatLogged = ({ notes }: AuroraEvent, lsn: Lsn) =>
  notes
    .filter((note) => note.type === 'mtr-closed')
    .find(({ records }) => records.some((record) => record.lsn === lsn));

const queryTextOf = ({ envelope }: AuroraEvent, session: SessionId): string | null => {
  if (envelope.type !== 'QUERY') return null;
  const query = envelope.message;
  return query.session === session ? query.text : null;
};

/**
 * Searches `events`, which must be ordered newest first, for the text of the statement that
 * produced the record at `lsn`.
 */
export function findStatementForRecord(events: Iterable<AuroraEvent>, lsn: Lsn): string | null {
  let session: SessionId | null = null;
  for (const event of events) {
    session ??= mtrThatLogged(event, lsn)?.session ?? null;
    const text = session === null ? null : queryTextOf(event, session);
    if (text !== null) return text;
  }
  return null;
}

/** Returns the record at `lsn`, if `events` include the one that logged it. */
export function findLoggedRecord(events: Iterable<AuroraEvent>, lsn: Lsn): LogRecord | undefined {
  for (const event of events) {
    const mtr = mtrThatLogged(event, lsn);
    if (mtr) return mtr.records.find((record) => record.lsn === lsn);
  }
  return undefined;
}

const rangeContains = ({ first, last }: { first: Lsn; last: Lsn }, lsn: Lsn): boolean =>
  lsn >= first && lsn <= last;

function recordSourcesIn(note: AuroraNote, segment: SegmentId, lsn: Lsn): readonly RecordSource[] {
  if (note.type !== 'persisted' && note.type !== 'gossip-filled') return [];
  if (note.segment !== segment || !rangeContains(note, lsn)) return [];
  return [{ from: note.type === 'persisted' ? 'writer' : note.peer }];
}

/**
 * Searches `events`, which must be ordered newest first, for the source from which `segment`
 * received the record at `lsn`.
 */
export function findRecordSource(
  events: Iterable<AuroraEvent>,
  segment: SegmentId,
  lsn: Lsn,
): RecordSource | null {
  for (const event of events) {
    const [source] = event.notes.flatMap((note) => recordSourcesIn(note, segment, lsn));
    if (source) return source;
  }
  return null;
}
