import { positionOf } from '../../analysis/history/step.ts';
import {
  advanceWriteProgress,
  type GroupProgress,
  hasSurvivedRecovery,
  holdsInEveryGroup,
  newWriteProgress,
  type WriteProgress,
} from '../../analysis/history/write-progress.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { formatLsnRange, groupOfSegment } from '../../sim/aurora/narration/format.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import {
  hostOfSegment,
  INITIAL_WRITER_ID,
  parseSegmentId,
  type SegmentId,
} from '../../sim/aurora/volume/topology.ts';
import type { SessionId, TxnId } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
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

function failureOf(write: WriteProgress): TransactionFailure | null {
  if (write.isRolledBack) return 'rolled back';
  if (write.isLost) return write.isConfirmed ? 'commit lost' : 'lost';
  if (write.isConfirmed) return null;
  if (hasSurvivedRecovery(write)) return 'survived';
  return write.isInterrupted ? 'no reply' : null;
}

/**
 * Builds the trace of one transaction from the run's events, which it must receive in order.
 * `WriteProgress` decides how far the transaction has come. The tracer adds when and where.
 */
export class TransactionTracer {
  readonly #target: TraceTarget;
  #write: WriteProgress;
  readonly #doneAt = new Map<TraceStageKind, Position>();
  #points: { readonly kind: TraceStageKind; readonly point: TracePoint }[] = [];
  readonly #records: LogRecord[] = [];
  #acks: readonly SegmentAck[] = [];
  /** The number of segments in each protection group, which is the number of acks to expect. */
  readonly #memberCounts = new Map<GroupId, number>();
  readonly #caughtUpReplicas = new Set<ActorId>();
  readonly #statements = new Map<SessionId, TracePoint>();
  #session: SessionId | null = null;
  /** The number of the event in which the transaction's outcome was decided. */
  #endEventIndex: number | null = null;
  #at: Position = START_POSITION;

  constructor(target: TraceTarget) {
    this.#target = target;
    this.#write = newWriteProgress(INITIAL_WRITER_ID, target.txn);
  }

  /**
   * True if every stage is complete and every segment has acknowledged, or if the transaction ended
   * before event number `since`.
   */
  isFinished(since: number): boolean {
    const isAllAcked = this.#write.groups.every(({ id, acked }) => this.#isWholeGroup(id, acked));
    const isAllDone = this.#doneAt.size === STAGE_KINDS.length && isAllAcked;
    return isAllDone || (this.#endEventIndex !== null && this.#endEventIndex < since);
  }

  onEvent(event: AuroraEvent): void {
    if (event.notes.length === 0) return;
    this.#at = positionOf(event);
    for (const note of event.notes) this.#onNote(note);
    for (const kind of STAGE_KINDS)
      if (!this.#doneAt.has(kind) && this.#isStageDone(kind)) this.#doneAt.set(kind, this.#at);
    const failure = failureOf(this.#write);
    if (this.#write.isConfirmed || (failure && failure !== 'no reply'))
      this.#endEventIndex ??= event.count;
  }

  result(): TransactionTrace {
    const stages = STAGE_KINDS.map((kind) => ({
      kind,
      title: TRACE_STAGE_TITLES[kind],
      done: this.#doneAt.has(kind),
      doneAt: this.#doneAt.get(kind) ?? null,
      points: this.#points.filter((each) => each.kind === kind).map(({ point }) => point),
    }));
    const failure = failureOf(this.#write);
    return {
      txn: this.#target.txn,
      session: this.#session,
      records: [...this.#records],
      acks: this.#acks,
      stages,
      currentStage: failure ? null : (stages.find(({ done }) => !done)?.kind ?? null),
      failure,
    };
  }

  #isStageDone(kind: TraceStageKind): boolean {
    const write = this.#write;
    const { replicas, isWriteQuorum } = this.#target;
    switch (kind) {
      case 'statement':
        // Records written without SQL have no statement.
        return this.#session !== null || write.records.length > 0;
      case 'records':
        return write.commitLsn !== null;
      case 'sent':
        return holdsInEveryGroup(write, ({ isSent }) => isSent);
      case 'stored':
        return holdsInEveryGroup(
          write,
          ({ id, stored, hasQuorum }) => hasQuorum || isWriteQuorum(id, stored),
        );
      case 'acknowledged':
        return holdsInEveryGroup(write, ({ hasQuorum }) => hasQuorum);
      case 'durable':
        return write.isDurable;
      case 'returned':
        return write.isConfirmed;
      case 'replicas':
        return write.isConfirmed && replicas.every((id) => this.#caughtUpReplicas.has(id));
      case 'stragglers':
        return holdsInEveryGroup(write, ({ id, stored }) => this.#isWholeGroup(id, stored));
    }
  }

  #isWholeGroup(group: GroupId, segments: readonly SegmentId[]): boolean {
    return segments.length >= (this.#memberCounts.get(group) ?? Infinity);
  }

  #onNote(note: AuroraNote): void {
    if (note.type === 'statement') this.#onStatement(note);
    else if (note.type === 'transaction-begun') this.#onTransactionBegun(note);
    else if (note.type === 'batch-sent') this.#onBatchSent(note);
    else if (note.type === 'read-view') this.#onReadView(note);
    else if (note.type === 'replica-applied' || note.type === 'replica-skipped')
      this.#onReplicaRecord(note);
    const before = this.#write;
    this.#write = advanceWriteProgress(before, note);
    if (this.#write !== before) this.#onProgress(note);
  }

  /** Records a note that has advanced the transaction. */
  #onProgress(note: AuroraNote): void {
    const { instance } = this.#write;
    switch (note.type) {
      case 'mtr-closed':
        this.#onRecordsLogged(note.records);
        break;
      case 'persisted':
        this.#addSegmentPoint('stored', note.segment, 'on disk');
        break;
      case 'gossip-filled':
        this.#addSegmentPoint(
          'stored',
          note.segment,
          `from ${this.#target.hostOf(note.peer)} by gossip`,
        );
        break;
      case 'acked':
        this.#onAck(note);
        break;
      case 'pgcl': {
        const last = this.#acks.findLast(({ segment }) => groupOfSegment(segment) === note.group);
        this.#acks = this.#acks.map((ack) =>
          ack === last ? { ...ack, completesQuorum: true } : ack,
        );
        break;
      }
      case 'vdl':
        this.#addPoint('durable', instance, `durable up to LSN ${note.to}`);
        break;
      case 'commit-returned':
        this.#addPoint('returned', instance, `after ${(note.waitedUs / 1_000).toFixed(3)} ms`);
    }
  }

  #addPoint(
    kind: TraceStageKind,
    actor: ActorId,
    text: string,
    segment: SegmentId | null = null,
  ): void {
    this.#points.push({ kind, point: { actor, segment, at: this.#at, text } });
  }

  #groupOf(segment: SegmentId): GroupProgress | undefined {
    return this.#write.groups.find(({ id }) => id === groupOfSegment(segment));
  }

  #addSegmentPoint(kind: TraceStageKind, segment: SegmentId, text: string): void {
    const stage = this.#groupOf(segment)?.hasQuorum ? 'stragglers' : kind;
    this.#addPoint(stage, this.#target.hostOf(segment), text, segment);
  }

  /**
   * A statement arrives before its transaction has an ID, so the latest statement of each session
   * is saved until then.
   */
  #onStatement({ instance, session, text }: NoteOf<'statement'>): void {
    const isOpen = this.#write.commitLsn === null && failureOf(this.#write) === null;
    if (session === this.#session && isOpen) this.#addPoint('statement', instance, text);
    else this.#statements.set(session, { actor: instance, segment: null, at: this.#at, text });
  }

  #onTransactionBegun({ txn, session }: NoteOf<'transaction-begun'>): void {
    if (txn !== this.#target.txn) return;
    this.#session = session;
    const point = this.#statements.get(session);
    if (!point) return;
    this.#points.push({ kind: 'statement', point });
    this.#write = newWriteProgress(point.actor, txn);
  }

  /** Drops the acks of each group that gets a new record, because they do not cover that record. */
  #onRecordsLogged(records: readonly LogRecord[]): void {
    this.#records.push(...records);
    const isCurrent = (segment: SegmentId | null): boolean =>
      segment === null || !records.some(({ group }) => group === groupOfSegment(segment));
    this.#acks = this.#acks.filter(({ segment }) => isCurrent(segment));
    this.#points = this.#points.filter(({ point }) => isCurrent(point.segment));
    const text = formatLsnRange(records[0]?.lsn ?? 0, records.at(-1)?.lsn ?? 0);
    this.#addPoint('records', this.#write.instance, text);
  }

