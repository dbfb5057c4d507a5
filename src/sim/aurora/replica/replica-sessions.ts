import type { PageNo, SessionId } from '../../database/ids.ts';
import { applyNewerRecords } from '../../database/pages/delta.ts';
import { groupOf } from '../../database/pages/layout.ts';
import type { Page } from '../../database/pages/page.ts';
import { evictToFit, peekPage, putPage, touchPages } from '../../database/pages/page-cache.ts';
import { advanceRead, startReplicaRead } from '../../database/reads/read.ts';
import { type RunSessionTimer, scheduleSessionAfter } from '../../database/schedule-session.ts';
import { FIRST_CONSOLE_SESSION } from '../../database/statements/connections.ts';
import { appended, EMPTY, mapped } from '../../engine/containers/arrays.ts';
import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { latenciesAfterRead, refreshMembershipOnRefusal } from '../access/group-routing.ts';
import {
  evictedPageNotes,
  pageReadDoneEffects,
  type ReadCandidate,
  type ReadOverdueMessage,
  sendPageRead,
  timedOutSegments,
} from '../access/page-fetch.ts';
import { reserveVcpu } from '../access/vcpus.ts';
import type { QueryMessage, ReadPageResponse, ReadRefusedMessage } from '../messages/messages.ts';
import {
  replyWithDisconnect,
  replyWithError,
  replyWithRefusal,
  replyWithResult,
} from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { failureEffects, resultEffects } from '../notes/statement-effects.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hasMutation } from '../settings/mutations.ts';
import { isFullSegment } from '../volume/membership.ts';
import type { SegmentId } from '../volume/topology.ts';
import { scheduleEviction } from './cache-pressure.ts';
import { replicaSessionOf } from './forwarding-session.ts';
import type { ReplicaRule } from './replica.ts';
import {
  cloneReplica,
  cloneReplicaSession,
  newReplicaGroup,
  type Replica,
  type ReplicaGroup,
  type ReplicaPageRead,
  type ReplicaSession,
} from './replica.ts';
import { trackOpenedTable } from './replica-ddl.ts';
import {
  assignReadView,
  executeTransactionControl,
  LOST_TRANSACTION_ERROR,
} from './replica-transactions.ts';

const FORWARDING_HINT =
  " To forward writes from this replica, run SET aurora_replica_read_consistency = 'session'.";

/** A replica tracks only the part of the history list that its own read views hold back. */
const historyListLength = ({ history }: Replica): number => history.commits;

/**
 * Runs a statement on the replica itself. A new read view is taken at the VDL that the replica has
 * applied (SIGMOD'18 §3.4).
 */
export function executeOnReplica(
  replica: Replica,
  { message, atUs }: Delivery<QueryMessage>,
  effects: Effect[],
): RuleResult<Replica> {
  const { session: id, statement } = message;
  const existing = cloneReplicaSession(replicaSessionOf(replica, id));
  existing.statementUs = atUs;
  if (existing.txnLost) return reportLostTransaction(replica, existing, effects);
  const step = executeTransactionControl(existing, statement, replica);
  if (step !== null) {
    const { session, ...outcome } = step;
    effects.push(...resultEffects(replica, id, { kind: 'done', changed: 0, ...outcome }));
    return [withSession(replica, session), effects];
  }
  const started = startReplicaRead(statement, existing.database, { atUs, lastId: 0 });
  if (!started.ok) {
    const suggestsForwarding =
      id >= FIRST_CONSOLE_SESSION &&
      engineHasRule(replica.settings.engine, 'replicas forward writes');
    const problem = started.problem + (suggestsForwarding ? FORWARDING_HINT : '');
    effects.push(
      note({ type: 'statement-failed', instance: replica.id, session: id, problem }),
      replyWithRefusal(id, problem, 'read-only', suggestsForwarding),
    );
    return [replica, effects];
  }
  const renewsView = hasMutation(replica.settings.mutations, 'snapshot-per-select');
  const base = renewsView
    ? { ...existing, txn: existing.txn && { ...existing.txn, view: null } }
    : existing;
  const session = assignReadView(base, statement, replica.vdl);
  session.work = started.value;
  const next = withSession(replica, session);
  const waitUs = reserveVcpu(next, statement, atUs, historyListLength);
  if (waitUs > 0) return [next, [...effects, scheduleSessionAfter(id, waitUs)]];
  return [stepSelect(next, session, atUs, effects), effects];
}

