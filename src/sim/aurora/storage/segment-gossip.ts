import type { Lsn } from '../../database/ids.ts';
import { arm, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/keyed-random.ts';
import type { SignalDelivery } from '../../engine/signal.ts';
import { signal } from '../../engine/signal.ts';
import { requestMembershipIfStale } from '../access/group-routing.ts';
import type { DiskDoneMessage, GossipFillMessage, GossipMessage } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { SegmentId } from '../volume/topology.ts';
import { intactVersionAt } from './rebuild-page.ts';
import type { SegmentRule } from './segment.ts';
import { cloneSegment, incrementStepCount, type Segment, STORAGE_STEP } from './segment.ts';
import {
  createWriteAck,
  diskRequestFor,
  GOSSIP_PERIOD,
  mayNeedGossip,
  scheduleBackgroundWork,
} from './segment-background.ts';
import {
  adoptEpochAndTruncations,
  findStaleEpochReason,
  isSenderOutOfDate,
  refuseStaleRequest,
  staleEpochNote,
  withoutAnnulledRecords,
} from './segment-epochs.ts';
import { hasBasePages } from './segment-membership.ts';
import { storeRecords } from './segment-store-records.ts';
import { newStoredPage } from './stored-page.ts';

/**
 * After this many gossip ticks without progress, the interval becomes ten times longer, so that a
 * dead peer costs little traffic.
 */
const TICKS_BEFORE_BACKOFF = 3;
const BACKOFF_PERIOD = { fromUs: 500_000, toUs: 1_500_000 };
/** The salt used to derive a random choice of peer from the gossip tick's random number. */
const PEER_CHOICE_SALT = 7;

/**
 * Runs one round of gossip (SIGMOD'17 §4.1). A segment with a gap contacts a random peer, as does one
 * that is catching up and so cannot determine what it missed. Any other contacts a peer that may be
 * behind (see `laggingPeers`).
 */
export function onGossipTick(
  segment: Segment,
  { random }: SignalDelivery<'GOSSIP_TICK'>,
  isCatchingUp = false,
): RuleResult<Segment> {
  const next = cloneSegment(segment);
  if (
    (!isCatchingUp && !mayNeedGossip(segment)) ||
    hasMutation(segment.mutations, 'silent-gossip')
  ) {
    next.gossipArmed = false;
    next.idleTicks = 0;
    return [next, []];
  }
  const peers = isCatchingUp || segment.aboveGap.length > 0 ? segment.peers : laggingPeers(segment);
  const peer = peers[randomIntBelow(deriveRandom(random, PEER_CHOICE_SALT), peers.length)];
  const backsOff = segment.idleTicks >= TICKS_BEFORE_BACKOFF;
  const effects: Effect[] = [
    arm('gossip', backsOff ? BACKOFF_PERIOD : GOSSIP_PERIOD, signal('GOSSIP_TICK')),
  ];
  if (peer !== undefined) effects.push(...sendGossipRequest(segment, peer));
  next.gossipArmed = true;
  next.gossipTarget = segment.scl;
  next.idleTicks = peer === undefined ? 0 : segment.idleTicks + 1;
  if (peer !== undefined)
    next.stepCounts = incrementStepCount(segment.stepCounts, STORAGE_STEP.gossip);
  return [next, effects];
}

export const onCatchUpGossipTick: typeof onGossipTick = (segment, tick) =>
  onGossipTick(segment, tick, true);

/**
 * Returns the peers that are not known to have every record that this segment had at the previous
 * tick.
 */
function laggingPeers(segment: Segment): readonly SegmentId[] {
  if (segment.allCompleteTo >= segment.gossipTarget) return [];
  return segment.peers.filter((_, i) => (segment.peerScl[i] ?? 0) < segment.gossipTarget);
}

/**
 * Asks a peer for the records above this segment's SCL. The response also reports the peer's
 * garbage collection floor.
 */
export function sendGossipRequest(segment: Segment, peer: SegmentId): readonly Effect[] {
  const { id, scl, epochs, ranges } = segment;
  const request: GossipMessage = { type: 'GOSSIP', segment: id, scl, epochs, ranges };
  return [
    send(peer, request),
    note({ type: 'gossip-asked', segment: segment.id, peer, scl: segment.scl }),
  ];
}

/**
 * Replies to a peer's gossip with this segment's SCL and any records that the peer is missing. A
 * peer with a stale epoch is refused and sent the current epochs, because it must first drop any
 * annulled records.
 */
export const onGossipRequest: SegmentRule<GossipMessage> = (segment, { message }) => {
  const { segment: peer, epochs, scl } = message;
  const refusal = refuseStalePeer(segment, message);
  if (refusal !== null) return refusal;
  const effects: Effect[] = [...requestMembershipIfStale(segment, peer, epochs)];
  const next = withPeerScl(adoptEpochAndTruncations(segment, message, effects), peer, scl);
  effects.push(send(peer, buildGossipFill(next, scl)));
  return [next, effects];
};

/**
 * Returns the records above the peer's SCL. If some of them were garbage-collected, it returns base
 * pages and the remaining log instead.
 */
function buildGossipFill(segment: Segment, peerScl: Lsn): GossipFillMessage {
  const { id, scl, floor, epochs, ranges } = segment;
  const folded = segment.kind === 'full' ? floor : 0;
  const { records, blocks } = contentMissingAt(segment, peerScl);
  return { type: 'GOSSIP_FILL', segment: id, scl, folded, epochs, ranges, records, blocks };
}

function contentMissingAt(
  segment: Segment,
  peerScl: Lsn,
): Pick<GossipFillMessage, 'records' | 'blocks'> {
  const { scl, floor, log } = segment;
  if (peerScl >= scl) return { records: [], blocks: null };
  const records = log.slice(log.firstIndex(({ lsn }) => lsn > peerScl));
  if (peerScl >= floor) return { records, blocks: null };
  const pages = segment.pages.flatMap((_, i) => intactVersionAt(segment, i, floor) ?? []);
  // If any page is corrupted or has no version as of the floor, send nothing. The peer will try
  // another segment.
  if (pages.length < segment.pages.length) return { records: [], blocks: null };
  const tail = log.at(0)?.prevSegmentLsn ?? scl;
  return { records: log.slice(0), blocks: { floor, tail, pages } };
}

/**
 * Handles a gossip response. New records are written to disk first, like any other write. If the
 * peer is the one that is behind, the segment sends it the missing records.
 */
export const onGossipFill: SegmentRule<GossipFillMessage> = (segment, { message }) => {
  const { segment: peer, epochs, scl } = message;
  const refusal = refuseStalePeer(segment, message);
  if (refusal !== null) return refusal;
  const effects: Effect[] = [...requestMembershipIfStale(segment, peer, epochs)];
  const updated = withPeerScl(adoptEpochAndTruncations(segment, message, effects), peer, scl);
  const next = withPeerFloor(updated, message.folded);
  if (scl > next.scl) {
    const job = { kind: 'fill', fill: message } as const;
    effects.push(send(segment.host, diskRequestFor(segment, job)));
  } else if (scl < next.scl) effects.push(send(peer, buildGossipFill(next, scl)));
  return [next, effects];
};

/**
 * Records a full peer's garbage collection floor on a tail segment, which may then discard its log
 * up to that LSN.
 */
function withPeerFloor(segment: Segment, floor: Lsn): Segment {
  if (segment.kind === 'full' || floor <= segment.fullPeerFloor) return segment;
  const next = cloneSegment(segment);
  next.fullPeerFloor = floor;
  return next;
}

/**
 * Handles a gossip response while catching up. If the peer has nothing newer, the segment has
 * caught up. The exception is a replacement segment that has no base pages yet, because its peer
 * may also be an empty replacement.
 */
export const onCatchUpGossipFill: SegmentRule<GossipFillMessage> = (segment, delivery) => {
  const [next, effects] = onGossipFill(segment, delivery);
  const { message } = delivery;
  const isStale = findStaleEpochReason(segment, message.epochs) !== null;
  const lacksBasePages = !hasBasePages(next);
  if (lacksBasePages || message.scl > next.scl || isStale || isSenderOutOfDate(message, segment))
    return [next, effects];
  return [next, [...effects, send(segment.id, signal('CAUGHT_UP'))]];
};

/**
 * Stores records from gossip once they are on disk, and sends the writer an ack if the SCL
 * advanced.
 */
export const onGossipFillPersisted: SegmentRule<DiskDoneMessage> = (segment, { message }) => {
  if (message.job.kind !== 'fill') return [segment, []];
  const { fill } = message.job;
  const records = withoutAnnulledRecords(segment, fill.records);
  const missing = records.filter(({ lsn }) => lsn > segment.scl);
  const withBase = adoptBasePages(segment, fill);
  const next = storeRecords(withBase, records);
  if (next.scl === segment.scl) return [next, []];
  const effects: Effect[] = [
    note({
      type: 'gossip-filled',
      segment: segment.id,
      peer: fill.segment,
      first: missing[0]?.lsn ?? next.scl,
      last: missing[missing.length - 1]?.lsn ?? next.scl,
      count: missing.length,
      sclFrom: segment.scl,
      sclTo: next.scl,
      byBlocks: withBase !== segment,
    }),
    send(segment.writer, createWriteAck(next, missing)),
  ];
  next.idleTicks = 0;
  return scheduleBackgroundWork(next, effects);
};

/** Stores records from gossip while catching up, then immediately asks the same peer for more. */
export const onCatchUpFillPersisted: SegmentRule<DiskDoneMessage> = (segment, delivery) => {
  const [next, effects] = onGossipFillPersisted(segment, delivery);
  if (delivery.message.job.kind !== 'fill' || next.scl === segment.scl) return [next, effects];
  return [next, [...effects, ...sendGossipRequest(next, delivery.message.job.fill.segment)]];
};

/** Adopts a peer's base pages if this segment's SCL is below the peer's floor. */
function adoptBasePages(segment: Segment, { blocks }: GossipFillMessage): Segment {
  if (blocks === null || blocks.tail <= segment.scl) return segment;
  if (segment.kind === 'full' && blocks.pages.length === 0) return segment;
  const log = segment.log.drop(segment.log.length);
  const next = cloneSegment(segment);
  next.scl = blocks.tail;
  next.floor = blocks.floor;
  next.pgmrpl = Math.max(segment.pgmrpl, blocks.floor);
  next.log = log;
  next.aboveGap = segment.aboveGap.filter(({ lsn }) => lsn > blocks.floor);
  next.pages = segment.kind === 'full' ? blocks.pages.map(newStoredPage) : [];
  next.pageCache = [];
  return next;
}

/** Records a peer's SCL, and advances `allCompleteTo` to the lowest SCL in the group. */
function withPeerScl(segment: Segment, peer: SegmentId, scl: Lsn): Segment {
  const index = segment.peers.indexOf(peer);
  if (index < 0 || (segment.peerScl[index] ?? 0) >= scl) return segment;
  const peerScl = segment.peerScl.with(index, scl);
  const allCompleteTo = Math.max(segment.allCompleteTo, Math.min(segment.scl, ...peerScl));
  const next = cloneSegment(segment);
  next.peerScl = peerScl;
  next.allCompleteTo = allCompleteTo;
  next.idleTicks = 0;
  return next;
}

/**
 * Refuses a peer with a stale epoch, or returns null. A peer that missed a recovery is sent the
 * current epochs and truncation ranges, without any records.
 */
function refuseStalePeer(
  segment: Segment,
  message: GossipMessage | GossipFillMessage,
): RuleResult<Segment> | null {
  const { segment: from, type: what, epochs } = message;
  if (isSenderOutOfDate(message, segment)) {
    const refused = staleEpochNote({ segment, from, what, reason: 'stale-volume-epoch', epochs });
    return [segment, [send(from, buildGossipFill(segment, segment.scl)), refused]];
  }
  const reason = findStaleEpochReason(segment, epochs);
  return reason === null ? null : refuseStaleRequest(segment, { from, what, reason, epochs });
}
