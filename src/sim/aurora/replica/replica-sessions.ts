import type { PageNo, SessionId } from '../../database/ids.ts';
import { applyDelta } from '../../database/pages/delta.ts';
import { groupOf } from '../../database/pages/layout.ts';
import type { Page } from '../../database/pages/page.ts';
import {
  cachedPages,
  evictToFit,
  peekPage,
  putPage,
  touchPage,
} from '../../database/pages/page-cache.ts';
import { advanceRead, startReplicaRead } from '../../database/reads/read.ts';
import { FIRST_CONSOLE_SESSION } from '../../database/statements/connections.ts';
import { type RunSessionTimer, scheduleSessionAfter } from '../../database/turn.ts';
import { type Delivery, disarm, type Effect, type RuleResult } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import {
  type Member,
  type Overdue,
  readSentAtUs,
  sendPageRead,
  silentIn,
  smoothed,
} from '../access/page-fetch.ts';
import { reserveVcpu } from '../access/processors.ts';
import { refreshMembershipOnRefusal } from '../access/seats.ts';
import { statusTimer } from '../access/status-query.ts';
import type { Query, ReadPageResponse, ReadRefused } from '../messages/messages.ts';
import { disconnected, refusedAt, replyWithResult, unanswered } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { playsBy } from '../settings/engine-version.ts';
import { mutated } from '../settings/mutations.ts';
import { type Epochs, FIRST_EPOCHS } from '../volume/epochs.ts';
import { isFull } from '../volume/membership.ts';
import { partsOf, type SegmentId } from '../volume/topology.ts';
import {
  cloneReplica,
  type Replica,
  type ReplicaGroup,
  type ReplicaRead,
  type ReplicaSession,
} from './replica.ts';
import { lazyReplicaForwarding } from './replica-forwarding.ts';
import { withOpenedTable } from './replica-tables.ts';
import {
  cutOff,
  LOST_TRANSACTION,
  newSession,
  transactionStep,
  withView,
} from './replica-transactions.ts';

const OR_FORWARD =
  " To forward writes from this replica, run SET aurora_replica_read_consistency = 'session'.";

/** A statement arrives at a reader. */
export function startRead(replica: Replica, query: Delivery<Query>): RuleResult<Replica> {
  const { session, statement, text } = query.message;
  const effects: Effect[] = [note({ type: 'statement', instance: replica.id, session, text })];
  return replica.forwarders.length > 0 || statement.kind === 'set-consistency'
    ? lazyReplicaForwarding.module.takeStatement(replica, query, effects)
    : readHere(replica, query, effects);
}

/** The reader runs it: its read view is the VDL this replica has applied (SIGMOD'18 §3.4). */
export function readHere(
  replica: Replica,
  { message, atUs }: Delivery<Query>,
  effects: Effect[],
): RuleResult<Replica> {
  const { session: id, statement } = message;
  const { firstDatabase } = replica.settings;
  const existing =
    replica.sessions.find((each) => each.id === id) ?? newSession(id, firstDatabase, replica.vdl);
  if (existing.lost) return reportLostTransaction(replica, existing, effects);
  const step = transactionStep(existing, statement, replica);
  if (step !== null) {
    effects.push(note({ type: 'replied', instance: replica.id, session: id, rows: 0 }));
    const { session, ...outcome } = step;
    effects.push(replyWithResult(id, { kind: 'done', changed: 0, ...outcome }));
    return [withSession(replica, session), effects];
  }
  const started = startReplicaRead(statement, existing.database, { atUs, lastId: 0 });
  if (!started.ok) {
    const isLed =
      id >= FIRST_CONSOLE_SESSION && playsBy(replica.settings.engine, 'writes forwarded');
    const problem = started.problem + (isLed ? OR_FORWARD : '');
    effects.push(
      note({ type: 'statement-failed', instance: replica.id, session: id, problem }),
      refusedAt(id, problem, 'read-only', isLed),
    );
    return [replica, effects];
  }
  const renewsView = mutated(replica.settings.mutations, 'snapshot-per-select');
  const reader = renewsView
    ? { ...existing, txn: existing.txn && { ...existing.txn, view: null } }
    : existing;
  const session = { ...withView(reader, statement, replica.vdl), work: started.value };
  const next = withSession(replica, session);
  const waitUs = reserveVcpu(next, statement, atUs);
  if (waitUs > 0) return [next, [...effects, scheduleSessionAfter(id, waitUs)]];
  return [progress(next, session, atUs, effects), effects];
}

