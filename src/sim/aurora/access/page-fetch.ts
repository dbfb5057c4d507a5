/**
 * Reads pages from storage, for both the writer and the replicas (SIGMOD'18 §3.1).
 *
 * A read does not need a quorum. The instance sends it to the eligible segment with the lowest
 * measured latency, and hedges with a request to another segment if the response is late.
 * `group-routing.ts` tracks each protection group's members, epochs and latency estimates. The
 * other files in this folder hold more state that both roles share: vCPU scheduling and pending
 * status queries.
 */

import type { Lsn, PageNo, SessionId } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { cachedPages, type PageCache, peekPage } from '../../database/pages/page-cache.ts';
import { mapped } from '../../engine/containers/arrays.ts';
import { type ActorId, arm, disarm, type Effect, send } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { ReadPageRequest } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { type EngineVersion, engineHasRule } from '../settings/engine-version.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { GroupId } from '../volume/record.ts';
import type { SegmentId } from '../volume/topology.ts';

/**
 * An outstanding page read from storage, and the sessions waiting for it. Used by both the writer
 * and the replicas.
 */
export interface PendingPageRead {
  readonly request: number;
  readonly page: PageNo;
  readonly group: GroupId;
  readonly readPoint: Lsn;
  /** The LSN of the group's last record at or below the read point. */
  readonly tail: Lsn;
  readonly attempts: readonly { readonly segment: SegmentId; readonly atUs: Micros }[];
  readonly sinceUs: Micros;
  readonly sessions: readonly SessionId[];
}

/** The timer message that fires when the response to a page read is overdue. */
export interface ReadOverdueMessage {
  readonly type: 'OVERDUE';
  readonly request: number;
}

/**
 * Every Nth read is also sent to a second segment, to keep that segment's latency estimate current.
 */
const PROBE_EVERY_N_READS = 16;
/**
 * A read that takes this multiple of the expected latency is hedged with a request to another
 * segment.
 */
const HEDGE_FACTOR = 3;
/** The retry delay when there is no segment left to try. It gives gossip time to fill the gaps. */
const RETRY_US = 5_000;

/**
 * A segment that is eligible to serve a read. Candidates are tried in order of smoothed latency.
 */
export interface ReadCandidate {
  readonly segment: SegmentId;
  readonly latencyUs: Micros;
}

/** The epochs and truncation ranges that an instance sends with each read request. */
export interface EpochsAndTruncations {
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
}

/**
 * Sends a read to the fastest untried segment (occasionally to two) and arms the overdue timer
 * (SIGMOD'18 §3.1). Once every segment has been tried, the next round starts over with all of them.
 */
export function sendPageRead(
  instance: ActorId,
  read: PendingPageRead,
  members: readonly ReadCandidate[],
  atUs: Micros,
  volumeState: EpochsAndTruncations,
): { readonly attempts: PendingPageRead['attempts']; readonly effects: readonly Effect[] } {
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
  const attempts = [...previous, ...mapped(targets, ({ segment }) => ({ segment, atUs }))];
  return { attempts, effects };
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
  return [
    send(segment, message),
    note({ type: 'page-requested', instance, page, group, readPoint, segment, hedged }),
  ];
}

/**
 * If the message is a read's overdue timer, returns the segments that have not responded, so that
 * the caller can raise their latency estimates. Returns an empty list for other messages and in
 * older engine versions.
 */
export const timedOutSegments = (
  read: PendingPageRead,
  { type }: { readonly type: string },
  engine: EngineVersion,
): readonly SegmentId[] =>
  type === 'OVERDUE' && engineHasRule(engine, 'pending reads count toward latency')
    ? read.attempts.map(({ segment }) => segment)
    : [];

/** Returns the effects that cancel a completed read's timeout and log the page's admission. */
export const pageReadDoneEffects = (
  instance: ActorId,
  { request, sinceUs }: PendingPageRead,
  { no: page, lsn }: Page,
  atUs: Micros,
): Effect[] => [
  disarm(`overdue #${request}`),
  note({ type: 'page-admitted', instance, page, lsn, waitedUs: atUs - sinceUs }),
];

/** Returns a note for each page that was evicted between two states of a buffer cache. */
export const evictedPageNotes = (
  instance: ActorId,
  before: PageCache,
  after: PageCache,
  vdl: Lsn,
): readonly Effect[] =>
  cachedPages(before)
    .filter(({ no }) => peekPage(after, no) === undefined)
    .map(({ no, lsn }) => note({ type: 'evicted', instance, page: no, lsn, vdl }));
