import type { Lsn, SessionId } from '../../database/ids.ts';
import { arm, disarm, type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { Forward, ForwardDue } from '../messages/messages-forwarding.ts';
import { disconnected, unanswered } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import type { Forwarder } from '../replica/forwarder-state.ts';
import type { Replica, ReplicaSession } from '../replica/replica.ts';
import { newSession } from '../replica/replica-transactions.ts';

/** A request is repeated after this long, as TCP would (protocol choice). */
export const AGAIN_US = 200_000;

export const IDLE =
  'The forwarded transaction was idle for a minute (aurora_fwd_writer_idle_timeout) and was rolled back. Start it again.';

export const forwarderOf = ({ forwarders }: Replica, id: SessionId): Forwarder | undefined =>
  forwarders.find((each) => each.id === id);

export const sessionAt = ({ sessions, settings, vdl }: Replica, id: SessionId): ReplicaSession =>
  sessions.find((each) => each.id === id) ?? newSession(id, settings.firstDatabase, vdl);

/** All that the session has written lies at or below this. */
export const writtenBy = ({ committed, open }: Forwarder): Lsn =>
  Math.max(committed, open?.lsn ?? 0);

/** The list with this in the place of what it had for the session. */
export const replacing = <T extends { readonly id: SessionId }>(
  all: readonly T[],
  one: T,
): readonly T[] => [...all.filter(({ id }) => id !== one.id), one];

export function keep(replica: Mutable<Replica>, forwarder: Forwarder): void {
  replica.forwarders = replacing(replica.forwarders, forwarder);
}

export function changeSession(
  replica: Mutable<Replica>,
  id: SessionId,
  parts: Partial<ReplicaSession>,
): void {
  replica.sessions = replacing(replica.sessions, { ...sessionAt(replica, id), ...parts });
}

export function dueIn(session: SessionId, delayUs: Micros): Effect {
  const due: ForwardDue = { type: 'FORWARD_DUE', session };
  return arm(`forward ${session}`, delayUs, due);
}

export const notDue = (session: SessionId): Effect => disarm(`forward ${session}`);

/** The statement is not run; a transaction goes on. */
export const refusal = (
  { id: instance }: Pick<Replica, 'id'>,
  session: SessionId,
  problem: string,
): readonly Effect[] => [
  note({ type: 'statement-failed', instance, session, problem }),
  unanswered(session, problem),
];

/** Tells the writer to take back what is not committed. If that is lost, its idle timeout does. */
export function letGo(replica: Mutable<Replica>, forwarder: Forwarder): readonly Effect[] {
  const { id: session, open, held } = forwarder;
  keep(replica, { ...forwarder, open: null, held: null });
  const askedUs = held?.request?.askedUs ?? open?.begunUs;
  if (askedUs === undefined) return [];
  const { epoch, writer } = replica;
  const begunUs = open?.begunUs ?? null;
  const end: Forward = {
    type: 'FORWARD',
    session,
    epoch,
    askedUs,
    begunUs,
    wants: 'end',
    text: '',
  };
  return [send(writer, end)];
}

/** The statement fails, and its transaction is over at both instances. */
export function breakOff(
  replica: Mutable<Replica>,
  forwarder: Forwarder,
  cause: string,
): readonly Effect[] {
  const { id: session, held } = forwarder;
  const problem = mayCommit(held?.request ?? null)
    ? `${cause} The write may have committed: check before you retry it.`
    : cause;
  changeSession(replica, session, { txn: null, lost: false });
  return [
    ...letGo(replica, forwarder),
    notDue(session),
    note({ type: 'statement-failed', instance: replica.id, session, problem }),
    disconnected(session, problem),
  ];
}

function mayCommit(request: Forward | null): boolean {
  if (request === null || typeof request.wants === 'string') return false;
  const { kind } = request.wants;
  return kind === 'commit' || (request.begunUs === null && kind !== 'select');
}
