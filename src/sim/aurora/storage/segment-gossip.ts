import type { Lsn } from '../../database/ids.ts';
import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/keyed-random.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { DiskDoneMessage, GossipFillMessage, GossipMessage } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { Epochs } from '../volume/epochs.ts';
import type { SegmentId } from '../volume/topology.ts';
import { intactVersionAt } from './rebuild-page.ts';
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
import { hasBasePages, requestMembershipIfNewer } from './segment-membership.ts';
import { storeRecords } from './segment-store-records.ts';
import { newStoredPage } from './stored-page.ts';

/** Once so many ticks have taught nothing, the period is ten times as long: a dead peer costs little. */
const TICKS_BEFORE_BACKOFF = 3;
const BACKOFF_PERIOD = { fromUs: 500_000, toUs: 1_500_000 };
/** The draw from a tick's luck that decides which peer is asked. */
const PEER_CHOICE_SALT = 7;

/**
 * One turn of gossip (SIGMOD'17 §4.1): with a gap, ask any peer; otherwise tell a peer that is not
 * known to have what is older than the last turn.
 */
export function onGossipTick(
  segment: Segment,
  { random }: Delivery<Signal<'GOSSIP_TICK'>>,
): RuleResult<Segment> {
  return runGossipRound(segment, random, false);
}

/** The same after a restart, when the segment cannot know what it missed: always ask somebody. */
export function onCatchUpGossipTick(
  segment: Segment,
  { random }: Delivery<Signal<'GOSSIP_TICK'>>,
): RuleResult<Segment> {
  return runGossipRound(segment, random, true);
}

