import type { SessionId } from '../../database/ids.ts';
import { evaluateSelectValues } from '../../database/reads/values.ts';
import type { ReadConsistency } from '../../database/statements/statement.ts';
import { messageResult } from '../../database/transactions/outcome.ts';
import { type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { Query } from '../messages/messages.ts';
import type { Forward } from '../messages/messages-forwarding.ts';
import { replyWithResult } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import type { Forwarder } from '../replica/forwarder-state.ts';
import { cloneReplica, type Replica } from '../replica/replica.ts';
import { readHere } from '../replica/replica-sessions.ts';
import { transactionStep } from '../replica/replica-transactions.ts';
import { playsBy } from '../settings/engine-version.ts';
import {
  AGAIN_US,
  breakOff,
  changeSession,
  dueIn,
  forwarderOf,
  IDLE,
  keep,
  refusal,
  sessionAt,
  writtenBy,
} from './forwarder.ts';
import { ONLY_REPEATABLE, routeOf } from './route.ts';

const TOO_OLD =
  'This run uses an older version of the simulator, which has no write forwarding. Open a new scenario to use it.';
const IN_TRANSACTION =
  'The read consistency level cannot change inside a transaction: COMMIT or ROLLBACK first.';
const CUT_OFF =
  'The replica restarted or lost its connection to the writer, so the transaction was rolled back. Start it again.';

const PROMISES: Readonly<Record<ReadConsistency, string>> = {
  eventual: 'reads do not wait and may be stale',
  session: 'reads wait for this session’s writes',
  global: 'reads wait for the commits of all sessions',
};

/** A statement at a replica at which somebody forwards writes, or asks to. */
export function takeStatement(
  before: Replica,
  query: Delivery<Query>,
  effects: Effect[],
): RuleResult<Replica> {
  const { session: id, statement } = query.message;
  const replica = cloneReplica(before);
  const forwarder = forwarderOf(replica, id);
  const ended = forwarder && whyEnded(replica, forwarder, query.atUs);
  if (ended) effects.push(...breakOff(replica, forwarder, ended));
  else if (statement.kind === 'set-consistency' && !sessionAt(replica, id).lost)
    effects.push(...setLevel(replica, id, statement.level));
  else if (forwarder) return dispatch(replica, forwarder, query, effects);
  else return readHere(before, query, effects);
  return [replica, effects];
}

/** Why a session's transaction cannot go on; null if it can, or there is none. */
export function whyEnded(replica: Replica, { id, open }: Forwarder, atUs: Micros): string | null {
  const { lost } = sessionAt(replica, id);
  if (lost) return lost === true ? CUT_OFF : lost;
  return open !== null && atUs >= open.expiresUs ? IDLE : null;
}

function setLevel(
  replica: Mutable<Replica>,
  id: SessionId,
  level: ReadConsistency | '',
): readonly Effect[] {
  const { txn, isolation } = sessionAt(replica, id);
  if (!playsBy(replica.settings.engine, 'writes forwarded')) return refusal(replica, id, TOO_OLD);
  if (txn !== null) return refusal(replica, id, IN_TRANSACTION);
  if (level === '') {
    replica.forwarders = replica.forwarders.filter((each) => each.id !== id);
    return done(replica, id, 'Write forwarding is off.');
  }
  if (isolation !== 'repeatable-read') return refusal(replica, id, ONLY_REPEATABLE);
  const fresh = { id, committed: 0, lastId: 0, readOnly: false, open: null, held: null };
  keep(replica, { ...(forwarderOf(replica, id) ?? fresh), level });
  return done(replica, id, `Write forwarding is on; ${PROMISES[level]}.`);
}

const done = ({ id: instance }: Replica, session: SessionId, text: string): readonly Effect[] => [
  note({ type: 'replied', instance, session, rows: 0 }),
  replyWithResult(session, messageResult(text)),
];

/** Sends a statement on its route. */
export function dispatch(
  replica: Mutable<Replica>,
  forwarder: Forwarder,
  query: Delivery<Query>,
  effects: Effect[],
): RuleResult<Replica> {
  const { id } = forwarder;
  // It is open from here on, also while its first statement waits.
  changeSession(replica, id, {});
  const route = routeOf(query.message.statement, sessionAt(replica, id), forwarder);
  switch (route.to) {
    case 'nobody':
      return [replica, [...effects, ...refusal(replica, id, route.problem)]];
    case 'here':
      return runHere(replica, forwarder, query, effects);
    case 'read':
      return awaitView(replica, forwarder, query, effects);
    case 'writer':
      effects.push(
        note({ type: 'forwarded', replica: replica.id, session: id, writer: replica.writer }),
      );
      return [replica, [...effects, ...hold(replica, forwarder, query, route.statement)]];
  }
}

/** The statement waits for what is asked of the writer, or without that for the session's own writes. */
function hold(
  replica: Mutable<Replica>,
  forwarder: Forwarder,
  query: Delivery<Query>,
  wants: Forward['wants'] | null,
): readonly Effect[] {
  const { session, text } = query.message;
  const { epoch, writer } = replica;
  const askedUs = query.atUs;
  const begunUs = sessionAt(replica, session).txn && (forwarder.open?.begunUs ?? askedUs);
  const request: Forward | null = wants && {
    type: 'FORWARD',
    session,
    epoch,
    askedUs,
    begunUs,
    wants,
    text,
  };
  keep(replica, {
    ...forwarder,
    held: { query, request, needs: writtenBy(forwarder), lastProgressUs: askedUs },
  });
  return [...(request ? [send(writer, request)] : []), dueIn(session, AGAIN_US)];
}

/**
 * What "committed when the read began" is, only the writer can say (protocol choice). A transaction that has its
 * read view keeps it, and has only its own changes to wait for.
 */
function awaitView(
  replica: Mutable<Replica>,
  forwarder: Forwarder,
  query: Delivery<Query>,
  effects: Effect[],
): RuleResult<Replica> {
  const { id: session, level } = forwarder;
  const { vdl } = replica;
  const hasView = (sessionAt(replica, session).txn?.view ?? null) !== null;
  const needsWriterVdl =
    level === 'global' && (!hasView || query.message.statement.kind === 'begin');
  const needs = needsWriterVdl ? null : writtenBy(forwarder);
  const mayBeStale = level === 'eventual' && (forwarder.undone ?? 0) <= vdl;
  if (mayBeStale || (needs !== null && needs <= vdl))
    return admit(replica, forwarder, query, query.atUs, effects);
  effects.push(note({ type: 'read-held', replica: replica.id, session, vdl, needs }));
  return [replica, [...effects, ...hold(replica, forwarder, query, needsWriterVdl ? 'vdl' : null)]];
}

/** The replica is as far as the level demands: the read begins, as any other does. */
export function admit(
  replica: Mutable<Replica>,
  forwarder: Forwarder,
  query: Delivery<Query>,
  atUs: Micros,
  effects: Effect[],
): RuleResult<Replica> {
  const { id: session, level } = forwarder;
  const how = {
    level,
    vdl: replica.vdl,
    written: writtenBy(forwarder),
    waitedUs: atUs - query.atUs,
  };
  effects.push(note({ type: 'read-admitted', replica: replica.id, session, ...how }));
  return runHere(replica, forwarder, { ...query, atUs }, effects);
}

function runHere(
  replica: Mutable<Replica>,
  forwarder: Forwarder,
  query: Delivery<Query>,
  effects: Effect[],
): RuleResult<Replica> {
  const { id, lastId } = forwarder;
  const { message, atUs } = query;
  const { statement: original } = message;
  const session = sessionAt(replica, id);
  const readOnly = original.kind === 'begin' ? original.readOnly === true : forwarder.readOnly;
  keep(replica, { ...forwarder, readOnly, held: null });
  if (original.kind === 'begin') {
    changeSession(replica, id, { ...transactionStep(session, original, replica)?.session });
    return [replica, [...effects, ...done(replica, id, 'Transaction started.')]];
  }
  const statement =
    original.kind === 'values'
      ? evaluateSelectValues(original, session.database, { atUs, lastId })
      : original;
  return readHere(replica, { ...query, message: { ...message, statement } }, effects);
}
