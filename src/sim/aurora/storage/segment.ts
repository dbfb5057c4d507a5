/**
 * The storage tier (SIGMOD'17 §3.3, SIGMOD'18 §2). A `StorageNode` owns a disk that is shared by
 * its segments. A `Segment` is one copy of a protection group: a redo log plus the page versions
 * built from it. `segment-chart.ts` and `storage-node-chart.ts` define the state machines. The
 * other `segment-*.ts` files implement the paper's eight steps (receive, persist, sort, gossip,
 * coalesce, back up, collect garbage, scrub) as well as page reads, epochs, recovery and membership
 * changes.
 *
 * A segment's "floor" is the LSN up to which its log has been merged into base pages and discarded.
 */

import type { Lsn, PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import { EMPTY } from '../../engine/containers/arrays.ts';
import type { ActorId, Delivery, Message, Rule } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { VdlTimestamp } from '../messages/messages-maintenance.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import type { EngineVersion } from '../settings/engine-version.ts';
import type { MutationName } from '../settings/mutations.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import { findSlotAssignment, type Membership, membersOf } from '../volume/membership.ts';
import type { SegmentKind } from '../volume/quorum-model.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { HostId, SegmentId } from '../volume/topology.ts';
import { initialStoredPages, type StoredPage } from './stored-page.ts';

/**
 * The progress of copying pages to a replacement segment. It survives a restart of the storage
 * node.
 */
interface HydrationState {
  /** The peers to copy from, starting with the current source. */
  readonly sources: readonly SegmentId[];
  /** The number of chunks copied so far, out of `chunks`. */
  readonly chunk: number;
  readonly chunks: number;
  readonly chunkUs: Micros;
  /**
   * When the transfer of the current chunk started, or null while waiting for the source to
   * respond.
   */
  readonly sinceUs: Micros | null;
}

/**
 * A page read in progress, which reconstructs the page by applying redo records to a base version.
 */
export interface PageRebuild {
  readonly id: number;
  readonly request: number;
  readonly instance: ActorId;
  readonly readPoint: Lsn;
  /** The stored or cached version that the rebuild starts from. */
  readonly base: Page;
  /**
   * The base version as originally written, for checksum verification. Null if the base came from
   * the cache.
   */
  readonly original: Page | null;
  readonly image: Page;
  readonly remaining: readonly LogRecord[];
  readonly applied: readonly LogRecord[];
  /** True if the base was in the cache of rebuilt pages, so no disk read was needed. */
  readonly hit: boolean;
  readonly phase: 'reading base' | 'applying';
  readonly startedUs: Micros;
}

/**
 * The engine version and the intervals of a segment's background tasks. A backup or scrub interval
 * of 0 disables that task.
 */
export interface MaintenanceSettings {
  readonly engine: EngineVersion;
  readonly backupEveryUs: Micros;
  readonly scrubEveryUs: Micros;
  readonly repairRoundUs: Micros;
}

/**
 * A segment's view of how much of its group's log has been backed up to the object store (SIGMOD'17
 * §3.3).
 */
interface SegmentBackupState {
  readonly upTo: Lsn;
  /** True if a backup is scheduled. */
  readonly armed: boolean;
  /** The times at which the VDL advanced, for LSNs that the object store has not yet confirmed. */
  readonly vdlTimestamps: readonly VdlTimestamp[];
  /** Page versions up to this LSN have been uploaded. */
  readonly blocksUpTo: Lsn;
}

/** A stored page version that failed its checksum. */
export interface BadBlock {
  readonly page: PageNo;
  readonly lsn: Lsn;
  readonly sinceUs: Micros;
  /** The number of repair requests sent to peers so far. */
  readonly attempts: number;
}

interface SegmentScrubState {
  readonly armed: boolean;
  /** The SCL at the last scrub that found no corruption, or 0 if another scrub is needed. */
  readonly verifiedScl: Lsn;
  readonly badBlocks: readonly BadBlock[];
}

/**
 * One of the six copies of a protection group (SIGMOD'17 §2.2). It holds a redo log and page
 * versions, which are only a cache of applied redo (§3.2).
 *
 * Record objects are shared between segments, so each log stores only 8-byte references. A single
 * log shared by all six would need extra rules for when each segment may discard a record.
 */
export interface Segment {
  readonly id: SegmentId;
  readonly group: GroupId;
  /**
   * A full segment stores the log and pages. A tail segment stores only the log (SIGMOD'18 §4.2).
   */
  readonly kind: SegmentKind;
  readonly host: HostId;
  /** The latest membership of the group that this segment has received. Survives a crash. */
  readonly membership: Membership;
  /** The other segments in the membership, which this segment gossips with. */
  readonly peers: readonly SegmentId[];
  /** The newest epochs that this segment has received. They survive a crash. */
  readonly epochs: Epochs;
  /** The truncation ranges that this segment has received. They survive a crash. */
  readonly ranges: readonly TruncationRange[];
  readonly mutations: readonly MutationName[];
  readonly writer: ActorId;
  readonly firstPage: PageNo;
  /** The progress of hydration, or null if the segment is not hydrating. */
  readonly hydration: HydrationState | null;
  /** When hydration ended, or null if it has not. Only the picture reads it. */
  readonly hydratedUs: Micros | null;
  /** True if the segment has been replaced and no longer serves requests. */
  readonly retired: boolean;

  /**
   * The segment complete LSN: the segment has every record of its group up to this LSN (SIGMOD'18
   * §2.3).
   */
  readonly scl: Lsn;
  /**
   * The garbage collection floor. Records up to this LSN have been merged into base pages and
   * discarded.
   */
  readonly floor: Lsn;
  /** The records in (`floor`, `scl`], in LSN order and without gaps. */
  readonly log: AppendLog<LogRecord>;
  /** The records after the first gap, in LSN order. */
  readonly aboveGap: readonly LogRecord[];
  readonly pages: readonly StoredPage[];

  /**
   * Recently rebuilt pages, most recently used first. This cache is in memory, so it is lost when
   * the node goes down.
   */
  readonly pageCache: readonly Page[];
  readonly pageCacheSize: number;
  readonly reads: readonly PageRebuild[];
  readonly nextReadId: number;

  /**
   * The protection group minimum read point: no future read will use a lower LSN (SIGMOD'17
   * §4.2.3).
   */
  readonly pgmrpl: Lsn;
  /** The latest VDL received from the writer. */
  readonly vdl: Lsn;
  /** The time at which the writer reached `vdl`. */
  readonly vdlAtUs: Micros;
  /** Every segment in the group is known to be complete up to this LSN. */
  readonly allCompleteTo: Lsn;
  readonly peerScl: readonly Lsn[];
  /**
   * The SCL at the previous gossip tick. Only records at least one tick old are worth gossiping
   * about.
   */
  readonly gossipTarget: Lsn;
  readonly gossipArmed: boolean;
  /** The number of consecutive gossip ticks without progress. */
  readonly idleTicks: number;
  readonly gcArmed: boolean;
  /** The highest garbage collection floor reported by a full peer. Used only by tail segments. */
  readonly fullPeerFloor: Lsn;
  /** When a lagging peer started to hold back garbage collection, or null if none is. */
  readonly gcBlockedSinceUs: Micros | null;
  /** The indexes of the pages that are waiting to be coalesced. */
  readonly coalesceQueue: readonly number[];
  readonly maintenance: MaintenanceSettings;
  readonly backup: SegmentBackupState;
  readonly scrub: SegmentScrubState;
  /** How many times each of the eight storage steps has run (SIGMOD'17 Fig. 4). */
  readonly stepCounts: readonly number[];
}

export type SegmentRule<M extends Message = Message> = Rule<Segment, Delivery<M>>;

export interface SegmentInput {
  readonly id: SegmentId;
  readonly host: HostId;
  readonly membership: Membership;
  readonly writer: ActorId;
  readonly firstPage: PageNo;
  /** Every page of the group as of `lsn`. */
  readonly pages: readonly Page[];
  readonly lsn: Lsn;
  readonly pageCacheSize: number;
  readonly mutations: readonly MutationName[];
  readonly maintenance: MaintenanceSettings;
}

/** Returns a segment with the volume's initial pages and an empty log. */
export function newSegment(input: SegmentInput): Segment {
  const { id, host, membership, writer, firstPage, lsn, pageCacheSize } = input;
  const peers = peersOf(membership, id);
  const kind = findSlotAssignment(membership, id)?.kind ?? 'full';
  const pages = kind === 'full' ? input.pages : [];
  return {
    id,
    group: membership.group,
    kind,
    host,
    membership,
    peers,
    epochs: { volume: 1, membership: membership.epoch, geometry: 1 },
    ranges: EMPTY,
    mutations: input.mutations,
    writer,
    firstPage,
    hydration: null,
    hydratedUs: null,
    retired: false,
    scl: lsn,
    floor: lsn,
    log: AppendLog.empty(),
    aboveGap: EMPTY,
    pages: initialStoredPages(pages),
    pageCache: EMPTY,
    pageCacheSize,
    reads: EMPTY,
    nextReadId: 1,
    pgmrpl: lsn,
    vdl: lsn,
    vdlAtUs: 0,
    allCompleteTo: lsn,
    peerScl: peers.map(() => lsn),
    gossipTarget: lsn,
    gossipArmed: false,
    idleTicks: 0,
    gcArmed: false,
    fullPeerFloor: lsn,
    gcBlockedSinceUs: null,
    coalesceQueue: [],
    maintenance: input.maintenance,
    backup: { upTo: lsn, armed: false, vdlTimestamps: EMPTY, blocksUpTo: lsn },
    scrub: { armed: false, verifiedScl: lsn, badBlocks: [] },
    stepCounts: [0, 0, 0, 0, 0, 0, 0, 0],
  };
}

/**
 * Returns a shallow copy. The fields are listed because an object spread is about 20 times slower
 * in V8.
 */
export function cloneSegment(segment: Segment): Mutable<Segment> {
  return {
    id: segment.id,
    group: segment.group,
    kind: segment.kind,
    host: segment.host,
    membership: segment.membership,
    peers: segment.peers,
    epochs: segment.epochs,
    ranges: segment.ranges,
    mutations: segment.mutations,
    writer: segment.writer,
    firstPage: segment.firstPage,
    hydration: segment.hydration,
    hydratedUs: segment.hydratedUs,
    retired: segment.retired,
    scl: segment.scl,
    floor: segment.floor,
    log: segment.log,
    aboveGap: segment.aboveGap,
    pages: segment.pages,
    pageCache: segment.pageCache,
    pageCacheSize: segment.pageCacheSize,
    reads: segment.reads,
    nextReadId: segment.nextReadId,
    pgmrpl: segment.pgmrpl,
    vdl: segment.vdl,
    vdlAtUs: segment.vdlAtUs,
    allCompleteTo: segment.allCompleteTo,
    peerScl: segment.peerScl,
    gossipTarget: segment.gossipTarget,
    gossipArmed: segment.gossipArmed,
    idleTicks: segment.idleTicks,
    gcArmed: segment.gcArmed,
    fullPeerFloor: segment.fullPeerFloor,
    gcBlockedSinceUs: segment.gcBlockedSinceUs,
    coalesceQueue: segment.coalesceQueue,
    maintenance: segment.maintenance,
    backup: segment.backup,
    scrub: segment.scrub,
    stepCounts: segment.stepCounts,
  };
}

/** Returns the segment with all pages and records removed. Its epochs are kept. */
export function clearSegment(segment: Segment): Segment {
  return { ...newSegment({ ...segment, pages: [], lsn: 0 }), epochs: segment.epochs };
}

/**
 * Returns the segments that `id` gossips with: all other members of its group, including both old
 * and new members during a change (SIGMOD'17 §4.1).
 */
export const peersOf = (membership: Membership, id: SegmentId): readonly SegmentId[] =>
  membersOf(membership).filter((each) => each !== id);

/** The eight steps of a storage node, as indexes into `stepCounts`. */
export const STORAGE_STEP = {
  receive: 0,
  persist: 1,
  sort: 2,
  gossip: 3,
  coalesce: 4,
  backUp: 5,
  collect: 6,
  scrub: 7,
} as const;

export function incrementStepCount(steps: readonly number[], step: number): readonly number[] {
  const next = steps.slice();
  next[step] = (next[step] ?? 0) + 1;
  return next;
}

/** True if the page version has already failed its checksum and is waiting for repair. */
export const isKnownBadBlock = (
  { scrub: { badBlocks } }: Segment,
  page: PageNo,
  lsn: number,
): boolean =>
  badBlocks.length > 0 && badBlocks.some((each) => each.page === page && each.lsn === lsn);

/** Returns `{ ...backup, ...changes }`, but always with the same hidden class, unlike a spread. */
export const backupWith = (
  { upTo, armed, vdlTimestamps, blocksUpTo }: SegmentBackupState,
  changes: Partial<SegmentBackupState>,
): SegmentBackupState => Object.assign({ upTo, armed, vdlTimestamps, blocksUpTo }, changes);

export const segmentStateNote = ({ id }: Segment, state: NoteOf<'segment-state'>['state']) =>
  note({ type: 'segment-state', segment: id, state });
