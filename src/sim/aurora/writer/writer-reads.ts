import type { PageNo, SessionId } from '../../database/ids.ts';
import { groupOf } from '../../database/pages/layout.ts';
import { scheduleSession } from '../../database/schedule-session.ts';
import { type Delivery, disarm, type Effect, type RuleResult } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { refreshMembershipOnRefusal } from '../access/group-routing.ts';
import {
  type PendingPageRead,
  type ReadCandidate,
  type ReadOverdueMessage,
  readSentAtUs,
  sendPageRead,
  smoothLatency,
  timedOutSegments,
} from '../access/page-fetch.ts';
import type { ReadPageResponse, ReadRefusedMessage } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { INITIAL_EPOCHS } from '../volume/epochs.ts';
import { isFullSegment } from '../volume/membership.ts';
import { parseSegmentId, type SegmentId } from '../volume/topology.ts';
import { cloneWriter, cloneWriterGroup, incrementCounter, type Writer } from './writer.ts';
import { admitPage } from './writer-cache.ts';

/**
 * A page that is not in the cache is asked of one segment known to have it, as of VDL: no quorum is
 * read (SIGMOD'17 §4.2.3). A page out of the cache has no change above VDL, because eviction saw to it.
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
    attempts: [],
    sinceUs: atUs,
    sessions: session === null ? [] : [session],
  };
  writer.nextRequest++;
  writer.reads = [...writer.reads, read];
  incrementCounter(writer, 'misses', 1);
  startPageRead(writer, read, atUs, effects);
}

function replaceRead(writer: Mutable<Writer>, read: PendingPageRead): void {
  writer.reads = writer.reads.map((each) => (each.request === read.request ? read : each));
}

function startPageRead(
  writer: Mutable<Writer>,
  read: PendingPageRead,
  atUs: Micros,
  effects: Effect[],
): void {
  const epochs = writer.groups.at(read.group)?.epochs ?? INITIAL_EPOCHS;
  const fencing = { epochs, ranges: writer.ranges };
  const sent = sendPageRead(writer.id, read, eligibleSegments(writer, read), atUs, fencing);
  effects.push(...sent.effects);
  replaceRead(writer, sent.read);
}

/** Members with pages that the writer knows to be complete to the group's tail at the read point. */
function eligibleSegments(
  writer: Writer,
  { group: id, tail }: PendingPageRead,
): readonly ReadCandidate[] {
  const group = writer.groups.at(id);
  if (group === undefined) return [];
  const { points, latencyUs, members } = group;
  return members.flatMap((segment, index) =>
    (points.scl[index] ?? 0) >= tail && isFullSegment(group.membership, segment)
      ? [{ segment, latencyUs: latencyUs[index] ?? 0 }]
      : [],
  );
}

/** Slow, lost or refused: another member is asked as well, and the first answer wins. */
export function retryPageRead(
  writer: Writer,
  { message, atUs }: Delivery<ReadOverdueMessage> | Delivery<ReadRefusedMessage>,
): RuleResult<Writer> {
  const read = writer.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [writer, []];
  const effects: Effect[] = [...refreshMembershipOnRefusal(writer.groups.at(read.group), message)];
  const next = cloneWriter(writer);
  for (const segment of timedOutSegments(read, message, writer.settings.engine))
    updateLatencyEstimate(next, segment, read, atUs);
  startPageRead(next, read, atUs, effects);
  return [next, effects];
}

/** Nobody waits for a page any longer: it is here. */
export const pageReadDoneEffects = (
  { id }: Writer,
  { request, page, sinceUs }: PendingPageRead,
  { message, atUs }: Pick<Delivery<ReadPageResponse>, 'message' | 'atUs'>,
): Effect[] => [
  disarm(`overdue #${request}`),
  note({
    type: 'page-admitted',
    instance: id,
    page,
    lsn: message.page.lsn,
    waitedUs: atUs - sinceUs,
  }),
];

/** The page is here: it enters the cache, and those who waited for it go on. */
export function onPageResponse(
  writer: Writer,
  { message, atUs }: Delivery<ReadPageResponse>,
): RuleResult<Writer> {
  const read = writer.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [writer, []];
  const next = cloneWriter(writer);
  updateLatencyEstimate(next, message.segment, read, atUs);
  const effects = pageReadDoneEffects(writer, read, { message, atUs });
  next.reads = writer.reads.filter(({ request }) => request !== read.request);
  admitPage(next, message.page, effects);
  effects.push(...read.sessions.map(scheduleSession));
  return [next, effects];
}

/** Keeps the latency estimate of a member that has answered, or should have. */
function updateLatencyEstimate(
  writer: Mutable<Writer>,
  segment: SegmentId,
  read: PendingPageRead,
  atUs: Micros,
): void {
  const sentUs = readSentAtUs(read, segment);
  const { group: id } = parseSegmentId(segment);
  const group = writer.groups.at(id);
  const index = group?.members.indexOf(segment) ?? -1;
  if (sentUs === null || group === undefined || index < 0) return;
  const measured = cloneWriterGroup(group);
  measured.latencyUs = group.latencyUs.with(
    index,
    smoothLatency(group.latencyUs[index] ?? 0, atUs - sentUs),
  );
  writer.groups = writer.groups.with(id, measured);
}
