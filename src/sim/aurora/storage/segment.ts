import type { Lsn, PageNo } from '../../database/ids.ts';
import type { Page } from '../../database/pages/page.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { VdlTimestamp } from '../messages/messages-maintenance.ts';
import type { EngineVersion } from '../settings/engine-version.ts';
import type { MutationName } from '../settings/mutations.ts';
import type { Epochs, TruncationRange } from '../volume/epochs.ts';
import { findSlotAssignment, type Membership, membersOf } from '../volume/membership.ts';
import type { SegmentKind } from '../volume/quorum-model.ts';
import type { GroupId, LogRecord } from '../volume/record.ts';
import type { HostId, SegmentId } from '../volume/topology.ts';
import { newStoredPage, type StoredPage } from './stored-page.ts';

/** The filling of a new member; survives a restart of its host. */
interface HydrationState {
  /** Peers to copy from, the present one first. */
  readonly sources: readonly SegmentId[];
  /** Parts that are here, of so many. */
  readonly chunk: number;
  readonly chunks: number;
  readonly chunkUs: Micros;
  /** Since when the present part is coming; null while its source has not answered. */
  readonly sinceUs: Micros | null;
}

/** A page on its way to an instance: built from a version and the records above it. */
export interface PageRebuild {
  readonly id: number;
  readonly request: number;
  readonly instance: ActorId;
  readonly readPoint: Lsn;
  /** The stored or cached version it starts from. */
  readonly base: Page;
  /** The stored version as it was written; null for one from memory. */
  readonly original: Page | null;
  readonly image: Page;
  readonly remaining: readonly LogRecord[];
  readonly applied: readonly LogRecord[];
  /** The base was in the cache of built pages: no disk was touched. */
  readonly hit: boolean;
  readonly phase: 'reading base' | 'applying';
  readonly startedUs: Micros;
}

/** How often a segment does what can wait; 0 for never. And by whose rules. */
export interface MaintenanceSettings {
  readonly engine: EngineVersion;
  readonly backupEveryUs: Micros;
  readonly scrubEveryUs: Micros;
  readonly repairRoundUs: Micros;
}

/** How far the group's log is in the object store, as far as this segment knows (SIGMOD'17 §3.3). */
interface SegmentBackupState {
  readonly upTo: Lsn;
  /** A turn is due. */
  readonly armed: boolean;
  /** When the VDL got where, as far as the store has not confirmed it. */
  readonly vdlTimestamps: readonly VdlTimestamp[];
  /** Page versions up to here were staged. */
  readonly blocksUpTo: Lsn;
}

/** A stored version that failed its check. */
export interface BadBlock {
  readonly page: PageNo;
  readonly lsn: Lsn;
  readonly sinceUs: Micros;
  /** How many peers have been asked. */
  readonly attempts: number;
}

interface SegmentScrubState {
  readonly armed: boolean;
  /** SCL when everything stored was last found sound; 0 when it has to be looked at again. */
  readonly verifiedScl: Lsn;
  readonly badBlocks: readonly BadBlock[];
}

/**
 * One of the six copies of a protection group (SIGMOD'17 §2.2): its redo log, and page versions that
 * are nothing but a cache of log application (§3.2). Records are shared objects; this holds references, 8 bytes each.
 * One log for all six would need a rule for who may forget what.
 */
export interface Segment {
  readonly id: SegmentId;
  readonly group: GroupId;
  /** A full segment keeps log and pages, a tail the log alone (SIGMOD'18 §4.2). */
  readonly kind: SegmentKind;
  readonly host: HostId;
  /** Who keeps the group, as far as this segment has been told; persistent. */
  readonly membership: Membership;
  /** The others of that membership: whom it gossips with. */
  readonly peers: readonly SegmentId[];
  /** The newest epochs it has been told; persistent. */
  readonly epochs: Epochs;
  /** What recoveries annulled, as far as it has been told; persistent. */
  readonly ranges: readonly TruncationRange[];
  readonly mutations: readonly MutationName[];
  readonly writer: ActorId;
  readonly firstPage: PageNo;
  /** The copying of pages to a new member; null once it has them, and for all others. */
  readonly hydration: HydrationState | null;
  /** Others have taken its place: it serves nobody any more. */
  readonly retired: boolean;

