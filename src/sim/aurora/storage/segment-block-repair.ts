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
import type { CorruptPageMessage } from '../messages/messages.ts';
import type { FetchBlockRequest, FetchBlockResponse } from '../messages/messages-maintenance.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import { lazyChecksums } from './block-checksum.ts';
import { countPageRecordsAbove, materializePage, versionIndexAt } from './rebuild-page.ts';
import { type BadBlock, cloneSegment, isKnownBadBlock, type Segment } from './segment.ts';
import { scheduleBackgroundWork } from './segment-background.ts';
import type { StoredPage } from './stored-page.ts';

/** How long a peer is given before the next one is asked for a block. */
const BLOCK_REPAIR_RETRY_US = 20_000;

type DetectionSource = NoteOf<'block-bad'>['found'];

/** Silently corrupts a page version on this segment's disk. Only its checksum reveals it. */
export function corruptStoredPage(
  segment: Segment,
  { message }: Delivery<CorruptPageMessage>,
): RuleResult<Segment> {
  const index = message.page - segment.firstPage;
  const stored = segment.pages[index];
  const newest = stored?.versions.at(-1);
  if (stored === undefined || newest === undefined) return [segment, []];
  const versions = stored.versions.with(-1, lazyChecksums.module.corruptPage(newest));
  const { originals, headLsn, chainLength } = stored;
  const next = cloneSegment(segment);
  next.pages = segment.pages.with(index, { versions, originals, headLsn, chainLength });
  next.scrub = { ...segment.scrub, verifiedScl: 0 };
  const { id, firstPage } = segment;
  const details = { segment: id, page: firstPage + index, lsn: newest.lsn } as const;
  return [next, [note({ type: 'block-damaged', ...details })]];
}

/** The same while the segment's host is up: the next scrub will look at it. */
export function corruptPageWhileUp(
  segment: Segment,
  delivery: Delivery<CorruptPageMessage>,
): RuleResult<Segment> {
  const [next, effects] = corruptStoredPage(segment, delivery);
  return scheduleBackgroundWork(cloneSegment(next), [...effects]);
}

/**
 * A version that fails its check is used for nothing any more, least of all for an answer; a peer is
 * asked for it (SIGMOD'17 §3.3).
 */
export function startBlockRepair(
  segment: Mutable<Segment>,
  pageIndex: number,
  upTo: number,
  found: DetectionSource,
  atUs: Micros,
  effects: Effect[],
): void {
  const stored = segment.pages[pageIndex];
  const versionIndex = versionIndexAt(stored, upTo);
  const version = stored?.versions[versionIndex];
  const written = stored?.originals[versionIndex];
  if (version === undefined || written === undefined) return;
  const { lsn } = version;
  const page = segment.firstPage + pageIndex;
  if (isKnownBadBlock(segment, page, lsn)) return;
  const bad: BadBlock = { page, lsn, sinceUs: atUs, attempts: 1 };
  if (segment.scrub.badBlocks.length === 0) effects.push(armRepairRetry());
  segment.scrub = { ...segment.scrub, badBlocks: [...segment.scrub.badBlocks, bad] };
  const { id } = segment;
  const { pageChecksum } = lazyChecksums.module;
  const checksums = { sum: pageChecksum(version), expected: pageChecksum(written) };
  effects.push(
    note({ type: 'block-bad', segment: id, page, lsn, ...checksums, found }),
    ...requestBlockFromPeer(segment, bad),
  );
}

const armRepairRetry = (): Effect => arm('repair', BLOCK_REPAIR_RETRY_US, signal('REPAIR_AGAIN'));

/** Peers take turns, beginning with another one for each page. */
function requestBlockFromPeer(
  segment: Segment,
  { page, lsn, attempts }: BadBlock,
): readonly Effect[] {
  const peer = segment.peers[(page + attempts) % segment.peers.length];
  if (peer === undefined) return [];
  const request: FetchBlockRequest = { type: 'FETCH_BLOCK', segment: segment.id, page, lsn };
  return [send(peer, request)];
}

