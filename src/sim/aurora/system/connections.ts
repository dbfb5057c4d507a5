/** Lists an instance's connections and their transactions, in the same form for both roles. */
import type { SessionId, TxnId } from '../../database/ids.ts';
import type { Session } from '../../database/session.ts';
import { forEachEntry } from '../../database/sorted-map.ts';
import type { IsolationLevel, Statement } from '../../database/statements/statement.ts';
import type { Micros } from '../../engine/time.ts';
import { findForwardingSession } from '../replica/forwarding-session.ts';
import type { Replica, ReplicaSession } from '../replica/replica.ts';
import type { Server } from './server.ts';

interface OpenTransaction {
  /** Null until the transaction changes a row on this instance. */
  readonly id: TxnId | null;
  readonly state: 'RUNNING' | 'LOCK WAIT' | 'ROLLING BACK';
  readonly startedUs: Micros;
  readonly isolation: IsolationLevel;
  readonly isReadOnly: boolean;
  readonly rowsLocked: number;
  readonly rowsModified: number;
}

export interface Connection {
  readonly id: SessionId;
  /** False if the session only remains to roll back its transaction. */
  readonly isOpen: boolean;
  readonly database: string | null;
  /** The running statement, if any. `statementUs` is when the latest statement started. */
  readonly statement: Statement | null;
  readonly statementUs: Micros;
  readonly txn: OpenTransaction | null;
}

/** Returns the instance's connections, in the order of their IDs. */
export function listConnections(server: Server): readonly Connection[] {
  if (server.role === 'replica')
    return server.sessions
      .filter(({ txnLost }) => !txnLost)
      .map((session) => replicaConnection(server, session))
      .toSorted((a, b) => a.id - b.id);
  const connections: Connection[] = [];
  forEachEntry(server.db.sessions, (_, session) => connections.push(writerConnection(session)));
  return connections;
}

function writerConnection(session: Session): Connection {
  const { id, database, work, txn, closing, statementUs, txnUs, waiting } = session;
  let rowsLocked = 0;
  for (let lock = txn?.locks; lock; lock = lock.before) rowsLocked++;
  const isWaiting = waiting?.wait.reason === 'row-lock' && !waiting.over;
  const isRollingBack = work?.phase.kind === 'undo';
  return {
    id,
    isOpen: !closing,
    database,
    statement: work?.statement ?? null,
    statementUs,
    txn: txn && {
      id: txn.id,
      state: isRollingBack ? 'ROLLING BACK' : isWaiting ? 'LOCK WAIT' : 'RUNNING',
      startedUs: txnUs,
      isolation: txn.isolation,
      isReadOnly: txn.readOnly,
      rowsLocked,
      rowsModified: txn.changes - txn.undone,
    },
  };
}

function replicaConnection(replica: Replica, session: ReplicaSession): Connection {
  const { id, database, work, txn, statementUs } = session;
  const held = findForwardingSession(replica, id)?.pending?.query;
  return {
    id,
    isOpen: true,
    database,
    statement: work?.statement ?? held?.message.statement ?? null,
    statementUs: held?.atUs ?? statementUs,
    txn: txn && {
      id: null,
      state: 'RUNNING',
      startedUs: txn.startedUs,
      isolation: txn.isolation,
      isReadOnly: true,
      rowsLocked: 0,
      rowsModified: 0,
    },
  };
}
