import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { formatLsnRange } from '../../sim/aurora/narration/format.ts';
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
import { runningReplicas } from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';
import {
  type SegmentAck,
  TRACE_STAGE_TITLES,
  type TracePoint,
  type TraceStageKind,
  type TraceTarget,
  type TransactionFailure,
  type TransactionTrace,
} from './transaction-trace.ts';

const STAGE_KINDS = Object.keys(TRACE_STAGE_TITLES) as readonly TraceStageKind[];

interface StageProgress {
  doneAt: Position | null;
  points: TracePoint[];
}

/** Builds the trace of one transaction from the run's events, which it must receive in order. */
export class TransactionTracer {
  readonly #target: TraceTarget;
  readonly #stages: Readonly<Record<TraceStageKind, StageProgress>>;
  /** The LSN of the transaction's latest record in each protection group that it writes to. */
  readonly #lastLsnByGroup = new Map<GroupId, Lsn>();
  readonly #records: LogRecord[] = [];
  #acks: readonly SegmentAck[] = [];
  readonly #sent = new Set<GroupId>();
  readonly #stored = new Set<SegmentId>();
  readonly #acked = new Set<SegmentId>();
  readonly #quorumReached = new Set<GroupId>();
  /** The number of segments in each protection group, which is the number of acks to expect. */
  readonly #memberCounts = new Map<GroupId, number>();
  readonly #caughtUpReplicas = new Set<ActorId>();
  readonly #statements = new Map<SessionId, TracePoint>();
  #session: SessionId | null = null;
  #instance: ActorId = INITIAL_WRITER_ID;
  #commitLsn: Lsn | null = null;
  #failure: TransactionFailure | null = null;
  /** The number of the event in which the commit was acknowledged or the transaction failed. */
  #endEventIndex: number | null = null;
  #at: Position = { timeUs: 0, n: 0 };
  #eventIndex = 0;

  constructor(target: TraceTarget) {
    this.#target = target;
    const stage = (): StageProgress => ({ doneAt: null, points: [] });
    this.#stages = Object.fromEntries(STAGE_KINDS.map((kind) => [kind, stage()])) as Record<
      TraceStageKind,
      StageProgress
    >;
  }