/** No answer, or none that helps: the next peer is asked, for ever if need be. */
export function retryBlockRepair(
  segment: Segment,
  _: Delivery<Signal<'REPAIR_AGAIN'>>,
): RuleResult<Segment> {
  const badBlocks = segment.scrub.badBlocks
    .filter((each) => isStillStored(segment, each))
    .map((each) => ({ ...each, attempts: each.attempts + 1 }));
  const next = cloneSegment(segment);
  next.scrub = { ...segment.scrub, badBlocks };
  if (badBlocks.length === 0) return [next, []];
  return [
    next,
    [...badBlocks.flatMap((each) => requestBlockFromPeer(segment, each)), armRepairRetry()],
  ];
}

/** Whether a bad version is still there: newer ones may have made it superfluous. */
const isStillStored = ({ pages, firstPage }: Segment, { page, lsn }: BadBlock): boolean =>
  pages[page - firstPage]?.versions.some((version) => version.lsn === lsn) === true;

/**
 * A peer lacks a block: it gets the page as of the same LSN, or of the floor where that is higher. A copy
 * without pages has nothing to give (SIGMOD'18 §4.2).
 */
export function onFetchBlockRequest(
  segment: Segment,
  { message }: Delivery<FetchBlockRequest>,
): RuleResult<Segment> {
  const { page, lsn } = message;
  const index = page - segment.firstPage;
  const oldest = segment.pages[index]?.versions[0];
  const asOf = oldest !== undefined && oldest.lsn > lsn ? segment.floor : lsn;
  const image =
    oldest === undefined || segment.scl < lsn ? null : materializePage(segment, index, asOf);
  const { id, epochs } = segment;
  const block: FetchBlockResponse = { type: 'BLOCK', segment: id, page, lsn, image, epochs };
  return [segment, [send(message.segment, block)]];
}

/** The block is back: it takes the bad one's place, and reads of the page are answered again. */
export function onFetchBlockResponse(
  segment: Segment,
  { message, atUs }: Delivery<FetchBlockResponse>,
): RuleResult<Segment> {
  const { page, lsn, image, epochs } = message;
  // Who has not heard of the newest recovery may still hold what it annulled.
  if (epochs.volume < segment.epochs.volume) return [segment, []];
  const bad = segment.scrub.badBlocks.find((each) => each.page === page && each.lsn === lsn);
  const index = page - segment.firstPage;
  const stored = segment.pages[index];
  if (bad === undefined || stored === undefined || image === null) return [segment, []];
  if (!isStillStored(segment, bad)) return [segment, []];
  if (image.lsn < lsn || image.lsn > segment.scl) return [segment, []];
  const remaining = segment.scrub.badBlocks.filter((each) => each !== bad);
  const next = cloneSegment(segment);
  next.pages = segment.pages.with(index, replaceBadVersion(segment, stored, lsn, image));
  next.scrub = { ...segment.scrub, badBlocks: remaining };
  const tookUs = atUs - bad.sinceUs;
  const details = { segment: segment.id, peer: message.segment, page, lsn: image.lsn, tookUs };
  const effects: Effect[] = [note({ type: 'block-repaired', ...details })];
  if (remaining.length === 0) effects.push(disarm('repair'));
  return [next, effects];
}

/** A newer image than the one asked for stands for all versions up to it. */
function replaceBadVersion(
  segment: Segment,
  stored: StoredPage,
  lsn: number,
  image: Page,
): StoredPage {
  const { versions, originals } = stored;
  const badIndex = versions.findIndex((version) => version.lsn === lsn);
  const keepTo = image.lsn === lsn ? badIndex : 0;
  const from = versions.findIndex((version) => version.lsn > image.lsn);
  const firstNewer = from === -1 ? versions.length : from;
  const newestLsn = versions[versions.length - 1]?.lsn ?? 0;
  const headLsn = Math.max(stored.headLsn, image.lsn);
  return {
    versions: [...versions.slice(0, keepTo), image, ...versions.slice(firstNewer)],
    originals: [...originals.slice(0, keepTo), image, ...originals.slice(firstNewer)],
    headLsn,
    chainLength:
      newestLsn >= image.lsn
        ? stored.chainLength
        : countPageRecordsAbove(segment, headLsn, image.lsn),
  };
}
