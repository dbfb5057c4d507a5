import { DEFAULT_ISOLATION } from '../../database/database.ts';
import type { Lsn } from '../../database/ids.ts';
import { isolationSetMessage } from '../../database/start-statement.ts';
import type { IsolationLevel, Statement } from '../../database/statements/statement.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type EngineVersion, engineHasRule } from '../settings/engine-version.ts';
import { cloneReplicaSession, type Replica, type ReplicaSession } from './replica.ts';

export const newReplicaSession = (
  id: number,
  database: string | null,
  vdl: Lsn,
): ReplicaSession => ({
  id,
  database,
  isolation: DEFAULT_ISOLATION,
  allowsReadCommitted: false,
  txn: null,
  txnLost: false,
  work: null,
  view: vdl,
  statementUs: 0,
});

/**
 * Executes BEGIN, COMMIT, ROLLBACK or SET on a replica, none of which writes anything. Returns the
 * updated session and the reply text, or null for any other statement.
 */
export function executeTransactionControl(
  session: ReplicaSession,
  statement: Statement,
  { vdl, settings }: Pick<Replica, 'vdl' | 'settings'>,
): TransactionControlResult | null {
  switch (statement.kind) {
    case 'begin': {
      const { isolation, statementUs: startedUs } = session;
      const takesSnapshot = statement.snapshot && isolation === 'repeatable-read';
      const txn = { isolation, view: takesSnapshot ? vdl : null, tables: [], startedUs };
      return { session: { ...session, txn }, says: 'Read-only transaction started.' };
    }
    case 'commit':
    case 'rollback': {
      const outcome = statement.kind === 'commit' ? 'committed' : 'rolled back';
      return { session: { ...session, txn: null }, says: `Transaction ${outcome}.` };
    }
    case 'set-isolation':
      return setIsolation(session, statement.level, settings.engine);
    case 'set-read-committed':
      return setReadCommitted(session, statement.on, settings.engine);
    case 'set-lock-wait':
    case 'set-foreign-key-checks':
      return { session, says: WRITER_SETTING_MESSAGE };
    default:
      return null;
  }
}

/**
 * Assigns the read view for the session's next statement: the transaction's view if it has one,
 * otherwise the replica's VDL (SIGMOD'18 §3.4). At REPEATABLE READ, the first SELECT fixes the view
 * for the whole transaction.
 */
export function assignReadView(
  session: ReplicaSession,
  statement: Statement,
  vdl: Lsn,
): Mutable<ReplicaSession> {
  const { txn } = session;
  const view = txn?.view ?? vdl;
  const retainsView = statement.kind === 'select' && txn?.isolation === 'repeatable-read';
  const next = cloneReplicaSession(session);
  next.view = view;
  if (retainsView) next.txn = { ...txn, view };
  return next;
}

/**
 * Returns the read views that the session still needs, for its running statement and for its
 * transaction.
 */
export function activeReadViews({ work, view, txn }: ReplicaSession): readonly Lsn[] {
  const txnView = txn?.view ?? null;
  const views = work === null ? [] : [view];
  return txnView === null ? views : [...views, txnView];
}

const SNAPSHOT_LOSS_ERRORS = {
  failover:
    'The cluster failed over to a new writer, so the replica rolled back this transaction. Start it again.',
  'writer-restart':
    'The writer restarted, so the replica rolled back this transaction. Start it again.',
  'stream-gap':
    'The replica lost contact with the writer for too long, so it rolled back this transaction. Start it again.',
} as const;

/** Why a replica that has not restarted must abort its transactions. */
export type SnapshotLossCause = keyof typeof SNAPSHOT_LOSS_ERRORS;

/**
 * Returns the replica's sessions with their transactions aborted. The next statement of each then
 * fails once, with an error that names `cause` or, by default, a restart.
 */
export function abortedSessions(
  { sessions, settings }: Replica,
  cause?: SnapshotLossCause,
): readonly ReplicaSession[] {
  const isNamed = cause && engineHasRule(settings.engine, 'lost snapshots name their cause');
  const lost = isNamed ? SNAPSHOT_LOSS_ERRORS[cause] : true;
  return sessions.map((session) => ({
    ...session,
    work: null,
    txn: null,
    txnLost: session.txnLost || (session.txn !== null && lost),
  }));
}

export const LOST_TRANSACTION_ERROR =
  'The replica restarted and lost this transaction’s snapshot. Start the transaction again.';

const ISOLATION_IGNORED_MESSAGE =
  'Ignored: a replica stays at REPEATABLE READ. To use READ COMMITTED here, first SET aurora_read_replica_read_committed = ON.';

const VARIABLE_IGNORED_MESSAGE =
  'Ignored: this run uses an older version of the simulator, whose replicas allow READ COMMITTED without this variable.';

const WRITER_SETTING_MESSAGE =
  'This setting has no effect on a read replica. It applies only to the writer.';
const READ_COMMITTED_ON_MESSAGE =
  'READ COMMITTED is allowed on this replica. Choose it with SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED.';

const READ_COMMITTED_OFF_MESSAGE =
  'New transactions of this session use REPEATABLE READ on this replica.';

interface TransactionControlResult {
  readonly session: ReplicaSession;
  readonly says: string;
  readonly ignored?: true;
}

function setIsolation(
  session: ReplicaSession,
  level: IsolationLevel,
  engine: EngineVersion,
): TransactionControlResult {
  const isIgnored =
    level !== 'repeatable-read' &&
    !session.allowsReadCommitted &&
    engineHasRule(engine, 'replicas stay at repeatable read');
  if (isIgnored) return { session, says: ISOLATION_IGNORED_MESSAGE, ignored: true };
  return { session: { ...session, isolation: level }, says: isolationSetMessage(level) };
}

function setReadCommitted(
  session: ReplicaSession,
  on: boolean,
  engine: EngineVersion,
): TransactionControlResult {
  if (!engineHasRule(engine, 'replicas stay at repeatable read'))
    return { session, says: VARIABLE_IGNORED_MESSAGE, ignored: true };
  const isolation = on ? session.isolation : 'repeatable-read';
  const says = on ? READ_COMMITTED_ON_MESSAGE : READ_COMMITTED_OFF_MESSAGE;
  return { session: { ...session, isolation, allowsReadCommitted: on }, says };
}
