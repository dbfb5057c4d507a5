/**
 * The facts about one transaction's way to durability, computed from the run's notes. Quorums come
 * from the writer's own notes, so no quorum rule is assumed here.
 */

import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import { staysAnnulled, type Truncation } from '../../sim/aurora/view/record-state.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import { AppendLog } from '../../sim/engine/containers/append-log.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** The progress of a transaction's records in one protection group. */
export interface GroupProgress {
  readonly id: GroupId;
  readonly records: readonly Lsn[];
  readonly lastLsn: Lsn;
  readonly isSent: boolean;
  /** The segments that have the last record on disk, in the order in which they stored it. */
  readonly stored: readonly SegmentId[];
  /** The segments in `stored` that received the record from a peer. */
  readonly gossiped: readonly SegmentId[];
  readonly acked: readonly SegmentId[];
  readonly hasQuorum: boolean;
  /** The segments in `acked` whose acks had arrived when the quorum was reached. */
  readonly quorumAcks?: readonly SegmentId[];
}

/** The latest crash recovery since the transaction began. */
interface RecoveryProgress {
  readonly instance: ActorId;
  /** A segment appears once for each reply. Every segment of a large volume replies. */
  readonly replied: AppendLog<SegmentId>;
  /** The recomputed VDL, or null while recovery is still polling the segments. */
  readonly vdl: Lsn | null;
  /** True if the recomputed log has all of the transaction's records, up to its commit record. */
  readonly keepsWrite: boolean;
  readonly isComplete: boolean;
}

export interface WriteProgress {
  /** Null until the statement has begun a transaction. */
  readonly txn: TxnId | null;
  readonly instance: ActorId;
  /** The LSNs of the redo records, oldest first. */
  readonly records: readonly Lsn[];
  /** The same records, with their contents. */
  readonly logged: readonly LogRecord[];
  /** The LSN of the commit record, or null until it is logged. */
  readonly commitLsn: Lsn | null;
  readonly groups: readonly GroupProgress[];
  /** What each replica did with the record that changes the first row. */
  readonly replayed: Readonly<Record<ActorId, 'applied' | 'skipped'>>;
  /** True once the VDL of the transaction's own writer has reached the commit record. */
  readonly isDurable: boolean;
  /** True once the writer has sent the commit's confirmation. */
  readonly isConfirmed: boolean;
  /** How long that commit had waited in the writer's queue. */
  readonly waitedUs: Micros;
  readonly isRolledBack: boolean;
  /** True once the transaction's writer has crashed or been fenced. */
  readonly isInterrupted: boolean;
  readonly recovery: RecoveryProgress | null;
  /** True once a recovery has found the log's end. SCLs and the VDL then pass even annulled LSNs. */
  readonly isSuperseded: boolean;
  /** True once a recovery has reopened the volume with the commit record in the log. */
  readonly isRecovered: boolean;
  /** True once a recovery has truncated the log without keeping a commit record. */
  readonly isDiscarded: boolean;
  /** That recovery, which a later one can undo. */
  readonly discardedBy: Truncation | null;
}

export const newWriteProgress = (instance: ActorId, txn: TxnId | null): WriteProgress => ({
  txn,
  instance,
  records: [],
  logged: [],
  commitLsn: null,
  groups: [],
  replayed: {},
  isDurable: false,
  isConfirmed: false,
  waitedUs: 0,
  isRolledBack: false,
  isInterrupted: false,
  recovery: null,
  isSuperseded: false,
  isRecovered: false,
  isDiscarded: false,
  discardedBy: null,
});

type Change = Partial<WriteProgress> | null;

/** A new record resets its group's progress, because earlier sends and acks do not cover it. */
function onRecordsLogged(write: WriteProgress, { records }: NoteOf<'mtr-closed'>): Change {
  const groups = new Map(write.groups.map((group) => [group.id, group]));
  const unsent = { isSent: false, stored: [], gossiped: [], acked: [], hasQuorum: false };
  for (const { group: id, lsn } of records) {
    const earlier = groups.get(id)?.records ?? [];
    groups.set(id, { id, records: [...earlier, lsn], lastLsn: lsn, ...unsent });
  }
  return {
    records: [...write.records, ...records.map(({ lsn }) => lsn)],
    logged: [...write.logged, ...records],
    groups: [...groups.values()],
    commitLsn: records.findLast(({ kind }) => kind === 'commit')?.lsn ?? write.commitLsn,
  };
}

function updateGroup(
  { groups }: WriteProgress,
  id: GroupId,
  update: (group: GroupProgress) => Partial<GroupProgress> | false,
): Change {
  const group = groups.find((each) => each.id === id);
  const change = group && update(group);
  return change ? { groups: groups.with(groups.indexOf(group), { ...group, ...change }) } : null;
}

function onStored(write: WriteProgress, note: NoteOf<'persisted' | 'gossip-filled'>): Change {
  const { segment, first, last, sclTo } = note;
  return updateGroup(write, parseSegmentId(segment).group, ({ lastLsn, stored, gossiped }) => {
    const hasRecord = sclTo >= lastLsn || (first <= lastLsn && lastLsn <= last);
    if (!hasRecord || stored.includes(segment)) return false;
    return {
      stored: [...stored, segment],
      gossiped: note.type === 'persisted' ? gossiped : [...gossiped, segment],
    };
  });
}

