import type { RestoredVolume } from '../../sim/aurora/backup/restored-volume.ts';
import type { QueryMessage } from '../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { RESTORED_INSTANCE_ID } from '../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { get } from '../../sim/database/sorted-map.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Ledger, PendingSelect } from './ledger.ts';

/** Records the snapshot that a SELECT reads from, if its instance has chosen one. */
export function recordSelectSnapshot(
  ledger: Ledger,
  to: ActorId,
  { session, statement }: Pick<QueryMessage, 'session' | 'statement'>,
): void {
  // A locking read sees the newest row versions instead of a snapshot.
  if (statement.kind !== 'select' || statement.lock) return;
  const snapshot =
    writerSnapshot(ledger, to, session) ??
    replicaSnapshot(ledger, to, session) ??
    restoredVolumeSnapshot(ledger, to, session);
  if (snapshot !== null) ledger.pendingSelects(to).set(session, { statement, ...snapshot });
}

/**
 * Records the snapshot of a SELECT that waited for a vCPU. It takes its snapshot only when it
 * starts to run.
 */
export function recordSnapshotAfterCpuWait(ledger: Ledger, to: ActorId, session: SessionId): void {
  const select = ledger.pendingSelects(to).get(session);
  if (select?.awaitsCpu) recordSelectSnapshot(ledger, to, { session, statement: select.statement });
}

/**
 * Records the snapshot of a SELECT on a forwarding session, once the replica has caught up as far
 * as the consistency level requires.
 */
export function recordSnapshotOnReadAdmitted(
  ledger: Ledger,
  { replica, session, vdl, written }: NoteOf<'read-admitted'>,
): void {
  const tracked = ledger.sessions.get(replica, session);
  if (tracked === undefined) return;
  recordSelectSnapshot(ledger, replica, tracked.query);
  const selects = ledger.pendingSelects(replica);
  // With eventual consistency, a read may see any number of the writes of its own open transaction,
  // so its result cannot be checked.
  if (tracked.level === 'eventual' && written > vdl && selects.get(session)?.ownTxn)
    selects.delete(session);
}

/** Returns the snapshot of a read on a restored volume, which is always at the restore point. */
function restoredVolumeSnapshot(
  { world }: Ledger,
  instance: string,
  id: SessionId,
): Snapshot | null {
  if (instance !== RESTORED_INSTANCE_ID) return null;
  const volume = world.actor(instance)?.context as RestoredVolume | undefined;
  if (!volume?.mark) return null;
  const database = volume.sessions.find((each) => each.id === id)?.database;
  return { lsn: volume.mark.vdl, ownTxn: null, database: database ?? volume.firstDatabase };
}

type Snapshot = Omit<PendingSelect, 'statement'>;

/**
 * Returns the snapshot of a read on the writer. A transaction keeps the read view of its first
 * SELECT, and a statement outside a transaction reads at the VDL.
 */
function writerSnapshot(ledger: Ledger, instance: string, id: SessionId): Snapshot | null {
  const writer = ledger.writerState(instance);
  const session = writer && get(writer.db.sessions, id);
  if (!writer || !session) return null;
  const { txn, database, work } = session;
  const awaitsCpu = work?.phase.kind === 'start';
  return { lsn: txn?.view ?? writer.volume.vdl, ownTxn: txn?.id ?? null, database, awaitsCpu };
}

function replicaSnapshot(ledger: Ledger, instance: string, id: SessionId): Snapshot | null {
  const replica = ledger.replicaState(instance);
  const session = replica?.sessions.find((each) => each.id === id);
  const ownTxn = replica?.forwardingSessions.find((each) => each.id === id)?.openTxn?.txn ?? null;
  return session ? { lsn: session.view, ownTxn, database: session.database } : null;
}
