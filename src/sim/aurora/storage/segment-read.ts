import { withDisplayKey } from '../../database/collation/sort-keys.ts';
import type { Row } from '../../database/ids.ts';
import { applyDelta } from '../../database/pages/delta.ts';
import { describeDelta } from '../../database/pages/describe-delta.ts';
import type { Page } from '../../database/pages/page.ts';
import { appended, EMPTY, mapped } from '../../engine/containers/arrays.ts';
import type { ActorId } from '../../engine/effect.ts';
import { arm, type Delivery, type Effect, type RuleResult, send } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { requestMembershipIfStale } from '../access/group-routing.ts';
import type {
  DiskDoneMessage,
  ReadPageRequest,
  ReadPageResponse,
  ReadRefusedMessage,
} from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { hasMutation } from '../settings/mutations.ts';
import { checksumMatches } from './block-checksum.ts';
import { pageRecordsBetween, pageVersionAt, versionIndexAt } from './rebuild-page.ts';
import type { SegmentRule } from './segment.ts';
import { cloneSegment, isKnownBadBlock, type PageRebuild, type Segment } from './segment.ts';
import { diskRequestFor } from './segment-background.ts';
import { startBlockRepair } from './segment-block-repair.ts';
import { adoptEpochAndTruncations, findStaleEpochReason } from './segment-epochs.ts';

/**
 * The timer that applies the next redo record for a page read. Each read in progress has its own.
 */
export interface ApplyNextRecordTimer {
  readonly type: 'APPLY_NEXT';
  readonly read: number;
}

/** Returns the rows of a leaf page for display, or an empty list for any other page. */
export const leafRowsOf = ({ body }: Page): readonly Row[] =>
  body.kind === 'leaf' ? body.rows.map(withDisplayKey) : [];

/**
 * Serves a page as of a read point (SIGMOD'17 §4.2.3, '18 §3.4). The request must carry current
 * epochs, and its read point must not be below the segment's garbage collection floor.
 *
 * The segment's SCL must reach the group's last record at or below the read point. It need not
 * reach the read point itself, so that an idle group can still be read.
 */
export const onReadPageRequest: SegmentRule<ReadPageRequest> = (segment, delivery) => {
  const { message, from } = delivery;
  const reason = findStaleEpochReason(segment, message.epochs);
  if (reason !== null) return refuseRead(segment, message, from, reason);
  const epochEffects: Effect[] = [...requestMembershipIfStale(segment, from, message.epochs)];
  const [next, effects] = startPageRebuild(
    adoptEpochAndTruncations(segment, message, epochEffects),
    delivery,
  );
  return [next, epochEffects.length > 0 ? [...epochEffects, ...effects] : effects];
};

/** Returns the reason that the segment cannot serve a read with valid epochs, or null if it can. */
function findReadRefusalReason(
  segment: Segment,
  { tail, readPoint }: ReadPageRequest,
): RefusalReason | null {
  if (segment.kind === 'tail') return 'tail';
  if (segment.scl < tail && !hasMutation(segment.mutations, 'answer-behind')) return 'behind';
  return readPoint < segment.floor ? 'below-floor' : null;
}

const startPageRebuild: SegmentRule<ReadPageRequest> = (segment, { message, from, atUs }) => {
  const { request, page, readPoint } = message;
  const reason = findReadRefusalReason(segment, message);
  if (reason !== null) return refuseRead(segment, message, from, reason);
  const index = page - segment.firstPage;
  const cached = segment.pageCache.find((each) => each.no === page && each.lsn <= readPoint);
  const versionIndex = versionIndexAt(segment.pages[index], readPoint);
  if (versionIndex === -1) return refuseRead(segment, message, from, 'below-floor');
  const stored = pageVersionAt(segment, index, readPoint);
  const hit = cached !== undefined && cached.lsn >= stored.lsn;
  if (!hit && isKnownBadBlock(segment, page, stored.lsn))
    return refuseRead(segment, message, from, 'corrupt');
  const base = hit ? cached : stored;
  const read: PageRebuild = {
    id: segment.nextReadId,
    request,
    instance: from,
    readPoint,
    base,
    original: hit ? null : (segment.pages[index]?.originals[versionIndex] ?? null),
    image: base,
    remaining: pageRecordsBetween(segment, index, base.lsn, readPoint),
    applied: EMPTY,
    hit,
    phase: hit ? 'applying' : 'reading base',
    startedUs: atUs,
  };
  const next = cloneSegment(segment);
  next.nextReadId++;
  next.reads = appended(segment.reads, read);
  if (hit) return continueRebuild(next, read, [basePageNote(next, read)]);
  return [next, [send(segment.host, diskRequestFor(segment, { kind: 'read', read: read.id }))]];
};

type RefusalReason = ReadRefusedMessage['reason'];

/** Returns the rule of a state in which the segment serves no reads. */
export const refuseReadsAs =
  (reason: RefusalReason) =>
  (segment: Segment, { message, from }: Delivery<ReadPageRequest>): RuleResult<Segment> =>
    refuseRead(segment, message, from, reason);

function refuseRead(
  segment: Segment,
  { request, page }: Pick<ReadPageRequest, 'request' | 'page'>,
  instance: ActorId,
  reason: RefusalReason,
  effects: Effect[] = [],
): RuleResult<Segment> {
  const { id, epochs } = segment;
  const refused: ReadRefusedMessage = {
    type: 'READ_REFUSED',
    request,
    segment: id,
    reason,
    epochs,
  };
  effects.push(
    send(instance, refused),
    note({ type: 'page-refused', segment: id, instance, page, reason }),
  );
  return [segment, effects];
}

