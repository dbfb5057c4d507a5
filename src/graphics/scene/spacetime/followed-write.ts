import { bisector } from 'd3-array';
import type { ShownCopy } from '../../../analysis/spacetime/excerpt/excerpt.ts';
import type { ActorLocalEvent, SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import type { MessageRecord } from '../../../analysis/spacetime/messages/message-history.ts';
import type { CommitTiming } from '../../../analysis/writes/commit-timing.ts';
import { quoteWord } from '../../../text/word.ts';
import type { Micros } from '../drawing/view-types.ts';
import type {
  FollowedWrite,
  SegmentRoundTrip,
  SpacetimeDisplayOptions,
} from './spacetime-types.ts';

/**
 * Chooses the commit to highlight. If a visible mark is selected, returns the commit that matches
 * the selection, or null if none does. Otherwise returns the first of these that is in view:
 * the user's own commit, the newest that is visible from its start until it is durable, and the newest.
 */
export function chooseCommitToFollow(
  commits: readonly CommitTiming[],
  { group, selected, cursor, marked }: SpacetimeDisplayOptions,
  selectedMark: ActorLocalEvent | SentMessage | null,
  { fromUs, toUs }: { readonly fromUs: Micros; readonly toUs: Micros },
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
  if (selectedMark === null)
    return own ?? visible.findLast(isFullyVisible) ?? visible.at(-1) ?? null;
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
  history: MessageRecord,
  copies: readonly ShownCopy[],
): FollowedWrite {
  const { lsn, txn, instance, closedUs, acks } = commit;
  const { messages } = history;
  const origin = history.originOf(commit);
  const first = sendTimeBisector.left(messages, closedUs);
  const laterMessages = messages.slice(first);
  const roundTrips = copies.flatMap(({ id, slot }): readonly SegmentRoundTrip[] => {
    const receivedAck = acks.find(({ segment }) => segment === id);
    const ackMessages = laterMessages.filter(
      ({ kind, from, last }) => kind === 'ack' && from === id && (last ?? 0) >= lsn,
    );
    const ack =
      ackMessages.find(({ dueUs }) => dueUs === receivedAck?.atUs) ?? ackMessages[0] ?? null;
    const sent = laterMessages.filter(
      (message) => message.to === id && carriesRecord(message, lsn),
    );
    const delivered = sent.find(
      (each) => !isMissed(each) && each.dueUs <= (ack?.sentUs ?? each.dueUs),
    );
    const redo = delivered ?? sent[0] ?? null;
    return redo || ack ? [{ redo, ack, slot, role: quorumRoleOf(commit, receivedAck) }] : [];
  });
  const reply =
    laterMessages.find(({ kind, txns }) => kind === 'reply' && txns.includes(txn)) ?? null;
  const isQuery = ({ kind, session, to }: SentMessage): boolean =>
    kind === 'query' && session === origin?.session && to === instance;
  const query = messages.findLast((message, i) => i < first && isQuery(message)) ?? null;
  const { owner = 'this', value = null } = origin ?? {};
  const name = `${owner} ${value === null ? 'write' : quoteWord(value)}`;
  return { commit, value, name, roundTrips, query, reply };
}

/** True if a message is lost on its way, or has reached a machine that could not take it. */
export const isMissed = ({ lost, ignored }: SentMessage): boolean => lost !== null || ignored;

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
