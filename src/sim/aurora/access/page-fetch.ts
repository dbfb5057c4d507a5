import type { Lsn, PageNo, SessionId } from '../../database/ids.ts';
import { type ActorId, arm, type Effect, send } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ReadPageRequest } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { type EngineVersion, engineHasRule } from '../settings/engine-version.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { GroupId } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';

/** A page asked of storage, and who waits for it. The same on the writer and on a replica. */
export interface PendingPageRead {
  readonly request: number;
  readonly page: PageNo;
  readonly group: GroupId;
  readonly readPoint: Lsn;
  /** Last record of the group at or below the read point. */
  readonly tail: Lsn;
  readonly attempts: readonly { readonly segment: SegmentId; readonly atUs: Micros }[];
  readonly sinceUs: Micros;
  readonly sessions: readonly SessionId[];
}

/** "Is the answer to this read overdue?" */
export interface ReadOverdueMessage {
  readonly type: 'OVERDUE';
  readonly request: number;
}

/** Every so many reads another member is asked as well, to keep its latency estimate fresh. */
const PROBE_EVERY_N_READS = 16;
/** A read that takes this many times the expected latency is asked of a second member. */
const HEDGE_FACTOR = 3;
/** With nobody left to ask, gossip is given this long to help. */
const RETRY_US = 5_000;

/** A member that may be asked: its smoothed latency decides the order. */
export interface ReadCandidate {
  readonly segment: SegmentId;
  readonly latencyUs: Micros;
}

/** What an instance knows of the volume and of a group. */
export interface EpochsAndTruncations {
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
}

/**
 * Asks the best member not asked yet, now and then a second one, and sets the time after which the
 * answer counts as overdue (SIGMOD'18 §3.1). When all have been asked, the round begins again.
 */
export function sendPageRead(
  instance: ActorId,
  read: PendingPageRead,
  members: readonly ReadCandidate[],
  atUs: Micros,
  volumeState: EpochsAndTruncations,
): { readonly read: PendingPageRead; readonly effects: readonly Effect[] } {
  const untried = members.filter(
    (m) => !read.attempts.some(({ segment }) => segment === m.segment),
  );
  const restartsRound = untried.length === 0 && members.length > 0 && read.attempts.length > 0;
  const byLatency = untried.toSorted((a, b) => a.latencyUs - b.latencyUs);
  const isFirstAttempt = read.attempts.length === 0;
  const count = isFirstAttempt && read.request % PROBE_EVERY_N_READS === 0 ? 2 : 1;
  const targets = byLatency.slice(0, count);
  const waitUs = (targets[0]?.latencyUs ?? RETRY_US / HEDGE_FACTOR) * HEDGE_FACTOR;
  const overdue: ReadOverdueMessage = { type: 'OVERDUE', request: read.request };
  const effects = [arm(`overdue #${read.request}`, Math.floor(waitUs), overdue)];
  targets.forEach(({ segment }, i) => {
    effects.push(
      ...readRequestEffects(instance, read, segment, i > 0 || !isFirstAttempt, volumeState),
    );
  });
  const previous = restartsRound ? [] : read.attempts;
  const attempts = [...previous, ...targets.map(({ segment }) => ({ segment, atUs }))];
  return { read: { ...read, attempts }, effects };
}

function readRequestEffects(
  instance: ActorId,
  { request, page, group, readPoint, tail }: PendingPageRead,
  segment: SegmentId,
  hedged: boolean,
  { epochs, ranges }: EpochsAndTruncations,
): readonly Effect[] {
  const message: ReadPageRequest = {
    type: 'READ_PAGE',
    request,
    page,
    readPoint,
    tail,
    epochs,
    ranges,
  };
  const details = { instance, page, group, readPoint, segment, hedged };
  return [send(segment, message), note({ type: 'page-requested', ...details })];
}

/** A smoothed latency after one more sample: seven parts old, one part new. */
export const smoothLatency = (old: Micros, sample: Micros): Micros =>
  Math.floor((7 * old + sample) / 8);

/** Whom a read has been waiting for since it was asked, if that is what a message says. */
export const timedOutSegments = (
  read: PendingPageRead,
  { type }: { readonly type: string },
  engine: EngineVersion,
): readonly SegmentId[] =>
  type === 'OVERDUE' && engineHasRule(engine, 'silence counts as slow')
    ? read.attempts.map(({ segment }) => segment)
    : [];

/** When a segment was asked for a read, if it was. */
export const readSentAtUs = (read: PendingPageRead, segment: SegmentId): Micros | null =>
  read.attempts.find((each) => each.segment === segment)?.atUs ?? null;
