import type {
  AuroraEnvelope,
  AuroraEvent,
  AuroraMessage,
} from '../../sim/aurora/aurora-happening.ts';
import { isSegment } from '../../sim/aurora/cluster/cluster.ts';
import { currentMembership } from '../../sim/aurora/control/control-work.ts';
import type {
  DiskDoneMessage,
  QueryMessage,
  QueryReply,
  ReplicaAttachResponse,
} from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import { getControlPlane } from '../../sim/aurora/view/view-actors.ts';
import type { TruncationRange } from '../../sim/aurora/volume/epochs.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import { zoneOfHost } from '../../sim/aurora/volume/topology.ts';
import { minReadPoint } from '../../sim/aurora/writer/read-floor.ts';
import type { Envelope } from '../../sim/engine/happening.ts';
import type { Ledger } from './books.ts';
import type { SegmentDisk } from './copies.ts';
import type { Issue, Truncation } from './entries.ts';
import type { Incarnation } from './incarnation.ts';
import { remember, rememberAdmitted, rememberTurn } from './snapshots.ts';

/** Who wants to know before something enters the books. */
export interface Judges {
  issued(issue: Issue): void;
  truncated(truncation: Truncation): void;
  opened(writer: Incarnation): void;
}

/** The group whose PGCL an event may have moved; none for most. */
function groupMoved(message: AuroraMessage): number {
  if (message.type === 'ACK') return message.group;
  return message.type === 'MEMBERSHIP' ? message.membership.group : -1;
}

/** Writes into the books what each event says. */
export class LedgerUpdater {
  readonly #ledger: Ledger;
  readonly #judges: Judges;

  constructor(ledger: Ledger, judges: Judges) {
    this.#ledger = ledger;
    this.#judges = judges;
  }

  /** What has to be known before the event is judged. */
  before(event: AuroraEvent): void {
    const { envelope, accepted } = event;
    this.#ranges(event);
    this.#opened(envelope.to);
    for (const note of event.notes)
      if (note.type === 'mtr-closed') this.#issued(envelope.to, note);
      else if (note.type === 'segment-state') this.#filled(note);
    if (!accepted) return;
    if (envelope.type === 'DISK_DONE' && isSegment(envelope.to))
      this.#persisted(envelope.to, envelope, event.notes);
    else if (envelope.type === 'ATTACHED') this.#attached(envelope);
    this.#advance(envelope.to);
    if (envelope.type === 'QUERY') this.#onQuery(envelope);
    else if (envelope.type === 'RUN')
      rememberTurn(this.#ledger, envelope.to, envelope.message.session);
  }

  #onQuery(flight: Envelope<QueryMessage>): void {
    const ledger = this.#ledger;
    if (ledger.replicaIn(flight.to)) ledger.sessions.onQuery(flight, ledger.acknowledged);
    remember(ledger, flight.to, flight.message);
  }

  /** After a note was judged. */
  noted(note: AuroraNote): void {
    if (note.type === 'replica-applied' || note.type === 'replica-skipped')
      this.#ledger.replica(note.replica).at = note.lsn;
    else if (note.type === 'vdl')
      this.#ledger.reachedUs.set(note.to, this.#ledger.world.position.timeUs);
    else if (note.type === 'recovery' && note.phase === 'opening') this.#complete(note.instance);
    else if (note.type === 'read-view') this.#ledger.replica(note.replica).vdl = note.to;
    else if (note.type === 'read-admitted') rememberAdmitted(this.#ledger, note);
    else if (note.type === 'zone' || note.type === 'node') this.#powerChanged(note);
    else this.#changed(note);
  }

  #powerChanged(note: NoteOf<'zone' | 'node'>): void {
    const { outages, world } = this.#ledger;
    if (note.type === 'node') {
      if (note.state === 'restarting') outages.delete(zoneOfHost(note.host));
    } else if (note.state === 'restored') outages.delete(note.az);
    else if (!outages.has(note.az)) outages.set(note.az, world.position.timeUs);
  }