/** Fails a statement because the session's transaction was aborted while the session was idle. */
function reportLostTransaction(
  replica: Replica,
  session: ReplicaSession,
  effects: Effect[],
): RuleResult<Replica> {
  const { id, txnLost } = session;
  const problem = typeof txnLost === 'string' ? txnLost : LOST_TRANSACTION_ERROR;
  const closes = engineHasRule(replica.settings.engine, 'transactions belong to connections');
  effects.push(
    ...failureEffects(replica, id, problem, closes ? replyWithDisconnect : replyWithError),
  );
  return [withSession(replica, { ...session, txnLost: false }), effects];
}

/** Resumes a statement that was waiting for a vCPU. */
export const resumeReplicaStatement: ReplicaRule<RunSessionTimer> = (
  replica,
  { message, atUs },
) => {
  const session = replica.sessions.find(({ id }) => id === message.session);
  const effects: Effect[] = [];
  return [session === undefined ? replica : stepSelect(replica, session, atUs, effects), effects];
};

function withSession(replica: Replica, session: ReplicaSession): Mutable<Replica> {
  const others = replica.sessions.filter(({ id }) => id !== session.id);
  const next = cloneReplica(replica);
  next.sessions = appended(others, session);
  return next;
}

function stepSelect(
  replica: Replica,
  before: ReplicaSession,
  atUs: Micros,
  effects: Effect[],
): Replica {
  const session = trackOpenedTable(replica, before);
  if (session.work === null) return replica;
  const used: PageNo[] = [];
  const getPage = (no: PageNo): Page | undefined => {
    const page = peekPage(replica.cache, no);
    if (page !== undefined && !used.includes(no)) used.push(no);
    return page;
  };
  const view = {
    lsn: session.view,
    ownTxn: session.txn?.writerTxn ?? null,
    history: replica.history,
    isInTransaction: session.txn !== null,
  };
  const { statement } = session.work;
  const step = advanceRead(session.work, getPage, view);
  const cache = touchPages(replica.cache, used);
  const next = cloneReplica(replica);
  next.cache = cache;
  next.hits += used.length;
  switch (step.kind) {
    case 'miss':
      return fetchPage(
        withSession(next, { ...session, work: step.work }),
        step.page,
        session.id,
        atUs,
        effects,
      );
    case 'failed':
      effects.push(...failureEffects(replica, session.id, step.problem));
      return withSession(next, { ...session, work: null });
    case 'done': {
      const idle = cloneReplicaSession(session);
      idle.work = null;
      if (statement.kind === 'use') idle.database = statement.database;
      const rows = step.result.kind === 'rows' ? step.result.rows.length : 0;
      effects.push(
        note({ type: 'replied', instance: replica.id, session: session.id, rows }),
        replyWithResult(session.id, step.result),
      );
      return withSession(next, idle);
    }
  }
}

/**
 * Reads an uncached page from storage as of the replica's VDL, or joins a read of that page that is
 * already in flight.
 */
function fetchPage(
  replica: Replica,
  page: PageNo,
  session: SessionId,
  atUs: Micros,
  effects: Effect[],
): Replica {
  const inFlight = replica.reads.find((read) => read.page === page);
  if (inFlight !== undefined)
    return updatePendingRead(replica, { ...inFlight, sessions: [...inFlight.sessions, session] });
  const group = groupOf(replica.settings, page);
  const read: ReplicaPageRead = {
    request: replica.nextRequest,
    page,
    group,
    readPoint: replica.vdl,
    tail: replica.groups.at(group)?.tail ?? 0,
    attempts: EMPTY,
    sinceUs: atUs,
    sessions: [session],
    redoSinceRequest: [],
  };
  const next = cloneReplica(replica);
  next.nextRequest++;
  next.reads = [...replica.reads, read];
  next.misses++;
  return sendReplicaPageRead(next, read, atUs, effects);
}

