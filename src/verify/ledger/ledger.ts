/**
 * The ledger is the invariant checker's independent record of a run: the redo records that were
 * issued, the records that reached each disk, and the commits and reads that clients saw.
 * Invariants compare the actors' state with it.
 *
 * `LedgerUpdater` builds the ledger from notes (structured log entries) and messages. The ledger
 * holds a `VolumeTimeline` per volume epoch, a `WriterIncarnation` per writer, a
 * `ShadowSegmentDisk` per segment, the `MembershipHistory`, and the snapshots of running SELECTs
 * (see `snapshots.ts`).
 */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { type Cluster, isSegment } from '../../sim/aurora/cluster/cluster.ts';
import type { Instance } from '../../sim/aurora/instance/instance.ts';
import type { Replica } from '../../sim/aurora/replica/replica.ts';
import type { Segment } from '../../sim/aurora/storage/segment.ts';
import { instanceIds, type World } from '../../sim/aurora/view/view-actors.ts';
import type { TruncationRange } from '../../sim/aurora/volume/epochs.ts';
import type { Membership } from '../../sim/aurora/volume/membership.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import {
  INITIAL_WRITER_ID,
  isInstanceId,
  parseSegmentId,
  RESTORED_INSTANCE_ID,
  type SegmentId,
  SLOTS,
} from '../../sim/aurora/volume/topology.ts';
import type { Writer } from '../../sim/aurora/writer/writer.ts';
import type { Lsn, SessionId } from '../../sim/database/ids.ts';
import type { Page } from '../../sim/database/pages/page.ts';
import type { PageCache } from '../../sim/database/pages/page-cache.ts';
import type { Select } from '../../sim/database/statements/select.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { isPageBodyEqual } from '../oracle/apply-redo.ts';
import { insert } from '../oracle/maps.ts';
import type { ReadSnapshot } from '../oracle/select.ts';
import { VolumeTimeline } from '../oracle/volume-timeline.ts';
import { ApplicationTracker } from './application-tracker.ts';
import type { ObservedMembershipChange } from './entries.ts';
import { IdleCandidates, PendingPromotion, PromotionCandidates } from './failover-trackers.ts';
import { WriterIncarnation } from './incarnation.ts';
import { MembershipHistory } from './membership-history.ts';
import { SessionConsistencyTracker } from './session-tracker.ts';
import { ShadowSegmentDisk } from './shadow-disk.ts';
import { UnansweredReads } from './unanswered-reads.ts';

/** A replica's position in the redo log, derived from the notes that it emits. */
interface ReplicaProgress {
  /** The timeline of the writer that the replica is attached to. */
  timeline: VolumeTimeline;
  /**
   * The replica's VDL, which is its read view. `lastRecordLsn` is the last record that it applied
   * or skipped.
   */
  vdl: Lsn;
  lastRecordLsn: Lsn;
}

export interface PendingSelect extends ReadSnapshot {
  readonly statement: Select;
  /**
   * True if the statement is waiting for a vCPU on the writer and has not taken its snapshot yet.
   */
  readonly awaitsCpu?: boolean;
}

/**
 * The checker's record of a run, with accessors for the actors' current state so that checks can
 * compare the two.
 */
export class Ledger {
  readonly cluster: Cluster;
  /** The IDs of all instances seen so far, including those launched during the run. */
  readonly instances: Set<ActorId>;
  readonly #firstTimeline: VolumeTimeline;
  /** One timeline per volume epoch, oldest first. */
  readonly #timelines: VolumeTimeline[];
  #disks = new Map<SegmentId, ShadowSegmentDisk>();
  /** The initial writer and one incarnation per crash recovery, oldest first. */
  readonly incarnations: WriterIncarnation[];
  /** For each value that the VDL has had, the time at which it was reached. */
  readonly vdlReachedUs = new Map<Lsn, Micros>();
  /**
   * For each protection group, the highest LSN up to which a full segment has coalesced redo
   * records into base pages.
   */
  readonly coalescedLsn = new Map<GroupId, Lsn>();
  #memberships = new Map<GroupId, Membership>();
  readonly membershipHistory: MembershipHistory;
  /** The Availability Zones that are currently down, and when each outage began. */
  readonly outages = new Map<string, Micros>();
  /** When a writer last sent each segment a message that requires an ack. */
  readonly ackRequestedUs = new Map<ActorId, Micros>();
  readonly candidates: PromotionCandidates;
  readonly pendingPromotion = new PendingPromotion();
  readonly idleCandidates = new IdleCandidates();
  readonly unansweredReads = new UnansweredReads();
  readonly application: ApplicationTracker;
  readonly sessions = new SessionConsistencyTracker();
  readonly #replicas = new Map<ActorId, ReplicaProgress>();
  readonly #pendingSelects = new Map<ActorId, Map<SessionId, PendingSelect>>();
  /** Page images that already matched the redo log, so that their content is not compared again. */
  readonly #verifiedPages = new WeakSet<Page>();
  /**
   * The highest commit LSN acknowledged to any client. `maxReadLsn` is the highest LSN at which any
   * client has read.
   */
  maxAckedLsn: Lsn;
  maxReadLsn: Lsn;
  #diskCursor = 0;
  /**
   * The actor that handles the current event. It and `#currentInstance` are cached because checks
   * look them up repeatedly.
   */
  #currentActor: ActorId = '';
  #currentInstance: Instance | null = null;
  /**
   * The shadow disk of the segment that handles the current event, or null if the actor is not a
   * segment.
   */
  currentDisk: ShadowSegmentDisk | null = null;
  world: World;
  event: AuroraEvent | null = null;

