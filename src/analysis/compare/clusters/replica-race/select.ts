/** Sends real SELECTs to both replicas. They run in copies of the simulations, and so change no run. */
import type { Run } from '../../../../scenario/run.ts';
import { getReplica, type World } from '../../../../sim/aurora/view/view-actors.ts';
import type { SessionId } from '../../../../sim/database/ids.ts';
import { type PageCache, peekPage } from '../../../../sim/database/pages/page-cache.ts';
import { advanceRead, startReplicaRead } from '../../../../sim/database/reads/read.ts';
import type { ReadView } from '../../../../sim/database/reads/read-view.ts';
import { FIRST_CONSOLE_SESSION } from '../../../../sim/database/statements/connections.ts';
import type { QueryResult, Statement } from '../../../../sim/database/statements/statement.ts';
import { type Micros, millis, seconds } from '../../../../sim/engine/time.ts';
import type { MysqlInstance } from '../../../../sim/mysql/server/mysql.ts';
import { REPLICA_IDS } from '../../../../sim/mysql/topology.ts';
import type { BaselineKernel } from '../../../../sim/mysql/view.ts';
import { formatValue, type RowValue } from '../../../requests/row/row-value.ts';
import { scaleToCluster } from '../../../requests/slowdown.ts';
import type { Side } from '../model.ts';

/** At the default speed, a SELECT that fetches its pages takes less than this. */
const SELECT_US = millis(20);
/** A replica that takes this much longer counts as unable to answer. */
const TIMEOUT_US = seconds(1);

/** Undefined means that the replica could not answer. */
export type ReplicaValues = Readonly<Record<Side, RowValue | undefined>>;

/** Returns the SELECT of the row and column that a statement is about, if it names them. */
export function selectOf(statement: Statement): Statement | null {
  if (statement.kind === 'select') return statement;
  if (statement.kind !== 'update' && statement.kind !== 'delete') return null;
  const column = statement.kind === 'update' && statement.set[0]?.column;
  const { table, where } = statement;
  return { kind: 'select', table, where, columns: column ? [column] : 'all', limit: null };
}

/** A new session neither queues behind a statement nor joins a transaction. */
const unusedSession = ({ interventions }: Run): SessionId =>
  1 +
  Math.max(
    FIRST_CONSOLE_SESSION,
    ...interventions.map(({ act }) => (act.op === 'sql' ? act.session : 0)),
  );

interface Reply {
  readonly type: string;
  readonly session?: SessionId | null;
  readonly result?: QueryResult | null;
}

function resultValue(result: Reply['result']): RowValue | undefined {
  if (result?.kind !== 'rows') return undefined;
  const [row] = result.rows;
  return row ? formatValue(row.at(-1)) : null;
}

function awaitValue(
  fork: {
    readonly position: { readonly timeUs: Micros };
    runUntil(untilUs: Micros): Iterable<{ readonly envelope: { readonly message: Reply } }>;
  },
  session: SessionId,
  timeoutUs: Micros,
): RowValue | undefined {
  for (const { envelope } of fork.runUntil(fork.position.timeUs + timeoutUs)) {
    const { type, session: to, result } = envelope.message;
    if (type !== 'REPLY' || to !== session) continue;
    return resultValue(result);
  }
  return undefined;
}

/** Returns what each replica answers to a SELECT that a client sends now. */
export function selectOnReplicas(
  {
    run,
    aurora,
    mysql,
  }: { readonly run: Run; readonly aurora: World; readonly mysql: BaselineKernel },
  replica: string,
  select: Statement,
): ReplicaValues {
  const session = unusedSession(run);
  const timeoutUs = TIMEOUT_US + scaleToCluster(aurora, SELECT_US);
  const act = { op: 'sql', session, statements: [select], text: '' } as const;
  return {
    aurora: awaitValue(
      aurora.fork([{ at: aurora.position, act: { ...act, endpoint: replica } }]),
      session,
      timeoutUs,
    ),
    mysql: awaitValue(
      mysql.fork([{ at: mysql.position, act: { ...act, onReplica: true } }]),
      session,
      timeoutUs,
    ),
  };
}

/**
 * Returns what each replica answers to a SELECT that reaches it now, if it has the pages in its
 * cache. A SELECT that a client sends now would arrive after redo that is still on its way, and
 * contradict the page on the replica's card.
 */
export function selectFromCaches(
  { aurora, mysql }: { readonly aurora: World; readonly mysql: BaselineKernel },
  replica: string,
  select: Statement,
): ReplicaValues {
  const { cache, history, vdl, settings, role } = getReplica(aurora, replica).context;
  const read = startReplicaRead(select, settings.defaultDatabase, { atUs: 0, lastId: 0 });
  const valueIn = (pages: PageCache, view: Omit<ReadView, 'ownTxn'>) => {
    const step =
      read.ok && advanceRead(read.value, (no) => peekPage(pages, no), { ...view, ownTxn: null });
    return step && step.kind === 'done' ? resultValue(step.result) : undefined;
  };
  const own = mysql.actor(REPLICA_IDS.instance)?.context as MysqlInstance | undefined;
  return {
    aurora: role === 'replica' ? valueIn(cache, { lsn: vdl, history }) : undefined,
    mysql: own && valueIn(own.db.cache, { lsn: own.committedLsn, history: own.db.history }),
  };
}
