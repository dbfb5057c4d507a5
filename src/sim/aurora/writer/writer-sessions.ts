import { advanceStatement, armLockWaitTimeoutIfEnabled } from '../../database/advance.ts';
import { applyMtr } from '../../database/apply-mtr.ts';
import {
  type Database,
  databaseWith,
  hasActiveStatement,
  openSession,
  submitStatement,
} from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { pageIndexesInBitmap } from '../../database/pages/layout.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { purgeStep } from '../../database/purge.ts';
import { commitLsnOf } from '../../database/reads/commit-history.ts';
import {
  type RunSessionTimer,
  scheduleSession,
  scheduleSessionAfter,
} from '../../database/schedule-session.ts';
import type { SessionWait, WaitingCommit } from '../../database/session.ts';
import { get } from '../../database/sorted-map.ts';
import { FIRST_CONSOLE_SESSION } from '../../database/statements/connections.ts';
import { isDdlStatement } from '../../database/statements/definition.ts';
import type { ProgressOf } from '../../database/transactions/mini-transaction.ts';
import { abortTransaction } from '../../database/transactions/outcome.ts';
import { arm, type Effect, type RuleResult } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import { reserveVcpu } from '../access/vcpus.ts';
import type { QueryMessage, RawWriteMessage } from '../messages/messages.ts';
import { replyWithError, replyWithRefusal, replyWithResult } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { LogRecord } from '../volume/record.ts';
import {
  findForwardedSession,
  isForwardingInUse,
  openTransactionError,
  relayRepliesToReplicas,
} from './forwarded-sessions.ts';
import { historyListLength, minReadPoint } from './min-read-point.ts';
import type { WriterRule } from './writer.ts';
import { cloneWriter, incrementCounter, maxAllocatableLsn, type Writer } from './writer.ts';
import { commitReplyEffects } from './writer-acks.ts';
import { evictionNotes } from './writer-cache.ts';
import { requestVolumeGrowth } from './writer-growth.ts';
import { canAllocateLsns, issueMtr } from './writer-issue.ts';
import { fetchPage } from './writer-reads.ts';
import { scheduleReplicaProbe } from './writer-stream.ts';
import { onReadViewClosed, PURGE_PAUSE_US, wakeSessions } from './writer-wake.ts';

const NO_CONNECTION_ERROR =
  'The connection was lost when the writer stopped, and any open transaction was rolled back. Start it again.';

/** A client that timed out and reconnected may find its earlier statement still running. */
const BUSY_ERROR = 'This connection is still running an earlier statement. Try again.';

const ABANDONED_TXN_ERROR =
  'The transaction of this session’s previous connection was rolled back. Run the statement again.';

/**
 * Handles a statement sent by a client. Rejects it if the session has a forwarded statement or
 * transaction in progress.
 */
export const startStatement: WriterRule<QueryMessage> = (writer, query) => {
  const existing = findForwardedSession(writer, query.message.session);
  if (!existing || !isForwardingInUse(existing)) return startLocalStatement(writer, query);
  return [writer, [replyWithError(existing.id, openTransactionError(existing.replica))]];
};

/** Starts a statement on the writer. A connection's first statement also opens its session. */
export const startLocalStatement: WriterRule<QueryMessage> = (writer, { message, atUs }) => {
  const { session, statement, text, begins } = message;
  const existing = get(writer.db.sessions, session);
  if (!existing && !begins)
    return [writer, [replyWithRefusal(session, NO_CONNECTION_ERROR, 'no-connection')]];
  if (hasActiveStatement(writer.db, session))
    return [writer, [replyWithRefusal(session, BUSY_ERROR, 'busy')]];
  if (begins && existing?.txn && bindsTxnsToConnections(writer))
    return rollBackAbandonedTxn(writer, session);
  const db = existing
    ? writer.db
    : openSession(writer.db, session, writer.settings.defaultDatabase);
  const effects: Effect[] = [note({ type: 'statement', instance: writer.id, session, text })];
  const next = cloneWriter(writer);
  next.db = submitStatement(db, session, statement, atUs);
  const waitUs = reserveVcpu(next, statement, atUs, historyListLength);
  if (waitUs > 0) effects.push(scheduleSessionAfter(session, waitUs));
  else stepStatement(next, session, atUs, effects);
  return [next, effects];
};

const bindsTxnsToConnections = ({ settings }: Writer): boolean =>
  engineHasRule(settings.engine, 'transactions belong to connections');

/**
 * Rolls back the transaction that a client left open on its previous connection, so that the new
 * connection does not inherit it.
 */
function rollBackAbandonedTxn(writer: Writer, session: SessionId): RuleResult<Writer> {
  const next = cloneWriter(writer);
  next.db = abortTransaction(
    submitStatement(writer.db, session, { kind: 'rollback' }),
    session,
    ABANDONED_TXN_ERROR,
  );
  return [next, [scheduleSession(session)]];
}

