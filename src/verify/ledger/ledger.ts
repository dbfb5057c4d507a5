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
import type { Lsn, SessionId, TxnId } from '../../sim/database/ids.ts';
import type { Page } from '../../sim/database/pages/page.ts';
import type { PageCache } from '../../sim/database/pages/page-cache.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { isPageBodyEqual } from '../oracle/apply-redo.ts';
import { VolumeTimeline } from '../oracle/volume-timeline.ts';
import type { ObservedMembershipChange } from './entries.ts';
import { WriterIncarnation } from './incarnation.ts';
import { MembershipHistory } from './membership-history.ts';
import { SessionConsistencyTracker } from './session-tracker.ts';
import { ShadowSegmentDisk } from './shadow-disk.ts';

/** How far a replica has come, by what it said of each record. */
interface ReplicaProgress {
  /** What the writer it attached to goes on with. */
  timeline: VolumeTimeline;
  /** Its read view, and the last record it looked at. */
  vdl: Lsn;
  lastRecordLsn: Lsn;
}

type Select = Extract<Statement, { readonly kind: 'select' }>;

/** A SELECT under way, and the snapshot it reads at. */
export interface PendingSelect {
  readonly statement: Select;
  readonly lsn: Lsn;
  readonly ownTxn: TxnId | null;
  readonly database: string | null;
  /** It waits for a vCPU at the writer, and has no snapshot yet. */
  readonly awaitsCpu?: boolean;
}

/**
 * What a run has been seen to do: records issued, what reached which disk, what was acknowledged and
 * shown. Kept from notes and messages; actors are looked at only to be judged.
 */
export class Ledger {
  readonly cluster: Cluster;
  /** Everyone who has been one: new ones may be launched. */
  readonly instances: Set<ActorId>;
  readonly #firstTimeline: VolumeTimeline;
  /** One for each volume epoch that a recovery decided on, oldest first. */
  readonly #timelines: VolumeTimeline[];
  readonly #disks = new Map<SegmentId, ShadowSegmentDisk>();
  /** One more after each recovery, newest last. */
  readonly #incarnations: WriterIncarnation[];
  /** When the VDL got to each LSN that it stood at. */
  readonly vdlReachedUs = new Map<Lsn, Micros>();
  /** How far a full member of each group has made base pages. */
  readonly coalescedLsn = new Map<GroupId, Lsn>();
  readonly #memberships = new Map<GroupId, Membership>();
  readonly membershipHistory: MembershipHistory;
  /** Availability Zones that were taken down, and when. */
  readonly outages = new Map<string, Micros>();
  readonly sessions = new SessionConsistencyTracker();
  readonly #replicas = new Map<ActorId, ReplicaProgress>();
  readonly #pendingSelects = new Map<ActorId, Map<SessionId, PendingSelect>>();
  /** Images found to be what the log makes of their page at their LSN. */
  readonly #verifiedPages = new WeakSet<Page>();
  /** The highest commit that a client was told of, and the highest point a client was shown. */
  maxAckedLsn: Lsn;
  maxReadLsn: Lsn;
  #diskCursor = 0;
  /** The actor of the event, and what it is if it is an instance or a segment: asked for several times. */
  #currentActor: ActorId = '';
  #currentInstance: Instance | null = null;
  /** Null when the event happened to no segment. */
  currentDisk: ShadowSegmentDisk | null = null;
  world: World;
  event: AuroraEvent | null = null;

  constructor(world: World) {
    const { cluster } = world.network;
    const { firstLsn, config } = cluster;
    this.world = world;
    this.membershipHistory = new MembershipHistory(config.groups);
    this.cluster = cluster;
    this.instances = new Set([INITIAL_WRITER_ID, ...cluster.replicas]);
    this.#firstTimeline = new VolumeTimeline(cluster, 1, [firstLsn]);
    this.#timelines = [this.#firstTimeline];
    this.#incarnations = [new WriterIncarnation(INITIAL_WRITER_ID, this.#firstTimeline, firstLsn)];
    this.vdlReachedUs.set(firstLsn, 0);
    this.maxAckedLsn = firstLsn;
    this.maxReadLsn = firstLsn;
  }

  get incarnations(): readonly WriterIncarnation[] {
    return this.#incarnations;
  }
  /** The writer since the last recovery. */
  get latestIncarnation(): WriterIncarnation {
    return this.#incarnations[this.#incarnations.length - 1] as WriterIncarnation;
  }
  /** What counts now: the line of the last recovery. */
  get timeline(): VolumeTimeline {
    return this.#timelines[this.#timelines.length - 1] as VolumeTimeline;
  }
  /** The line that a recovery of this epoch decided on. */
  timelineForEpoch(epoch: number): VolumeTimeline | undefined {
    return this.#timelines.findLast((timeline) => timeline.epoch === epoch);
  }

