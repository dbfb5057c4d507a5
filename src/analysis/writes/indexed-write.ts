/** A write's record with its history, and the rule for how long the index keeps it. */
import type { QueryMessage } from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { AppendLog } from '../../sim/engine/containers/append-log.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { hasLostWriter } from './write-progress.ts';
import type { WriteRecord } from './write-record.ts';

type EventPlace = Position & { readonly count: number };

/** The arrival of one of a write's statements at an instance, or of its retry. */
interface Attempt extends EventPlace {
  readonly query: QueryMessage;
  readonly sentUs: Micros;
}

export interface Milestone extends EventPlace {
  readonly note: AuroraNote;
}

export interface IndexedWrite extends WriteRecord {
  /** The same in every version of the record. Writes are numbered in the order in which they began. */
  readonly id: number;
  readonly attempts: AppendLog<Attempt>;
  /** The notes that concern the write, oldest first. Empty unless the index keeps its detail. */
  readonly milestones: AppendLog<Milestone>;
  /** When the client received `reply`. */
  readonly repliedAt: Position | null;
}

export const isOwnWrite = ({ session }: WriteRecord): boolean =>
  session !== null && isConsoleSession(session);

/** True if the transaction can take further statements. An error in one of them need not end it. */
export const isOpen = (write: WriteRecord): boolean =>
  write.txn !== null &&
  write.commitLsn === null &&
  !(write.isRolledBack || hasLostWriter(write) || write.reply?.lost);

/** Redo without a session has no connection, so the failure of its writer brings no reply. */
export const isUnfinished = (write: WriteRecord): boolean =>
  isOpen(write) ||
  (!write.reply && (write.session !== null || !(write.isRolledBack || write.recovery)));

/** True if the client has no answer, and a recovery may yet keep the write, even a discarded one. */
function isInDoubt(write: WriteRecord): boolean {
  const { reply, txn, commitLsn, isDurable, isRolledBack, isRecovered, isDiscarded } = write;
  const isSettled = isRolledBack || isRecovered || (isDiscarded && commitLsn === null);
  return (!reply || (reply.lost && !isDurable)) && txn !== null && !isSettled;
}

/** The user's latest writes are kept however old they are, and so is the reader's latest word. */
const OWN_WRITE_COUNT = 32;
/** A client can abandon a write without any reply, so even unfinished ones need a limit. */
const MAX_WRITES = 20_000;

/** Returns the user's writes that are kept, the unfinished ones, and the last `recentCount` of any kind. */
export function keptWrites(
  all: readonly IndexedWrite[],
  recentCount: number,
  word: Statement | undefined,
): readonly IndexedWrite[] {
  const firstOwnId = all.filter(isOwnWrite).at(-OWN_WRITE_COUNT)?.id ?? 0;
  return all.filter(
    (write, k) =>
      k >= all.length - recentCount ||
      ((isUnfinished(write) || isInDoubt(write)) && k >= all.length - MAX_WRITES) ||
      (isOwnWrite(write) && (write.id >= firstOwnId || write.statement === word)),
  );
}
