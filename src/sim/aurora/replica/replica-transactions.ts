import { DEFAULT_ISOLATION } from '../../database/database.ts';
import type { Lsn } from '../../database/ids.ts';
import { isolationSetMessage } from '../../database/start.ts';
import type { IsolationLevel, Statement } from '../../database/statements/statement.ts';
import { type EngineVersion, playsBy } from '../settings/engine-version.ts';
import type { Replica, ReplicaSession } from './replica.ts';

const STAYS_REPEATABLE =
  'Ignored: a replica stays at REPEATABLE READ. To use READ COMMITTED here, first SET aurora_read_replica_read_committed = ON.';
const NO_SUCH_VARIABLE =
  'Ignored: this run uses an older version of the simulator, whose replicas allow READ COMMITTED without this variable.';
const ALLOWED =
  'READ COMMITTED is allowed on this replica. Choose it with SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED.';
const NOT_ALLOWED = 'New transactions of this session use REPEATABLE READ on this replica.';

/** A connection that has not been used yet. */
export const newSession = (id: number, database: string | null, vdl: Lsn): ReplicaSession => ({
  id,
  database,
  isolation: DEFAULT_ISOLATION,
  allowsReadCommitted: false,
  txn: null,
  lost: false,
  work: null,
  view: vdl,
});

interface SessionStep {
  readonly session: ReplicaSession;
  readonly says: string;
  readonly ignored?: true;
}

/**
 * What BEGIN, COMMIT, ROLLBACK and SET make of a connection to a replica, and what is answered; null for
 * a statement that is none of these. Nothing is written for any of them.
 */
export function transactionStep(
  session: ReplicaSession,
  statement: Statement,
  { vdl, settings }: Pick<Replica, 'vdl' | 'settings'>,
): SessionStep | null {
  switch (statement.kind) {
    case 'begin': {
      const { isolation } = session;
      const isTaken = statement.snapshot && isolation === 'repeatable-read';
      const txn = { isolation, view: isTaken ? vdl : null, tables: [] };
      return { session: { ...session, txn }, says: 'Read-only transaction started.' };
    }
    case 'commit':
    case 'rollback': {
      const how = statement.kind === 'commit' ? 'committed' : 'rolled back';
      return { session: { ...session, txn: null }, says: `Transaction ${how}.` };
    }
    case 'set-isolation':
      return setIsolation(session, statement.level, settings.engine);
    case 'set-read-committed':
      return setReadCommitted(session, statement.on, settings.engine);
    case 'set-lock-wait':
      return {
        session,
        says: 'This setting has no effect on a read replica. It applies only to the writer.',
      };
    default:
      return null;
  }
}

function setIsolation(
  session: ReplicaSession,
  level: IsolationLevel,
  engine: EngineVersion,
): SessionStep {
  const isIgnored =
    level !== 'repeatable-read' &&
    !session.allowsReadCommitted &&
    playsBy(engine, 'replicas stay at repeatable read');
  if (isIgnored) return { session, says: STAYS_REPEATABLE, ignored: true };
  return { session: { ...session, isolation: level }, says: isolationSetMessage(level) };
}

function setReadCommitted(
  session: ReplicaSession,
  on: boolean,
  engine: EngineVersion,
): SessionStep {
  if (!playsBy(engine, 'replicas stay at repeatable read'))
    return { session, says: NO_SUCH_VARIABLE, ignored: true };
  const isolation = on ? session.isolation : 'repeatable-read';
  const says = on ? ALLOWED : NOT_ALLOWED;
  return { session: { ...session, isolation, allowsReadCommitted: on }, says };
}

/**
 * The session with the read view of its next statement: the VDL applied here, unless its transaction
 * has one already (SIGMOD'18 §3.4). The first SELECT of a transaction takes it, at REPEATABLE READ.
 */
export function withView(session: ReplicaSession, statement: Statement, vdl: Lsn): ReplicaSession {
  const { txn } = session;
  const view = txn?.view ?? vdl;
  const keeps = statement.kind === 'select' && txn?.isolation === 'repeatable-read';
  return keeps ? { ...session, view, txn: { ...txn, view } } : { ...session, view };
}

/** The points that a session's reads still need: those of its statement and of its transaction. */
export function viewsOf({ work, view, txn }: ReplicaSession): readonly Lsn[] {
  const held = txn?.view ?? null;
  const views = work === null ? [] : [view];
  return held === null ? views : [...views, held];
}

/** A session whose transaction cannot go on: its next statement is told so, once. */
export const cutOff = (session: ReplicaSession): ReplicaSession => ({
  ...session,
  work: null,
  txn: null,
  lost: session.lost || session.txn !== null,
});

export const LOST_TRANSACTION =
  'The replica restarted and lost this transaction’s snapshot. Start the transaction again.';
