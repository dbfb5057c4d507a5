import { arm, type Effect, NO_EFFECTS, type RuleResult, send } from '../../engine/effect.ts';
import type { Signal } from '../../engine/signal.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { GossipMessage } from '../messages/messages.ts';
import type {
  CopyChunkRequest,
  CopyChunkResponse,
  JoinGroupMessage,
  MemberJoinedMessage,
} from '../messages/messages-membership.ts';
import { note } from '../notes/note.ts';
import type { SegmentKind } from '../volume/quorum-model.ts';
import { CONTROL_PLANE_ID } from '../volume/topology.ts';
import type { SegmentRule } from './segment.ts';
import { clearSegment, cloneSegment, peersOf, type Segment, segmentStateNote } from './segment.ts';

/**
 * The number of chunks in which a segment's pages are copied, so that an interrupted copy can
 * resume from another peer.
 */
const COPY_CHUNKS = 16;

/** A tail segment has no pages to copy, so its log is copied as a single chunk. */
const chunksToCopy = (kind: SegmentKind): number => (kind === 'full' ? COPY_CHUNKS : 1);

/**
 * Starts hydrating an empty replacement segment. It accepts writes immediately while it copies base
 * pages from a peer, but its SCL is meaningful only once the copy is done (SIGMOD'18 §4.1, §4.2;
 * copying in chunks is a protocol choice).
 */
export const startHydration: SegmentRule<JoinGroupMessage> = (segment, { message }) => {
  const { membership, kind, sources, copyUs } = message.order;
  const chunks = chunksToCopy(kind);
  const next = cloneSegment(clearSegment(segment));
  next.kind = kind;
  next.membership = membership;
  next.peers = peersOf(membership, segment.id);
  next.peerScl = next.peers.map(() => 0);
  next.epochs = { ...segment.epochs, membership: membership.epoch };
  const chunkUs = Math.ceil(copyUs / COPY_CHUNKS);
  next.hydration = { sources, chunk: 0, chunks, chunkUs, sinceUs: null };
  const stateNote = segmentStateNote(segment, 'hydrating');
  return [next, [stateNote, sendJoined(next), ...requestChunk(next)]];
};

/** Handles a retried join request by confirming again that hydration has started. */
export const onRepeatedJoin = (segment: Segment): RuleResult<Segment> => [
  segment,
  [sendJoined(segment)],
];

function sendJoined({ id, group }: Segment): Effect {
  const message: MemberJoinedMessage = { type: 'JOINED', segment: id, group };
  return send(CONTROL_PLANE_ID, message);
}

function requestChunk({ id, epochs, hydration, maintenance }: Segment): readonly Effect[] {
  const source = hydration?.sources[0];
  if (hydration === null || source === undefined) return NO_EFFECTS;
  const { chunk, chunks } = hydration;
  const request: CopyChunkRequest = {
    type: 'COPY',
    segment: id,
    part: chunk,
    parts: chunks,
    epochs,
  };
  return [send(source, request), arm('copy', maintenance.repairRoundUs, signal('COPY_AGAIN'))];
}

/**
 * Agrees to send the requested chunk. The copy runs in the background alongside the segment's other
 * work.
 */
export const onCopyChunkRequest: SegmentRule<CopyChunkRequest> = (segment, { message }) => {
  const { part } = message;
  const response: CopyChunkResponse = { type: 'COPY_PART', segment: segment.id, part };
  return [segment, [send(message.segment, response)]];
};

/**
 * Starts the timer that simulates the transfer of one chunk, which takes its share of the total
 * copy time.
 */
export const onCopyChunkResponse: SegmentRule<CopyChunkResponse> = (segment, { message, atUs }) => {
  const { hydration } = segment;
  if (hydration === null || hydration.sinceUs !== null || message.part !== hydration.chunk)
    return [segment, NO_EFFECTS];
  const next = cloneSegment(segment);
  next.hydration = { ...hydration, sinceUs: atUs };
  return [next, [arm('copy', hydration.chunkUs, signal('PART_DONE'))]];
};

/**
 * Records a copied chunk and requests the next one. After the last chunk, the segment fetches the
 * log through gossip.
 */
export function onChunkCopied(segment: Segment): RuleResult<Segment> {
  const { hydration, id } = segment;
  const source = hydration?.sources[0];
  if (hydration === null || source === undefined) return [segment, NO_EFFECTS];
  const chunk = hydration.chunk + 1;
  const { chunks } = hydration;
  const next = cloneSegment(segment);
  const progressNote = note({ type: 'copied', segment: id, source, part: chunk, parts: chunks });
  next.hydration = { ...hydration, chunk, sinceUs: null };
  if (chunk < chunks) return [next, [progressNote, ...requestChunk(next)]];
  return [next, [progressNote, send(id, signal('COPIED'))]];
}

/**
 * Requests the same chunk from the next peer that is still a member, after the current source fails
 * to respond.
 */
export function retryCopyFromNextPeer(segment: Segment): RuleResult<Segment> {
  const { hydration, membership, id } = segment;
  if (hydration === null) return [segment, NO_EFFECTS];
  const [first, ...others] = hydration.sources;
  const members = membership.places
    .filter(({ kind, member }) => kind === 'full' && member !== id)
    .map(({ member }) => member);
  const newMembers = members.filter((member) => !hydration.sources.includes(member));
  const rotated = [...others, ...newMembers, ...(first === undefined ? [] : [first])];
  const next = cloneSegment(segment);
  const sources = rotated.filter((source) => members.includes(source));
  next.hydration = { ...hydration, sources };
  return [next, requestChunk(next)];
}

/**
 * Ends the timed copy and starts catching up. The chunks only simulate transfer time: the actual
 * pages and the log arrive in one gossip exchange with the source.
 */
export const finishHydration: SegmentRule<Signal<'COPIED'>> = (segment, { atUs }) => {
  const { id, hydration, epochs, ranges, scl } = segment;
  const source = hydration?.sources[0];
  const next = cloneSegment(segment);
  next.hydration = null;
  next.hydratedUs = atUs;
  next.gossipArmed = true;
  const effects: Effect[] = [
    segmentStateNote(segment, 'catching up'),
    arm('gossip', { fromUs: 20_000, toUs: 40_000 }, signal('GOSSIP_TICK')),
  ];
  const request: GossipMessage = { type: 'GOSSIP', segment: id, scl, epochs, ranges };
  if (source !== undefined) effects.push(send(source, request));
  return [next, effects];
};

/** Resumes copying at the current chunk after the storage node restarts. */
export function resumeHydration(segment: Segment): RuleResult<Segment> {
  const { hydration } = segment;
  if (hydration === null) return [segment, NO_EFFECTS];
  const next = cloneSegment(segment);
  next.hydration = { ...hydration, sinceUs: null };
  return [next, [segmentStateNote(segment, 'hydrating'), ...requestChunk(next)]];
}

/** Returns hydration progress from 0 to 100, or null if the segment is not hydrating. */
export function hydrationPercent(
  { hydration }: Pick<Segment, 'hydration'>,
  nowUs: Micros,
): number | null {
  if (hydration === null) return null;
  const { chunk, chunks, chunkUs, sinceUs } = hydration;
  const fraction = sinceUs === null || chunkUs === 0 ? 0 : Math.min(1, (nowUs - sinceUs) / chunkUs);
  return Math.floor(((chunk + fraction) * 100) / chunks);
}
