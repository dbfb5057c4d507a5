import type { Lsn } from '../../database/ids.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import {
  type ActorId,
  type Delivery,
  type Effect,
  type Message,
  type RuleResult,
  send,
} from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { StaleEpochReason, StaleEpochRefusal } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import type { LogRecord } from '../volume/record.ts';
import { isAnnulled } from '../volume/recovery-points.ts';
import { cloneSegment, type Segment } from './segment.ts';
import type { StoredPage } from './stored-page.ts';

/** The epochs and truncation ranges in a message, which show how up to date its sender is. */
interface SenderEpochState {
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
}

/**
 * Returns which of the presented epochs is older than the segment's, or null if none is. A request
 * with a stale epoch must be rejected (SIGMOD'18 §2.4).
 */
export function findStaleEpochReason(segment: Segment, presented: Epochs): StaleEpochReason | null {
  const { volume, membership, geometry } = segment.epochs;
  if (presented.volume < volume && !hasMutation(segment.mutations, 'no-volume-epoch-check'))
    return 'stale-volume-epoch';
  if (presented.membership < membership) return 'stale-membership-epoch';
  return presented.geometry < geometry ? 'stale-geometry-epoch' : null;
}

const EPOCH_BY_REASON = {
  'stale-volume-epoch': 'volume',
  'stale-membership-epoch': 'membership',
  'stale-geometry-epoch': 'geometry',
} as const satisfies Readonly<Record<StaleEpochReason, keyof Epochs>>;

/**
 * Rejects a request that has a stale epoch. The refusal carries the current epochs, so the sender
 * can refresh its state with one more request.
 */
export function refuseStaleRequest(
  segment: Segment,
  { from, what, reason, epochs }: Omit<RefusalDetails, 'segment'>,
): RuleResult<Segment> {
  const { id, group } = segment;
  const refused: StaleEpochRefusal = {
    type: 'REFUSED',
    segment: id,
    group,
    reason,
    epochs: segment.epochs,
  };
  return [segment, [send(from, refused), staleEpochNote({ segment, from, what, reason, epochs })]];
}

/**
 * Runs `handle` for a request from a writer or a recovering instance, unless its epochs are stale
 * (SIGMOD'18 §2.4). The segment first adopts the sender's volume epoch and truncation ranges, and
 * records the sender as its writer.
 */
export function withWriterEpochCheck(
  segment: Segment,
  { type, message, from }: Delivery<Message & SenderEpochState>,
  handle: (next: Mutable<Segment>, effects: Effect[]) => RuleResult<Segment>,
): RuleResult<Segment> {
  const { epochs } = message;
  const reason = findStaleEpochReason(segment, epochs);
  if (reason !== null) return refuseStaleRequest(segment, { from, what: type, reason, epochs });
  const effects: Effect[] = [];
  const next = cloneSegment(adoptEpochAndTruncations(segment, message, effects));
  next.writer = from;
  return handle(next, effects);
}

interface RefusalDetails {
  readonly segment: Segment;
  readonly from: ActorId;
  /** The type of the rejected message. */
  readonly what: string;
  readonly reason: StaleEpochReason;
  readonly epochs: Epochs;
}

export const staleEpochNote = ({ segment, from, what, reason, epochs }: RefusalDetails): Effect =>
  note({
    type: 'refused',
    segment: segment.id,
    sender: from,
    what,
    reason,
    presented: epochs[EPOCH_BY_REASON[reason]],
    known: segment.epochs[EPOCH_BY_REASON[reason]],
  });

/** True if the sender has an older volume epoch or fewer truncation ranges than this segment. */
export const isSenderOutOfDate = (
  { epochs, ranges }: SenderEpochState,
  segment: Segment,
): boolean => epochs.volume < segment.epochs.volume || ranges.length < segment.ranges.length;

/**
 * Adopts a newer volume epoch or new truncation ranges from a message. The segment persists both
 * together, and drops annulled records before it serves any request (SIGMOD'18 §2.4). It also
 * resets its peers' recorded SCLs, which predate the recovery.
 *
 * This is how a segment that missed a recovery finds out about it (protocol choice).
 */