function updatePendingRead(replica: Replica, read: ReplicaPageRead): Replica {
  const next = cloneReplica(replica);
  next.reads = mapped(replica.reads, (each) => (each.request === read.request ? read : each));
  return next;
}

/** Returns the group's full segments, which are those that store pages. */
export function fullSegmentsOf(group: ReplicaGroup | undefined): readonly ReadCandidate[] {
  if (group === undefined) return [];
  const { membership, members, latencyUs } = group;
  return members.flatMap((segment, index) =>
    isFullSegment(membership, segment) ? [{ segment, latencyUs: latencyUs[index] ?? 0 }] : [],
  );
}

/**
 * Sends a page read to the nearest segment not yet tried. A replica receives no acks, so it cannot
 * check in advance whether that segment is up to date.
 */
function sendReplicaPageRead(
  replica: Replica,
  read: ReplicaPageRead,
  atUs: Micros,
  effects: Effect[],
): Replica {
  const group = replica.groups.at(read.group);
  const attempts = sendPageRead(replica, read, fullSegmentsOf(group), atUs, effects);
  return updatePendingRead(replica, { ...read, attempts });
}

/** Sends a page read to another segment after a timeout or refusal. The first response wins. */
export const retryReplicaPageRead: ReplicaRule<ReadOverdueMessage | ReadRefusedMessage> = (
  replica,
  { message, atUs },
) => {
  const read = replica.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [replica, []];
  const effects: Effect[] = [...refreshMembershipOnRefusal(replica.groups.at(read.group), message)];
  let next = replica;
  for (const segment of timedOutSegments(read, message, replica.settings.engine))
    next = updateLatencyEstimate(next, segment, read, atUs);
  return [sendReplicaPageRead(next, read, atUs, effects), effects];
};

/**
 * Handles a page returned as of its read point. Records that the replica applied during the read
 * are replayed on the page before it is cached, so that no cached page lags behind the replica's
 * VDL.
 */
export const onReplicaPageResponse: ReplicaRule<ReadPageResponse> = (
  replica,
  { message, atUs },
) => {
  const read = replica.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [replica, []];
  const isIgnored = hasMutation(replica.settings.mutations, 'page-without-meanwhile');
  const page = isIgnored ? message.page : applyNewerRecords(message.page, read.redoSinceRequest);
  const effects = pageReadDoneEffects(replica.id, read, page, atUs);
  const updated = updateLatencyEstimate(replica, message.segment, read, atUs);
  updated.reads = replica.reads.filter(({ request }) => request !== read.request);
  scheduleEviction(updated, page, atUs);
  let next = admitPage(updated, page, effects);
  for (const id of read.sessions) {
    const session = next.sessions.find((each) => each.id === id);
    if (session !== undefined) next = stepSelect(next, session, atUs, effects);
  }
  return [next, effects];
};

/**
 * Adds a page to the cache. Every page on a replica is durable, so the least recently used page can
 * always be evicted.
 */
function admitPage(replica: Replica, page: Page, effects: Effect[]): Replica {
  const evicted = evictToFit(replica.cache, 1, replica.vdl, []) ?? replica.cache;
  if (evicted !== replica.cache)
    effects.push(...evictedPageNotes(replica.id, replica.cache, evicted, replica.vdl));
  const next = cloneReplica(replica);
  next.cache = putPage(evicted, page);
  return next;
}

function updateLatencyEstimate(
  replica: Replica,
  segment: SegmentId,
  read: ReplicaPageRead,
  atUs: Micros,
): Mutable<Replica> {
  const next = cloneReplica(replica);
  const group = replica.groups.at(read.group);
  if (group === undefined) return next;
  const measured: Mutable<ReplicaGroup> = newReplicaGroup(group, group.tail);
  measured.latencyUs = latenciesAfterRead(group, read, segment, atUs);
  next.groups = replica.groups.with(read.group, measured);
  return next;
}