  constructor(world: World) {
    const { cluster } = world.network;
    const { firstLsn, config } = cluster;
    this.world = world;
    this.membershipHistory = new MembershipHistory(config.groups);
    this.cluster = cluster;
    this.application = new ApplicationTracker({
      writer: INITIAL_WRITER_ID,
      readers: cluster.replicas,
    });
    this.candidates = new PromotionCandidates(config);
    this.instances = new Set([INITIAL_WRITER_ID, ...cluster.replicas]);
    this.#firstTimeline = new VolumeTimeline(cluster, 1, [firstLsn]);
    this.#timelines = [this.#firstTimeline];
    this.incarnations = [new WriterIncarnation(INITIAL_WRITER_ID, this.#firstTimeline, firstLsn)];
    this.vdlReachedUs.set(firstLsn, 0);
    this.maxAckedLsn = firstLsn;
    this.maxReadLsn = firstLsn;
  }

  get latestIncarnation(): WriterIncarnation {
    return this.incarnations[this.incarnations.length - 1] as WriterIncarnation;
  }
  /** The current timeline, created by the most recent crash recovery if there has been one. */
  get timeline(): VolumeTimeline {
    return this.#timelines[this.#timelines.length - 1] as VolumeTimeline;
  }
  timelineForEpoch(epoch: number): VolumeTimeline | undefined {
    return this.#timelines.findLast((timeline) => timeline.epoch === epoch);
  }

  incarnationOfTimeline(timeline: VolumeTimeline): WriterIncarnation | undefined {
    return this.incarnations.find((each) => each.timeline === timeline);
  }

  /**
   * Returns an instance's current writer incarnation, or undefined if it is a replica or has not
   * opened the volume yet.
   */
  activeIncarnation(instance: ActorId): WriterIncarnation | undefined {
    const writer = this.writerState(instance);
    // During crash recovery, any previous incarnation has ended and the next has not started.
    if (writer === null || writer.recovery !== null) return undefined;
    for (let i = this.incarnations.length - 1; i >= 0; i--) {
      const each = this.incarnations[i];
      if (each?.epoch === writer.epoch && each.instance === instance) return each;
    }
    return undefined;
  }

  /**
   * Returns the highest PGCL that any writer has reported for a protection group. Records below it
   * may since have been annulled.
   */
  maxPgcl(group: GroupId): Lsn {
    return this.incarnations.reduce(
      (durable, { pgcl }) => Math.max(durable, pgcl.get(group) ?? 0),
      this.cluster.firstLsn,
    );
  }

  /**
   * True if an instance has the volume open for writing. False while it is recovering or fenced.
   */
  isOpen(instance: ActorId): boolean {
    return this.world.actor(instance)?.snapshot.value === 'open';
  }

  /** True if an instance is a replica that is currently applying a writer's redo stream. */
  isFollowing(instance: ActorId): boolean {
    return this.world.actor(instance)?.snapshot.value === 'following';
  }

  addIncarnation(writer: Writer): WriterIncarnation {
    const { id, epoch, volume } = writer;
    // If no truncation range was recorded for this epoch, treat the writer's VDL as the end of the
    // log.
    const timeline =
      this.timelineForEpoch(epoch) ??
      this.forkTimeline({ epoch, above: volume.vdl, upTo: volume.vdl });
    const incarnation = new WriterIncarnation(id, timeline, Math.max(...timeline.declaredPoints));
    this.incarnations.push(incarnation);
    return incarnation;
  }

  /** Starts a new timeline by applying a crash recovery's truncation range to the current one. */
  forkTimeline({ epoch, above, upTo }: TruncationRange): VolumeTimeline {
    const timeline = this.timeline.fork(epoch, above, upTo);
    this.#timelines.push(timeline);
    return timeline;
  }

  /**
   * Returns the timeline that an instance reads from: its own if it is a writer, or its writer's if
   * it is a replica.
   */
  timelineOf(instance: ActorId): VolumeTimeline {
    if (instance === RESTORED_INSTANCE_ID) return this.timeline;
    const writer = this.writerState(instance);
    if (writer === null) return this.replicaProgress(instance).timeline;
    return this.timelineForEpoch(writer.epoch) ?? this.timeline;
  }

  disk(id: SegmentId): ShadowSegmentDisk {
    const known = this.#disks.get(id);
    if (known) return known;
    const { group, member } = parseSegmentId(id);
    // Segments that are added after the start of the run begin without base pages.
    const isInitial = SLOTS.some((slot) => slot === member);
    const disk = new ShadowSegmentDisk(id, group, this.#firstTimeline, isInitial);
    return insert(this.#disks, id, disk);
  }

  /**
   * Returns the next shadow disk in round-robin order (null if there are none yet) and the number
   * of completed rounds.
   */
  nextDisk(): { readonly disk: ShadowSegmentDisk | null; readonly round: number } {
    const all = [...this.#disks.values()];
    this.#diskCursor++;
    const disk = all[this.#diskCursor % all.length] ?? null;
    return { disk, round: Math.floor(this.#diskCursor / Math.max(all.length, 1)) };
  }

  replicaProgress(id: ActorId): ReplicaProgress {
    const { firstLsn: vdl } = this.cluster;
    return (
      this.#replicas.get(id) ??
      insert(this.#replicas, id, { timeline: this.#firstTimeline, vdl, lastRecordLsn: vdl })
    );
  }

  pendingSelects(instance: ActorId): Map<SessionId, PendingSelect> {
    return this.#pendingSelects.get(instance) ?? insert(this.#pendingSelects, instance, new Map());
  }

  /** Returns a function that undoes what the periodic checks change in the ledger from now on. */
  markPeriodicState(): () => void {
    const [cursor, disks, memberships] = [this.#diskCursor, this.#disks, this.#memberships];
    [this.#disks, this.#memberships] = [new Map(disks), new Map(memberships)];
    return () => {
      [this.#diskCursor, this.#disks, this.#memberships] = [cursor, disks, memberships];
    };
  }

  /** Returns the memberships that writers have adopted since the previous call. */
  takeMembershipChanges(): readonly ObservedMembershipChange[] {
    const changes: ObservedMembershipChange[] = [];
    for (const id of this.instances)
      for (const { membership: after } of this.writerState(id)?.groups ?? []) {
        const before = this.#memberships.get(after.group) ?? null;
        if (after === before || (before !== null && after.epoch <= before.epoch)) continue;
        changes.push({ before, after });
        this.#memberships.set(after.group, after);
      }
    return changes;
  }

  segmentState(id: SegmentId): Segment | null {
    return (this.world.actor(id)?.context as Segment | undefined) ?? null;
  }
  writerState(id: ActorId): Writer | null {
    const instance = this.#instance(id);
    return instance?.role === 'writer' ? instance : null;
  }
  replicaState(id: ActorId): Replica | null {
    const instance = this.#instance(id);
    return instance?.role === 'replica' ? instance : null;
  }

  #instance(id: ActorId): Instance | null {
    return id === this.#currentActor ? this.#currentInstance : this.#lookUpInstance(id);
  }

  #lookUpInstance(id: ActorId): Instance | null {
    if (!this.instances.has(id)) {
      if (!isInstanceId(id) || !instanceIds(this.world).includes(id)) return null;
      // This instance was launched during the run, for example to replace a failed one.
      this.instances.add(id);
    }
    return (this.world.actor(id)?.context as Instance | undefined) ?? null;
  }

  /** Sets the current event and caches the actor that handles it. */
  beginEvent(event: AuroraEvent, world: World): void {
    this.event = event;
    this.world = world;
    const { to } = event.envelope;
    this.#currentActor = to;
    this.currentDisk = isSegment(to) ? this.disk(to) : null;
    this.#currentInstance = this.currentDisk === null ? this.#lookUpInstance(to) : null;
  }

  cacheOf(instance: ActorId): PageCache | null {
    const writer = this.writerState(instance);
    // A recovering writer does not read its cache until it has found the end of the log, so the
    // cache is not checked before then.
    if (writer?.recovery && writer.recovery.neededPages.length === 0) return null;
    return writer?.db.cache ?? this.replicaState(instance)?.cache ?? null;
  }

  /**
   * Compares a page image with the redo log as of `lsn`. Returns a description of the mismatch, or
   * null if they match.
   */
  describePageMismatch(timeline: VolumeTimeline, page: Page, lsn: Lsn): string | null {
    const expectedLsn = timeline.pageLsn(page.no, lsn);
    if (page.lsn !== expectedLsn)
      return `page ${page.no} at LSN ${page.lsn} instead of LSN ${expectedLsn}`;
    if (this.#verifiedPages.has(page)) return null;
    if (!isPageBodyEqual(page.body, timeline.page(page.no, lsn).body))
      return `page ${page.no} at LSN ${page.lsn} with the wrong content`;
    this.#verifiedPages.add(page);
    return null;
  }
}