export function adoptEpochAndTruncations(
  segment: Segment,
  presented: SenderEpochState,
  effects: Effect[],
): Segment {
  const { epochs, ranges } = presented;
  const isNewer = epochs.volume > segment.epochs.volume;
  const hasNewRanges = ranges.length > segment.ranges.length;
  if (!isNewer && !hasNewRanges) return segment;
  const next = cloneSegment(segment);
  if (isNewer) {
    const { membership, geometry } = segment.epochs;
    next.epochs = { volume: epochs.volume, membership, geometry };
    effects.push(
      note({
        type: 'epoch-adopted',
        segment: segment.id,
        from: segment.epochs.volume,
        to: epochs.volume,
      }),
    );
  }
  if (hasNewRanges) {
    next.ranges = ranges;
    dropAnnulledRecords(next);
    effects.push(truncatedNote(segment, next));
  }
  next.peerScl = segment.peerScl.map(() => 0);
  next.allCompleteTo = 0;
  next.idleTicks = 0;
  return next;
}

function truncatedNote(before: Segment, after: Segment): Effect {
  const range = after.ranges[after.ranges.length - 1];
  const recordCount = ({ log, aboveGap }: Segment): number => log.length + aboveGap.length;
  return note({
    type: 'truncated',
    segment: after.id,
    epoch: range?.epoch ?? 0,
    above: range?.above ?? 0,
    upTo: range?.upTo ?? 0,
    dropped: recordCount(before) - recordCount(after),
    sclFrom: before.scl,
    sclTo: after.scl,
  });
}

/**
 * Drops all annulled records and the page versions built from them. Later records in the log are
 * dropped too, because they must also be annulled. This is the only place where the SCL can
 * decrease. Base pages are unaffected, because they never include records above the PGMRPL.
 */
function dropAnnulledRecords(segment: Mutable<Segment>): void {
  const { log, ranges } = segment;
  if (hasMutation(segment.mutations, 'keep-annulled')) return;
  segment.aboveGap = segment.aboveGap.filter((record) => !isAnnulled(ranges, record));
  const first = firstAnnulledIndex(log, ranges);
  if (first === null) return;
  segment.scl = log.at(first)?.prevSegmentLsn ?? segment.scl;
  segment.log = AppendLog.of(log.slice(0, first));
  segment.gossipTarget = Math.min(segment.gossipTarget, segment.scl);
  segment.pageCache = segment.pageCache.filter(({ lsn }) => lsn <= segment.scl);
  segment.pages = segment.pages.map((page, index) => dropAnnulledVersions(segment, page, index));
}

function firstAnnulledIndex(
  log: AppendLog<LogRecord>,
  ranges: readonly TruncationRange[],
): number | null {
  for (let i = 0; ; i++) {
    const record = log.at(i);
    if (record === undefined) return null;
    if (isAnnulled(ranges, record)) return i;
  }
}

function dropAnnulledVersions(segment: Segment, stored: StoredPage, index: number): StoredPage {
  if (stored.headLsn <= segment.scl) return stored;
  const versions = stored.versions.filter(({ lsn }) => lsn <= segment.scl);
  // Versions are ordered by LSN, so the dropped ones are at the end.
  const originals = stored.originals.slice(0, versions.length);
  const newest = versions[versions.length - 1]?.lsn ?? 0;
  let headLsn: Lsn = newest;
  let chainLength = 0;
  for (const record of segment.log) {
    if (record.page !== segment.firstPage + index || record.lsn <= newest) continue;
    headLsn = record.lsn;
    chainLength++;
  }
  return { versions, originals, headLsn, chainLength };
}

/**
 * Filters annulled records out of those sent by a peer, which may not have the latest truncation
 * range.
 */
export const withoutAnnulledRecords = (
  segment: Segment,
  records: readonly LogRecord[],
): readonly LogRecord[] =>
  segment.ranges.length === 0
    ? records
    : records.filter((record) => !isAnnulled(segment.ranges, record));
