import type { Page } from '../../database/pages/page.ts';
import { arm, disarm, type Effect, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import { type Signal, signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import type { CorruptPageMessage } from '../messages/messages.ts';
import type { FetchBlockRequest, FetchBlockResponse } from '../messages/messages-maintenance.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import { pageChecksum, withFlippedBit } from './block-checksum.ts';
import { countPageRecordsAbove, materializePage, versionIndexAt } from './rebuild-page.ts';
import type { SegmentRule } from './segment.ts';
import { type BadBlock, cloneSegment, isKnownBadBlock, type Segment } from './segment.ts';
import { scheduleBackgroundWork } from './segment-background.ts';
import type { StoredPage } from './stored-page.ts';

/** How long to wait for a peer's copy of a page before trying the next peer. */
const BLOCK_REPAIR_RETRY_US = 20_000;

type DetectionSource = NoteOf<'block-bad'>['found'];

/**
 * Silently corrupts the newest version of a page on this segment's disk. Only the checksum reveals
 * the corruption.
 */
export const corruptStoredPage: SegmentRule<CorruptPageMessage> = (segment, { message }) => {
  const index = message.page - segment.firstPage;
  const stored = segment.pages[index];
  const newest = stored?.versions.at(-1);
  if (stored === undefined || newest === undefined) return [segment, []];
  const versions = stored.versions.with(-1, withFlippedBit(newest));
  const { originals, headLsn, chainLength } = stored;
  const next = cloneSegment(segment);
  next.pages = segment.pages.with(index, { versions, originals, headLsn, chainLength });
  next.scrub = { ...segment.scrub, verifiedScl: 0 };
  const { id, firstPage } = segment;
  const details = { segment: id, page: firstPage + index, lsn: newest.lsn } as const;
  return [next, [note({ type: 'block-damaged', ...details })]];
};

/**
 * Like `corruptStoredPage`, but for a running storage node. It also schedules a scrub, which will
 * find the corruption.
 */
export const corruptPageWhileUp: SegmentRule<CorruptPageMessage> = (segment, delivery) => {
  const [next, effects] = corruptStoredPage(segment, delivery);
  return scheduleBackgroundWork(cloneSegment(next), [...effects]);
};

/**
 * Marks a page version that failed its checksum as bad, so that it is never used or returned, and
 * requests a good copy from a peer (SIGMOD'17 §3.3).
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
  const checksums = { sum: pageChecksum(version), expected: pageChecksum(written) };
  effects.push(
    note({ type: 'block-bad', segment: id, page, lsn, ...checksums, found }),
    ...requestBlockFromPeer(segment, bad),
  );
}

const armRepairRetry = (): Effect => arm('repair', BLOCK_REPAIR_RETRY_US, signal('REPAIR_AGAIN'));

/**
 * Requests the page from the next peer in round-robin order. The starting peer depends on the page
 * number.
 */
function requestBlockFromPeer(
  segment: Segment,
  { page, lsn, attempts }: BadBlock,
): readonly Effect[] {
  const peer = segment.peers[(page + attempts) % segment.peers.length];
  if (peer === undefined) return [];
  const request: FetchBlockRequest = { type: 'FETCH_BLOCK', segment: segment.id, page, lsn };
  return [send(peer, request)];
}

/** Requests each unrepaired page from the next peer. Retries continue indefinitely. */
export const retryBlockRepair: SegmentRule<Signal<'REPAIR_AGAIN'>> = (segment) => {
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
};

/**
 * True if the bad version is still stored. It may have been superseded by newer versions and
 * dropped.
 */
const isStillStored = ({ pages, firstPage }: Segment, { page, lsn }: BadBlock): boolean =>
  pages[page - firstPage]?.versions.some((version) => version.lsn === lsn) === true;

/**
 * Sends a peer the requested page as of the requested LSN, or as of this segment's floor if that is
 * higher. A tail segment stores no pages, so it returns null (SIGMOD'18 §4.2).
 */
export const onFetchBlockRequest: SegmentRule<FetchBlockRequest> = (segment, { message }) => {
  const { page, lsn } = message;
  const index = page - segment.firstPage;
  const oldest = segment.pages[index]?.versions[0];
  const asOf = oldest !== undefined && oldest.lsn > lsn ? segment.floor : lsn;
  const image =
    oldest === undefined || segment.scl < lsn ? null : materializePage(segment, index, asOf);
  const { id, epochs } = segment;
  const block: FetchBlockResponse = { type: 'BLOCK', segment: id, page, lsn, image, epochs };
  return [segment, [send(message.segment, block)]];
};

/**
 * Replaces a bad page version with the peer's copy, so that the segment can serve the page again.
 */
export const onFetchBlockResponse: SegmentRule<FetchBlockResponse> = (
  segment,
  { message, atUs },
) => {
  const { page, lsn, image, epochs } = message;
  // A peer that missed the latest recovery may still hold changes that the recovery annulled.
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
};

/**
 * Replaces the bad version at `lsn` with `image`. If the image is newer than `lsn`, it replaces all
 * versions up to its own LSN.
 */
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