  /** A recovery is complete: the end of what it annulled is durable, without a record. */
  #complete(instance: string): void {
    const vdl = this.#ledger.writerIn(instance)?.volume.vdl;
    if (vdl !== undefined) this.#ledger.reachedUs.set(vdl, this.#ledger.world.position.timeUs);
  }

  /** Who keeps a group, and how many groups there are. */
  #changed(note: AuroraNote): void {
    const { changes, world } = this.#ledger;
    if (note.type === 'membership' || note.type === 'group-founded') {
      const { repair } = getControlPlane(world).context;
      changes.decided(currentMembership(repair, note.group), this.#ledger.durableIn(note.group));
    }
    if (note.type === 'membership-adopted') this.#adopted(note);
    else if (note.type === 'group-founded') {
      changes.groups = note.group + 1;
      changes.geometry = note.epoch;
    } else if (note.type === 'geometry') changes.geometry = note.epoch;
  }

  #adopted({ actor, group, epoch }: NoteOf<'membership-adopted'>): void {
    const { changes, cluster } = this.#ledger;
    if (isSegment(actor)) changes.recorded(actor, epoch);
    const seats = this.#ledger.writerIn(actor)?.groups.at(group);
    const life = this.#ledger.writing(actor);
    if (seats === undefined || life === undefined) return;
    changes.adopted(seats.membership, life.pgcl.get(group) ?? cluster.firstLsn);
  }

  /** After the event was judged. */
  after({ envelope, sent }: AuroraEvent): void {
    const disk = this.#ledger.currentDisk;
    if (disk !== null) this.#seen(disk);
    else this.#claimed(envelope);
    for (const each of sent) if (each.type === 'REPLY') this.#onReply(each);
  }

  /** What was annulled is learnt from whoever knows it first: the metadata service, as a rule. */
  #ranges({ notes }: AuroraEvent): void {
    for (const note of notes) if (note.type === 'range-recorded') this.#range(note);
    const disk = this.#ledger.currentDisk;
    if (disk === null) return;
    const segment = this.#ledger.segmentIn(disk.id);
    if (segment === null || segment.ranges.length === disk.ranges.length) return;
    for (const range of segment.ranges) this.#range(range);
    const last = segment.ranges[segment.ranges.length - 1];
    const line = last && this.#ledger.lineFrom(last.epoch);
    if (line !== undefined) disk.truncated(line, segment.ranges);
  }

  #range(range: TruncationRange): void {
    const ledger = this.#ledger;
    if (ledger.lineFrom(range.epoch) !== undefined) return;
    const { epoch, above, upTo } = range;
    const before = ledger.line;
    this.#judges.truncated({ epoch, above, upTo, before, after: ledger.truncated(range) });
  }

  /** An instance that has the volume open for the first time in this epoch. */
  #opened(instance: string): void {
    const ledger = this.#ledger;
    const writer = ledger.writerIn(instance);
    if (writer?.recovery) ledger.sessions.promoted(instance);
    if (writer === null || ledger.writing(instance) !== undefined) return;
    if (!ledger.isOpen(instance)) return;
    const life = ledger.opened(writer);
    this.#judges.opened(life);
    for (const { id, membership, points } of writer.groups) {
      // It went by these from its first write on: nothing became durable without whom they add.
      ledger.changes.adopted(membership, 0);
      // What recovery found durable was so by the quorums of then: members may have changed since.
      life.pgcl.set(id, points.pgcl);
    }
  }

  #issued(instance: string, { records, mtr }: NoteOf<'mtr-closed'>): void {
    const writer = this.#ledger.writing(instance);
    if (writer === undefined) return;
    // The event that issues may have moved VDL first.
    this.#advance(instance);
    records.forEach((record, i) => {
      this.#judges.issued({ record, mtr, last: i === records.length - 1, writer });
      writer.line.add(record);
    });
  }

  /** Whatever a disk has finished for a segment that is up is held from then on. */
  #persisted(
    id: SegmentId,
    { message }: Envelope<DiskDoneMessage>,
    notes: readonly AuroraNote[],
  ): void {
    const { job } = message;
    const disk = this.#ledger.disk(id);
    // A write that waited for the disk while a newer epoch was promised is refused, and not there.
    const isStored = notes.some(({ type }) => type === 'persisted');
    if (job.kind === 'write' && isStored) disk.keep(job.write.records);
    if (job.kind !== 'fill') return;
    const { blocks } = job.fill;
    // A full copy has no use for the floor of a peer that keeps no pages.
    const usable = blocks !== null && (blocks.pages.length > 0 || this.#isTail(id));
    if (usable) disk.rebase(blocks.floor);
    disk.keep(job.fill.records);
  }

  /** A copy that is emptied, or begins to be filled. */
  #filled({ segment, state }: NoteOf<'segment-state'>): void {
    const disk = this.#ledger.disk(segment);
    if (state === 'absent') disk.wiped();
    else if (state === 'hydrating') disk.isWiped = false;
    else if (state === 'complete' && disk.isWiped) disk.founded();
  }

  #isTail(id: SegmentId): boolean {
    return this.#ledger.segmentIn(id)?.kind === 'tail';
  }

  /** An attached replica begins at the writer's VDL, and may go on from there in the same event. */
  #attached({ to, message }: Envelope<ReplicaAttachResponse>): void {
    const progress = this.#ledger.replica(to);
    const { vdl, epoch } = message;
    progress.line = this.#ledger.lineFrom(epoch) ?? this.#ledger.line;
    progress.vdl = vdl;
    progress.at = vdl;
  }

  #advance(instance: string): void {
    const writer = this.#ledger.writerIn(instance);
    if (writer === null || !this.#ledger.isOpen(instance)) return;
    const { groups } = writer;
    this.#ledger.writing(instance)?.advance((group) => groups.at(group)?.points.pgcl ?? 0);
  }

  #seen(disk: SegmentDisk): void {
    const segment = this.#ledger.segmentIn(disk.id);
    if (segment === null) return;
    disk.pgmrpl = segment.pgmrpl;
    disk.epochs = segment.epochs;
    if (disk.floor === segment.floor) return;
    disk.collected(segment.floor);
    const { folded } = this.#ledger;
    if (segment.kind === 'full')
      folded.set(segment.group, Math.max(folded.get(segment.group) ?? 0, segment.floor));
  }

  /** What a writer claimed with this event it may not take back. */
  #claimed({ to, message }: AuroraEnvelope): void {
    const writer = this.#ledger.writerIn(to);
    const incarnation = this.#ledger.writing(to);
    if (writer === null || incarnation === undefined || !this.#ledger.isOpen(to)) return;
    incarnation.pgmrpl = minReadPoint(writer);
    const group = writer.groups.at(groupMoved(message));
    if (group !== undefined) incarnation.pgcl.set(group.id, group.points.pgcl);
  }

  #onReply(flight: Envelope<QueryReply>): void {
    const ledger = this.#ledger;
    const { from, message } = flight;
    ledger.sessions.onReply(flight);
    const { commit, result, session } = message;
    if (commit !== null) ledger.acknowledged = Math.max(ledger.acknowledged, commit.lsn);
    if (session === null) return;
    const select = ledger.pendingSelects(from).get(session);
    ledger.pendingSelects(from).delete(session);
    if (select === undefined || result === null) return;
    ledger.shown = Math.max(ledger.shown, ledger.lineOf(from).pointUpTo(select.lsn));
  }
}
