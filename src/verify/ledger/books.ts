import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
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
import { isSameBody } from '../oracle/fold.ts';
import { VolumeLine } from '../oracle/line.ts';
import { MembershipHistory } from './changes.ts';
import { SegmentDisk } from './copies.ts';
import type { Configuration } from './entries.ts';
import { Incarnation } from './incarnation.ts';
import { SessionConsistencyTracker } from './sessions.ts';

/** How far a replica has come, by what it said of each record. */
interface Following {
  /** What the writer it attached to goes on with. */
  line: VolumeLine;
  /** Its read view, and the last record it looked at. */
  vdl: Lsn;
  at: Lsn;
}

type Select = Extract<Statement, { readonly kind: 'select' }>;

/** A SELECT under way, and the snapshot it reads at. */
export interface OpenSelect {
  readonly statement: Select;
  readonly lsn: Lsn;
  readonly own: TxnId | null;
  readonly database: string | null;
  /** It waits for a vCPU at the writer, and has no snapshot yet. */
  readonly waits?: boolean;
}

/**
 * What a run has been seen to do: records issued, what reached which disk, what was acknowledged and
 * shown. Kept from notes and messages; actors are looked at only to be judged.
 */
export class Ledger {
  readonly cluster: Cluster;
  /** Everyone who has been one: new ones may be launched. */
  readonly instances: Set<ActorId>;
  readonly #first: VolumeLine;
  /** One for each volume epoch that a recovery decided on, oldest first. */
  readonly #lines: VolumeLine[];
  readonly #disks = new Map<SegmentId, SegmentDisk>();
  /** One more after each recovery, newest last. */
  readonly #incarnations: Incarnation[];
  /** When the VDL got to each LSN that it stood at. */
  readonly reachedUs = new Map<Lsn, Micros>();
  /** How far a full member of each group has made base pages. */
  readonly folded = new Map<GroupId, Lsn>();
  readonly #memberships = new Map<GroupId, Membership>();
  readonly changes: MembershipHistory;
  /** Availability Zones that were taken down, and when. */
  readonly outages = new Map<string, Micros>();
  readonly sessions = new SessionConsistencyTracker();
  readonly #replicas = new Map<ActorId, Following>();
  readonly #pendingSelects = new Map<ActorId, Map<SessionId, OpenSelect>>();
  /** Images found to be what the log makes of their page at their LSN. */
  readonly #verified = new WeakSet<Page>();
  /** The highest commit that a client was told of, and the highest point a client was shown. */
  acknowledged: Lsn;
  shown: Lsn;
  #turn = 0;
  /** The actor of the event, and what it is if it is an instance or a segment: asked for several times. */
  #here: ActorId = '';
  #instanceHere: Instance | null = null;
  /** Null when the event happened to no segment. */
  currentDisk: SegmentDisk | null = null;
  world: World;
  event: AuroraEvent | null = null;

  constructor(world: World) {
    const { cluster } = world.network;
    const { firstLsn, config } = cluster;
    this.world = world;
    this.changes = new MembershipHistory(config.groups);
    this.cluster = cluster;
    this.instances = new Set([INITIAL_WRITER_ID, ...cluster.replicas]);
    this.#first = new VolumeLine(cluster, 1, [firstLsn]);
    this.#lines = [this.#first];
    this.#incarnations = [new Incarnation(INITIAL_WRITER_ID, this.#first, firstLsn)];
    this.reachedUs.set(firstLsn, 0);
    this.acknowledged = firstLsn;
    this.shown = firstLsn;
  }

  get incarnations(): readonly Incarnation[] {
    return this.#incarnations;
  }
  /** The writer since the last recovery. */
  get incarnation(): Incarnation {
    return this.#incarnations[this.#incarnations.length - 1] as Incarnation;
  }
  /** What counts now: the line of the last recovery. */
  get line(): VolumeLine {
    return this.#lines[this.#lines.length - 1] as VolumeLine;
  }
  /** The line that a recovery of this epoch decided on. */
  lineFrom(epoch: number): VolumeLine | undefined {
    return this.#lines.findLast((line) => line.epoch === epoch);
  }

  /** The writer that goes on with a line. */
  writerOf(line: VolumeLine): Incarnation | undefined {
    return this.#incarnations.find((each) => each.line === line);
  }

  /** The life that an instance leads as a writer now; undefined when it is a reader, or not open yet. */
  writing(instance: ActorId): Incarnation | undefined {
    const writer = this.writerIn(instance);
    // One that is recovering has no life as a writer yet, or none any more.
    if (writer === null || writer.recovery !== null) return undefined;
    for (let i = this.#incarnations.length - 1; i >= 0; i--) {
      const each = this.#incarnations[i];
      if (each?.epoch === writer.epoch && each.instance === instance) return each;
    }
    return undefined;
  }