/**
 * Verifies the checksum of a base version read from disk, then starts applying records to it. A
 * corrupted page is never returned (SIGMOD'17 §3.3).
 */
export const onBasePageRead: SegmentRule<DiskDoneMessage> = (segment, { message, atUs }) => {
  const { job } = message;
  const read = job.kind === 'read' ? segment.reads.find(({ id }) => id === job.read) : undefined;
  if (read === undefined) return [segment, []];
  const isIntact = read.original === null || checksumMatches(read.base, read.original);
  if (!isIntact && !hasMutation(segment.mutations, 'no-checksum'))
    return abandonRebuild(segment, read, 'corrupt', atUs);
  // The floor can pass a read point once the writer stops holding back garbage collection for it.
  if (read.readPoint < segment.floor) return abandonRebuild(segment, read, 'below-floor', atUs);
  const applying = cloneRebuild(read);
  applying.phase = 'applying';
  return continueRebuild(updateRebuild(segment, applying), applying, [
    basePageNote(segment, applying),
  ]);
};

/** Refuses a read that has waited for the disk, and starts repairing its base if that is corrupt. */
function abandonRebuild(
  segment: Segment,
  { id, request, instance, base }: PageRebuild,
  reason: 'corrupt' | 'below-floor',
  atUs: Micros,
): RuleResult<Segment> {
  const next = cloneSegment(segment);
  next.reads = segment.reads.filter((read) => read.id !== id);
  const effects: Effect[] = [];
  if (reason === 'corrupt')
    startBlockRepair(next, base.no - segment.firstPage, base.lsn, 'read', atUs, effects);
  return refuseRead(next, { request, page: base.no }, instance, reason, effects);
}

const basePageNote = (segment: Segment, read: PageRebuild): Effect =>
  note({
    type: 'page-base',
    segment: segment.id,
    instance: read.instance,
    page: read.base.no,
    lsn: read.base.lsn,
    readPoint: read.readPoint,
    hit: read.hit,
    records: read.remaining.map(({ lsn }) => lsn),
    rows: leafRowsOf(read.base),
  });

/**
 * Applies one record to the page being rebuilt. Each record is a separate event so that the user
 * can step through the rebuild.
 */
export const applyNextRecord: SegmentRule<ApplyNextRecordTimer> = (segment, { message }) => {
  const read = segment.reads.find(({ id }) => id === message.read);
  const record = read?.remaining[0];
  if (read === undefined || record === undefined) return [segment, []];
  const image = applyDelta(read.image, read.image.no, record.lsn, record.delta);
  const applied = cloneRebuild(read);
  applied.image = image;
  applied.remaining = read.remaining.slice(1);
  applied.applied = appended(read.applied, record);
  const appliedNote = note({
    type: 'record-applied',
    segment: segment.id,
    instance: read.instance,
    page: image.no,
    lsn: record.lsn,
    what: describeDelta(record.delta),
    before: leafRowsOf(read.image),
    after: leafRowsOf(image),
    left: applied.remaining.length,
  });
  return continueRebuild(updateRebuild(segment, applied), applied, [appliedNote]);
};

function updateRebuild(segment: Segment, read: PageRebuild): Mutable<Segment> {
  const next = cloneSegment(segment);
  next.reads = mapped(segment.reads, (each) => (each.id === read.id ? read : each));
  return next;
}

const cloneRebuild = (read: PageRebuild): Mutable<PageRebuild> => ({
  id: read.id,
  request: read.request,
  instance: read.instance,
  readPoint: read.readPoint,
  base: read.base,
  original: read.original,
  image: read.image,
  remaining: read.remaining,
  applied: read.applied,
  hit: read.hit,
  phase: read.phase,
  startedUs: read.startedUs,
});

/** Schedules the next record to be applied, or sends the finished page if none remains. */
function continueRebuild(
  segment: Mutable<Segment>,
  read: PageRebuild,
  effects: Effect[],
): RuleResult<Segment> {
  if (read.remaining.length > 0) {
    const next: ApplyNextRecordTimer = { type: 'APPLY_NEXT', read: read.id };
    effects.push(arm(`apply #${read.id}`, { table: 'applyRecord' }, next));
    return [segment, effects];
  }
  const { image, hit, readPoint, request, instance } = read;
  const applied = read.applied.length;
  const response: ReadPageResponse = {
    type: 'PAGE',
    request,
    segment: segment.id,
    page: image,
    hit,
    applied,
  };
  effects.push(
    send(instance, response),
    note({
      type: 'page-answered',
      segment: segment.id,
      instance,
      page: image.no,
      lsn: image.lsn,
      readPoint,
      applied,
      hit,
    }),
  );
  segment.reads = segment.reads.filter(({ id }) => id !== read.id);
  segment.pageCache = addToPageCache(segment, image);
  return [segment, effects];
}

/** Adds a rebuilt page to the LRU cache, which keeps only the newest image of each page. */
function addToPageCache({ pageCache, pageCacheSize }: Segment, image: Page): readonly Page[] {
  const existing = pageCache.find(({ no }) => no === image.no);
  const newest = existing !== undefined && existing.lsn > image.lsn ? existing : image;
  return [newest, ...pageCache.filter(({ no }) => no !== image.no)].slice(0, pageCacheSize);
}
