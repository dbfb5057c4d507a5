import type { PageNo, SessionId } from '../../database/ids.ts';
import { groupOf } from '../../database/pages/layout.ts';
import { scheduleSession } from '../../database/turn.ts';
import { type Delivery, disarm, type Effect, type RuleResult } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import {
  type Member,
  type Overdue,
  type PendingRead,
  readSentAtUs,
  sendPageRead,
  silentIn,
  smoothed,
} from '../access/page-fetch.ts';
import { refreshMembershipOnRefusal } from '../access/seats.ts';
import type { ReadPageResponse, ReadRefused } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { FIRST_EPOCHS } from '../volume/epochs.ts';
import { isFull } from '../volume/membership.ts';
import { partsOf, type SegmentId } from '../volume/topology.ts';
import { cloneWriter, cloneWriterGroup, count, type Writer } from './writer.ts';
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
  const under = writer.reads.find((read) => read.page === page);
  if (under !== undefined) {
    if (session !== null && !under.sessions.includes(session))
      replaceRead(writer, { ...under, sessions: [...under.sessions, session] });
    return;
  }
  const group = groupOf(writer.db.layout, page);
  const read: PendingRead = {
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
  count(writer, 'misses', 1);
  startPageRead(writer, read, atUs, effects);
}

function replaceRead(writer: Mutable<Writer>, read: PendingRead): void {
  writer.reads = writer.reads.map((each) => (each.request === read.request ? read : each));
}

function startPageRead(
  writer: Mutable<Writer>,
  read: PendingRead,
  atUs: Micros,
  effects: Effect[],
): void {
  const epochs = writer.groups.at(read.group)?.epochs ?? FIRST_EPOCHS;
  const knowledge = { epochs, ranges: writer.ranges };
  const sent = sendPageRead(writer.id, read, eligible(writer, read), atUs, knowledge);
  effects.push(...sent.effects);
  replaceRead(writer, sent.read);
}

/** Members with pages that the writer knows to be complete to the group's tail at the read point. */
function eligible(writer: Writer, { group: id, tail }: PendingRead): readonly Member[] {
  const group = writer.groups.at(id);
  if (group === undefined) return [];
  const { points, latencyUs, members } = group;
  return members.flatMap((segment, at) =>
    (points.scl[at] ?? 0) >= tail && isFull(group.membership, segment)
      ? [{ segment, latencyUs: latencyUs[at] ?? 0 }]
      : [],
  );
}

/** Slow, lost or refused: another member is asked as well, and the first answer wins. */
export function retryPageRead(
  writer: Writer,
  { message, atUs }: Delivery<Overdue> | Delivery<ReadRefused>,
): RuleResult<Writer> {
  const read = writer.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [writer, []];
  const effects: Effect[] = [...refreshMembershipOnRefusal(writer.groups.at(read.group), message)];
  const next = cloneWriter(writer);
  for (const segment of silentIn(read, message, writer.settings.engine))
    measure(next, segment, read, atUs);
  startPageRead(next, read, atUs, effects);
  return [next, effects];
}

/** Nobody waits for a page any longer: it is here. */
export const admission = (
  { id }: Writer,
  { request, page, sinceUs }: PendingRead,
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
export function pageArrived(
  writer: Writer,
  { message, atUs }: Delivery<ReadPageResponse>,
): RuleResult<Writer> {
  const read = writer.reads.find(({ request }) => request === message.request);
  if (read === undefined) return [writer, []];
  const next = cloneWriter(writer);
  measure(next, message.segment, read, atUs);
  const effects = admission(writer, read, { message, atUs });
  next.reads = writer.reads.filter(({ request }) => request !== read.request);
  admitPage(next, message.page, effects);
  effects.push(...read.sessions.map(scheduleSession));
  return [next, effects];
}

/** Keeps the latency estimate of a member that has answered, or should have. */
function measure(
  writer: Mutable<Writer>,
  segment: SegmentId,
  read: PendingRead,
  atUs: Micros,
): void {
  const sentUs = readSentAtUs(read, segment);
  const { group: id } = partsOf(segment);
  const group = writer.groups.at(id);
  const at = group?.members.indexOf(segment) ?? -1;
  if (sentUs === null || group === undefined || at < 0) return;
  const measured = cloneWriterGroup(group);
  measured.latencyUs = group.latencyUs.with(at, smoothed(group.latencyUs[at] ?? 0, atUs - sentUs));
  writer.groups = writer.groups.with(id, measured);
}
