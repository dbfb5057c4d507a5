/** One write: its statement, its transaction's progress, and what its client was told. */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryMessage, QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { type SessionId, SYSTEM_TXN } from '../../sim/database/ids.ts';
import { isDdlStatement } from '../../sim/database/statements/definition.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { type LastSent, lastSentOf, matchReply, withLastSent } from '../events/reply-matcher.ts';
import { advanceWriteProgress, newWriteProgress, type WriteProgress } from './write-progress.ts';

export interface WriteRecord extends WriteProgress {
  /** Null for redo that no client's statement wrote, such as raw records. */
  readonly session: SessionId | null;
  /** Null also if the events were read from the middle of the write. */
  readonly statement: Statement | null;
  readonly text: string;
  /** When the client sent the statement. */
  readonly sinceUs: Micros;
  readonly lastSent: LastSent;
  /** False until a writer starts to run the statement. */
  readonly isAccepted: boolean;
  /** The client's final reply, or null while it waits or its transaction is open. */
  readonly reply: QueryReply | null;
}

export const WRITE_STATEMENT_KINDS: readonly Statement['kind'][] = ['insert', 'update', 'delete'];

export const isWriteOrCommit = (statement: Statement): boolean =>
  WRITE_STATEMENT_KINDS.includes(statement.kind) ||
  statement.kind === 'commit' ||
  isDdlStatement(statement);

/**
 * Returns the record of a statement that arrives at an instance, before that event's notes. Extending a
 * spread object would be several times slower.
 */
export const newWriteRecord = (query: QueryMessage, instance: ActorId, sinceUs: Micros) =>
  Object.assign(newWriteProgress(instance, null), {
    session: query.session,
    statement: query.statement,
    text: query.text,
    sinceUs,
    lastSent: lastSentOf(query, instance),
    isAccepted: false,
    reply: null,
  });

/** Links the statement to the writer that starts it, and to its transaction. */
function identify<W extends WriteRecord>(write: W, note: AuroraNote, actor: ActorId): W {
  if (write.txn !== null || write.reply || !('session' in note) || note.session !== write.session)
    return write;
  if (note.type === 'statement' && !write.isAccepted)
    return { ...write, ...newWriteProgress(actor, null), isAccepted: true };
  // A statement may first split or allocate pages, which is not part of its transaction.
  if (note.type !== 'mtr-closed' || note.txn === SYSTEM_TXN) return write;
  // A replica can forward the statement. The write then belongs to the writer that logs it.
  return { ...write, txn: note.txn, instance: actor };
}

/** Applies a note of `actor`. Returns the same object if the note does not concern the write. */
export const withNote = <W extends WriteRecord>(write: W, note: AuroraNote, actor: ActorId): W =>
  advanceWriteProgress(identify(write, note, actor), note, actor);

/** Applies what the write's client receives and sends in an event. */
export function withClientEvent<W extends WriteRecord>(write: W, event: AuroraEvent): W {
  if (write.reply) return write;
  const reply = matchReply(write.lastSent, event);
  // A transaction may have several statements.
  const isOpen = write.txn !== null && !write.isConfirmed && !write.isRolledBack;
  return !reply || (isOpen && reply.problem === null)
    ? withLastSent(write, event)
    : { ...write, reply };
}