  /** The greatest PGCL that any writer has claimed for a group: annulled records may lie below it. */
  durableIn(group: GroupId): Lsn {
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
  opened(writer: Writer): Incarnation {
    const { id, epoch, volume } = writer;
    // Without a range of its own it goes on with whatever it takes for the end of the log.
    const line =
      this.lineFrom(epoch) ?? this.truncated({ epoch, above: volume.vdl, upTo: volume.vdl });
    const incarnation = new Incarnation(id, line, Math.max(...line.points));
    this.#incarnations.push(incarnation);
    return incarnation;
  }

  /** A recovery has decided what counts from now on. */
  truncated({ epoch, above, upTo }: TruncationRange): VolumeLine {
    const line = this.line.forked(epoch, above, upTo);
    this.#lines.push(line);
    return line;
  }

  /** The line that an instance reads: its own, or that of the writer it follows. */
  lineOf(instance: ActorId): VolumeLine {
    if (instance === RESTORED_INSTANCE_ID) return this.line;
    const writer = this.writerIn(instance);
    if (writer === null) return this.replica(instance).line;
    return this.lineFrom(writer.epoch) ?? this.line;
  }

  disk(id: SegmentId): SegmentDisk {
    let disk = this.#disks.get(id);
    if (disk === undefined) {
      const { group, member } = parseSegmentId(id);
      // Members that are added later begin with nothing.
      const isFirst = SLOTS.some((slot) => slot === member);
      disk = new SegmentDisk(id, group, this.#first, isFirst);
      this.#disks.set(id, disk);
    }
    return disk;
  }

  /** Copies by turns, and how often that was; null when there are none yet. */
  nextDisk(): { readonly disk: SegmentDisk | null; readonly turn: number } {
    const all = [...this.#disks.values()];
    this.#turn++;
    const disk = all[this.#turn % all.length] ?? null;
    return { disk, turn: Math.floor(this.#turn / Math.max(all.length, 1)) };
  }

  replica(id: ActorId): Following {
    let progress = this.#replicas.get(id);
    if (progress === undefined) {
      const { firstLsn } = this.cluster;
      progress = { line: this.#first, vdl: firstLsn, at: firstLsn };
      this.#replicas.set(id, progress);
    }
    return progress;
  }

  /** SELECTs under way at an instance, by session. */
  pendingSelects(instance: ActorId): Map<SessionId, OpenSelect> {
    let selects = this.#pendingSelects.get(instance);
    if (selects === undefined) {
      selects = new Map();
      this.#pendingSelects.set(instance, selects);
    }
    return selects;
  }

  /** Memberships that writers have come to know since this was asked last. */
  newMemberships(): readonly Configuration[] {
    const found: Configuration[] = [];
    for (const id of this.instances)
      for (const { membership: after } of this.writerIn(id)?.groups ?? []) {
        const before = this.#memberships.get(after.group) ?? null;
        if (after === before || (before !== null && after.epoch <= before.epoch)) continue;
        found.push({ before, after });
        this.#memberships.set(after.group, after);
      }
    return found;
  }

  segmentIn(id: SegmentId): Segment | null {
    return (this.world.actor(id)?.context as Segment | undefined) ?? null;
  }
  writerIn(id: ActorId): Writer | null {
    const instance = this.#instance(id);
    return instance?.role === 'writer' ? instance : null;
  }
  replicaIn(id: ActorId): Replica | null {
    const instance = this.#instance(id);
    return instance?.role === 'replica' ? instance : null;
  }

  #instance(id: ActorId): Instance | null {
    return id === this.#here ? this.#instanceHere : this.#lookUp(id);
  }

  #lookUp(id: ActorId): Instance | null {
    if (!this.instances.has(id)) {
      if (!isInstanceId(id) || !instanceIds(this.world).includes(id)) return null;
      // Started in the place of one that was lost.
      this.instances.add(id);
    }
    return (this.world.actor(id)?.context as Instance | undefined) ?? null;
  }

  /** Turns to the next event, and to the actor it happened to. */
  turnTo(event: AuroraEvent, world: World): void {
    this.event = event;
    this.world = world;
    const { to } = event.envelope;
    this.#here = to;
    this.currentDisk = isSegment(to) ? this.disk(to) : null;
    this.#instanceHere = this.currentDisk === null ? this.#lookUp(to) : null;
  }

  cacheOf(instance: ActorId): PageCache | null {
    const writer = this.writerIn(instance);
    // Until its recovery knows where the log ends, nobody reads what is cached.
    if (writer?.recovery && writer.recovery.neededPages.length === 0) return null;
    return writer?.db.cache ?? this.replicaIn(instance)?.cache ?? null;
  }

  /** What is wrong with an image of a page as of an LSN; null when it is what the log makes of it. */
  wrongPage(line: VolumeLine, page: Page, lsn: Lsn): string | null {
    const expectedLsn = line.pageLsn(page.no, lsn);
    if (page.lsn !== expectedLsn)
      return `page ${page.no} at LSN ${page.lsn} instead of LSN ${expectedLsn}`;
    if (this.#verified.has(page)) return null;
    if (!isSameBody(page.body, line.page(page.no, lsn).body))
      return `page ${page.no} at LSN ${page.lsn} with the wrong content`;
    this.#verified.add(page);
    return null;
  }
}