/**
 * Resumes a statement after it waited for a vCPU, a mini-transaction, a page, a lock or LSN
 * allocation.
 */
export const resumeStatement: WriterRule<RunSessionTimer> = (writer, { message, atUs }) => {
  if (!hasActiveStatement(writer.db, message.session)) return [writer, []];
  const effects: Effect[] = [];
  const next = cloneWriter(writer);
  stepStatement(next, message.session, atUs, effects);
  return [next, effects];
};

/**
 * Runs one step of a statement without blocking. The step issues a mini-transaction, starts a wait
 * or ends the statement.
 */
function stepStatement(
  writer: Mutable<Writer>,
  session: SessionId,
  atUs: Micros,
  effects: Effect[],
): void {
  const { db: before, volume } = writer;
  const step = advanceStatement(before, session, { vdl: volume.vdl, atUs });
  incrementCounter(writer, 'hits', step.db.cache.uses - before.cache.uses);
  if (step.kind === 'mtr') {
    logMtr(writer, step, session, atUs, effects);
    return;
  }
  effects.push(...evictionNotes(before, step.db, writer.id, volume.vdl));
  writer.db = step.db;
  switch (step.kind) {
    case 'miss':
      fetchPage(writer, step.page, session, atUs, effects);
      return;
    case 'wait':
      effects.push(...lockWaitNote(before, session, step.on));
      writer.db = armLockWaitTimeoutIfEnabled(step.db, session, atUs, effects);
      if (step.reason === 'volume-growth') requestVolumeGrowth(writer, effects);
      if (step.on.reason === 'undo-full') scheduleReplicaProbe(writer, effects);
      return;
    case 'deadlock':
      effects.push(deadlockNote(before, step), scheduleSession(step.victim));
      writer.db = armLockWaitTimeoutIfEnabled(step.db, session, atUs, effects);
      break;
    case 'done':
      finishStatement(
        writer,
        session,
        step,
        runsDdl(before, session) && bindsTxnsToConnections(writer),
        atUs,
        effects,
      );
      break;
    case 'failed':
      effects.push(
        note({ type: 'statement-failed', instance: writer.id, session, problem: step.problem }),
        replyWithError(
          session,
          step.problem,
          !get(step.db.sessions, session)?.txn && bindsTxnsToConnections(writer),
          step.code,
        ),
      );
  }
  if (writer.forwarded.length > 0) relayRepliesToReplicas(writer, atUs, effects);
  wakeSessions(writer, effects);
}

/**
 * Assigns LSNs to a mini-transaction and applies it. If that would exceed the allocation limit,
 * discards the step and stalls the statement.
 */
function logMtr(
  writer: Mutable<Writer>,
  step: ProgressOf<'mtr'>,
  session: SessionId,
  atUs: Micros,
  effects: Effect[],
): void {
  const { drafts } = step;
  if (!canAllocateLsns(writer, drafts.length)) {
    stallAtAllocationLimit(writer, session, drafts.length, effects);
    return;
  }
  const txn = drafts[0]?.txn ?? 0;
  if (txn !== 0 && commitLsnOf(writer.db.history, txn) === undefined)
    effects.push(note({ type: 'transaction-begun', txn, session }));
  effects.push(...evictionNotes(writer.db, step.db, writer.id, writer.volume.vdl));
  const records = issueMtr(writer, drafts, session, atUs, effects);
  const rolledBack = records.find(({ kind, delta }) => kind === 'clr' && delta.kind === 'end');
  if (rolledBack !== undefined)
    effects.push(note({ type: 'rolled-back', txn: rolledBack.txn, session }));
  writer.db = applyMtr(step.db, records);
  effects.push(
    ...evictionNotes(step.db, writer.db, writer.id, writer.volume.vdl),
    scheduleSession(session),
  );
  wakeSessions(writer, effects);
}

function stallAtAllocationLimit(
  writer: Mutable<Writer>,
  session: SessionId,
  recordCount: number,
  effects: Effect[],
): void {
  effects.push(
    note({
      type: 'allocation-stalled',
      session,
      wanted: writer.nextLsn + recordCount - 1,
      limit: maxAllocatableLsn(writer),
    }),
  );
  writer.stalled = [...writer.stalled.filter((id) => id !== session), session];
}

function lockWaitNote(db: Database, session: SessionId, wait: SessionWait): readonly Effect[] {
  if (wait.reason !== 'row-lock') return [];
  const txnOf = (id: SessionId): number => get(db.sessions, id)?.txn?.id ?? 0;
  return [
    note({
      type: 'lock-wait',
      session,
      txn: txnOf(session),
      holder: txnOf(wait.holder),
      what: `row ${wait.key} of ${wait.table}`,
    }),
  ];
}

const deadlockNote = (db: Database, { victim, sentence }: ProgressOf<'deadlock'>): Effect =>
  note({
    type: 'deadlock',
    victim,
    txn: get(db.sessions, victim)?.txn?.id ?? 0,
    sentence,
  });