/** The session's transaction ended while it was idle. Its next statement fails with the cause. */
function reportLostTransaction(
  replica: Replica,
  session: ReplicaSession,
  effects: Effect[],
): RuleResult<Replica> {
  const { id, lost } = session;
  const problem = typeof lost === 'string' ? lost : LOST_TRANSACTION;
  const closes = playsBy(replica.settings.engine, 'transactions belong to connections');
  effects.push(
    note({ type: 'statement-failed', instance: replica.id, session: id, problem }),
    (closes ? disconnected : unanswered)(id, problem),
  );
  return [withSession(replica, { ...session, lost: false }), effects];
}

/** A vCPU is free for a statement that had to wait. */
export function runRead(
  replica: Replica,
  { message, atUs }: Delivery<RunSessionTimer>,
): RuleResult<Replica> {
  const session = replica.sessions.find(({ id }) => id === message.session);
  const effects: Effect[] = [];
  return [session === undefined ? replica : progress(replica, session, atUs, effects), effects];
}

function withSession(replica: Replica, session: ReplicaSession): Mutable<Replica> {
  const others = replica.sessions.filter(({ id }) => id !== session.id);
  const next = cloneReplica(replica);
  next.sessions = [...others, session];
  return next;
}

function progress(
  replica: Replica,
  before: ReplicaSession,
  atUs: Micros,
  effects: Effect[],
): Replica {
  const session = withOpenedTable(replica, before);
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
  };
  const { statement } = session.work;
  const step = advanceRead(session.work, getPage, view);
  const cache = used.reduce(touchPage, replica.cache);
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
      return failed(
        withSession(next, { ...session, work: null }),
        session.id,
        step.problem,
        effects,
      );
    case 'done': {
      const database = statement.kind === 'use' ? statement.database : session.database;
      const rows = step.result.kind === 'rows' ? step.result.rows.length : 0;
      effects.push(
        note({ type: 'replied', instance: replica.id, session: session.id, rows }),
        replyWithResult(session.id, step.result),
      );
      return withSession(next, { ...session, database, work: null });
    }
  }
}

function failed(replica: Replica, session: SessionId, problem: string, effects: Effect[]): Replica {
  effects.push(
    note({ type: 'statement-failed', instance: replica.id, session, problem }),
    unanswered(session, problem),
  );
  return replica;
}

/** A page that is not cached comes from the volume, as of this replica's own VDL. */
function fetchPage(
  replica: Replica,
  page: PageNo,
  session: SessionId,
  atUs: Micros,
  effects: Effect[],
): Replica {
  const under = replica.reads.find((read) => read.page === page);
  if (under !== undefined)
    return withRead(replica, { ...under, sessions: [...under.sessions, session] });
  const group = groupOf(replica.settings, page);
  const read: ReplicaRead = {
    request: replica.nextRequest,
    page,
    group,
    readPoint: replica.vdl,
    tail: replica.groups.at(group)?.tail ?? 0,
    attempts: [],
    sinceUs: atUs,
    sessions: [session],
    meanwhile: [],
  };
  const next = cloneReplica(replica);
  next.nextRequest++;
  next.reads = [...replica.reads, read];
  next.misses++;
  return sendReplicaPageRead(next, read, atUs, effects);
}

function withRead(replica: Replica, read: ReplicaRead): Replica {
  const next = cloneReplica(replica);
  next.reads = replica.reads.map((each) => (each.request === read.request ? read : each));
  return next;
}

const epochsOf = (group: ReplicaGroup | undefined): Epochs => group?.epochs ?? FIRST_EPOCHS;

/** Members that store pages. */
export function pageHolders(group: ReplicaGroup | undefined): readonly Member[] {
  if (group === undefined) return [];
  const { membership, members, latencyUs } = group;
  return members.flatMap((segment, at) =>
    isFull(membership, segment) ? [{ segment, latencyUs: latencyUs[at] ?? 0 }] : [],
  );
}

/** A replica hears no acks, so it asks the nearest member and goes on when that one is behind. */
function sendReplicaPageRead(
  replica: Replica,
  read: ReplicaRead,
  atUs: Micros,
  effects: Effect[],
): Replica {
  const group = replica.groups.at(read.group);
  const sent = sendPageRead(replica.id, read, pageHolders(group), atUs, {
    epochs: epochsOf(group),
    ranges: replica.ranges,
  });
  effects.push(...sent.effects);
  return withRead(replica, { ...read, attempts: sent.read.attempts });
}