function runGossipRound(
  segment: Segment,
  random: number,
  isCatchingUp: boolean,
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

/** Peers not known to hold what this segment held a tick ago. */
function laggingPeers(segment: Segment): readonly SegmentId[] {
  if (segment.allCompleteTo >= segment.gossipTarget) return [];
  return segment.peers.filter((_, i) => (segment.peerScl[i] ?? 0) < segment.gossipTarget);
}

/** Asks a peer what this segment lacks; the answer also says what the peer has folded. */
export function sendGossipRequest(segment: Segment, peer: SegmentId): readonly Effect[] {
  const { id, scl, epochs, ranges } = segment;
  const request: GossipMessage = { type: 'GOSSIP', segment: id, scl, epochs, ranges };
  return [
    send(peer, request),
    note({ type: 'gossip-asked', segment: segment.id, peer, scl: segment.scl }),
  ];
}

/**
 * A peer says how far it is complete: give it what it lacks, or say how far this segment is. A peer that
 * knows less of the volume's epochs is refused, and told: it has to drop what was annulled first.
 */
export function onGossipRequest(
  segment: Segment,
  { message }: Delivery<GossipMessage>,
): RuleResult<Segment> {
  const { segment: peer, epochs, scl } = message;
  if (isSenderOutOfDate(message, segment))
    return [segment, refuseOutdatedPeer(segment, peer, 'GOSSIP', epochs)];
  const reason = findStaleEpochReason(segment, epochs);
  if (reason !== null)
    return refuseStaleRequest(segment, { from: peer, what: 'GOSSIP', reason, epochs });
  const effects: Effect[] = [...requestMembershipIfNewer(segment, peer, epochs)];
  const next = withPeerScl(adoptEpochAndTruncations(segment, message, effects), peer, scl);
  effects.push(send(peer, buildGossipFill(next, scl)));
  return [next, effects];
}

/** What a late learner is told: no records, but what it does not know. */
function refuseOutdatedPeer(
  segment: Segment,
  peer: SegmentId,
  what: string,
  epochs: Epochs,
): Effect[] {
  const reason = 'stale-volume-epoch';
  return [
    send(peer, buildGossipFill(segment, segment.scl)),
    staleEpochNote({ segment, from: peer, what, reason, epochs }),
  ];
}

/** Everything above a peer's SCL: records, or base pages and records where the log is gone. */
function buildGossipFill(segment: Segment, peerScl: Lsn): GossipFillMessage {
  const { id, scl, floor, log, epochs, ranges } = segment;
  const folded = segment.kind === 'full' ? floor : 0;
  const common = { type: 'GOSSIP_FILL', segment: id, scl, folded, epochs, ranges } as const;
  if (peerScl >= scl) return { ...common, records: [], blocks: null };
  const records = log.slice(log.firstIndex(({ lsn }) => lsn > peerScl));
  if (peerScl >= floor) return { ...common, records, blocks: null };
  const pages = segment.pages.flatMap((_, i) => intactVersionAt(segment, i, floor) ?? []);
  // A block that is bad, or not here as of the floor, is given to nobody: the peer will ask somebody else.
  if (pages.length < segment.pages.length) return { ...common, records: [], blocks: null };
  const tail = log.at(0)?.prevSegmentLsn ?? scl;
  return { ...common, records: log.slice(0), blocks: { floor, tail, pages } };
}

/** What a peer gave goes to disk first, like any write; if the peer is behind, it is helped. */
export function onGossipFill(
  segment: Segment,
  { message }: Delivery<GossipFillMessage>,
): RuleResult<Segment> {
  const { segment: peer, epochs, scl } = message;
  if (isSenderOutOfDate(message, segment))
    return [segment, refuseOutdatedPeer(segment, peer, 'GOSSIP_FILL', epochs)];
  const reason = findStaleEpochReason(segment, epochs);
  if (reason !== null)
    return refuseStaleRequest(segment, { from: peer, what: 'GOSSIP_FILL', reason, epochs });
  const effects: Effect[] = [...requestMembershipIfNewer(segment, peer, epochs)];
  const updated = withPeerScl(adoptEpochAndTruncations(segment, message, effects), peer, scl);
  const next = withPeerFloor(updated, message.folded);
  if (scl > next.scl) {
    const job = { kind: 'fill', fill: message } as const;
    effects.push(send(segment.host, diskRequestFor(segment, job)));
  } else if (scl < next.scl) effects.push(send(peer, buildGossipFill(next, scl)));
  return [next, effects];
}

/** A tail hears how far a full peer has made base pages: below that it may drop log. */
function withPeerFloor(segment: Segment, floor: Lsn): Segment {
  if (segment.kind === 'full' || floor <= segment.fullPeerFloor) return segment;
  const next = cloneSegment(segment);
  next.fullPeerFloor = floor;
  return next;
}

/**
 * While catching up: a peer that has nothing to give means that nothing was missed. Not so for a new
 * member without its base pages: the peer may be another one.
 */
export function onCatchUpGossipFill(
  segment: Segment,
  delivery: Delivery<GossipFillMessage>,
): RuleResult<Segment> {
  const [next, effects] = onGossipFill(segment, delivery);
  const { message } = delivery;
  const isStale = findStaleEpochReason(segment, message.epochs) !== null;
  const lacksBasePages = !hasBasePages(next);
  if (lacksBasePages || message.scl > next.scl || isStale || isSenderOutOfDate(message, segment))
    return [next, effects];
  return [next, [...effects, send(segment.id, signal('CAUGHT_UP'))]];
}

/** A peer's records are on disk: they count like any others, and the writer hears of it. */
export function onGossipFillPersisted(
  segment: Segment,
  { message }: Delivery<DiskDoneMessage>,
): RuleResult<Segment> {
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
}

/** While catching up, the same peer is asked at once whether that was all. */
export function onCatchUpFillPersisted(
  segment: Segment,
  delivery: Delivery<DiskDoneMessage>,
): RuleResult<Segment> {
  const [next, effects] = onGossipFillPersisted(segment, delivery);
  if (delivery.message.job.kind !== 'fill' || next.scl === segment.scl) return [next, effects];
  return [next, [...effects, ...sendGossipRequest(next, delivery.message.job.fill.segment)]];
}

/** Takes over a peer's base pages when this segment lies below the peer's floor. */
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

/** What a peer is complete to; with the least of all of them, `allCompleteTo` moves as well. */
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
