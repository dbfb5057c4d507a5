import type { PageNo, SessionId } from '../../database/ids.ts';
import { groupOf } from '../../database/pages/layout.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { appended, EMPTY, mapped } from '../../engine/containers/arrays.ts';
import type { Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { latenciesAfterRead, refreshMembershipOnRefusal } from '../access/group-routing.ts';
import {
  type PendingPageRead,
  pageReadDoneEffects,
  type ReadCandidate,
  type ReadOverdueMessage,
  sendPageRead,
  timedOutSegments,
} from '../access/page-fetch.ts';
import type { ReadPageResponse, ReadRefusedMessage } from '../messages/messages.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { isFullSegment } from '../volume/membership.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { WriterRule } from './writer.ts';
import { cloneWriter, cloneWriterGroup, incrementCounter, type Writer } from './writer.ts';
import { admitPage } from './writer-cache.ts';

/**
 * Fetches an uncached page as of the VDL from a single segment that is known to be complete; no
 * quorum read is needed (SIGMOD'17 §4.2.3). The eviction rule guarantees that an uncached page has
 * no changes above the VDL.
 */
export function fetchPage(
  writer: Mutable<Writer>,
  page: PageNo,
  session: SessionId | null,
  atUs: Micros,
  effects: Effect[],
): void {
  const inFlight = writer.reads.find((read) => read.page === page);
  if (inFlight !== undefined) {
    if (session !== null && !inFlight.sessions.includes(session))
      replaceRead(writer, { ...inFlight, sessions: [...inFlight.sessions, session] });
    return;
  }
  const group = groupOf(writer.db.layout, page);
  const read: PendingPageRead = {
    request: writer.nextRequest,
    page,
    group,
    readPoint: writer.volume.vdl,
    tail: writer.groups.at(group)?.durableTail ?? 0,
    attempts: EMPTY,
    sinceUs: atUs,
    sessions: session === null ? [] : [session],
  };
  writer.nextRequest++;
  writer.reads = appended(writer.reads, read);
  incrementCounter(writer, 'misses', 1);
  startPageRead(writer, read, atUs, effects);
}

function replaceRead(writer: Mutable<Writer>, read: PendingPageRead): void {
  writer.reads = mapped(writer.reads, (each) => (each.request === read.request ? read : each));
}

function startPageRead(
  writer: Mutable<Writer>,
  read: PendingPageRead,
  atUs: Micros,
  effects: Effect[],
): void {
  const attempts = sendPageRead(writer, read, eligibleSegments(writer, read), atUs, effects);
  // Only `attempts` changes. The fields are listed instead of spread because this is a hot path.
  const { request, page, group, readPoint, tail, sinceUs, sessions } = read;

  replaceRead(writer, { request, page, group, readPoint, tail, attempts, sinceUs, sessions });
}

/**
 * Returns the full segments that can serve a read: those whose acknowledged SCL covers the group's
 * last record at the read point.
 *
 * Once all of those have been tried, returns every full segment. The writer may have missed an ack,
 * or gossip may have completed a segment since. A segment that is still behind refuses the read.
 */
function eligibleSegments(
  writer: Writer,
  { group: id, tail, attempts }: PendingPageRead,
): readonly ReadCandidate[] {
  const group = writer.groups.at(id);
  if (group === undefined) return [];
  const { points, latencyUs, members } = group;
  const full = mapped(members, (segment, i) => ({
    segment,
    latencyUs: latencyUs[i] ?? 0,
    scl: points.scl[i] ?? 0,
  })).filter(({ segment }) => isFullSegment(group.membership, segment));
  const complete = full.filter(({ scl }) => scl >= tail);
  const fallsBack =
    engineHasRule(writer.settings.engine, 'reads fall back to unconfirmed segments') &&
    complete.every(({ segment }) => attempts.some((each) => each.segment === segment));
  return fallsBack ? full : complete;
}

/**
 * Sends a page read to another segment after a timeout or a refusal. The first response is used.
 */
export const retryPageRead: WriterRule<ReadOverdueMessage | ReadRefusedMessage> = (
  writer,
  { message, atUs },
) => {
  const read = writer.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [writer, []];
  const effects: Effect[] = [...refreshMembershipOnRefusal(writer.groups.at(read.group), message)];
  const next = cloneWriter(writer);
  for (const segment of timedOutSegments(read, message, writer.settings.engine))
    updateLatencyEstimate(next, segment, read, atUs);
  startPageRead(next, read, atUs, effects);
  return [next, effects];
};

/** Adds a fetched page to the buffer cache and resumes the sessions that were waiting for it. */
export const onPageResponse: WriterRule<ReadPageResponse> = (writer, { message, atUs }) => {
  const read = writer.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [writer, []];
  const next = cloneWriter(writer);
  updateLatencyEstimate(next, message.segment, read, atUs);
  const effects = pageReadDoneEffects(writer.id, read, message.page, atUs);
  next.reads = writer.reads.filter(({ request }) => request !== read.request);
  admitPage(next, message.page, effects);
  for (const session of read.sessions) effects.push(scheduleSession(session));
  return [next, effects];
};

/** Updates a segment's latency estimate after a read completes or times out. */
function updateLatencyEstimate(
  writer: Mutable<Writer>,
  segment: SegmentId,
  read: PendingPageRead,
  atUs: Micros,
): void {
  const group = writer.groups.at(read.group);
  if (group === undefined) return;
  const measured = cloneWriterGroup(group);
  measured.latencyUs = latenciesAfterRead(group, read, segment, atUs);
  writer.groups = writer.groups.with(read.group, measured);
}
