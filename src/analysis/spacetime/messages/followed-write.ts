/** Chooses the write that the diagram highlights, and finds its messages. */

import { bisector } from 'd3-array';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { TxnId } from '../../../sim/database/ids.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { quoteWord } from '../../../text/word.ts';
import type { TimeRange } from '../../events/period.ts';
import { writtenValueOf } from '../../requests/row/written-value.ts';
import type { CommitTiming } from '../../writes/commit-timing.ts';
import { countQuorumAcks } from '../../writes/commit-timing.ts';
import { fateOf } from '../../writes/write-fate.ts';
import type { WriteRecord } from '../../writes/write-record.ts';
import type { Claimed } from '../claim.ts';
import type { ActorLocalEvent, SegmentRoundTrip, SentMessage, WriteMessages } from './message.ts';
import { captionWrite } from './write-caption.ts';

export interface FollowedWrite extends WriteMessages {
  readonly value: string | null;
  /** Says whose write it is, such as `the app’s “mug”`. */
  readonly name: string;
  readonly caption: Claimed;
  /** The writer's confirmation of the commit. */
  readonly returnEvent: ActorLocalEvent | undefined;
}

export type Copies = readonly { readonly id: string; readonly slot: string }[];

/** What is in view, and what the user has chosen in it. */
export interface CommitFocus extends TimeRange {
  readonly group: GroupId | 'all';
  readonly selected: { readonly kind: string; readonly id: string } | null;
  readonly selectedMark?: ActorLocalEvent | SentMessage | null;
  readonly cursor: object | null;
  readonly marked?: { readonly txn: TxnId | null } | null;
}

export const ownerOf = ({ session }: Pick<WriteRecord, 'session'>): string =>
  session === null ? 'this' : isConsoleSession(session) ? 'your' : 'the app’s';

/**
 * Chooses the commit to highlight. If a visible mark is selected, returns the commit that matches
 * the selection, or null if none does. Otherwise returns the first of these that is in view:
 * the user's own commit, the newest that is visible from its start until it is durable, and the newest.
 */
export function chooseCommitToFollow(
  commits: readonly CommitTiming[],
  { group, selected, cursor, marked, selectedMark, fromUs, toUs }: CommitFocus,
): CommitTiming | null {
  const visible = commits.filter(
    (commit) =>
      commit.closedUs <= toUs &&
      (commit.durableUs ?? commit.interruptedUs ?? toUs) >= fromUs &&
      (group === 'all' || commit.group === group),
  );
  const isFullyVisible = ({ closedUs, durableUs }: CommitTiming): boolean =>
    closedUs >= fromUs && durableUs !== null && durableUs <= toUs;
  const own = visible.find(({ txn }) => txn === marked?.txn);
  if (!selectedMark) return own ?? visible.findLast(isFullyVisible) ?? visible.at(-1) ?? null;
  const cursorLsn =
    cursor && 'action' in selectedMark && selectedMark.action === 'return'
      ? selectedMark.lsn
      : null;
  const id = Number(selected?.id);
  const isSelected = ({ lsn, txn }: CommitTiming): boolean =>
    lsn === cursorLsn ||
    (selected?.kind === 'record' && lsn === id) ||
    (selected?.kind === 'transaction' && txn === id);
  return visible.findLast(isSelected) ?? null;
}

const sendTimeBisector = bisector((message: SentMessage) => message.sentUs);

/**
 * Finds the messages of a commit: the redo message and ack for each segment, and the client's query
 * and reply.
 */
export function traceFollowedWrite(
  commit: CommitTiming,
  write: WriteRecord,
  { messages, events }: { messages: readonly SentMessage[]; events: readonly ActorLocalEvent[] },
  copies: Copies,
): FollowedWrite {
  const { lsn, txn, instance, closedUs, acks } = commit;
  const first = sendTimeBisector.left(messages, closedUs);
  const laterMessages = messages.slice(first);
  const roundTrips = copies.flatMap(({ id, slot }): readonly SegmentRoundTrip[] => {
    const receivedAck = acks.find(({ segment }) => segment === id);
    const ackMessages = laterMessages.filter(
      ({ kind, from, last }) => kind === 'ack' && from === id && (last ?? 0) >= lsn,
    );
    const ack =
      ackMessages.find(({ dueUs }) => dueUs === receivedAck?.atUs) ?? ackMessages[0] ?? null;
    const sent = laterMessages.filter((each) => each.to === id && carriesRecord(each, lsn));
    const delivered = sent.find(
      (each) => !each.isMissed && each.dueUs <= (ack?.sentUs ?? each.dueUs),
    );
    const redo = delivered ?? sent[0] ?? null;
    return redo || ack ? [{ redo, ack, slot, role: quorumRoleOf(commit, receivedAck) }] : [];
  });
  const reply =
    laterMessages.find(({ kind, txns }) => kind === 'reply' && txns.includes(txn)) ?? null;
  const isQuery = ({ kind, session, to }: SentMessage): boolean =>
    kind === 'query' && session === write.session && to === instance;
  const query = messages.findLast((message, i) => i < first && isQuery(message)) ?? null;
  const ackCount = countQuorumAcks(commit);
  const value = writtenValueOf(write);
  const name = `${ownerOf(write)} ${value === null ? 'write' : quoteWord(value)}`;
  const found = { commit, ackCount, roundTrips, query, reply };
  const returnEvent = events.findLast((each) => each.action === 'return' && each.lsn === lsn);
  return { ...found, value, name, returnEvent, caption: captionWrite(found, name, fateOf(write)) };
}

const carriesRecord = ({ kind, first, last }: SentMessage, lsn: number): boolean =>
  kind === 'redo' && (first ?? 0) <= lsn && lsn <= (last ?? 0);

function quorumRoleOf(
  { quorumUs, acks }: CommitTiming,
  receivedAck: CommitTiming['acks'][number] | undefined,
): SegmentRoundTrip['role'] {
  if (quorumUs === null) return receivedAck ? 'counted' : 'open';
  if (!receivedAck || receivedAck.atUs > quorumUs) return 'late';
  if (receivedAck.completesQuorum) return 'completes-quorum';
  // Two acks can arrive in the same microsecond, so compare their order rather than their times.
  const deciding = acks.findIndex(({ completesQuorum }) => completesQuorum);
  return deciding >= 0 && acks.indexOf(receivedAck) > deciding ? 'late' : 'counted';
}

/**
 * Splits a durable write's latency into phases along the round trip that completed the quorum. The
 * phases add up to the total latency.
 */
export function commitLatencyBreakdown({
  commit,
  roundTrips,
}: FollowedWrite): readonly (readonly [string, Micros])[] {
  const { redo, ack } = roundTrips.find(({ role }) => role === 'completes-quorum') ?? {};
  if (!redo || !ack || redo.lost !== null || commit.durableUs === null) return [];
  const parts = [
    ['Batching', redo.sentUs - commit.closedUs],
    ['Network, outbound', redo.dueUs - redo.sentUs],
    ['Disk write', ack.sentUs - redo.dueUs],
    ['Network, return', ack.dueUs - ack.sentUs],
    ['Waiting for earlier writes', commit.durableUs - ack.dueUs],
  ] as const;
  return parts.filter(([, us]) => us > 0);
}