  /**
   * True if every stage is complete and every segment has acknowledged, or if the transaction ended
   * before event number `since`.
   */
  isFinished(since: number): boolean {
    const isAllDone = STAGE_KINDS.every((kind) => this.#stages[kind].doneAt !== null);
    const isAllAcked = [...this.#lastLsnByGroup.keys()].every(
      (group) => this.#countInGroup(this.#acked, group) >= (this.#memberCounts.get(group) ?? 1),
    );
    return (
      (isAllDone && isAllAcked) || (this.#endEventIndex !== null && this.#endEventIndex < since)
    );
  }

  onEvent({ count, timeUs, n, notes }: AuroraEvent): void {
    this.#at = { timeUs, n };
    this.#eventIndex = count;
    for (const note of notes) this.#onNote(note);
  }

  result(): TransactionTrace {
    const stages = STAGE_KINDS.map((kind) => {
      const { doneAt, points } = this.#stages[kind];
      return {
        kind,
        title: TRACE_STAGE_TITLES[kind],
        done: doneAt !== null,
        doneAt,
        points: [...points],
      };
    });
    return {
      txn: this.#target.txn,
      session: this.#session,
      records: [...this.#records],
      acks: this.#acks,
      stages,
      currentStage: stages.find(({ done }) => !done)?.kind ?? null,
      failure: this.#failure,
    };
  }

  #onNote(note: AuroraNote): void {
    switch (note.type) {
      case 'statement':
        this.#onStatement(note);
        break;
      case 'transaction-begun':
        this.#onTransactionBegun(note);
        break;
      case 'mtr-closed':
        this.#onMtrClosed(note);
        break;
      case 'commit-queued':
        this.#onCommitQueued(note);
        break;
      case 'batch-sent':
        this.#onBatchSent(note);
        break;
      case 'persisted':
      case 'gossip-filled':
        this.#onPersisted(note);
        break;
      case 'acked':
        this.#onAck(note);
        break;
      case 'vdl':
        this.#onVdlAdvanced(note.to);
        break;
      case 'commit-returned':
        this.#onCommitReturned(note);
        break;
      case 'replica-applied':
      case 'replica-skipped':
        this.#onReplicaRecord(note);
        break;
      case 'read-view':
        this.#onReadView(note);
        break;
      case 'rolled-back':
        if (note.txn === this.#target.txn) this.#fail('rolled back');
        break;
      case 'range-recorded':
        this.#onRangeAnnulled(note);
        break;
      case 'fenced':
        this.#onInstanceLost(note.instance);
        break;
      case 'instance':
        if (note.state === 'down') this.#onInstanceLost(note.instance);
    }
  }

  #addPoint(
    kind: TraceStageKind,
    actor: ActorId,
    text: string,
    segment: SegmentId | null = null,
  ): void {
    this.#stages[kind].points.push({ actor, segment, at: this.#at, text });
  }

  #finishStage(kind: TraceStageKind): void {
    this.#stages[kind].doneAt ??= this.#at;
  }

  /**
   * A statement arrives before its transaction has an ID, so the latest statement of each session
   * is saved until then.
   */
  #onStatement({ instance, session, text }: NoteOf<'statement'>): void {
    const point = { actor: instance, segment: null, at: this.#at, text };
    if (session === this.#session && this.#commitLsn === null) {
      this.#stages.statement.points.push(point);
    } else this.#statements.set(session, point);
  }

  #onTransactionBegun({ txn, session }: NoteOf<'transaction-begun'>): void {
    if (txn !== this.#target.txn) return;
    this.#session = session;
    const statement = this.#statements.get(session);
    if (statement) {
      this.#stages.statement.points.push(statement);
      this.#instance = statement.actor;
    }
    this.#finishStage('statement');
  }

  #onMtrClosed({ txn, records }: NoteOf<'mtr-closed'>): void {
    if (txn !== this.#target.txn) return;
    // Records written without SQL have no statement, so that stage completes here.
    this.#finishStage('statement');
    this.#records.push(...records);
    for (const { group, lsn } of records) {
      this.#lastLsnByGroup.set(group, lsn);
      this.#resetGroup(group);
    }
    const first = records[0]?.lsn ?? 0;
    const last = records.at(-1)?.lsn ?? 0;
    const text = formatLsnRange(first, last);
    this.#addPoint('records', this.#instance, text);
  }

  /**
   * Clears a protection group's progress when it gets a new record, because earlier sends and acks
   * do not cover that record.
   */
  #resetGroup(group: GroupId): void {
    const isInGroup = (id: SegmentId | null): boolean =>
      id !== null && parseSegmentId(id).group === group;
    this.#sent.delete(group);
    this.#quorumReached.delete(group);
    this.#acks = this.#acks.filter(({ segment }) => !isInGroup(segment));
    for (const set of [this.#stored, this.#acked]) {
      for (const segment of set) if (isInGroup(segment)) set.delete(segment);
    }
    for (const stage of [this.#stages.stored, this.#stages.acknowledged, this.#stages.stragglers]) {
      stage.points = stage.points.filter(({ segment }) => !isInGroup(segment));
    }
  }

  #onCommitQueued({ txn, lsn }: NoteOf<'commit-queued'>): void {
    if (txn !== this.#target.txn) return;
    this.#commitLsn = lsn;
    this.#finishStage('records');
    // The records may have been sent, and even acknowledged, while the statement was still running.
    this.#finishGroupStages();
  }

  #onBatchSent({ group, first, last }: NoteOf<'batch-sent'>): void {
    if (!this.#records.some(({ lsn }) => first <= lsn && lsn <= last)) return;
    this.#addPoint('sent', this.#instance, `to the segments of PG ${group}`);
    const lastLsn = this.#lastLsnByGroup.get(group);
    if (lastLsn !== undefined && lastLsn <= last) this.#sent.add(group);
    this.#finishGroupStages();
  }

  #onPersisted(note: NoteOf<'persisted'> | NoteOf<'gossip-filled'>): void {
    const { segment, first, last, sclTo } = note;
    const lastLsn = this.#lastLsnByGroup.get(parseSegmentId(segment).group);
    if (lastLsn === undefined || this.#stored.has(segment)) return;
    if (sclTo < lastLsn && !(first <= lastLsn && lastLsn <= last)) return;
    this.#stored.add(segment);
    const isStraggler = this.#quorumReached.has(parseSegmentId(segment).group);
    const text =
      note.type === 'persisted' ? 'on disk' : `from ${this.#hostOf(note.peer)} by gossip`;
    this.#addPoint(isStraggler ? 'stragglers' : 'stored', this.#hostOf(segment), text, segment);
    this.#finishGroupStages();
  }

  #onAck({ segment, host, scl, copies, members, needed }: NoteOf<'acked'>): void {
    const { group } = parseSegmentId(segment);
    const lastLsn = this.#lastLsnByGroup.get(group);
    if (lastLsn === undefined || scl < lastLsn || this.#acked.has(segment)) return;
    this.#acked.add(segment);
    this.#memberCounts.set(group, members);
    const ordinal = [...this.#acked].filter((id) => parseSegmentId(id).group === group).length;
    const isStraggler = ordinal > needed;
    const text = `ack ${ordinal} of ${members}`;
    this.#addPoint(isStraggler ? 'stragglers' : 'acknowledged', host, text, segment);
    const completesQuorum = copies >= needed && !this.#quorumReached.has(group);
    this.#acks = [...this.#acks, { segment, host, at: this.#at, completesQuorum }];
    if (completesQuorum) this.#quorumReached.add(group);
    this.#finishGroupStages();
  }

  #onVdlAdvanced(to: Lsn): void {
    if (this.#commitLsn === null || to < this.#commitLsn || this.#stages.durable.doneAt) return;
    this.#addPoint('durable', this.#instance, `durable up to LSN ${to}`);
    this.#finishStage('durable');
  }

  #onCommitReturned({ txn, waitedUs }: NoteOf<'commit-returned'>): void {
    if (txn !== this.#target.txn) return;
    const text = `after ${(waitedUs / 1_000).toFixed(3)} ms`;
    this.#addPoint('returned', this.#instance, text);
    this.#finishStage('returned');
    this.#endEventIndex = this.#eventIndex;
    if (this.#target.replicas.length === 0) this.#finishStage('replicas');
  }

  #fail(failure: TransactionFailure): void {
    this.#failure = failure;
    this.#endEventIndex = this.#eventIndex;
  }

  /**
   * Marks the transaction as unacknowledged if its writer fails. The next writer's recovery may
   * still find that it was lost.
   */
  #onInstanceLost(instance: ActorId): void {
    const isInProgress = this.#records.length > 0 && this.#endEventIndex === null;
    if (isInProgress && instance === this.#instance) this.#failure = 'no reply';
  }

  #onRangeAnnulled({ above, upTo }: NoteOf<'range-recorded'>): void {
    const last = this.#commitLsn ?? this.#records[0]?.lsn ?? 0;
    const wasAcknowledged = this.#stages.returned.doneAt !== null;
    if (!wasAcknowledged && above < last && last <= upTo) this.#fail('lost');
  }

  #onReplicaRecord(note: NoteOf<'replica-applied'> | NoteOf<'replica-skipped'>): void {
    if (!this.#records.some(({ lsn }) => lsn === note.lsn)) return;
    const verb = note.type === 'replica-applied' ? 'applies' : 'skips';
    this.#addPoint('replicas', note.replica, `${verb} LSN ${note.lsn}`);
  }

  #onReadView({ replica, to }: NoteOf<'read-view'>): void {
    if (this.#commitLsn === null || to < this.#commitLsn || this.#caughtUpReplicas.has(replica))
      return;
    this.#caughtUpReplicas.add(replica);
    this.#addPoint('replicas', replica, `reads as of LSN ${to}`);
    if (this.#target.replicas.every((id) => this.#caughtUpReplicas.has(id)))
      this.#finishStage('replicas');
  }

  /**
   * Completes the stages that all of the transaction's protection groups have passed. Does nothing
   * until the commit is queued, because more records may follow.
   */
  #finishGroupStages(): void {
    if (this.#commitLsn === null) return;
    const groups = [...this.#lastLsnByGroup.keys()];
    const stored = (group: GroupId): number => this.#countInGroup(this.#stored, group);
    if (groups.every((group) => this.#sent.has(group))) this.#finishStage('sent');
    if (groups.every((group) => stored(group) >= 4)) this.#finishStage('stored');
    if (groups.every((group) => this.#quorumReached.has(group))) this.#finishStage('acknowledged');
    if (groups.every((group) => stored(group) === 6)) this.#finishStage('stragglers');
  }

  #countInGroup(segments: ReadonlySet<SegmentId>, group: GroupId): number {
    return [...segments].filter((id) => parseSegmentId(id).group === group).length;
  }

  #hostOf(segment: SegmentId): HostId {
    return this.#target.hostOf(segment);
  }
}

/** Returns the `TraceTarget` for a transaction, using the replicas that are currently running. */
export function createTraceTarget(
  player: Pick<RunPlayer, 'run' | 'view'>,
  txn: TxnId,
): TraceTarget {
  const { hostsPerZone } = player.run().scenario.config;
  return {
    txn,
    replicas: runningReplicas(player.view()).map(({ id }) => id),
    hostOf: (segment) => hostOfSegment(hostsPerZone, segment),
  };
}
