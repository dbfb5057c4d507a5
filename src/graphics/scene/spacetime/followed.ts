import { bisector } from 'd3-array';
import type { CommitLifecycle } from '../../../analysis/history/commits/commits.ts';
import type { ActorLocalEvent, SentMessage } from '../../../analysis/history/messages/message.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { FollowedWrite, SpacetimeDisplayOptions, Trip } from './seen.ts';

/**
 * The commit that the picture is about: the one chosen; none where something else is; else the newest that is seen
 * from its beginning to its safety, else the newest of which anything is seen.
 */
export function commitToFollow(
  commits: readonly CommitLifecycle[],
  { group, selected, cursor }: SpacetimeDisplayOptions,
  selectedMark: ActorLocalEvent | SentMessage | null,
  { fromUs, toUs }: { readonly fromUs: Micros; readonly toUs: Micros },
): CommitLifecycle | null {
  const seen = commits.filter(
    (commit) =>
      commit.closedUs <= toUs &&
      (commit.durableUs ?? commit.interruptedUs ?? toUs) >= fromUs &&
      (group === 'all' || commit.group === group),
  );
  const isFullyVisible = ({ closedUs, durableUs }: CommitLifecycle): boolean =>
    closedUs >= fromUs && durableUs !== null && durableUs <= toUs;
  if (selectedMark === null) return seen.findLast(isFullyVisible) ?? seen.at(-1) ?? null;
  const atCursor =
    cursor && 'action' in selectedMark && selectedMark.action === 'return'
      ? selectedMark.lsn
      : null;
  const id = Number(selected?.id);
  const isMeant = ({ lsn, txn }: CommitLifecycle): boolean =>
    lsn === atCursor ||
    (selected?.kind === 'record' && lsn === id) ||
    (selected?.kind === 'transaction' && txn === id);
  return seen.findLast(isMeant) ?? null;
}

const bySending = bisector((message: SentMessage) => message.sentUs);

/** The messages by which a commit's record went to each copy and was answered. */
export function followed(
  commit: CommitLifecycle,
  messages: readonly SentMessage[],
  { groups }: ClusterView,
): FollowedWrite {
  const { lsn, txn, instance, closedUs, acks } = commit;
  const first = bySending.left(messages, closedUs);
  const since = messages.slice(first);
  const segments = groups[commit.group ?? -1]?.segments ?? [];
  const trips = segments.flatMap(({ id, slot }): readonly Trip[] => {
    const receivedAck = acks.find(({ segment }) => segment === id);
    const ackMessages = since.filter(
      ({ kind, from, last }) => kind === 'ack' && from === id && (last ?? 0) >= lsn,
    );
    const back =
      ackMessages.find(({ dueUs }) => dueUs === receivedAck?.atUs) ?? ackMessages[0] ?? null;
    const sent = since.filter((message) => message.to === id && carries(message, lsn));
    const brought = sent.find(
      (each) => each.lost === null && each.dueUs <= (back?.sentUs ?? each.dueUs),
    );
    const redo = brought ?? sent[0] ?? null;
    return redo || back ? [{ redo, back, slot, part: partOf(commit, receivedAck) }] : [];
  });
  const reply = since.find(({ kind, txns }) => kind === 'reply' && txns.includes(txn)) ?? null;
  const isQuery = ({ kind, from, to }: SentMessage): boolean =>
    kind === 'query' && from === reply?.to && to === instance;
  const query = reply && messages.findLast((message, i) => i < first && isQuery(message));
  return { commit, trips, query: query ?? null, reply };
}

const carries = ({ kind, first, last }: SentMessage, lsn: number): boolean =>
  kind === 'redo' && (first ?? 0) <= lsn && lsn <= (last ?? 0);

function partOf(
  { quorumUs, acks }: CommitLifecycle,
  receivedAck: CommitLifecycle['acks'][number] | undefined,
): Trip['part'] {
  if (quorumUs === null) return receivedAck ? 'counted' : 'open';
  if (!receivedAck || receivedAck.atUs > quorumUs) return 'late';
  if (receivedAck.completesQuorum) return 'decides';
  // Two may come in one microsecond.
  const deciding = acks.findIndex(({ completesQuorum }) => completesQuorum);
  return deciding >= 0 && acks.indexOf(receivedAck) > deciding ? 'late' : 'counted';
}
