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

/** What a message presents of the volume's state: how new its sender's knowledge is. */
interface SenderEpochState {
  readonly epochs: Epochs;
  readonly ranges: readonly TruncationRange[];
}

/**
 * Why a request cannot be served: its sender's knowledge is older than this segment's (SIGMOD'18 §2.4).
 * Null when it is as new, or newer.
 */
export function findStaleEpochReason(segment: Segment, presented: Epochs): StaleEpochReason | null {
  const { volume, membership, geometry } = segment.epochs;
  if (presented.volume < volume && !hasMutation(segment.mutations, 'no-volume-epoch-check'))
    return 'stale-volume-epoch';
  if (presented.membership < membership) return 'stale-membership-epoch';
  return presented.geometry < geometry ? 'stale-geometry-epoch' : null;
}

/** Which of the three epochs a refusal is about. */
const EPOCH_BY_REASON = {
  'stale-volume-epoch': 'volume',
  'stale-membership-epoch': 'membership',
  'stale-geometry-epoch': 'geometry',
} as const satisfies Readonly<Record<StaleEpochReason, keyof Epochs>>;

/** Tells a sender that it is out of date, and with what: it refreshes its state with one more request. */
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
 * What a writer wants of a segment, whoever opens the volume being one: refused when it is out of date
 * (SIGMOD'18 §2.4), else done by a segment that knows what the writer knows, and answers to it from now on.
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
  /** The kind of message. */
  readonly what: string;
  readonly reason: StaleEpochReason;
  readonly epochs: Epochs;
}

/** That a request was refused: what it was, and the epochs in question on both sides. */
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

/** Whether a sender knows less of the volume epoch, or of what was annulled in it, than this segment. */
export const isSenderOutOfDate = (
  { epochs, ranges }: SenderEpochState,
  segment: Segment,
): boolean => epochs.volume < segment.epochs.volume || ranges.length < segment.ranges.length;

/**
 * The segment after a message that may know of a newer volume epoch or of a truncation range: it adopts
 * both at once, persistently, and drops what was annulled before it serves anything (SIGMOD'18 §2.4; how
 * late learners find out is a protocol choice). What it was told by peers of the time before counts no
 * more.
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
 * Drops every annulled record, and the page images made with one. Records that follow in the log go with
 * it: they can only be annulled as well. SCL may go down here and nowhere else. Base pages stay, because
 * nothing above PGMRPL is ever folded into them.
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
  // Versions are in the order of their LSNs: those that go are the last ones.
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

/** Those of a peer's records that were not annulled: a peer may not know yet. */
export const withoutAnnulledRecords = (
  segment: Segment,
  records: readonly LogRecord[],
): readonly LogRecord[] =>
  segment.ranges.length === 0
    ? records
    : records.filter((record) => !isAnnulled(segment.ranges, record));
