import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { SqlAct } from '../../../sim/aurora/intervention.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import type { RunFork } from '../../run/run-timeline.ts';
import { EFFECT_US, type Effect, type Stop, startsOf } from './stops.ts';

const MAX_EFFECT_EVENTS = 5_000;
/** By this time, a write that cannot commit has the acks that it will get. */
const WAIT_US = 3_000;

/**
 * Follows a machine's start to its end, a statement to its reply, and any other action's write until
 * it commits or visibly waits. `fork` is at the action. Returns null if there is nothing to show
 * before the next stop.
 */
export function findEffect(
  fork: RunFork,
  { at, entries, outage }: Stop,
  next: Stop | Position,
): Effect | null {
  const endsUs = startsOf({ entries }).flatMap(({ endUs }) => endUs ?? []);
  const upUs = Math.max(...endsUs.filter((endUs) => endUs <= limitUs(next, 1)));
  if (upUs > at.timeUs) return { fromUs: upUs, toUs: upUs };
  const lastUs = Math.min(limitUs(next, WAIT_US), at.timeUs + EFFECT_US);
  if (outage && outage.toUs > at.timeUs && outage.toUs <= lastUs) return outage;
  const act = entries.at(-1)?.action?.interventions.at(-1)?.act;
  if (act?.op === 'sql') return findReply(fork, act, lastUs);
  return lastUs > at.timeUs ? findWrite(fork, lastUs) : null;
}

/** The next action must not have been taken, and a write that resumes has a stop of its own. */
function limitUs(next: Stop | Position, marginUs: Micros): Micros {
  if ('timeUs' in next) return next.timeUs;
  const first = next.entries[0]?.action?.interventions[0];
  return first ? first.at.timeUs - 1 : next.at.timeUs - marginUs;
}

function* eventsUpTo(fork: RunFork, lastUs: Micros): Generator<AuroraEvent> {
  for (let left = MAX_EFFECT_EVENTS; left > 0; left--) {
    const event = fork.step();
    if (!event || event.timeUs > lastUs) return;
    yield event;
  }
}

const isReplyTo = (session: SessionId | null, { envelope }: AuroraEvent): boolean =>
  envelope.type === 'REPLY' && envelope.message.session === session;

function findReply(fork: RunFork, { session, statements }: SqlAct, lastUs: Micros): Effect | null {
  const fromUs = fork.position.timeUs;
  let [toUs, left] = [Math.min(fromUs + WAIT_US, lastUs), statements.length];
  for (const event of eventsUpTo(fork, lastUs)) {
    if (!isReplyTo(session, event)) continue;
    toUs = event.timeUs;
    if (--left === 0) break;
  }
  return toUs > fromUs ? { fromUs, toUs } : null;
}

/** A new write shows the most. If the next stop cuts it short, the write in flight takes its place. */
function findWrite(fork: RunFork, lastUs: Micros): Effect | null {
  const startUs = fork.position.timeUs;
  const isInFlight = fork
    .view()
    .clients.some(
      ({ waitingSinceUs }) => waitingSinceUs !== null && startUs - waitingSinceUs < WAIT_US,
    );
  const waitFrom = (fromUs: Micros): Effect => ({
    fromUs,
    toUs: Math.min(fromUs + WAIT_US, lastUs),
  });
  let answered: Effect | undefined;
  let write: { readonly session: SessionId | null; readonly fromUs: Micros } | undefined;
  for (const event of eventsUpTo(fork, lastUs)) {
    if (write && isReplyTo(write.session, event)) return { ...write, toUs: event.timeUs };
    if (event.envelope.type === 'REPLY') answered ??= { fromUs: startUs, toUs: event.timeUs };
    const queued = event.notes.find((note) => note.type === 'commit-queued');
    write ??= queued && { session: queued.session, fromUs: event.timeUs };
  }
  if (isInFlight && (!write || write.fromUs + WAIT_US > lastUs))
    return answered ?? waitFrom(startUs);
  return write ? waitFrom(write.fromUs) : null;
}
