import type { Page } from '../../database/pages/page.ts';
import {
  arm,
  type Delivery,
  disarm,
  type Effect,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { Corrupt } from '../messages/messages.ts';
import type { Block, FetchBlock } from '../messages/messages-upkeep.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import { lazyChecksums } from './block-check.ts';
import { countAbove, indexAt, soundImage } from './rebuild-page.ts';
import { type BadBlock, cloneSegment, isKnownBad, type Segment } from './segment.ts';
import { inBackground } from './segment-background.ts';
import type { StoredPage } from './stored-page.ts';

/** How long a peer is given before the next one is asked for a block. */
const REPAIR_AGAIN_US = 20_000;

type FoundBy = NoteOf<'block-bad'>['found'];

/** Silently corrupts a page version on this segment's disk. Only its checksum reveals it. */
export function damage(segment: Segment, { message }: Delivery<Corrupt>): RuleResult<Segment> {
  const index = message.page - segment.firstPage;
  const stored = segment.pages[index];
  const newest = stored?.versions.at(-1);
  if (stored === undefined || newest === undefined) return [segment, []];
  const versions = stored.versions.with(-1, lazyChecksums.module.damaged(newest));
  const { written, head, chain } = stored;
  const next = cloneSegment(segment);
  next.pages = segment.pages.with(index, { versions, written, head, chain });
  next.scrub = { ...segment.scrub, soundAt: 0 };
  const { id, firstPage } = segment;
  const details = { segment: id, page: firstPage + index, lsn: newest.lsn } as const;
  return [next, [note({ type: 'block-damaged', ...details })]];
}

/** The same while the segment's host is up: the next scrub will look at it. */
export function damageInService(
  segment: Segment,
  delivery: Delivery<Corrupt>,
): RuleResult<Segment> {
  const [next, effects] = damage(segment, delivery);
  return inBackground(cloneSegment(next), [...effects]);
}

/**
 * A version that fails its check is used for nothing any more, least of all for an answer; a peer is
 * asked for it (SIGMOD'17 §3.3).
 */
export function startBlockRepair(
  segment: Mutable<Segment>,
  pageIndex: number,
  upTo: number,
  found: FoundBy,
  atUs: Micros,
  effects: Effect[],
): void {
  const stored = segment.pages[pageIndex];
  const at = indexAt(stored, upTo);
  const version = stored?.versions[at];
  const written = stored?.written[at];
  if (version === undefined || written === undefined) return;
  const { lsn } = version;
  const page = segment.firstPage + pageIndex;
  if (isKnownBad(segment, page, lsn)) return;
  const bad: BadBlock = { page, lsn, sinceUs: atUs, attempts: 1 };
  if (segment.scrub.bad.length === 0) effects.push(armRepairRetry());
  segment.scrub = { ...segment.scrub, bad: [...segment.scrub.bad, bad] };
  const { id } = segment;
  const { crcOf } = lazyChecksums.module;
  const sums = { sum: crcOf(version), expected: crcOf(written) };
  effects.push(
    note({ type: 'block-bad', segment: id, page, lsn, ...sums, found }),
    ...question(segment, bad),
  );
}

const armRepairRetry = (): Effect => arm('repair', REPAIR_AGAIN_US, signal('REPAIR_AGAIN'));

/** Peers take turns, beginning with another one for each page. */
function question(segment: Segment, { page, lsn, attempts }: BadBlock): readonly Effect[] {
  const peer = segment.peers[(page + attempts) % segment.peers.length];
  if (peer === undefined) return [];
  const request: FetchBlock = { type: 'FETCH_BLOCK', segment: segment.id, page, lsn };
  return [send(peer, request)];
}

/** No answer, or none that helps: the next peer is asked, for ever if need be. */
export function repairAgain(
  segment: Segment,
  _: Delivery<Signal<'REPAIR_AGAIN'>>,
): RuleResult<Segment> {
  const bad = segment.scrub.bad
    .filter((each) => isStored(segment, each))
    .map((each) => ({ ...each, attempts: each.attempts + 1 }));
  const next = cloneSegment(segment);
  next.scrub = { ...segment.scrub, bad };
  if (bad.length === 0) return [next, []];
  return [next, [...bad.flatMap((each) => question(segment, each)), armRepairRetry()]];
}

/** Whether a bad version is still there: newer ones may have made it superfluous. */
const isStored = ({ pages, firstPage }: Segment, { page, lsn }: BadBlock): boolean =>
  pages[page - firstPage]?.versions.some((version) => version.lsn === lsn) === true;

/**
 * A peer lacks a block: it gets the page as of the same LSN, or of the floor where that is higher. A copy
 * without pages has nothing to give (SIGMOD'18 §4.2).
 */
export function giveBlock(
  segment: Segment,
  { message }: Delivery<FetchBlock>,
): RuleResult<Segment> {
  const { page, lsn } = message;
  const index = page - segment.firstPage;
  const oldest = segment.pages[index]?.versions[0];
  const asOf = oldest !== undefined && oldest.lsn > lsn ? segment.floor : lsn;
  const image = oldest === undefined || segment.scl < lsn ? null : soundImage(segment, index, asOf);
  const { id, epochs } = segment;
  const block: Block = { type: 'BLOCK', segment: id, page, lsn, image, epochs };
  return [segment, [send(message.segment, block)]];
}

/** The block is back: it takes the bad one's place, and reads of the page are answered again. */
export function takeBlock(
  segment: Segment,
  { message, atUs }: Delivery<Block>,
): RuleResult<Segment> {
  const { page, lsn, image, epochs } = message;
  // Who has not heard of the newest recovery may still hold what it annulled.
  if (epochs.volume < segment.epochs.volume) return [segment, []];
  const bad = segment.scrub.bad.find((each) => each.page === page && each.lsn === lsn);
  const index = page - segment.firstPage;
  const stored = segment.pages[index];
  if (bad === undefined || stored === undefined || image === null) return [segment, []];
  if (!isStored(segment, bad)) return [segment, []];
  if (image.lsn < lsn || image.lsn > segment.scl) return [segment, []];
  const left = segment.scrub.bad.filter((each) => each !== bad);
  const next = cloneSegment(segment);
  next.pages = segment.pages.with(index, replaced(segment, stored, lsn, image));
  next.scrub = { ...segment.scrub, bad: left };
  const tookUs = atUs - bad.sinceUs;
  const details = { segment: segment.id, peer: message.segment, page, lsn: image.lsn, tookUs };
  const effects: Effect[] = [note({ type: 'block-repaired', ...details })];
  if (left.length === 0) effects.push(disarm('repair'));
  return [next, effects];
}

/** A newer image than the one asked for stands for all versions up to it. */
function replaced(segment: Segment, stored: StoredPage, lsn: number, image: Page): StoredPage {
  const { versions, written } = stored;
  const at = versions.findIndex((version) => version.lsn === lsn);
  const keepTo = image.lsn === lsn ? at : 0;
  const from = versions.findIndex((version) => version.lsn > image.lsn);
  const later = from === -1 ? versions.length : from;
  const top = versions[versions.length - 1]?.lsn ?? 0;
  const head = Math.max(stored.head, image.lsn);
  return {
    versions: [...versions.slice(0, keepTo), image, ...versions.slice(later)],
    written: [...written.slice(0, keepTo), image, ...written.slice(later)],
    head,
    chain: top >= image.lsn ? stored.chain : countAbove(segment, head, image.lsn),
  };
}