  #onBatchSent({ group, first, last }: NoteOf<'batch-sent'>): void {
    if (
      this.#records.some(
        (record) => record.group === group && first <= record.lsn && record.lsn <= last,
      )
    )
      this.#addPoint('sent', this.#write.instance, `to the segments of PG ${group}`);
  }

  #onAck({ segment, host, members }: NoteOf<'acked'>): void {
    this.#memberCounts.set(groupOfSegment(segment), members);
    const text = `ack ${this.#groupOf(segment)?.acked.length} of ${members}`;
    this.#addSegmentPoint('acknowledged', segment, text);
    this.#acks = [...this.#acks, { segment, host, at: this.#at, completesQuorum: false }];
  }

  #onReplicaRecord(note: NoteOf<'replica-applied' | 'replica-skipped'>): void {
    if (!this.#write.records.includes(note.lsn)) return;
    const verb = note.type === 'replica-applied' ? 'applies' : 'skips';
    this.#addPoint('replicas', note.replica, `${verb} LSN ${note.lsn}`);
  }

  #onReadView({ replica, to }: NoteOf<'read-view'>): void {
    const { commitLsn, isLost } = this.#write;
    if (isLost || to < (commitLsn ?? Infinity) || this.#caughtUpReplicas.has(replica)) return;
    this.#caughtUpReplicas.add(replica);
    this.#addPoint('replicas', replica, `reads as of LSN ${to}`);
  }
}

/** Returns the `TraceTarget` for a transaction, using the current replicas and quorum rules. */
export function createTraceTarget(
  player: Pick<RunPlayer, 'run' | 'view'>,
  txn: TxnId,
): TraceTarget {
  const { hostsPerZone } = player.run().scenario.config;
  const view = player.view();
  return {
    txn,
    replicas: runningReplicas(view).map(({ id }) => id),
    hostOf: (segment) => hostOfSegment(hostsPerZone, segment),
    isWriteQuorum: (group, segments) => {
      const quorum = view.groups[group]?.write;
      const members = segments.map((id) => parseSegmentId(id).member);
      return quorum !== undefined && satisfiesQuorum(quorum, (member) => members.includes(member));
    },
  };
}