  /** The writer that goes on with a line. */
  incarnationOfTimeline(timeline: VolumeTimeline): WriterIncarnation | undefined {
    return this.#incarnations.find((each) => each.timeline === timeline);
  }

  /** The life that an instance leads as a writer now; undefined when it is a reader, or not open yet. */
  activeIncarnation(instance: ActorId): WriterIncarnation | undefined {
    const writer = this.writerState(instance);
    // One that is recovering has no life as a writer yet, or none any more.
    if (writer === null || writer.recovery !== null) return undefined;
    for (let i = this.#incarnations.length - 1; i >= 0; i--) {
      const each = this.#incarnations[i];
      if (each?.epoch === writer.epoch && each.instance === instance) return each;
    }
    return undefined;
  }

  /** The greatest PGCL that any writer has claimed for a group: annulled records may lie below it. */
  maxPgcl(group: GroupId): Lsn {
    return this.#incarnations.reduce(
      (durable, { pgcl }) => Math.max(durable, pgcl.get(group) ?? 0),
      this.cluster.firstLsn,
    );
  }

  /** Whether an instance has the volume open for writing: not while it recovers, or is shut out. */
  isOpen(instance: ActorId): boolean {
    return this.world.actor(instance)?.snapshot.value === 'open';
  }

  /** Whether an instance follows a writer's stream: what it was before counts no more. */
  isFollowing(instance: ActorId): boolean {
    return this.world.actor(instance)?.snapshot.value === 'following';
  }

  /** An instance has the volume open in an epoch in which it had not. */
  addIncarnation(writer: Writer): WriterIncarnation {
    const { id, epoch, volume } = writer;
    // Without a range of its own it goes on with whatever it takes for the end of the log.
    const timeline =
      this.timelineForEpoch(epoch) ??
      this.forkTimeline({ epoch, above: volume.vdl, upTo: volume.vdl });
    const incarnation = new WriterIncarnation(id, timeline, Math.max(...timeline.declaredPoints));
    this.#incarnations.push(incarnation);
    return incarnation;
  }

  /** A recovery has decided what counts from now on. */
  forkTimeline({ epoch, above, upTo }: TruncationRange): VolumeTimeline {
    const timeline = this.timeline.fork(epoch, above, upTo);
    this.#timelines.push(timeline);
    return timeline;
  }

  /** The line that an instance reads: its own, or that of the writer it follows. */
  timelineOf(instance: ActorId): VolumeTimeline {
    if (instance === RESTORED_INSTANCE_ID) return this.timeline;
    const writer = this.writerState(instance);
    if (writer === null) return this.replicaProgress(instance).timeline;
    return this.timelineForEpoch(writer.epoch) ?? this.timeline;
  }

  disk(id: SegmentId): ShadowSegmentDisk {
    let disk = this.#disks.get(id);
    if (disk === undefined) {
      const { group, member } = parseSegmentId(id);
      // Members that are added later begin with nothing.
      const isInitialMember = SLOTS.some((slot) => slot === member);
      disk = new ShadowSegmentDisk(id, group, this.#firstTimeline, isInitialMember);
      this.#disks.set(id, disk);
    }
    return disk;
  }

  /** Copies by turns, and how often that was; null when there are none yet. */
  nextDisk(): { readonly disk: ShadowSegmentDisk | null; readonly round: number } {
    const all = [...this.#disks.values()];
    this.#diskCursor++;
    const disk = all[this.#diskCursor % all.length] ?? null;
    return { disk, round: Math.floor(this.#diskCursor / Math.max(all.length, 1)) };
  }

  replicaProgress(id: ActorId): ReplicaProgress {
    let progress = this.#replicas.get(id);
    if (progress === undefined) {
      const { firstLsn } = this.cluster;
      progress = { timeline: this.#firstTimeline, vdl: firstLsn, lastRecordLsn: firstLsn };
      this.#replicas.set(id, progress);
    }
    return progress;
  }

  /** SELECTs under way at an instance, by session. */
  pendingSelects(instance: ActorId): Map<SessionId, PendingSelect> {
    let selects = this.#pendingSelects.get(instance);
    if (selects === undefined) {
      selects = new Map();
      this.#pendingSelects.set(instance, selects);
    }
    return selects;
  }

  /** Memberships that writers have come to know since this was asked last. */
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
      // Started in the place of one that was lost.
      this.instances.add(id);
    }
    return (this.world.actor(id)?.context as Instance | undefined) ?? null;
  }

  /** Turns to the next event, and to the actor it happened to. */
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
    // Until its recovery knows where the log ends, nobody reads what is cached.
    if (writer?.recovery && writer.recovery.neededPages.length === 0) return null;
    return writer?.db.cache ?? this.replicaState(instance)?.cache ?? null;
  }

  /** What is wrong with an image of a page as of an LSN; null when it is what the log makes of it. */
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
