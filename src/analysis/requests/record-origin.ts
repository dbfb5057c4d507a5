import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn, SessionId } from '../../sim/database/ids.ts';

const mtrThatLogged = ({ notes }: AuroraEvent, lsn: Lsn) =>
  notes
    .filter((note) => note.type === 'mtr-closed')
    .find(({ records }) => records.some((record) => record.lsn === lsn));

/**
 * Searches `events`, which must be ordered newest first, for the text of the statement that
 * produced the record at `lsn`.
 */
export function findStatementForRecord(events: Iterable<AuroraEvent>, lsn: Lsn): string | null {
  let session: SessionId | null = null;
  for (const event of events) {
    session ??= mtrThatLogged(event, lsn)?.session ?? null;
    const { message } = event.envelope;
    if (message.type === 'QUERY' && message.session === session) return message.text;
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

/** Searches `events`, newest first, for the sender of a segment's record: the writer, or a peer. */
export function findRecordSource(events: Iterable<AuroraEvent>, segment: SegmentId, lsn: Lsn) {
  for (const { notes } of events) {
    const note = notes
      .filter((each) => each.type === 'persisted' || each.type === 'gossip-filled')
      .find((each) => each.segment === segment && each.first <= lsn && lsn <= each.last);
    if (note) return { from: note.type === 'persisted' ? 'writer' : note.peer } as const;
  }
  return null;
}
