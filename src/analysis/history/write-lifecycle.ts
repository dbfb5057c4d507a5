import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryMessage } from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { Lsn, SessionId } from '../../sim/database/ids.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';

/** What one write passes, in order. */
export const WRITE_STAGES = ['asked', 'sent', 'stored', 'durable', 'answered'] as const;

/** One write, from the statement that asks for it to the answer that its client hears. */
export interface WriteLifecycle {
  readonly session: SessionId;
  readonly text: string;
  /** When its client sent the statement. */
  readonly sinceUs: Micros;
  /** Its records, oldest first. */
  readonly records: readonly Lsn[];
  /** The record that makes it lasting; null until it is written. */
  readonly commitLsn: Lsn | null;
  /** The newest record that was sent since the write was asked for; it may leave before its commit is queued. */
  readonly sentLsn: Lsn;
  /** The first copy that had it on disk. */
  readonly storedBy: string | null;
  /** Where it passed each station, in order. */
  readonly stages: readonly Position[];
}

const WRITE_STATEMENT_KINDS: readonly Statement['kind'][] = ['insert', 'update', 'delete'];

const isWrite = ({ statement }: QueryMessage): boolean =>
  WRITE_STATEMENT_KINDS.includes(statement.kind);

function startLifecycle({ envelope, ...at }: AuroraEvent): WriteLifecycle | null {
  if (envelope.type !== 'QUERY') return null;
  const query = envelope.message;
  if (!isWrite(query)) return null;
  return {
    session: query.session,
    text: query.text,
    sinceUs: envelope.sentUs,
    records: [],
    commitLsn: null,
    sentLsn: 0,
    storedBy: null,
    stages: [toPosition(at)],
  };
}

const toPosition = ({ timeUs, n }: Position): Position => ({ timeUs, n });

/** Whether a note takes a write past the station that comes next. */
function reachesNextStage(
  { commitLsn, sentLsn, stages }: WriteLifecycle,
  note: AuroraNote,
): boolean {
  if (commitLsn === null) return false;
  switch (WRITE_STAGES[stages.length]) {
    case 'sent':
      return sentLsn >= commitLsn;
    case 'stored':
      return note.type === 'persisted' && note.last >= commitLsn;
    case 'durable':
      return note.type === 'commit-returned' && note.lsn === commitLsn;
    default:
      return false;
  }
}

/** What is known of its records after one more note. */
function trackRecords(lifecycle: WriteLifecycle, note: AuroraNote): WriteLifecycle {
  if (note.type === 'batch-sent') return { ...lifecycle, sentLsn: note.last };
  if (!('session' in note) || note.session !== lifecycle.session) return lifecycle;
  if (note.type === 'mtr-closed') {
    return { ...lifecycle, records: [...lifecycle.records, ...note.records.map(({ lsn }) => lsn)] };
  }
  return note.type === 'commit-queued' ? { ...lifecycle, commitLsn: note.lsn } : lifecycle;
}

function applyNote(before: WriteLifecycle, note: AuroraNote, at: Position): WriteLifecycle {
  const lifecycle = trackRecords(before, note);
  if (!reachesNextStage(lifecycle, note)) return lifecycle;
  const storedBy = note.type === 'persisted' ? note.host : lifecycle.storedBy;
  return { ...lifecycle, storedBy, stages: [...lifecycle.stages, toPosition(at)] };
}

const isClientReply = ({ session, stages }: WriteLifecycle, { envelope }: AuroraEvent): boolean =>
  stages.length === WRITE_STAGES.length - 1 &&
  envelope.type === 'REPLY' &&
  envelope.message.session === session;

/** The newest write after one more event; null before the first. */
export function advanceWriteLifecycle(
  lifecycle: WriteLifecycle | null,
  event: AuroraEvent,
): WriteLifecycle | null {
  const started = startLifecycle(event);
  const current = started ?? lifecycle;
  if (current === null) return null;
  if (isClientReply(current, event))
    return { ...current, stages: [...current.stages, toPosition(event)] };
  return event.notes.reduce((updated, note) => applyNote(updated, note, event), current);
}