  /** Segment Complete LSN: every record of the group up to here is held (SIGMOD'18 §2.3). */
  readonly scl: Lsn;
  /** Everything up to here is in base pages; the log below is gone. */
  readonly floor: Lsn;
  /** Records in (floor, scl], in order, without a gap. */
  readonly log: AppendLog<LogRecord>;
  /** Records above the first gap, in order. */
  readonly aboveGap: readonly LogRecord[];
  readonly pages: readonly StoredPage[];

  /** Most recently used first. In memory: lost when the host goes down. */
  readonly pageCache: readonly Page[];
  readonly pageCacheSize: number;
  readonly reads: readonly PageRebuild[];
  readonly nextReadId: number;

  /** No read below this will come (SIGMOD'17 §4.2.3). */
  readonly pgmrpl: Lsn;
  /** The writer's VDL as last heard. */
  readonly vdl: Lsn;
  /** When the writer's VDL got there. */
  readonly vdlAtUs: Micros;
  /** All members are known to be complete to here. */
  readonly allCompleteTo: Lsn;
  readonly peerScl: readonly Lsn[];
  /** SCL at the last gossip tick: only what is older than a tick is worth asking about. */
  readonly gossipTarget: Lsn;
  readonly gossipArmed: boolean;
  /** Gossip ticks in a row that taught nothing. */
  readonly idleTicks: number;
  readonly gcArmed: boolean;
  /** What a full peer is known to have folded into base pages; of use to a tail. */
  readonly fullPeerFloor: Lsn;
  /** Since when a peer's lag has kept log from being dropped. */
  readonly gcBlockedSinceUs: Micros | null;
  /** Page indexes waiting to be coalesced. */
  readonly coalesceQueue: readonly number[];
  readonly maintenance: MaintenanceSettings;
  readonly backup: SegmentBackupState;
  readonly scrub: SegmentScrubState;
  /** How often each of the eight steps ran (SIGMOD'17 Fig. 4). */
  readonly stepCounts: readonly number[];
}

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

/** A segment that holds the volume's first content and no log yet. */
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
    ranges: [],
    mutations: input.mutations,
    writer,
    firstPage,
    hydration: null,
    retired: false,
    scl: lsn,
    floor: lsn,
    log: AppendLog.empty(),
    aboveGap: [],
    pages: pages.map(newStoredPage),
    pageCache: [],
    pageCacheSize,
    reads: [],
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
    backup: { upTo: lsn, armed: false, vdlTimestamps: [], blocksUpTo: lsn },
    scrub: { armed: false, verifiedScl: lsn, badBlocks: [] },
    stepCounts: [0, 0, 0, 0, 0, 0, 0, 0],
  };
}

/** Written out: a spread costs V8 twenty times as much. */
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

/** A segment that holds nothing at all. */
export function clearSegment(segment: Segment): Segment {
  const { id, host, membership, writer, firstPage, pageCacheSize, mutations, maintenance } =
    segment;
  const input = { id, host, membership, writer, firstPage, pageCacheSize, mutations, maintenance };
  return { ...newSegment({ ...input, pages: [], lsn: 0 }), epochs: segment.epochs };
}

/** The other members of a group, old and new: whom a segment gossips with (SIGMOD'17 §4.1). */
export const peersOf = (membership: Membership, id: SegmentId): readonly SegmentId[] =>
  membersOf(membership).filter((each) => each !== id);

/** Names of the eight steps of a storage node, as indexes into `steps`. */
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

/** The counts of the eight steps with one more of this step. */
export function incrementStepCount(steps: readonly number[], step: number): readonly number[] {
  const next = steps.slice();
  next[step] = (next[step] ?? 0) + 1;
  return next;
}

/** Whether a stored version has failed its check before, and waits for a peer's. */
export const isKnownBadBlock = (
  { scrub: { badBlocks } }: Segment,
  page: PageNo,
  lsn: number,
): boolean =>
  badBlocks.length > 0 && badBlocks.some((each) => each.page === page && each.lsn === lsn);
