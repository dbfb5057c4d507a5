import type { RestoredVolume } from '../../sim/aurora/backup/restored-volume.ts';
import type { QueryMessage } from '../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { RESTORED_INSTANCE_ID } from '../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { get } from '../../sim/database/sorted-map.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Ledger, OpenSelect } from './books.ts';

/** Remembers at which snapshot a statement reads, as soon as its instance has chosen one. */
export function remember(
  ledger: Ledger,
  to: ActorId,
  { session, statement }: Pick<QueryMessage, 'session' | 'statement'>,
): void {
  // What locks rows reads the newest versions, which no snapshot has.
  if (statement.kind !== 'select' || statement.lock) return;
  const snapshot =
    ofWriter(ledger, to, session) ??
    ofReplica(ledger, to, session) ??
    ofRestored(ledger, to, session);
  if (snapshot !== null) ledger.pendingSelects(to).set(session, { statement, ...snapshot });
}

/** A statement that had to wait for a vCPU gets its snapshot with its turn. */
export function rememberTurn(ledger: Ledger, to: ActorId, session: SessionId): void {
  const select = ledger.pendingSelects(to).get(session);
  if (select?.waits) remember(ledger, to, { session, statement: select.statement });
}

/** A session that forwards gets its snapshot when its wait is over. */
export function rememberAdmitted(
  ledger: Ledger,
  { replica, session, vdl, written }: NoteOf<'read-admitted'>,
): void {
  const promised = ledger.sessions.at(replica, session);
  if (promised === undefined) return;
  remember(ledger, replica, promised.query);
  const selects = ledger.pendingSelects(replica);
  // Of its open transaction, an eventual read may see any part.
  if (promised.level === 'eventual' && written > vdl && selects.get(session)?.own)
    selects.delete(session);
}

/** A restored volume shows one point for ever. */
function ofRestored({ world }: Ledger, instance: string, id: SessionId): Snapshot | null {
  if (instance !== RESTORED_INSTANCE_ID) return null;
  const volume = world.actor(instance)?.context as RestoredVolume | undefined;
  if (!volume?.mark) return null;
  const database = volume.sessions.find((each) => each.id === id)?.database;
  return { lsn: volume.mark.vdl, own: null, database: database ?? volume.firstDatabase };
}

type Snapshot = Omit<OpenSelect, 'statement'>;

/** A transaction keeps the view of its first SELECT; a statement alone reads at VDL. */
function ofWriter(ledger: Ledger, instance: string, id: SessionId): Snapshot | null {
  const writer = ledger.writerIn(instance);
  const session = writer && get(writer.db.sessions, id);
  if (!writer || !session) return null;
  const { txn, database, work } = session;
  const waits = work?.phase.kind === 'start';
  return { lsn: txn?.view ?? writer.volume.vdl, own: txn?.id ?? null, database, waits };
}

function ofReplica(ledger: Ledger, instance: string, id: SessionId): Snapshot | null {
  const replica = ledger.replicaIn(instance);
  const session = replica?.sessions.find((each) => each.id === id);
  const own = replica?.forwardingSessions.find((each) => each.id === id)?.openTxn?.txn ?? null;
  return session ? { lsn: session.view, own, database: session.database } : null;
}
