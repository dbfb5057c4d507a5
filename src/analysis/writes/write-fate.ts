/** The one place that decides what has become of a write. `wording/fate.ts` words the result. */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { NO_WRITER_MESSAGE } from '../../sim/aurora/client/client-reconnect.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { NoteType } from '../../sim/aurora/notes/notes.ts';
import { segmentsStoring, truncationsOf } from '../../sim/aurora/view/record-state.ts';
import type { ClusterView, SegmentView } from '../../sim/aurora/view/view.ts';
import { getControlPlane, type World } from '../../sim/aurora/view/view-actors.ts';
import { segmentsAwaitingRecord } from '../../sim/aurora/view/view-storage.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import { intactSegments, recoverableLsn } from './disks.ts';
import { type GroupProgress, hasLostWriter, survives } from './write-progress.ts';
import type { WriteRecord } from './write-record.ts';

/** What a write's client knows. */
type ClientFate =
  /** It has no final reply, or its transaction is open. */
  | 'waiting'
  | 'committed'
  /** Its statement succeeded without a commit: it changed no row, or was a ROLLBACK. */
  | 'uncommitted'
  | 'failed'
  /** It lost its connection after it had sent the statement. */
  | 'unknown';

/** What storage holds of a write. */
type StorageFate =
  | 'unlogged'
  /** The log has its changes, but no commit record. */
  | 'open'
  /** Its writer waits for the acks that make the commit record durable. */
  | 'pending'
  /** Its writer failed during that wait, so a recovery will decide. */
  | 'undecided'
  | 'durable'
  /** A recovery has kept it. It is durable, whether or not it was before. */
  | 'recovered'
  | 'rolled-back'
  /** A recovery has left it out of the log, or found it without a commit record. */
  | 'discarded'
  /** It was durable, and the disks that had it are destroyed. */
  | 'destroyed';

export interface WriteFate {
  readonly client: ClientFate;
  readonly storage: StorageFate;
}

/** True for an error that leaves it open whether the statement ran. */
export const mayHaveRun = ({ lost, refused, problem }: QueryReply): boolean =>
  lost && refused === null && problem !== NO_WRITER_MESSAGE;

function clientFate({ reply, txn, isConfirmed, isRolledBack }: WriteRecord): ClientFate {
  if (!reply) return 'waiting';
  if (reply.problem !== null) return mayHaveRun(reply) ? 'unknown' : 'failed';
  if (isConfirmed) return 'committed';
  return txn === null || isRolledBack ? 'uncommitted' : 'waiting';
}

/**
 * Checks the recoveries that the write's record cannot know of: those after its last update, and those
 * before a replaced writer logged it.
 */
function isDiscardedIn(world: World, write: WriteRecord): boolean {
  const truncations = truncationsOf(getControlPlane(world).context).filter(({ upTo }) =>
    write.records.some((lsn) => lsn <= upTo),
  );
  return truncations.length > 0 && !survives(write, truncations);
}

/** Returns a group in which no disk has the write's records, and none is about to store them. */
export const findDestroyedGroup = (write: WriteRecord, world: World): GroupProgress | undefined =>
  write.groups.find(({ id, lastLsn }) => {
    if (recoverableLsn(world, id) >= lastLsn) return false;
    const awaiting = segmentsAwaitingRecord(world, world.pending, id, lastLsn);
    return !intactSegments(world, id).some((segment) => awaiting.has(segment.id));
  });

function storageFate(write: WriteRecord, world: World | undefined): StorageFate {
  if (write.records.length === 0) return 'unlogged';
  if (write.isRolledBack) return 'rolled-back';
  if (write.isDiscarded || (world && isDiscardedIn(world, write))) return 'discarded';
  if (write.commitLsn === null) return 'open';
  return commitFate(write, world);
}

function commitFate(write: WriteRecord, world: World | undefined): StorageFate {
  // A broken rule can confirm a commit before it is durable.
  if (!(write.isDurable || write.isConfirmed || write.isRecovered))
    return hasLostWriter(write) ? 'undecided' : 'pending';
  if (world && findDestroyedGroup(write, world)) return 'destroyed';
  return write.isRecovered ? 'recovered' : 'durable';
}

/**
 * Returns a write's fate at the moment of `world`. Without one, it is the fate as far as the record
 * was followed, which leaves out destroyed disks.
 */
export const fateOf = (write: WriteRecord, world?: World): WriteFate => ({
  client: clientFate(write),
  storage: storageFate(write, world),
});

/** The fate of a statement that has yet to reach an instance, and so has no record. */
export const UNSENT_FATE: WriteFate = { client: 'waiting', storage: 'unlogged' };

export const isKept = ({ storage }: WriteFate): boolean =>
  storage === 'durable' || storage === 'recovered';

/** True if the write is in the log, and may yet be kept or not. */
export const isUnsettled = ({ storage }: WriteFate): boolean =>
  storage === 'open' || storage === 'pending' || storage === 'undecided';

/** The only meaning of “lost”: the client was told that the write had committed, and it is gone. */
export const isLost = (fate: WriteFate): boolean => fate.client === 'committed' && !isKept(fate);

/** Returns the record that changes the write's first row. */
export const rowRecordOf = ({ logged }: WriteRecord): LogRecord | undefined =>
  logged.find(({ delta }) => delta.kind === 'put-row');

/** Returns the segments whose disks have that record, in the log or in a page. Their nodes may be down. */
export function segmentsHolding(write: WriteRecord, view: ClusterView): readonly SegmentView[] {
  const record = rowRecordOf(write);
  const group = record && view.groups[record.group];
  if (!group) return [];
  // A record that has left the log survives only in an intact page, and a tail segment has no pages.
  return segmentsStoring(view, group, record.lsn).filter(
    ({ floor, kind, damage }) =>
      record.lsn > floor || (kind === 'full' && !damage.some(({ page }) => page === record.page)),
  );
}

const LOSS_NOTES: readonly NoteType[] = ['segment-state', 'membership', 'range-recorded'];

/** True if a write may have lost its copies in this event, or was annulled, long after its reply. */
export const mayChangeFates = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => LOSS_NOTES.includes(type));
