/**
 * Follows a statement that the user typed. It has the steps of any write or read, and can also wait
 * for a lock, leave its transaction open, or be that transaction's COMMIT.
 */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { type SessionId, SYSTEM_TXN, type TxnId } from '../../sim/database/ids.ts';
import { matchReply } from '../events/reply-matcher.ts';
import { positionOf, type WithSteps, withStep } from '../events/step.ts';
import type { WriteProgress } from '../writes/write-progress.ts';
import { type FollowedSelect, followSelect, isSelectFinished } from './row/followed-select.ts';
import { followWrite, newWrite, type WriteLifecycle } from './write/write-lifecycle.ts';

/** Returns a transaction's progress just before an event. */
export type ProgressBefore = (txn: TxnId, event: AuroraEvent) => WriteProgress | undefined;

function withLockWait<Request extends WithSteps>(
  request: Request,
  event: AuroraEvent,
  session: SessionId,
): Request {
  const waits = event.notes.some((note) => note.type === 'lock-wait' && note.session === session);
  return waits && !waitsForLock(request) ? withStep(request, 'locked', positionOf(event)) : request;
}

export const waitsForLock = ({ steps }: WithSteps): boolean => steps.at(-1)?.kind === 'locked';

/** A COMMIT continues its transaction, so it inherits the records of the earlier statements. */
function withEarlierRecords(
  write: WriteLifecycle,
  event: AuroraEvent,
  progressBefore: ProgressBefore,
): WriteLifecycle {
  if (write.txn !== null || write.reply || write.statement.kind !== 'commit') return write;
  const [txn] = event.notes.flatMap((note) =>
    note.type === 'mtr-closed' && note.session === write.session && note.txn !== SYSTEM_TXN
      ? note.txn
      : [],
  );
  const earlier = txn === undefined ? undefined : progressBefore(txn, event);
  if (!earlier) return write;
  const { instance, records, logged, groups, replayed } = earlier;
  return { ...write, txn: earlier.txn, instance, records, logged, groups, replayed };
}

/** The writer can fetch pages or wait before its first change. That change is then a step of its own. */
function withFirstChange(
  before: WriteLifecycle,
  write: WriteLifecycle,
  event: AuroraEvent,
): WriteLifecycle {
  if (before.txn !== null || write.txn === null) return write;
  const isSameEvent = before.steps.at(-1)?.at.timeUs === event.timeUs && !waitsForLock(before);
  return isSameEvent
    ? write
    : withStep({ ...write, steps: before.steps }, 'asked', positionOf(event));
}

export function followTypedWrite(
  before: WriteLifecycle,
  event: AuroraEvent,
  progressBefore: ProgressBefore,
): WriteLifecycle {
  const { session } = before;
  const followed = followWrite(withEarlierRecords(before, event, progressBefore), event);
  const write = withLockWait(withFirstChange(before, followed, event), event, session);
  const reply = write.reply ? null : matchReply(before.lastSent, event);
  if (!reply) return write;
  // `followWrite` waits on for the COMMIT.
  return withStep({ ...write, reply }, 'open', positionOf(event));
}

export function startTypedWrite(
  event: AuroraEvent,
  progressBefore: ProgressBefore,
): WriteLifecycle | null {
  const write = newWrite(event);
  return write && followTypedWrite(write, event, progressBefore);
}

/** Applies the parts of an event that `followSelect` leaves out. */
export function withSelectWaits(read: FollowedSelect, event: AuroraEvent): FollowedSelect {
  const { select } = read;
  return !select || isSelectFinished(read) ? read : withLockWait(read, event, select.session);
}

export const followTypedSelect = (read: FollowedSelect, event: AuroraEvent): FollowedSelect =>
  withSelectWaits(followSelect(read, event), event);
