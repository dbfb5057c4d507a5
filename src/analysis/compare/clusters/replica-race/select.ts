/** Sends real SELECTs to both replicas. They run in copies of the simulations, and so change no run. */

import type { Run } from '../../../../scenario/run.ts';
import { getReplica, type World } from '../../../../sim/aurora/view/view-actors.ts';
import type { SessionId } from '../../../../sim/database/ids.ts';
import { type PageCache, peekPage } from '../../../../sim/database/pages/page-cache.ts';
import { advanceRead, startReplicaRead } from '../../../../sim/database/reads/read.ts';
import type { ReadView } from '../../../../sim/database/reads/read-view.ts';
import { FIRST_CONSOLE_SESSION } from '../../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../../sim/database/statements/statement.ts';
import { type Micros, millis, seconds } from '../../../../sim/engine/time.ts';
import { REPLICA_IDS } from '../../../../sim/mysql/topology.ts';
import { type BaselineKernel, instanceOf } from '../../../../sim/mysql/view.ts';
import { valueInReply } from '../../../requests/row/row-read.ts';
import type { RowValue } from '../../../requests/row/row-value.ts';
import { scaleToCluster } from '../../../requests/slowdown.ts';
import type { Side } from '../model.ts';

/** At the default speed, a SELECT that fetches its pages takes less than this. */
const SELECT_US = millis(20);
/** A replica that takes this much longer counts as unable to answer. */
const TIMEOUT_US = seconds(1);

/** Undefined means that the replica could not answer. */
export type ReplicaValues = Readonly<Record<Side, RowValue | undefined>>;

type Worlds = { readonly aurora: World; readonly mysql: BaselineKernel };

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

function awaitValue(
  fork: World | BaselineKernel,
  session: SessionId,
  timeoutUs: Micros,
): RowValue | undefined {
  for (const { envelope } of fork.runUntil(fork.position.timeUs + timeoutUs))
    if (envelope.type === 'REPLY' && envelope.message.session === session)
      return valueInReply(envelope.message);
  return undefined;
}

/** Returns what each replica answers to a SELECT that a client sends now. */
export function selectOnReplicas(
  { run, aurora, mysql }: Worlds & { readonly run: Run },
  replica: string,
  select: Statement,
): ReplicaValues {
  const session = unusedSession(run);
  const timeoutUs = TIMEOUT_US + scaleToCluster(aurora, SELECT_US);
  const act = { op: 'sql', session, statements: [select], text: '' } as const;
  const onAurora = aurora.fork([{ at: aurora.position, act: { ...act, endpoint: replica } }]);
  const onMysql = mysql.fork([{ at: mysql.position, act: { ...act, onReplica: true } }]);
  return {
    aurora: awaitValue(onAurora, session, timeoutUs),
    mysql: awaitValue(onMysql, session, timeoutUs),
  };
}

/**
 * Returns what each replica answers to a SELECT that reaches it now, if it has the pages in its
 * cache. A SELECT that a client sends now would arrive after redo that is still on its way, and
 * contradict the page on the replica's card.
 */
export function selectFromCaches(
  { aurora, mysql }: Worlds,
  replica: string,
  select: Statement,
): ReplicaValues {
  const { cache, history, vdl, settings, role } = getReplica(aurora, replica).context;
  const read = startReplicaRead(select, settings.defaultDatabase, { atUs: 0, lastId: 0 });
  const valueIn = (pages: PageCache, view: Omit<ReadView, 'ownTxn'>) => {
    const step =
      read.ok && advanceRead(read.value, (no) => peekPage(pages, no), { ...view, ownTxn: null });
    return step && step.kind === 'done' ? valueInReply(step) : undefined;
  };
  const own = instanceOf(mysql, REPLICA_IDS.instance);
  return {
    aurora: role === 'replica' ? valueIn(cache, { lsn: vdl, history }) : undefined,
    mysql: own && valueIn(own.db.cache, { lsn: own.committedLsn, history: own.db.history }),
  };
}
