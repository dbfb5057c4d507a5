/** Looks up the sessions that replicas forward to the writer, and routes their replies. */

import { sessionOf } from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import { clientOfSession } from '../../database/statements/connections.ts';
import { type ActorId, type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { armForwardTimer, disarmForwardTimer, upsertById } from '../access/forwarding.ts';
import type { QueryReply } from '../messages/messages.ts';
import type { ForwardResponse } from '../messages/messages-forwarding.ts';
import type { ForwardedSession } from './writer.ts';
import { cloneWriter, type Writer } from './writer.ts';
export type ForwardResult = ForwardResponse['answer'];

/** The default of `aurora_fwd_writer_idle_timeout` (AWS documentation: Write forwarding). */
export const IDLE_TIMEOUT_US = 60_000_000;

export const lostResult = (problem: string): ForwardResult => ({ kind: 'lost', problem });

export const WRITER_STOPPED = lostResult('The writer stopped. Any open transaction is lost.');

export const openTransactionError = (instance: ActorId): string =>
  `This session has an open transaction on ${instance}. End it there, or use another session.`;

export const findForwardedSession = ({ forwarded }: Writer, id: SessionId) =>
  forwarded.find((each) => each.id === id);

/** True if the forwarded session has a running statement or an open transaction on the writer. */
export const isForwardingInUse = ({ response }: ForwardedSession): boolean =>
  response.kind === 'working' || (response.kind === 'ran' && response.open !== null);

export function sendResult(
  { id: session, replica, requestedUs }: ForwardedSession,
  answer: ForwardResult,
): Effect {
  const message: ForwardResponse = { type: 'FORWARDED', session, askedUs: requestedUs, answer };
  return send(replica, message);
}

/**
 * Rewrites the replies in `effects` that are addressed to a forwarded session's client, so that
 * they go to its replica instead.
 */
function redirectReplies(
  writer: Mutable<Writer>,
  effects: Effect[],
  toResult: (existing: ForwardedSession, reply: QueryReply) => ForwardResult,
): void {
  for (const existing of writer.forwarded) {
    if (existing.response.kind !== 'working') continue;
    // The application is the client of many sessions, so the recipient alone does not identify one.
    const index = effects.findIndex(
      (each) =>
        each.kind === 'send' &&
        each.to === clientOfSession(existing.id) &&
        (each.message as QueryReply).session === existing.id,
    );
    const effect = effects[index];
    if (effect?.kind !== 'send') continue;
    const done = { ...existing, response: toResult(existing, effect.message as QueryReply) };
    writer.forwarded = upsertById(writer.forwarded, done);
    effects[index] = sendResult(done, done.response);
    effects.push(
      isForwardingInUse(done)
        ? armForwardTimer(done.id, IDLE_TIMEOUT_US)
        : disarmForwardTimer(done.id),
    );
  }
}

/**
 * Sends the replies of forwarded statements back through their replicas, with the LSN that each
 * replica must reach for the changes to be visible.
 */
export function relayRepliesToReplicas(
  writer: Mutable<Writer>,
  atUs: Micros,
  effects: Effect[],
): void {
  redirectReplies(writer, effects, ({ id, startedUs }, reply) => {
    const { txn, lastId } = sessionOf(writer.db, id);
    if (txn === null || startedUs === null) return { kind: 'ran', reply, open: null, lastId };
    const lsn = txn.id === null ? 0 : writer.prevVolumeLsn;
    const open = { begunUs: startedUs, txn: txn.id, lsn, expiresUs: atUs + IDLE_TIMEOUT_US };
    return { kind: 'ran', reply, open, lastId };
  });
}

/**
 * When the writer stops, sends the disconnect errors of forwarded sessions to their replicas
 * instead of their clients.
 */
export const notifyReplicasOfStop = (writer: Writer, effects: Effect[]): void =>
  redirectReplies(cloneWriter(writer), effects, () => WRITER_STOPPED);
