import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import { formatLsnRange } from '../../sim/aurora/narration/words.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import {
  type HostId,
  hostOfSegment,
  INITIAL_WRITER_ID,
  parseSegmentId,
  type SegmentId,
} from '../../sim/aurora/volume/topology.ts';
import type { Lsn, SessionId, TxnId } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Position } from '../../sim/engine/time.ts';
import { runningReplicas } from '../../status/components/machines.ts';
import type { RunPlayer } from '../run/run-player.ts';
import {
  type Following,
  type FollowPoint,
  type FollowSubject,
  type SegmentAck,
  type StageKind,
  TITLES,
  type TransactionFailure,
} from './following.ts';

const KINDS = Object.keys(TITLES) as readonly StageKind[];

interface Stage {
  doneAt: Position | null;
  points: FollowPoint[];
}

/** Reads the events of a run in order and keeps what belongs to one transaction. */
export class Follower {
  readonly #subject: FollowSubject;
  readonly #stages: Readonly<Record<StageKind, Stage>>;
  /** The newest record of the write in each protection group it touches. */
  readonly #tails = new Map<GroupId, Lsn>();
  readonly #records: LogRecord[] = [];
  #acks: readonly SegmentAck[] = [];
  readonly #sent = new Set<GroupId>();
  readonly #stored = new Set<SegmentId>();
  readonly #acked = new Set<SegmentId>();
  readonly #sealed = new Set<GroupId>();
  /** How many copies can answer. */
  readonly #members = new Map<GroupId, number>();
  readonly #caughtUp = new Set<ActorId>();
  readonly #statements = new Map<SessionId, FollowPoint>();
  #session: SessionId | null = null;
  #instance: ActorId = INITIAL_WRITER_ID;
  #commitLsn: Lsn | null = null;
  #failure: TransactionFailure | null = null;
  /** The event with which it was answered, or ended badly. */
  #endedWith: number | null = null;
  #at: Position = { timeUs: 0, n: 0 };
  #event = 0;

  constructor(subject: FollowSubject) {
    this.#subject = subject;
    const stage = (): Stage => ({ doneAt: null, points: [] });
    this.#stages = Object.fromEntries(KINDS.map((kind) => [kind, stage()])) as Record<
      StageKind,
      Stage
    >;
  }

