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
import { INITIAL_EPOCHS } from '../volume/epochs.ts';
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

/** The parts of a writer or a replica that its read requests carry. */
interface ReadingInstance {
  readonly id: ActorId;
  readonly ranges: readonly TruncationRange[];
  readonly groups: { at(group: GroupId): { readonly epochs: Epochs } | undefined };
}

/**
 * Sends a read to the fastest untried segment (occasionally to two) and arms the overdue timer
 * (SIGMOD'18 §3.1). Once every segment has been tried, the next round starts over with all of them.
 * Returns the read's attempts so far.
 */
export function sendPageRead(
  { id: instance, ranges, groups }: ReadingInstance,
  read: PendingPageRead,
  members: readonly ReadCandidate[],
  atUs: Micros,
  effects: Effect[],
): PendingPageRead['attempts'] {
  const { request, page, group, readPoint, tail } = read;
  const untried = members.filter(
    (m) => !read.attempts.some(({ segment }) => segment === m.segment),
  );
  const restartsRound = untried.length === 0 && members.length > 0 && read.attempts.length > 0;
  const byLatency = untried.toSorted((a, b) => a.latencyUs - b.latencyUs);
  const isFirstAttempt = read.attempts.length === 0;
  const count = isFirstAttempt && request % PROBE_EVERY_N_READS === 0 ? 2 : 1;
  const targets = byLatency.slice(0, count);
  const waitUs = (targets[0]?.latencyUs ?? RETRY_US / HEDGE_FACTOR) * HEDGE_FACTOR;
  const overdue: ReadOverdueMessage = { type: 'OVERDUE', request };
  effects.push(arm(`overdue #${request}`, Math.floor(waitUs), overdue));

  const epochs = groups.at(group)?.epochs ?? INITIAL_EPOCHS;
  const message: ReadPageRequest = {
    type: 'READ_PAGE',
    request,
    page,
    readPoint,
    tail,
    epochs,
    ranges,
  };
  targets.forEach(({ segment }, i) => {
    const hedged = i > 0 || !isFirstAttempt;
    effects.push(
      send(segment, message),
      note({ type: 'page-requested', instance, page, group, readPoint, segment, hedged }),
    );
  });
  const previous = restartsRound ? [] : read.attempts;
  return [...previous, ...mapped(targets, ({ segment }) => ({ segment, atUs }))];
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
