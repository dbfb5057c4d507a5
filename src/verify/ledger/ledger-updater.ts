import type { AuroraEnvelope, AuroraEvent, AuroraMessage } from '../../sim/aurora/aurora-event.ts';
import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import { currentMembership } from '../../sim/aurora/control/repair-state.ts';
import type {
  DiskDoneMessage,
  QueryMessage,
  QueryReply,
  ReplicaAttachResponse,
} from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import { getControlPlane } from '../../sim/aurora/view/view-actors.ts';
import type { TruncationRange } from '../../sim/aurora/volume/epochs.ts';
import { type SegmentId, zoneOfHost } from '../../sim/aurora/volume/topology.ts';
import { minReadPoint } from '../../sim/aurora/writer/min-read-point.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import { raiseTo } from '../oracle/maps.ts';
import type { IssuedRecord, LogTruncation } from './entries.ts';
import type { WriterIncarnation } from './incarnation.ts';
import type { Ledger } from './ledger.ts';
import type { ShadowSegmentDisk } from './shadow-disk.ts';
import {
  recordSelectSnapshot,
  recordSnapshotAfterCpuWait,
  recordSnapshotOnReadAdmitted,
} from './snapshots.ts';

/** Lets the checker run its checks in the middle of an update. */
export interface LedgerHooks {
  onIssue(issue: IssuedRecord): void;
  onTruncation(truncation: LogTruncation): void;
  onWriterOpened(writer: WriterIncarnation): void;
}

/** Returns the protection group whose PGCL a message may have advanced, or -1 if there is none. */
function affectedGroup(message: AuroraMessage): number {
  if (message.type === 'ACK') return message.group;
  return message.type === 'MEMBERSHIP' ? message.membership.group : -1;
}

export class LedgerUpdater {
  readonly #ledger: Ledger;
  readonly #hooks: LedgerHooks;

  constructor(ledger: Ledger, hooks: LedgerHooks) {
    this.#ledger = ledger;
    this.#hooks = hooks;
  }

  /**
   * Records the parts of an event that the invariant checks depend on. Called before the checks
   * run.
   */
  beforeChecks(event: AuroraEvent): void {
    const { envelope, accepted } = event;
    this.#ledger.candidates.observe(event);
    this.#ledger.pendingPromotion.observe(event);
    this.#ledger.idleCandidates.observe(event, this.#ledger.world);
    this.#ledger.unansweredReads.observe(event, this.#ledger.world);
    this.#ledger.application.onDelivery(envelope);
    this.#recordTruncations(event);
    this.#detectOpenedWriter(envelope.to);
    for (const note of event.notes)
      if (note.type === 'mtr-closed') this.#onMtrClosed(envelope.to, note);
      else if (note.type === 'segment-state') this.#onSegmentState(note);
    if (!accepted) return;
    if (envelope.type === 'DISK_DONE' && isSegment(envelope.to))
      this.#onDiskDone(envelope.to, envelope, event.notes);
    else if (envelope.type === 'ATTACHED') this.#onAttached(envelope);
    this.#advanceVclAndVdl(envelope.to);
    if (envelope.type === 'QUERY') this.#onQuery(envelope);
    else if (envelope.type === 'RUN')
      recordSnapshotAfterCpuWait(this.#ledger, envelope.to, envelope.message.session);
  }

  #onQuery(envelope: Envelope<QueryMessage>): void {
    const ledger = this.#ledger;
    if (ledger.replicaState(envelope.to)) ledger.sessions.onQuery(envelope, ledger.maxAckedLsn);
    recordSelectSnapshot(ledger, envelope.to, envelope.message);
  }

  /** Records a note. Called after the checks for that note have run. */
  recordNote(note: AuroraNote): void {
    if (note.type === 'replica-applied' || note.type === 'replica-skipped')
      this.#ledger.replicaProgress(note.replica).lastRecordLsn = note.lsn;
    else if (note.type === 'vdl')
      this.#ledger.vdlReachedUs.set(note.to, this.#ledger.world.position.timeUs);
    else if (note.type === 'recovery' && note.phase === 'opening')
      this.#onRecoveryComplete(note.instance);
    else if (note.type === 'read-view') this.#ledger.replicaProgress(note.replica).vdl = note.to;
    else if (note.type === 'read-admitted') recordSnapshotOnReadAdmitted(this.#ledger, note);
    else if (note.type === 'zone' || note.type === 'node') this.#onPowerChange(note);
    else if (note.type === 'request')
      this.#ledger.application.onRequestNote(note, this.#ledger.world);
    else this.#onMembershipNote(note);
  }

  #onPowerChange(note: NoteOf<'zone' | 'node'>): void {
    const { outages, world } = this.#ledger;
    if (note.type === 'node') {
      if (note.state === 'restarting') outages.delete(zoneOfHost(note.host));
    } else if (note.state === 'restored') outages.delete(note.az);
    else if (!outages.has(note.az)) outages.set(note.az, world.position.timeUs);
  }

