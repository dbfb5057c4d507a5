import {
  arm,
  type Delivery,
  type Effect,
  NO_EFFECTS,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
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
import { clearSegment, cloneSegment, peersOf, type Segment } from './segment.ts';

/** A segment's pages come in so many parts, so that another peer can go on where one stopped. */
const COPY_CHUNKS = 16;

/** A tail has no pages to copy: its log comes in one part. */
const chunksToCopy = (kind: SegmentKind): number => (kind === 'full' ? COPY_CHUNKS : 1);

/**
 * A new member begins: empty, it takes writes from the start and copies base pages from a peer; only
 * when it has them is its SCL worth anything (SIGMOD'18 §4.1, §4.2; parts are a protocol choice).
 */
export function startHydration(
  segment: Segment,
  { message }: Delivery<JoinGroupMessage>,
): RuleResult<Segment> {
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
  const stateNote = note({ type: 'segment-state', segment: next.id, state: 'hydrating' });
  return [next, [stateNote, sendJoined(next), ...requestChunk(next)]];
}

/** Asked once more to begin: it has begun. */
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

/** A peer sends what it is asked for: a copy in the background, beside its other work. */
export function onCopyChunkRequest(
  segment: Segment,
  { message }: Delivery<CopyChunkRequest>,
): RuleResult<Segment> {
  const { part } = message;
  const response: CopyChunkResponse = { type: 'COPY_PART', segment: segment.id, part };
  return [segment, [send(message.segment, response)]];
}

/** The part is on its way: it takes its share of the time that the whole takes. */
export function onCopyChunkResponse(
  segment: Segment,
  { message, atUs }: Delivery<CopyChunkResponse>,
): RuleResult<Segment> {
  const { hydration } = segment;
  if (hydration === null || hydration.sinceUs !== null || message.part !== hydration.chunk)
    return [segment, NO_EFFECTS];
  const next = cloneSegment(segment);
  next.hydration = { ...hydration, sinceUs: atUs };
  return [next, [arm('copy', hydration.chunkUs, signal('PART_DONE'))]];
}

/** One part more is here. After the last one the log is next: peers are asked for it like any gap. */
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

/** The peer does not answer: the next one that is still a member is asked for the same part. */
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

/** All parts are here: what they amount to, and the log above it, is handed over in one exchange. */
export function finishHydration(segment: Segment): RuleResult<Segment> {
  const { id, hydration, epochs, ranges, scl } = segment;
  const source = hydration?.sources[0];
  const next = cloneSegment(segment);
  next.hydration = null;
  next.gossipArmed = true;
  const effects: Effect[] = [
    note({ type: 'segment-state', segment: id, state: 'catching up' }),
    arm('gossip', { fromUs: 20_000, toUs: 40_000 }, signal('GOSSIP_TICK')),
  ];
  const request: GossipMessage = { type: 'GOSSIP', segment: id, scl, epochs, ranges };
  if (source !== undefined) effects.push(send(source, request));
  return [next, effects];
}

/** The host is back: the copy goes on with the part it was at. */
export function resumeHydration(segment: Segment): RuleResult<Segment> {
  const { hydration, id } = segment;
  if (hydration === null) return [segment, NO_EFFECTS];
  const next = cloneSegment(segment);
  next.hydration = { ...hydration, sinceUs: null };
  return [
    next,
    [note({ type: 'segment-state', segment: id, state: 'hydrating' }), ...requestChunk(next)],
  ];
}

/** How much of a new member is here, 0–100; null for one that is not being filled. */
export function hydrationPercent({ hydration }: Segment, nowUs: Micros): number | null {
  if (hydration === null) return null;
  const { chunk, chunks, chunkUs, sinceUs } = hydration;
  const fraction = sinceUs === null || chunkUs === 0 ? 0 : Math.min(1, (nowUs - sinceUs) / chunkUs);
  return Math.floor(((chunk + fraction) * 100) / chunks);
}
