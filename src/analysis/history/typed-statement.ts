/**
 * Follows a statement that the user typed. It has the steps of any write or read, and can also wait
 * for a lock, leave its transaction open, or be that transaction's COMMIT.
 */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import { type SessionId, SYSTEM_TXN, type TxnId } from '../../sim/database/ids.ts';
import { type FollowedSelect, followSelect, isSelectFinished } from './row/followed-select.ts';
import { positionOf, type WithSteps, withStep } from './step.ts';
import { followWrite, newWrite, type WriteLifecycle } from './write-lifecycle.ts';
import type { WriteProgress } from './write-progress.ts';

/** Returns a transaction's progress just before an event. */
export type ProgressBefore = (txn: TxnId, event: AuroraEvent) => WriteProgress | null;

interface Retrying {
  /** True once the client has begun to look for a writer, which it repeats after each refusal. */
  readonly isRetrying?: true;
}

export type TypedWrite = WriteLifecycle & Retrying;
export type TypedSelect = FollowedSelect & Retrying;

const replyIn = ({ envelope }: AuroraEvent, session: SessionId): QueryReply | null =>
  envelope.type === 'REPLY' && envelope.lost === null && envelope.message.session === session
    ? envelope.message
    : null;

const reconnects = ({ notes }: AuroraEvent, session: SessionId): boolean =>
  notes.some(
    (note) => note.type === 'reconnect' && note.session === session && note.state === 'lost',
  );

/** True if the client answers a refusal with an error, as it does inside a transaction. */
function givesUp({ isRetrying }: Retrying, event: AuroraEvent, session: SessionId): boolean {
  if (isRetrying || !replyIn(event, session)?.refused || reconnects(event, session)) return false;
  return !event.sent.some((each) => each.type === 'QUERY' && each.message.begins);
}

/** Notes a lock wait or a retry of the session. */
function withWait<Request extends WithSteps & Retrying>(
  request: Request,
  event: AuroraEvent,
  session: SessionId,
): Request {
  if (!request.isRetrying && reconnects(event, session)) return { ...request, isRetrying: true };
  const waits = event.notes.some((note) => note.type === 'lock-wait' && note.session === session);
  return waits && !waitsForLock(request) ? withStep(request, 'locked', positionOf(event)) : request;
}

export const waitsForLock = ({ steps }: WithSteps): boolean => steps.at(-1)?.kind === 'locked';

/** A COMMIT continues its transaction, so it inherits the records of the earlier statements. */
function withEarlierRecords(
  write: TypedWrite,
  event: AuroraEvent,
  progressBefore: ProgressBefore,
): TypedWrite {
  if (write.txn !== null || write.reply || write.statement.kind !== 'commit') return write;
  const [txn] = event.notes.flatMap((note) =>
    note.type === 'mtr-closed' && note.session === write.session && note.txn !== SYSTEM_TXN
      ? note.txn
      : [],
  );
  return txn === undefined ? write : { ...write, ...progressBefore(txn, event) };
}

/** A replica can forward the statement. The write then belongs to the writer that logs it. */
function withLoggingWriter(write: TypedWrite, { notes, envelope }: AuroraEvent): TypedWrite {
  const logs = notes.some((note) => note.type === 'mtr-closed' && note.session === write.session);
  return logs && write.txn === null && write.instance !== envelope.to
    ? { ...write, instance: envelope.to }
    : write;
}

/** The writer can fetch pages or wait before its first change. That change is then a step of its own. */
function withFirstChange(before: TypedWrite, write: TypedWrite, event: AuroraEvent): TypedWrite {
  if (before.txn !== null || write.txn === null) return write;
  const isSameEvent = before.steps.at(-1)?.at.timeUs === event.timeUs && !waitsForLock(before);
  return isSameEvent
    ? write
    : withStep({ ...write, steps: before.steps }, 'asked', positionOf(event));
}

export function followTypedWrite(
  before: TypedWrite,
  event: AuroraEvent,
  progressBefore: ProgressBefore,
): TypedWrite {
  const { session } = before;
  const followed = followWrite(
    withEarlierRecords(withLoggingWriter(before, event), event, progressBefore),
    event,
  );
  const write = withWait<TypedWrite>(withFirstChange(before, followed, event), event, session);
  const reply = write.reply ? null : replyIn(event, session);
  if (!reply || (reply.refused && !givesUp(before, event, session))) return write;
  // `followWrite` waits on after these two replies, for the COMMIT or for a retry.
  const { problem, lost } = reply;
  const kind = problem === null ? 'open' : 'outcome';
  return withStep({ ...write, reply: { problem, lost } }, kind, positionOf(event));
}

export function startTypedWrite(
  event: AuroraEvent,
  progressBefore: ProgressBefore,
): TypedWrite | null {
  const write = newWrite(event);
  return write && followTypedWrite(write, event, progressBefore);
}

/** Applies the parts of an event that `followSelect` leaves out. */
export function withSelectWaits(read: TypedSelect, event: AuroraEvent): TypedSelect {
  const { select } = read;
  if (!select || isSelectFinished(read)) return read;
  if (!givesUp(read, event, select.session)) return withWait(read, event, select.session);
  const reply = replyIn(event, select.session);
  return withStep({ ...read, select: { ...select, reply } }, 'failed', positionOf(event));
}

export const followTypedSelect = (read: TypedSelect, event: AuroraEvent): TypedSelect =>
  withSelectWaits(followSelect(read, event), event);
