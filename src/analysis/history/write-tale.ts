import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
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
  readonly commit: Lsn | null;
  /** The newest record that was sent since the write was asked for; it may leave before its commit is queued. */
  readonly sent: Lsn;
  /** The first copy that had it on disk. */
  readonly storedBy: string | null;
  /** Where it passed each station, in order. */
  readonly passed: readonly Position[];
}

const WRITES: readonly Statement['kind'][] = ['insert', 'update', 'delete'];

const isWrite = ({ statement }: QueryMessage): boolean => WRITES.includes(statement.kind);

function begun({ envelope, ...at }: AuroraEvent): WriteLifecycle | null {
  if (envelope.type !== 'QUERY') return null;
  const query = envelope.message;
  if (!isWrite(query)) return null;
  return {
    session: query.session,
    text: query.text,
    sinceUs: envelope.sentUs,
    records: [],
    commit: null,
    sent: 0,
    storedBy: null,
    passed: [placeOf(at)],
  };
}

const placeOf = ({ timeUs, n }: Position): Position => ({ timeUs, n });

/** Whether a note takes a write past the station that comes next. */
function passes({ commit, sent, passed }: WriteLifecycle, note: AuroraNote): boolean {
  if (commit === null) return false;
  switch (WRITE_STAGES[passed.length]) {
    case 'sent':
      return sent >= commit;
    case 'stored':
      return note.type === 'persisted' && note.last >= commit;
    case 'durable':
      return note.type === 'commit-returned' && note.lsn === commit;
    default:
      return false;
  }
}

/** What is known of its records after one more note. */
function recorded(lifecycle: WriteLifecycle, note: AuroraNote): WriteLifecycle {
  if (note.type === 'batch-sent') return { ...lifecycle, sent: note.last };
  if (!('session' in note) || note.session !== lifecycle.session) return lifecycle;
  if (note.type === 'mtr-closed') {
    return { ...lifecycle, records: [...lifecycle.records, ...note.records.map(({ lsn }) => lsn)] };
  }
  return note.type === 'commit-queued' ? { ...lifecycle, commit: note.lsn } : lifecycle;
}

function noted(before: WriteLifecycle, note: AuroraNote, at: Position): WriteLifecycle {
  const lifecycle = recorded(before, note);
  if (!passes(lifecycle, note)) return lifecycle;
  const storedBy = note.type === 'persisted' ? note.host : lifecycle.storedBy;
  return { ...lifecycle, storedBy, passed: [...lifecycle.passed, placeOf(at)] };
}

const isClientReply = ({ session, passed }: WriteLifecycle, { envelope }: AuroraEvent): boolean =>
  passed.length === WRITE_STAGES.length - 1 &&
  envelope.type === 'REPLY' &&
  envelope.message.session === session;

/** The newest write after one more event; null before the first. */
export function afterEvent(
  lifecycle: WriteLifecycle | null,
  event: AuroraEvent,
): WriteLifecycle | null {
  const fresh = begun(event);
  const now = fresh ?? lifecycle;
  if (now === null) return null;
  if (isClientReply(now, event)) return { ...now, passed: [...now.passed, placeOf(event)] };
  return event.notes.reduce((updated, note) => noted(updated, note, event), now);
}
