import type { RestoredVolume } from '../../sim/aurora/backup/restored-volume.ts';
import type { QueryMessage } from '../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { RESTORED_INSTANCE_ID } from '../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { get } from '../../sim/database/sorted-map.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Ledger, PendingSelect } from './ledger.ts';

/** Remembers at which snapshot a statement reads, as soon as its instance has chosen one. */
export function recordSelectSnapshot(
  ledger: Ledger,
  to: ActorId,
  { session, statement }: Pick<QueryMessage, 'session' | 'statement'>,
): void {
  // What locks rows reads the newest versions, which no snapshot has.
  if (statement.kind !== 'select' || statement.lock) return;
  const snapshot =
    writerSnapshot(ledger, to, session) ??
    replicaSnapshot(ledger, to, session) ??
    restoredVolumeSnapshot(ledger, to, session);
  if (snapshot !== null) ledger.pendingSelects(to).set(session, { statement, ...snapshot });
}

/** A statement that had to wait for a vCPU gets its snapshot with its turn. */
export function recordSnapshotAfterCpuWait(ledger: Ledger, to: ActorId, session: SessionId): void {
  const select = ledger.pendingSelects(to).get(session);
  if (select?.awaitsCpu) recordSelectSnapshot(ledger, to, { session, statement: select.statement });
}

/** A session that forwards gets its snapshot when its wait is over. */
export function recordSnapshotOnReadAdmitted(
  ledger: Ledger,
  { replica, session, vdl, written }: NoteOf<'read-admitted'>,
): void {
  const tracked = ledger.sessions.get(replica, session);
  if (tracked === undefined) return;
  recordSelectSnapshot(ledger, replica, tracked.query);
  const selects = ledger.pendingSelects(replica);
  // Of its open transaction, an eventual read may see any part.
  if (tracked.level === 'eventual' && written > vdl && selects.get(session)?.ownTxn)
    selects.delete(session);
}

/** A restored volume shows one point for ever. */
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

/** A transaction keeps the view of its first SELECT; a statement alone reads at VDL. */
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
