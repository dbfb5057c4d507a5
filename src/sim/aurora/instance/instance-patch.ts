/**
 * Zero-downtime patching (SIGMOD'17 §7.4). The writer waits for an instant with no open
 * transactions, saves its sessions, and restarts the engine. It then recovers the volume as after a
 * crash and restores the sessions.
 */

import { withSession } from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import type { Session } from '../../database/session.ts';
import { valuesOf } from '../../database/sorted-map.ts';
import { FIRST_POOL_SESSION } from '../../database/statements/connections.ts';
import {
  arm,
  type Delivery,
  disarm,
  type Rule,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { RoleAssignmentMessage } from '../messages/recovery-messages.ts';
import { replyWithRefusal } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { PatchView, SpooledSessions } from '../writer/patch-state.ts';
import type { Writer, WriterRule } from '../writer/writer.ts';
import { sendHeartbeat } from './heartbeat.ts';
import type { Instance } from './instance.ts';
import { clearVolatileState, restartInstance } from './instance-lifecycle.ts';
import { withSurvivingCache } from './surviving-cache.ts';

/**
 * The polling interval and timeout of the wait for an instant with no open transactions (protocol
 * choice).
 */
const POLL_INTERVAL_US = 1_000;
const QUIESCE_TIMEOUT_US = 5_000_000;
/** How long a patch that timed out remains visible in the view. */
const TIMEOUT_VISIBLE_US = 1_000_000;

const NOT_RUN_ERROR = 'The writer did not resume after being patched. The statement was not run.';

function sessionsOf({ db, settings }: Writer): readonly Session[] {
  const dropsTransactions = hasMutation(settings.mutations, 'patch-drops-transactions');
  const sessions = valuesOf(db.sessions);
  return dropsTransactions ? sessions.map((session) => ({ ...session, txn: null })) : sessions;
}

/**
 * Returns the sessions that block a patch: those with an open transaction, a running statement or
 * an unacknowledged commit. Null represents raw records, which have no session.
 */
function blockingSessions(writer: Writer): readonly (SessionId | null)[] {
  const busy = sessionsOf(writer).filter(({ txn, work }) => txn !== null || work !== null);
  const waiting = [...writer.commits, ...writer.statusQueries].map(({ session }) => session);
  return [...new Set([...busy.map(({ id }) => id), ...waiting])];
}

export const isWriterQuiescent = (writer: Writer): boolean => blockingSessions(writer).length === 0;

const patchNote = (
  { id }: Writer,
  state: NoteOf<'writer-patch'>['state'],
  sessions: number,
  tookUs: Micros,
  held = 0,
) => note({ type: 'writer-patch', instance: id, state, sessions, held, tookUs });

const waitedUs = ({ patch }: Writer, atUs: Micros): Micros =>
  patch?.phase === 'waiting' ? atUs - patch.sinceUs : 0;

/**
 * Polls again for a quiescent instant, or gives up after the timeout. New statements are not held
 * back, so under heavy load such an instant may never occur.
 */
export const retryPatchLater: WriterRule = (writer, { atUs }) => {
  const retryTimer = arm('patch', POLL_INTERVAL_US, signal('PATCH'));
  const elapsedUs = waitedUs(writer, atUs);
  const isWaiting = writer.patch?.phase === 'waiting';
  if (isWaiting && elapsedUs < QUIESCE_TIMEOUT_US) return [writer, [retryTimer]];
  const phase = isWaiting ? 'given up' : 'waiting';
  return [
    { ...writer, patch: { phase, sinceUs: atUs } },
    [
      isWaiting ? disarm('patch') : retryTimer,
      patchNote(writer, phase, blockingSessions(writer).length, elapsedUs),
    ],
  ];
};

/** Restarts a quiescent writer's engine. Only the sessions and the buffer cache survive. */
export function restartForPatch(writer: Writer, { atUs }: Delivery): RuleResult<Instance> {
  // A pool's forwarded session may be waiting for a timer to close it, and the restart cancels
  // timers. If it is still in use, its next statement reopens it.
  const sessions = sessionsOf(writer).filter(
    ({ id }) => id < FIRST_POOL_SESSION || !writer.forwarded.some((each) => each.id === id),
  );
  const patch: SpooledSessions = { phase: 'restarting', sinceUs: atUs, sessions, held: [] };
  const [stopped] = clearVolatileState({ ...writer, patch });
  const [next, bootEffects] = restartInstance(withSurvivingCache(stopped, writer));
  // Send a heartbeat now, because the restart cancels the heartbeat timer and a missed heartbeat
  // could start a failover.
  const heartbeatEffects = writer.settings.detection.on ? sendHeartbeat(writer)[1] : [];
  const restartNote = patchNote(writer, 'restarting', sessions.length, waitedUs(writer, atUs));
  return [next, [disarm('*'), ...heartbeatEffects, restartNote, ...bootEffects]];
}

/**
 * Adjusts a rule's `outcome` for a patch in progress. Queries are held during the restart, and
 * sessions are restored when the volume reopens. Any event that does not lead toward reopening the
 * volume aborts the patch.
 */
function adjustOutcomeForPatch(
  writer: Writer,
  { message, atUs }: Delivery,
  outcome: RuleResult<Instance>,
): RuleResult<Instance> {
  const { patch } = writer;
  const [next, effects] = outcome;
  if (patch?.phase !== 'restarting' || next.role !== 'writer')
    return abortPatch(writer, atUs, outcome);
  if (message.type === 'QUERY') return holdQuery(writer, patch, message as QueryMessage);
  if (message.type === 'OPENED') return restoreSessions([next, effects], patch, atUs);
  // If the epoch has changed, another writer has served the clients in the meantime, so the saved
  // sessions are stale.
  const isSameEpoch =
    message.type === 'ROLE' && (message as RoleAssignmentMessage).epoch === writer.epoch;
  return isSameEpoch ? [{ ...next, patch }, effects] : abortPatch(writer, atUs, outcome);
}

/**
 * Holds a query until the patch completes. A connection has one query in flight at a time, so this
 * replaces any query already held for the session.
 */
function holdQuery(
  writer: Writer,
  patch: SpooledSessions,
  query: QueryMessage,
): RuleResult<Writer> {
  const held = [...patch.held.filter(({ session }) => session !== query.session), query];
  return [{ ...writer, patch: { ...patch, held } }, []];
}

function restoreSessions(
  [writer, effects]: RuleResult<Writer>,
  { sessions, held, sinceUs }: SpooledSessions,
  atUs: Micros,
): RuleResult<Writer> {
  const { id, db, nextLsn } = writer;
  const preservedSessions = sessions.length;
  const patch = { phase: 'done', sinceUs: atUs, preservedSessions, nextLsn } as const;
  const done = patchNote(writer, 'done', preservedSessions, atUs - sinceUs, held.length);
  return [
    { ...writer, db: sessions.reduce(withSession, db), patch },
    [...effects, done, ...held.map((query) => send(id, query))],
  ];
}

/**
 * Aborts the patch and refuses the held queries. They never ran, so their clients can safely retry
 * on the next writer.
 */
function abortPatch(
  writer: Writer,
  atUs: Micros,
  [next, effects]: RuleResult<Instance>,
): RuleResult<Instance> {
  const { patch } = writer;
  const unpatched = next.role === 'writer' ? { ...next, patch: null } : next;
  if (patch?.phase !== 'waiting' && patch?.phase !== 'restarting') return [unpatched, effects];
  const { held, sessions } =
    patch.phase === 'restarting' ? patch : { held: [], sessions: sessionsOf(writer) };
  const abortNote = patchNote(
    writer,
    'abandoned',
    sessions.length,
    atUs - patch.sinceUs,
    held.length,
  );
  const refusals = held.map(({ session }) =>
    replyWithRefusal(session, NOT_RUN_ERROR, 'not-serving'),
  );
  return [unpatched, [...effects, abortNote, ...refusals]];
}

/** Returns the patch status for the view. A completed patch is shown until the next write. */
export function patchViewOf(writer: Writer, atUs: Micros): { patch?: PatchView; patching?: true } {
  const { patch } = writer;
  if (patch === null) return {};
  const { phase } = patch;
  if (phase === 'restarting') {
    const { sessions, held } = patch;
    return { patch: { phase, sessions: sessions.length, held: held.length }, patching: true };
  }
  if (phase === 'done')
    return patch.nextLsn < writer.nextLsn
      ? {}
      : { patch: { phase, sessions: patch.preservedSessions, held: 0 } };
  if (phase === 'given up' && atUs - patch.sinceUs > TIMEOUT_VISIBLE_US) return {};
  return { patch: { phase, sessions: blockingSessions(writer).length, held: 0 } };
}

/** Wraps a lifecycle rule so that a zero-downtime patch in progress can adjust its result. */
export const withPatchHandling =
  <D extends Delivery>(rule: Rule<Instance, D>): Rule<Instance, D> =>
  (instance, delivery) =>
    instance.role === 'writer' && instance.patch
      ? adjustOutcomeForPatch(instance, delivery, rule(instance, delivery))
      : rule(instance, delivery);