  /** Nothing is left to come of it, or what is left was not heard of since an event. */
  isOver(since: number): boolean {
    const isAllDone = KINDS.every((kind) => this.#stages[kind].doneAt !== null);
    const isAllAcked = [...this.#tails.keys()].every(
      (group) => this.#count(this.#acked, group) >= (this.#members.get(group) ?? 1),
    );
    return (isAllDone && isAllAcked) || (this.#endedWith !== null && this.#endedWith < since);
  }

  read({ count, timeUs, n, notes }: AuroraEvent): void {
    this.#at = { timeUs, n };
    this.#event = count;
    for (const note of notes) this.#note(note);
  }

  result(): Following {
    const stages = KINDS.map((kind) => {
      const { doneAt, points } = this.#stages[kind];
      return { kind, title: TITLES[kind], done: doneAt !== null, doneAt, points: [...points] };
    });
    return {
      txn: this.#subject.txn,
      session: this.#session,
      records: [...this.#records],
      acks: this.#acks,
      stages,
      present: stages.find(({ done }) => !done)?.kind ?? null,
      failure: this.#failure,
    };
  }

  #note(note: AuroraNote): void {
    switch (note.type) {
      case 'statement':
        this.#statement(note);
        break;
      case 'transaction-begun':
        this.#begun(note);
        break;
      case 'mtr-closed':
        this.#closed(note);
        break;
      case 'commit-queued':
        this.#queued(note);
        break;
      case 'batch-sent':
        this.#left(note);
        break;
      case 'persisted':
      case 'gossip-filled':
        this.#onPersisted(note);
        break;
      case 'acked':
        this.#acknowledged(note);
        break;
      case 'vdl':
        this.#durable(note.to);
        break;
      case 'commit-returned':
        this.#returned(note);
        break;
      case 'replica-applied':
      case 'replica-skipped':
        this.#reachedReplica(note);
        break;
      case 'read-view':
        this.#seenBy(note);
        break;
      case 'rolled-back':
        if (note.txn === this.#subject.txn) this.#ended('rolled back');
        break;
      case 'range-recorded':
        this.#annulled(note);
        break;
      case 'fenced':
        this.#cutOff(note.instance);
        break;
      case 'instance':
        if (note.state === 'down') this.#cutOff(note.instance);
    }
  }

  #add(kind: StageKind, where: ActorId, text: string, segment: SegmentId | null = null): void {
    this.#stages[kind].points.push({ where, segment, at: this.#at, text });
  }

  #finish(kind: StageKind): void {
    this.#stages[kind].doneAt ??= this.#at;
  }

  /** Statements come before anybody knows which transaction they will begin. */
  #statement({ instance, session, text }: NoteOf<'statement'>): void {
    const point = { where: instance, segment: null, at: this.#at, text };
    if (session === this.#session && this.#commitLsn === null) {
      this.#stages.statement.points.push(point);
    } else this.#statements.set(session, point);
  }

  #begun({ txn, session }: NoteOf<'transaction-begun'>): void {
    if (txn !== this.#subject.txn) return;
    this.#session = session;
    const statement = this.#statements.get(session);
    if (statement) {
      this.#stages.statement.points.push(statement);
      this.#instance = statement.where;
    }
    this.#finish('statement');
  }

  #closed({ txn, records }: NoteOf<'mtr-closed'>): void {
    if (txn !== this.#subject.txn) return;
    // Bare records are asked for by nobody.
    this.#finish('statement');
    this.#records.push(...records);
    for (const { group, lsn } of records) {
      this.#tails.set(group, lsn);
      this.#beginAnew(group);
    }
    const first = records[0]?.lsn ?? 0;
    const last = records.at(-1)?.lsn ?? 0;
    const text = formatLsnRange(first, last);
    this.#add('records', this.#instance, text);
  }

  /** A newer record of the group is not sent, stored or acknowledged because an older one was. */
  #beginAnew(group: GroupId): void {
    const isOf = (id: SegmentId | null): boolean =>
      id !== null && parseSegmentId(id).group === group;
    this.#sent.delete(group);
    this.#sealed.delete(group);
    this.#acks = this.#acks.filter(({ segment }) => !isOf(segment));
    for (const set of [this.#stored, this.#acked]) {
      for (const segment of set) if (isOf(segment)) set.delete(segment);
    }
    for (const stage of [this.#stages.stored, this.#stages.acknowledged, this.#stages.stragglers]) {
      stage.points = stage.points.filter(({ segment }) => !isOf(segment));
    }
  }

  #queued({ txn, lsn }: NoteOf<'commit-queued'>): void {
    if (txn !== this.#subject.txn) return;
    this.#commitLsn = lsn;
    this.#finish('records');
    // Everything may have left, and even arrived, while the statement was still running.
    this.#check();
  }

  #left({ group, first, last }: NoteOf<'batch-sent'>): void {
    if (!this.#records.some(({ lsn }) => first <= lsn && lsn <= last)) return;
    this.#add('sent', this.#instance, `to the segments of PG ${group}`);
    const tail = this.#tails.get(group);
    if (tail !== undefined && tail <= last) this.#sent.add(group);
    this.#check();
  }

  #onPersisted(note: NoteOf<'persisted'> | NoteOf<'gossip-filled'>): void {
    const { segment, first, last, sclTo } = note;
    const tail = this.#tails.get(parseSegmentId(segment).group);
    if (tail === undefined || this.#stored.has(segment)) return;
    if (sclTo < tail && !(first <= tail && tail <= last)) return;
    this.#stored.add(segment);
    const late = this.#sealed.has(parseSegmentId(segment).group);
    const how = note.type === 'persisted' ? 'on disk' : `from ${this.#host(note.peer)} by gossip`;
    this.#add(late ? 'stragglers' : 'stored', this.#host(segment), how, segment);
    this.#check();
  }

  #acknowledged({ segment, host, scl, copies, members, needed }: NoteOf<'acked'>): void {
    const { group } = parseSegmentId(segment);
    const tail = this.#tails.get(group);
    if (tail === undefined || scl < tail || this.#acked.has(segment)) return;
    this.#acked.add(segment);
    this.#members.set(group, members);
    const place = [...this.#acked].filter((id) => parseSegmentId(id).group === group).length;
    const late = place > needed;
    const text = `ack ${place} of ${members}`;
    this.#add(late ? 'stragglers' : 'acknowledged', host, text, segment);
    const seals = copies >= needed && !this.#sealed.has(group);
    this.#acks = [...this.#acks, { segment, host, at: this.#at, seals }];
    if (seals) this.#sealed.add(group);
    this.#check();
  }

  #durable(to: Lsn): void {
    if (this.#commitLsn === null || to < this.#commitLsn || this.#stages.durable.doneAt) return;
    this.#add('durable', this.#instance, `durable up to LSN ${to}`);
    this.#finish('durable');
  }

  #returned({ txn, waitedUs }: NoteOf<'commit-returned'>): void {
    if (txn !== this.#subject.txn) return;
    const text = `after ${(waitedUs / 1_000).toFixed(3)} ms`;
    this.#add('returned', this.#instance, text);
    this.#finish('returned');
    this.#endedWith = this.#event;
    if (this.#subject.replicas.length === 0) this.#finish('replicas');
  }

  #ended(failure: TransactionFailure): void {
    this.#failure = failure;
    this.#endedWith = this.#event;
  }

  /** Its writer is gone: whoever opens the volume next finds out what is left of it. */
  #cutOff(instance: ActorId): void {
    const isInProgress = this.#records.length > 0 && this.#endedWith === null;
    if (isInProgress && instance === this.#instance) this.#failure = 'unheard';
  }

  #annulled({ above, upTo }: NoteOf<'range-recorded'>): void {
    const last = this.#commitLsn ?? this.#records[0]?.lsn ?? 0;
    const wasAcknowledged = this.#stages.returned.doneAt !== null;
    if (!wasAcknowledged && above < last && last <= upTo) this.#ended('lost');
  }

  #reachedReplica(note: NoteOf<'replica-applied'> | NoteOf<'replica-skipped'>): void {
    if (!this.#records.some(({ lsn }) => lsn === note.lsn)) return;
    const what = note.type === 'replica-applied' ? 'applies' : 'skips';
    this.#add('replicas', note.replica, `${what} LSN ${note.lsn}`);
  }

  #seenBy({ replica, to }: NoteOf<'read-view'>): void {
    if (this.#commitLsn === null || to < this.#commitLsn || this.#caughtUp.has(replica)) return;
    this.#caughtUp.add(replica);
    this.#add('replicas', replica, `reads as of LSN ${to}`);
    if (this.#subject.replicas.every((id) => this.#caughtUp.has(id))) this.#finish('replicas');
  }

  /** Stages that are done when every group the write touches is. Only once all records are cut. */
  #check(): void {
    if (this.#commitLsn === null) return;
    const groups = [...this.#tails.keys()];
    const stored = (group: GroupId): number => this.#count(this.#stored, group);
    if (groups.every((group) => this.#sent.has(group))) this.#finish('sent');
    if (groups.every((group) => stored(group) >= 4)) this.#finish('stored');
    if (groups.every((group) => this.#sealed.has(group))) this.#finish('acknowledged');
    if (groups.every((group) => stored(group) === 6)) this.#finish('stragglers');
  }

  #count(segments: ReadonlySet<SegmentId>, group: GroupId): number {
    return [...segments].filter((id) => parseSegmentId(id).group === group).length;
  }

  #host(segment: SegmentId): HostId {
    return this.#subject.hostOf(segment);
  }
}

/** What has to be known to follow a transaction of a run from now on. */
export function followSubject(player: Pick<RunPlayer, 'run' | 'view'>, txn: TxnId): FollowSubject {
  const { hostsPerZone } = player.run().scenario.config;
  return {
    txn,
    replicas: runningReplicas(player.view()).map(({ id }) => id),
    hostOf: (segment) => hostOfSegment(hostsPerZone, segment),
  };
}
