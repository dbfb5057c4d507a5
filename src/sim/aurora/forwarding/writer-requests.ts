import {
  ensureTransaction,
  hasActiveStatement,
  openSession,
  sessionOf,
  submitStatement,
} from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { get } from '../../database/sorted-map.ts';
import { clientOfSession } from '../../database/statements/connections.ts';
import type { Statement } from '../../database/statements/statement.ts';
import { abortTransaction } from '../../database/transactions/outcome.ts';
import { scheduleSession } from '../../database/turn.ts';
import {
  type ActorId,
  type Delivery,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { Query, Reply } from '../messages/messages.ts';
import type { Forward, ForwardDue, Forwarded } from '../messages/messages-forwarding.ts';
import { unanswered } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import { mutated } from '../settings/mutations.ts';
import type { ForwardedSession } from '../writer/forwarded-state.ts';
import { cloneWriter, type Writer } from '../writer/writer.ts';
import { startHere } from '../writer/writer-sessions.ts';
import { dueIn, IDLE, notDue, replacing } from './forwarder.ts';

type ForwardResult = Forwarded['answer'];

/** The default of `aurora_fwd_writer_idle_timeout` (AWS documentation: Write forwarding). */
const IDLE_US = 60_000_000;

const WORKING: ForwardResult = { kind: 'working' };
const lost = (problem: string): ForwardResult => ({ kind: 'lost', problem });
const RESTARTED = lost('The writer stopped. Any open transaction is lost.');
const ROLLED_BACK_ERROR = 'The writer rolled back the forwarded transaction. Start it again.';
const openAt = (instance: ActorId): string =>
  `This session has an open transaction on ${instance}. End it there, or use another session.`;

const findForwardedSession = ({ forwarded }: Writer, id: SessionId) =>
  forwarded.find((each) => each.id === id);

/** Whether the writer's end of the connection is the replica's for now. */
const isInUse = ({ response }: ForwardedSession): boolean =>
  response.kind === 'working' || (response.kind === 'ran' && response.open !== null);

function sendResult(
  { id: session, replica, requestedUs }: ForwardedSession,
  answer: ForwardResult,
): Effect {
  const message: Forwarded = { type: 'FORWARDED', session, askedUs: requestedUs, answer };
  return send(replica, message);
}

/** A client asks the writer itself: it may not get into what it has begun through a replica. */
export function takeDirect(writer: Writer, query: Delivery<Query>): RuleResult<Writer> {
  const existing = findForwardedSession(writer, query.message.session);
  if (!existing || !isInUse(existing)) return startHere(writer, query);
  return [writer, [unanswered(existing.id, openAt(existing.replica))]];
}

/** A replica asks for one of its sessions, perhaps not for the first time. */
export function takeRequest(writer: Writer, delivery: Delivery<Forward>): RuleResult<Writer> {
  const { session: id, epoch, askedUs: requestedUs, begunUs, wants } = delivery.message;
  const request = { id, replica: delivery.from, requestedUs, begunUs, response: WORKING };
  if (wants === 'end') return end(writer, request);
  if (epoch !== writer.epoch) return [writer, [sendResult(request, RESTARTED)]];
  if (wants === 'vdl')
    return [writer, [sendResult(request, { kind: 'vdl', vdl: writer.volume.vdl })]];
  const existing = findForwardedSession(writer, id);
  const forgetsAnswer =
    existing?.response.kind === 'ran' && mutated(writer.settings.mutations, 'forward-runs-twice');
  if (!existing || existing.requestedUs < requestedUs || forgetsAnswer)
    return hindered(writer, request) ?? run(writer, request, wants, delivery);
  const alive = existing.response.kind === 'working' ? [dueIn(id, IDLE_US)] : [];
  return [writer, [sendResult(existing, existing.response), ...alive]];
}

/** What happens instead when a new request cannot be run now; null when it can. */
function hindered(writer: Writer, request: ForwardedSession): RuleResult<Writer> | null {
  const { id, replica, requestedUs, begunUs } = request;
  const existing = findForwardedSession(writer, id);
  const refused = (problem: string): RuleResult<Writer> => [
    writer,
    [sendResult(request, { kind: 'refused', problem })],
  ];
  if (existing && isInUse(existing)) {
    if (existing.replica !== replica) return refused(openAt(existing.replica));
    if (begunUs === existing.begunUs && existing.response.kind === 'ran') return null;
    // Word of its end was lost. The request comes again, and finds the connection free.
    return cancel(writer, existing, 'given up');
  }
  if (begunUs !== null && begunUs < requestedUs) return refused(ROLLED_BACK_ERROR);
  const isBusy =
    hasActiveStatement(writer.db, id) || [...writer.commits].some(({ session }) => session === id);
  return isBusy || get(writer.db.sessions, id)?.txn ? refused(openAt('the writer')) : null;
}

function run(
  before: Writer,
  request: ForwardedSession,
  statement: Statement,
  delivery: Delivery<Forward>,
): RuleResult<Writer> {
  const { id, begunUs } = request;
  const writer = cloneWriter(before);
  writer.forwarded = replacing(before.forwarded, request);
  if (!get(writer.db.sessions, id))
    writer.db = openSession(writer.db, id, writer.settings.firstDatabase);
  if (begunUs !== null) writer.db = ensureTransaction(writer.db, sessionOf(writer.db, id), true).db;
  const { text } = delivery.message;
  const message: Query = { type: 'QUERY', session: id, begins: false, statement, text };
  const [next, effects] = startHere(writer, { ...delivery, type: 'QUERY', message });
  return [next, [dueIn(id, IDLE_US), ...effects]];
}

/** The replica has given up. Its word may overtake the request that it is about, which is then not run. */
function end(writer: Writer, request: ForwardedSession): RuleResult<Writer> {
  const existing = findForwardedSession(writer, request.id);
  if (existing && isInUse(existing)) {
    const isMeant =
      existing.replica === request.replica &&
      (existing.begunUs ?? existing.requestedUs) <= request.requestedUs;
    return isMeant ? cancel(writer, existing, 'given up') : [writer, []];
  }
  if (existing && existing.requestedUs >= request.requestedUs) return [writer, []];
  const next = cloneWriter(writer);
  next.forwarded = replacing(writer.forwarded, { ...request, response: lost(ROLLED_BACK_ERROR) });
  return [next, []];
}

/** Nothing was heard of a forwarded session for as long as it may be idle. */
export function expire(writer: Writer, { message }: Delivery<ForwardDue>): RuleResult<Writer> {
  const existing = findForwardedSession(writer, message.session);
  return existing && isInUse(existing) ? cancel(writer, existing, 'idle') : [writer, []];
}

/** Rolls back and frees the locks, unless the commit is in the log. */
function cancel(
  writer: Writer,
  existing: ForwardedSession,
  cause: 'idle' | 'given up',
): RuleResult<Writer> {
  const { id, replica } = existing;
  const { work, txn } = sessionOf(writer.db, id);
  if (work === null ? txn === null : work.commit !== null) return [writer, []];
  const next = cloneWriter(writer);
  const busy = work === null ? submitStatement(writer.db, id, { kind: 'rollback' }) : writer.db;
  next.db = abortTransaction(busy, id, cause === 'idle' ? IDLE : ROLLED_BACK_ERROR);
  next.forwarded = replacing(writer.forwarded, { ...existing, response: WORKING });
  return [
    next,
    [note({ type: 'forward-cancelled', replica, session: id, cause }), scheduleSession(id)],
  ];
}

/** Sends what the writer is about to tell a forwarded session's client to its replica instead. */
function redirect(
  writer: Mutable<Writer>,
  effects: Effect[],
  toResult: (existing: ForwardedSession, reply: Reply) => ForwardResult,
): void {
  for (const existing of writer.forwarded) {
    if (existing.response.kind !== 'working') continue;
    const at = effects.findIndex(
      (each) => each.kind === 'send' && each.to === clientOfSession(existing.id),
    );
    const effect = effects[at];
    if (effect?.kind !== 'send') continue;
    const done = { ...existing, response: toResult(existing, effect.message as Reply) };
    writer.forwarded = replacing(writer.forwarded, done);
    effects[at] = sendResult(done, done.response);
    effects.push(isInUse(done) ? dueIn(done.id, IDLE_US) : notDue(done.id));
  }
}

/** Answers go back the way their statements came, with how far the replica has to be to show them. */
export function relay(writer: Mutable<Writer>, atUs: Micros, effects: Effect[]): void {
  redirect(writer, effects, ({ id, begunUs }, reply) => {
    const { txn, lastId } = sessionOf(writer.db, id);
    if (txn === null || begunUs === null) return { kind: 'ran', reply, open: null, lastId };
    const lsn = txn.id === null ? 0 : writer.prevVolumeLsn;
    const open = { begunUs, txn: txn.id, lsn, expiresUs: atUs + IDLE_US };
    return { kind: 'ran', reply, open, lastId };
  });
}

/** The writer stops: it is the replicas that see these connections end. */
export const relayStop = (writer: Writer, effects: Effect[]): void =>
  redirect(cloneWriter(writer), effects, () => RESTARTED);
