/**
 * Zero-downtime patching (SIGMOD'17 §7.4): in an instant without open transactions the sessions are put aside, the
 * engine restarts and opens the volume as after a crash, and the sessions go on.
 */
import { withSession } from '../../database/database.ts';
import type { SessionId } from '../../database/ids.ts';
import type { Session } from '../../database/session.ts';
import { forEachEntry } from '../../database/sorted-map.ts';
import { arm, type Delivery, disarm, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { RoleAssignmentMessage } from '../messages/recovery-messages.ts';
import { replyWithRefusal } from '../messages/reply.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { PatchView, SpooledSessions } from '../writer/patch-state.ts';
import type { Writer } from '../writer/writer.ts';
import { sendHeartbeat } from './heartbeat.ts';
import type { Instance } from './instance.ts';
import { clearVolatileState, restartInstance } from './instance-lifecycle.ts';
import { withSurvivingCache } from './surviving-cache.ts';

/** How often the instant is looked for, and for how long (protocol choice). */
const POLL_INTERVAL_US = 1_000;
const QUIESCE_TIMEOUT_US = 5_000_000;
/** For so long a patch that was given up is part of how things stand. */
const TIMEOUT_VISIBLE_US = 1_000_000;

const NOT_RUN_ERROR = 'The writer did not resume after being patched. The statement was not run.';

function sessionsOf({ db, settings }: Writer): readonly Session[] {
  const dropsTransactions = hasMutation(settings.mutations, 'patch-drops-transactions');
  const sessions: Session[] = [];
  forEachEntry(db.sessions, (_, session) =>
    sessions.push(dropsTransactions ? { ...session, txn: null } : session),
  );
  return sessions;
}

/** Sessions in a transaction or a statement, or whose commit is not answered yet; null stands for bare records. */
function blockingSessions(writer: Writer): readonly (SessionId | null)[] {
  const busy = sessionsOf(writer).filter(({ txn, work }) => txn !== null || work !== null);
  const waiting = [...writer.commits, ...writer.statusQueries].map(({ session }) => session);
  return [...new Set([...busy.map(({ id }) => id), ...waiting])];
}

export const isQuiescent = (writer: Writer): boolean => blockingSessions(writer).length === 0;

const patchNote = (
  { id }: Writer,
  state: NoteOf<'writer-patch'>['state'],
  sessions: number,
  tookUs: Micros,
  held = 0,
) => note({ type: 'writer-patch', instance: id, state, sessions, held, tookUs });

const waitedUs = ({ patch }: Writer, atUs: Micros): Micros =>
  patch?.phase === 'waiting' ? atUs - patch.sinceUs : 0;

/** Not now. Nobody is held up to make such an instant: under enough load there is none. */
export function retryPatchLater(writer: Writer, { atUs }: Delivery): RuleResult<Writer> {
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
}

/** The instant has come: only the sessions and the buffer cache outlive the engine. */
export function restartForPatch(writer: Writer, { atUs }: Delivery): RuleResult<Instance> {
  const sessions = sessionsOf(writer);
  const patch: SpooledSessions = { phase: 'restarting', sinceUs: atUs, sessions, held: [] };
  const [stopped] = clearVolatileState({ ...writer, patch });
  const [next, bootEffects] = restartInstance(withSurvivingCache(stopped, writer));
  // The heartbeat that was due goes with the timers, and must not be missed.
  const heartbeatEffects = writer.settings.detection.on ? sendHeartbeat(writer)[1] : [];
  const restartNote = patchNote(writer, 'restarting', sessions.length, waitedUs(writer, atUs));
  return [next, [disarm('*'), ...heartbeatEffects, restartNote, ...bootEffects]];
}

/** What a patch makes of the `outcome` outcome of an event. Whatever does not lead to the open volume ends it. */
export function adjustOutcomeForPatch(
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
  // After another writer's epoch, clients have gone on without these sessions.
  const isSameEpoch =
    message.type === 'ROLE' && (message as RoleAssignmentMessage).epoch === writer.epoch;
  return isSameEpoch ? [{ ...next, patch }, effects] : abortPatch(writer, atUs, outcome);
}

/** A connection asks one thing at a time: who asks again has given up what they asked before. */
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

/** What waited was not run, so its client may ask the next writer. */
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

/** What is seen of a patch. That it is done is news until the next write. */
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