function quorumChange(write: WriteProgress, note: AuroraNote): Change {
  switch (note.type) {
    case 'batch-sent':
      return updateGroup(
        write,
        note.group,
        ({ isSent, lastLsn }) => !isSent && note.last >= lastLsn && { isSent: true },
      );
    case 'acked':
      return updateGroup(
        write,
        parseSegmentId(note.segment).group,
        ({ acked, lastLsn }) =>
          note.scl >= lastLsn &&
          !acked.includes(note.segment) && { acked: [...acked, note.segment] },
      );
    case 'pgcl':
      return updateGroup(
        write,
        note.group,
        ({ hasQuorum, lastLsn, acked }) =>
          !hasQuorum && note.to >= lastLsn && { hasQuorum: true, quorumAcks: acked },
      );
    case 'vdl':
      return !write.isDurable && note.to >= (write.commitLsn ?? Infinity)
        ? { isDurable: true }
        : null;
    default:
      return null;
  }
}

function onReplayed(
  write: WriteProgress,
  { type, replica, lsn }: NoteOf<'replica-applied' | 'replica-skipped'>,
): Change {
  if (lsn !== write.logged.find(({ delta }) => delta.kind === 'put-row')?.lsn) return null;
  const result = type === 'replica-applied' ? 'applied' : 'skipped';
  return { replayed: { ...write.replayed, [replica]: result } };
}

/** Takes the notes of the transaction's own writer. */
function writerChange(write: WriteProgress, note: AuroraNote): Change {
  switch (note.type) {
    case 'mtr-closed':
      return note.txn === write.txn ? onRecordsLogged(write, note) : null;
    case 'commit-queued':
      return note.txn === write.txn ? { commitLsn: note.lsn } : null;
    case 'commit-returned':
      return note.txn === write.txn ? { isConfirmed: true, waitedUs: note.waitedUs } : null;
    case 'rolled-back':
      return note.txn === write.txn ? { isRolledBack: true } : null;
    default:
      return write.isSuperseded ? null : quorumChange(write, note);
  }
}

/** Returns the instance that the note reports as crashed or fenced, if any. */
export const failedInstanceIn = (note: AuroraNote): ActorId | null =>
  note.type === 'fenced' || (note.type === 'instance' && note.state === 'down')
    ? note.instance
    : null;

/** True if the write is committed and in the log after these recoveries, which all followed it. */
export const survives = (write: WriteProgress, truncations: readonly Truncation[]): boolean =>
  holdsInEveryGroup(write, ({ id, lastLsn }) =>
    truncations.every((_, k) => !staysAnnulled(truncations.slice(k), lastLsn, id)),
  );

function isKeptBy({ tails }: Pick<Truncation, 'tails'>, write: WriteProgress): boolean {
  const latest = { tails, upTo: Infinity };
  return survives(write, write.discardedBy ? [write.discardedBy, latest] : [latest]);
}

function recoveryChange(write: WriteProgress, note: AuroraNote): Change {
  const { recovery } = write;
  if (!recovery || !('instance' in note) || note.instance !== recovery.instance) return null;
  if (note.type === 'recovery-answered')
    return { recovery: { ...recovery, replied: recovery.replied.push(note.segment) } };
  if (note.type === 'recovery-points')
    return {
      recovery: { ...recovery, vdl: note.vdl, keepsWrite: isKeptBy(note, write) },
      isSuperseded: true,
    };
  if (note.type !== 'volume-opened') return null;
  return { recovery: { ...recovery, isComplete: true }, isRecovered: recovery.keepsWrite };
}

function failureChange(write: WriteProgress, note: AuroraNote): Change {
  if (failedInstanceIn(note) === write.instance) return { isInterrupted: true };
  if (note.type === 'recovery' && note.phase === 'claiming')
    return {
      recovery: {
        instance: note.instance,
        replied: AppendLog.empty(),
        vdl: null,
        keepsWrite: false,
        isComplete: false,
      },
    };
  if (note.type !== 'range-recorded') return recoveryChange(write, note);
  if (isKeptBy(note, write))
    return write.isDiscarded ? { isDiscarded: false, discardedBy: null } : null;
  return { isDiscarded: true, discardedBy: write.discardedBy ?? note, isSuperseded: true };
}

function changeFor(write: WriteProgress, note: AuroraNote, actor: ActorId): Change {
  if (note.type === 'persisted' || note.type === 'gossip-filled')
    return write.isSuperseded ? null : onStored(write, note);
  if (note.type === 'replica-applied' || note.type === 'replica-skipped')
    return onReplayed(write, note);
  // Another writer, or the same one after a restart, can use the same transaction ID.
  const isOwnWriter = actor === write.instance && !write.isInterrupted;
  return (isOwnWriter && writerChange(write, note)) || failureChange(write, note);
}

/** Applies a note of `actor`. Returns the same object if it does not concern the transaction. */
export function advanceWriteProgress<W extends WriteProgress>(
  write: W,
  note: AuroraNote,
  actor: ActorId,
): W {
  const change = changeFor(write, note, actor);
  return change ? { ...write, ...change } : write;
}

/** True once the commit record is logged and every protection group of the write meets `test`. */
export const holdsInEveryGroup = (
  { commitLsn, groups }: WriteProgress,
  test: (group: GroupProgress) => boolean,
): boolean => commitLsn !== null && groups.every(test);

/** True if the write's writer has failed or is being replaced. */
export const hasLostWriter = ({ isInterrupted, recovery }: WriteProgress): boolean =>
  isInterrupted || recovery !== null;