  /**
   * Records when the recovered VDL was reached. That LSN is the end of the truncation range, and is
   * durable although it has no redo record.
   */
  #onRecoveryComplete(instance: string): void {
    const vdl = this.#ledger.writerState(instance)?.volume.vdl;
    if (vdl !== undefined) this.#ledger.vdlReachedUs.set(vdl, this.#ledger.world.position.timeUs);
    // A demoted writer can already be a replica when storage answers one of its last page reads.
    this.#ledger.replicaProgress(instance).timeline = this.#ledger.timelineOf(instance);
  }

  /** Records changes to the membership of protection groups and to the volume's geometry. */
  #onMembershipNote(note: AuroraNote): void {
    const { membershipHistory, world } = this.#ledger;
    if (note.type === 'membership' || note.type === 'group-founded') {
      const { repair } = getControlPlane(world).context;
      membershipHistory.onDecided(
        currentMembership(repair, note.group),
        this.#ledger.maxPgcl(note.group),
      );
    }
    if (note.type === 'membership-adopted') this.#onMembershipAdopted(note);
    else if (note.type === 'group-founded') {
      membershipHistory.groupCount = note.group + 1;
      membershipHistory.geometryEpoch = note.epoch;
    } else if (note.type === 'geometry') membershipHistory.geometryEpoch = note.epoch;
  }

  #onMembershipAdopted({ actor, group, epoch }: NoteOf<'membership-adopted'>): void {
    const { membershipHistory, cluster } = this.#ledger;
    if (isSegment(actor)) membershipHistory.onRecorded(actor, epoch);
    const writerGroup = this.#ledger.writerState(actor)?.groups.at(group);
    const incarnation = this.#ledger.activeIncarnation(actor);
    if (writerGroup === undefined || incarnation === undefined) return;
    membershipHistory.onAdopted(
      writerGroup.membership,
      incarnation.pgcl.get(group) ?? cluster.firstLsn,
    );
  }

  /**
   * Records the state that the checks of later events compare against. Called after the checks have
   * run.
   */
  afterChecks(event: AuroraEvent): void {
    const { envelope, sent } = event;
    this.#ledger.application.onSent(event, this.#ledger.world);
    const disk = this.#ledger.currentDisk;
    if (disk !== null) this.#recordSegmentState(disk);
    else this.#recordWriterPositions(envelope);
    for (const each of sent)
      if (each.type === 'REPLY') this.#onReply(each);
      else if (each.type === 'WRITE' || (each.type === 'POINTS' && each.message.needsAck))
        this.#ledger.ackRequestedUs.set(each.to, each.sentUs);
  }

  /**
   * Records each truncation range when it first appears. That is usually at the metadata service,
   * but may be at a segment.
   */
  #recordTruncations({ notes }: AuroraEvent): void {
    for (const note of notes)
      if (note.type === 'range-recorded') this.#recordTruncation(note, Math.max(...note.tails));
    const disk = this.#ledger.currentDisk;
    if (disk === null) return;
    const segment = this.#ledger.segmentState(disk.id);
    if (segment === null || segment.ranges.length === disk.ranges.length) return;
    for (const range of segment.ranges) this.#recordTruncation(range);
    const last = segment.ranges[segment.ranges.length - 1];
    const timeline = last && this.#ledger.timelineForEpoch(last.epoch);
    if (timeline !== undefined) disk.truncate(timeline, segment.ranges);
  }

  #recordTruncation(range: TruncationRange, lastKept = range.above): void {
    const ledger = this.#ledger;
    if (ledger.timelineForEpoch(range.epoch) !== undefined) return;
    ledger.forkTimeline(range);
    this.#hooks.onTruncation({ ...range, lastKept });
  }

  /** Starts a new writer incarnation if the instance has just opened the volume in a new epoch. */
  #detectOpenedWriter(instance: string): void {
    const ledger = this.#ledger;
    const writer = ledger.writerState(instance);
    if (writer?.recovery) ledger.sessions.onPromoted(instance);
    if (writer === null || ledger.activeIncarnation(instance) !== undefined) return;
    if (!ledger.isOpen(instance)) return;
    const incarnation = ledger.addIncarnation(writer);
    this.#hooks.onWriterOpened(incarnation);
    for (const { id, membership, points } of writer.groups) {
      // Pass LSN 0: the new writer includes any joining segments in all of its writes, so adopting
      // the membership does not raise the LSN that those segments must catch up to.
      ledger.membershipHistory.onAdopted(membership, 0);
      // Accept the recovered PGCL without checking it. It was established by earlier quorums, whose
      // members may have changed since.
      incarnation.pgcl.set(id, points.pgcl);
    }
  }

  #onMtrClosed(instance: string, { records, mtr }: NoteOf<'mtr-closed'>): void {
    const writer = this.#ledger.activeIncarnation(instance);
    if (writer === undefined) return;
    // The same event may have advanced the VDL before it issued these records.
    this.#advanceVclAndVdl(instance);
    records.forEach((record, i) => {
      this.#hooks.onIssue({ record, mtr, isLastInMtr: i === records.length - 1, writer });
      writer.timeline.add(record);
    });
  }

  /** Records a completed disk write or gossip fill on the segment's shadow disk. */
  #onDiskDone(
    id: SegmentId,
    { message }: Envelope<DiskDoneMessage>,
    notes: readonly AuroraNote[],
  ): void {
    const { job } = message;
    const disk = this.#ledger.disk(id);
    // A write is rejected, and not stored, if the segment accepted a newer epoch while the write
    // was queued for the disk.
    const isStored = notes.some(({ type }) => type === 'persisted');
    if (job.kind === 'write' && isStored) disk.store(job.write.records);
    if (job.kind !== 'fill') return;
    const { blocks } = job.fill;
    // A full segment can adopt a peer's garbage collection point only if the peer also sent its
    // base pages. A tail segment needs no pages.
    const isTail = this.#ledger.segmentState(id)?.kind === 'tail';
    const usable = blocks !== null && (blocks.pages.length > 0 || isTail);
    if (usable) disk.rebase(blocks.floor);
    disk.store(job.fill.records);
  }

  /**
   * Updates the shadow disk when a segment is erased, starts hydrating, or is created for a new
   * protection group.
   */
  #onSegmentState({ segment, state }: NoteOf<'segment-state'>): void {
    const disk = this.#ledger.disk(segment);
    if (state === 'absent') disk.wipe();
    else if (state === 'hydrating') disk.isWiped = false;
    else if (state === 'complete' && disk.isWiped) disk.onGroupCreated();
  }

  /**
   * Resets a replica's progress to the writer's VDL when the replica attaches. It may apply more
   * redo in the same event.
   */
  #onAttached({ to, message }: Envelope<ReplicaAttachResponse>): void {
    const progress = this.#ledger.replicaProgress(to);
    const { vdl, epoch } = message;
    progress.timeline = this.#ledger.timelineForEpoch(epoch) ?? this.#ledger.timeline;
    progress.vdl = vdl;
    progress.lastRecordLsn = vdl;
  }

  #advanceVclAndVdl(instance: string): void {
    const writer = this.#ledger.writerState(instance);
    if (writer === null || !this.#ledger.isOpen(instance)) return;
    const { groups } = writer;
    this.#ledger
      .activeIncarnation(instance)
      ?.advance((group) => groups.at(group)?.points.pgcl ?? 0);
  }

  #recordSegmentState(disk: ShadowSegmentDisk): void {
    const segment = this.#ledger.segmentState(disk.id);
    if (segment === null) return;
    disk.pgmrpl = segment.pgmrpl;
    disk.epochs = segment.epochs;
    if (disk.floor === segment.floor) return;
    disk.setGcFloor(segment.floor);
    if (segment.kind === 'full') raiseTo(this.#ledger.coalescedLsn, segment.group, segment.floor);
  }

  /** Records the writer's PGMRPL and PGCL, so that later events can be checked for decreases. */
  #recordWriterPositions({ to, message }: AuroraEnvelope): void {
    const writer = this.#ledger.writerState(to);
    const incarnation = this.#ledger.activeIncarnation(to);
    if (writer === null || incarnation === undefined || !this.#ledger.isOpen(to)) return;
    incarnation.pgmrpl = minReadPoint(writer);
    const group = writer.groups.at(affectedGroup(message));
    if (group !== undefined) incarnation.pgcl.set(group.id, group.points.pgcl);
  }

  #onReply(envelope: Envelope<QueryReply>): void {
    const ledger = this.#ledger;
    const { from, message } = envelope;
    ledger.sessions.onReply(envelope);
    const { commit, result, session } = message;
    if (commit !== null) ledger.maxAckedLsn = Math.max(ledger.maxAckedLsn, commit.lsn);
    if (session === null) return;
    const select = ledger.pendingSelects(from).get(session);
    ledger.pendingSelects(from).delete(session);
    if (select === undefined || result === null) return;
    ledger.maxReadLsn = Math.max(
      ledger.maxReadLsn,
      ledger.timelineOf(from).lastConsistencyPoint(select.lsn),
    );
  }
}