/**
 * True if the session is running DDL, which implicitly commits its open transaction. Only console
 * sessions run DDL.
 */
function runsDdl(db: Database, session: SessionId): boolean {
  const work = session >= FIRST_CONSOLE_SESSION && get(db.sessions, session)?.work;
  return work ? isDdlStatement(work.statement) : false;
}

/**
 * Replies to the client immediately, unless the statement committed and must wait for the VDL
 * (SIGMOD'17 §4.2.2).
 */
function finishStatement(
  writer: Mutable<Writer>,
  session: SessionId,
  { result, commit }: ProgressOf<'done'>,
  endsTransaction: boolean,
  atUs: Micros,
  effects: Effect[],
): void {
  // A session is removed after it rolls back the transaction of a closed connection, or one that a
  // crash interrupted. There is no client to reply to.
  if (!get(writer.db.sessions, session)) return;
  if (commit === null) {
    const rows = result.kind === 'rows' ? result.rows.length : result.changed;
    effects.push(
      note({ type: 'replied', instance: writer.id, session, rows }),
      replyWithResult(session, result, endsTransaction),
    );
    onReadViewClosed(writer, effects);
    return;
  }
  const { txn, lsn } = commit;
  queueCommit(writer, { lsn, txn, session, sinceUs: atUs, result, endsTransaction }, atUs, effects);
}

function queueCommit(
  writer: Mutable<Writer>,
  waiting: WaitingCommit,
  atUs: Micros,
  effects: Effect[],
): void {
  const { lsn, txn, session } = waiting;
  if (lsn > writer.volume.vdl) {
    effects.push(note({ type: 'commit-queued', txn, lsn, session }));
    writer.commits = writer.commits.push(waiting);
    return;
  }
  effects.push(...commitReplyEffects(waiting, atUs));
  incrementCounter(writer, 'commits', 1, atUs);
}

/**
 * Issues a transaction of raw redo records, without SQL, to exercise only the log. Like any change,
 * it needs its pages in the cache. If a page is missing, this fetches the page and drops the
 * transaction.
 */
export const issueRawTransaction: WriterRule<RawWriteMessage> = (writer, { message, atUs }) => {
  const { pages } = message;
  if (!canAllocateLsns(writer, pages.length)) return [writer, []];
  const txn = writer.nextLsn + pages.length - 1;
  const delta = { kind: 'touch' } as const;
  const effects: Effect[] = [];
  const drafts = pages.map((page) => ({ page, kind: 'commit', txn, delta }) as const);
  const next = cloneWriter(writer);
  const missing = pages.find((page) => peekPage(next.db.cache, page) === undefined);
  if (missing !== undefined) {
    fetchPage(next, missing, null, atUs, effects);
    return [next, effects];
  }
  const after = applyMtr(next.db, issueMtr(next, drafts, null, atUs, effects));
  // A raw transaction uses its commit LSN as its ID, so later transactions must get higher IDs.
  next.db = databaseWith(after, { nextTxn: Math.max(after.nextTxn, txn + 1) });
  queueCommit(next, { lsn: txn, txn, session: null, sinceUs: atUs, result: null }, atUs, effects);
  return [next, effects];
};

function purgeNote(records: readonly LogRecord[]): readonly Effect[] {
  const pages = records.flatMap(({ page, delta }) =>
    delta.kind === 'free-pages'
      ? pageIndexesInBitmap(delta.freed).map((index) => page + index)
      : [],
  );
  if (pages.length > 0) return [note({ type: 'pages-freed', pages })];
  const [first] = records;
  if (first === undefined) return [];
  return [note({ type: 'purged', group: first.group, page: first.page, records: records.length })];
}

/**
 * Runs one background purge step, which removes undo that no read view on any instance needs
 * (SIGMOD'18 §3.1).
 */
export const runPurgeStep: WriterRule<Signal<'PURGE'>> = (writer, { atUs }) => {
  const { vdl } = writer.volume;
  const ignoresReadViews = hasMutation(writer.settings.mutations, 'purge-ignores-views');
  const step = purgeStep(writer.db, ignoresReadViews ? vdl : minReadPoint(writer), vdl);
  const effects: Effect[] = [];
  const next = cloneWriter(writer);
  if (step.kind === 'idle') {
    next.db = step.db;
    next.purging = false;
    return [next, effects];
  }
  effects.push(arm('purge', PURGE_PAUSE_US, signal('PURGE')));
  if (step.kind === 'miss') {
    next.db = step.db;
    fetchPage(next, step.page, null, atUs, effects);
    return [next, effects];
  }
  if (!canAllocateLsns(writer, step.drafts.length)) return [writer, effects];
  const records = issueMtr(next, step.drafts, null, atUs, effects);
  effects.push(...purgeNote(records));
  next.db = applyMtr(step.db, records);
  wakeSessions(next, effects);
  return [next, effects];
};
