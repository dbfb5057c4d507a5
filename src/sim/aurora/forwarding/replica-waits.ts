import { clientOfSession } from '../../database/statements/connections.ts';
import { type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { ForwardDue, Forwarded, Ran } from '../messages/messages-forwarding.ts';
import { note } from '../notes/note.ts';
import type { Forwarder, Held } from '../replica/forwarder-state.ts';
import { cloneReplica, type Replica } from '../replica/replica.ts';
import { playsBy } from '../settings/engine-version.ts';
import {
  AGAIN_US,
  breakOff,
  changeSession,
  dueIn,
  forwarderOf,
  keep,
  letGo,
  notDue,
  refusal,
  sessionAt,
} from './forwarder.ts';
import { admit, dispatch, whyEnded } from './replica-requests.ts';

export { breakOff, letGo };

/** So long a statement waits for a writer that says nothing, or for the replica's VDL (protocol choice). */
const GIVE_UP_US = 5_000_000;

/**
 * So long it waits for a writer that is at it, as InnoDB does for a lock (protocol choice). The writer cannot see the
 * deadlock in which undo stays full for the read view that the waiting transaction has here.
 */
const LONGEST_US = 50_000_000;

const TOO_LONG =
  'The statement timed out after 50 s on the writer, waiting for a lock, undo space, or a write quorum. Any open transaction is lost.';
const SILENT =
  'The writer did not respond to this replica within 5 s. Any open transaction is lost.';
const BEHIND =
  'The read timed out after 5 s, waiting for the replica to catch up. Run it again, or send it to the writer.';
const REPLICA_STOPPED_ERROR =
  'The replica stopped or lost its connection to the writer. Any open transaction is lost.';

const isReady = ({ vdl }: Replica, held: Held | null): boolean =>
  held?.request === null && held.needs <= vdl;

/** The replica's VDL has moved: reads that waited for it go on. */
export const readsDue = (replica: Replica): readonly Effect[] =>
  replica.forwarders.filter(({ held }) => isReady(replica, held)).map(({ id }) => dueIn(id, 0));

/** The writer has said something of a request. */
export function onForwardResponse(
  before: Replica,
  { message, atUs }: Delivery<Forwarded>,
): RuleResult<Replica> {
  const { session, askedUs, answer } = message;
  const forwarder = forwarderOf(before, session);
  const held = forwarder?.held;
  if (!forwarder || !held || held.request?.askedUs !== askedUs) return [before, []];
  const replica = cloneReplica(before);
  switch (answer.kind) {
    case 'working':
      keep(replica, { ...forwarder, held: { ...held, lastProgressUs: atUs } });
      return [replica, []];
    case 'vdl': {
      const needs = Math.max(held.needs, answer.vdl);
      keep(replica, {
        ...forwarder,
        held: { ...held, request: null, needs, lastProgressUs: atUs },
      });
      return [replica, readsDue(replica)];
    }
    case 'refused':
      return [replica, breakOff(replica, { ...forwarder, held: null }, answer.problem)];
    case 'lost':
      return [replica, breakOff(replica, forwarder, answer.problem)];
    case 'ran':
      return passOn(replica, forwarder, held, answer, atUs);
  }
}

function passOn(
  replica: Mutable<Replica>,
  before: Forwarder,
  { query }: Held,
  { reply, open, lastId }: Ran,
  atUs: Micros,
): RuleResult<Replica> {
  const { id } = before;
  const committed = reply.commit?.lsn ?? before.committed;
  const isUndone =
    reply.problem !== null &&
    playsBy(replica.settings.engine, 'reads wait for a statement rollback');
  const undone = isUndone && open ? open.lsn : (before.undone ?? 0);
  const forwarder = { ...before, committed, undone, open, lastId, held: null };
  keep(replica, forwarder);
  const { txn } = sessionAt(replica, id);
  // A deadlock ends a transaction, too.
  changeSession(
    replica,
    id,
    open ? { txn: txn && { ...txn, writerTxn: open.txn } } : { txn: null, lost: false },
  );
  const waitedUs = atUs - query.atUs;
  const effects = [
    notDue(id),
    note({ type: 'forward-answered', replica: replica.id, session: id, waitedUs }),
  ];
  // Of a BEGIN, the writer has done only the commit of what was open.
  if (query.message.statement.kind === 'begin' && reply.problem === null)
    return dispatch(replica, forwarder, { ...query, atUs }, effects);
  return [replica, [...effects, send(clientOfSession(id), reply)]];
}

/** A look at what a session waits for, on a replica that serves. */
export function goOn(before: Replica, due: Delivery<ForwardDue>): RuleResult<Replica> {
  const forwarder = forwarderOf(before, due.message.session);
  if (!forwarder?.held || !isReady(before, forwarder.held)) return waitOn(before, due);
  const replica = cloneReplica(before);
  const ended = whyEnded(replica, forwarder, due.atUs);
  if (ended) return [replica, breakOff(replica, forwarder, ended)];
  return admit(replica, forwarder, forwarder.held.query, due.atUs, []);
}

/** What cannot go on yet is asked for again, or given up. */
export function waitOn(
  before: Replica,
  { message, atUs }: Delivery<ForwardDue>,
): RuleResult<Replica> {
  const { session } = message;
  const forwarder = forwarderOf(before, session);
  if (!forwarder?.held) return [before, []];
  const { query, request, lastProgressUs } = forwarder.held;
  const replica = cloneReplica(before);
  if (atUs - query.atUs >= LONGEST_US) return [replica, breakOff(replica, forwarder, TOO_LONG)];
  if (atUs - lastProgressUs < GIVE_UP_US)
    return [before, [...(request ? [send(before.writer, request)] : []), dueIn(session, AGAIN_US)]];
  if (request) return [replica, breakOff(replica, forwarder, SILENT)];
  keep(replica, { ...forwarder, held: null });
  return [replica, refusal(replica, session, BEHIND)];
}

/** The replica stops, is promoted, or follows another writer: all that was forwarded is over. */
export const abandon = (replica: Mutable<Replica>): readonly Effect[] =>
  replica.forwarders.flatMap((each) =>
    each.held ? breakOff(replica, each, REPLICA_STOPPED_ERROR) : letGo(replica, each),
  );