/** Slow, lost or refused: another member is asked as well, and the first answer wins. */
export function retryReplicaPageRead(
  replica: Replica,
  { message, atUs }: Delivery<Overdue> | Delivery<ReadRefused>,
): RuleResult<Replica> {
  const read = replica.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [replica, []];
  const effects: Effect[] = [...refreshMembershipOnRefusal(replica.groups.at(read.group), message)];
  let next = replica;
  for (const segment of silentIn(read, message, replica.settings.engine))
    next = measured(next, segment, read, atUs);
  return [sendReplicaPageRead(next, read, atUs, effects), effects];
}

/**
 * The page is here, as of the read point. What the stream applied meanwhile is replayed on it before it
 * enters the cache, so that no cached page ever lags behind the replica's VDL.
 */
export function pageArrived(
  replica: Replica,
  { message, atUs }: Delivery<ReadPageResponse>,
): RuleResult<Replica> {
  const read = replica.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [replica, []];
  const isIgnored = mutated(replica.settings.mutations, 'page-without-meanwhile');
  const page = (isIgnored ? [] : read.meanwhile).reduce(
    (image, { lsn, delta }) => (lsn > image.lsn ? applyDelta(image, image.no, lsn, delta) : image),
    message.page,
  );
  const effects: Effect[] = [
    disarm(`overdue #${read.request}`),
    note({
      type: 'page-admitted',
      instance: replica.id,
      page: page.no,
      lsn: page.lsn,
      waitedUs: atUs - read.sinceUs,
    }),
  ];
  const without = measured(replica, message.segment, read, atUs);
  without.reads = replica.reads.filter(({ request }) => request !== read.request);
  let next = admitted(without, page, effects);
  for (const id of read.sessions) {
    const session = next.sessions.find((each) => each.id === id);
    if (session !== undefined) next = progress(next, session, atUs, effects);
  }
  return [next, effects];
}

/** Every page of a replica is durable as it stands, so the least recently used one can always go. */
function admitted(replica: Replica, page: Page, effects: Effect[]): Replica {
  const roomy = evictToFit(replica.cache, 1, replica.vdl, []) ?? replica.cache;
  if (roomy !== replica.cache)
    for (const { no, lsn } of cachedPages(replica.cache))
      if (peekPage(roomy, no) === undefined)
        effects.push(
          note({ type: 'evicted', instance: replica.id, page: no, lsn, vdl: replica.vdl }),
        );
  const next = cloneReplica(replica);
  next.cache = putPage(roomy, page);
  return next;
}

function measured(
  replica: Replica,
  segment: SegmentId,
  read: ReplicaRead,
  atUs: Micros,
): Mutable<Replica> {
  const next = cloneReplica(replica);
  const sentUs = readSentAtUs(read, segment);
  const { group: id } = partsOf(segment);
  const group = replica.groups.at(id);
  const at = group?.members.indexOf(segment) ?? -1;
  if (sentUs === null || group === undefined || at < 0) return next;
  const latencyUs = group.latencyUs.with(at, smoothed(group.latencyUs[at] ?? 0, atUs - sentUs));
  next.groups = replica.groups.with(id, { ...group, latencyUs });
  return next;
}

/** Every transaction is over, and clients whose statement was under way have to ask again. */
export function abandonReads(replica: Replica, problem: string): RuleResult<Replica> {
  const [interrupted, effects] = interruptReads(replica, problem);
  const next = cloneReplica(interrupted);
  next.sessions = interrupted.sessions.map(cutOff);
  return [
    next,
    next.forwarders.length > 0
      ? [...effects, ...lazyReplicaForwarding.module.abandon(next)]
      : effects,
  ];
}

/** Clients whose statement was under way have to ask again; transactions in between go on. */
export function interruptReads(replica: Replica, problem: string): RuleResult<Replica> {
  const effects: Effect[] = [];
  for (const { id, work } of replica.sessions)
    if (work !== null) failed(replica, id, problem, effects);
  for (const { session } of replica.statusQueries) {
    effects.push(disarm(statusTimer(session)));
    failed(replica, session, problem, effects);
  }
  const next = cloneReplica(replica);
  next.statusQueries = [];
  next.sessions = replica.sessions.map((session) =>
    session.work === null ? session : { ...session, work: null },
  );
  next.reads = [];
  return [next, effects];
}
