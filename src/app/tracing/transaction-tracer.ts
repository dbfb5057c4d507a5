import { positionOf } from '../../analysis/events/step.ts';
import {
  advanceWriteProgress,
  hasSurvivedRecovery,
  holdsInEveryGroup,
  newWriteProgress,
  type WriteProgress,
} from '../../analysis/requests/write/write-progress.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { groupOfSegment } from '../../sim/aurora/narration/format.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import {
  INITIAL_WRITER_ID,
  parseSegmentId,
  type SegmentId,
} from '../../sim/aurora/volume/topology.ts';
import type { SessionId, TxnId } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Position } from '../../sim/engine/time.ts';
import { runningReplicas } from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';
import {
  type SegmentAck,
  TRACE_STAGES,
  type TraceStageKind,
  type TraceTarget,
  type TransactionFailure,
  type TransactionTrace,
} from './transaction-trace.ts';

function failureOf(write: WriteProgress): TransactionFailure | null {
  if (write.isRolledBack) return 'rolled back';
  if (write.isLost) return write.isConfirmed ? 'commit lost' : 'lost';
  if (write.isConfirmed) return null;
  if (hasSurvivedRecovery(write)) return 'survived';
  return write.isInterrupted ? 'no reply' : null;
}

/**
 * Builds the trace of one transaction from the run's events, which it must receive in order.
 * `WriteProgress` decides how far the transaction has come. The tracer adds when.
 */
export class TransactionTracer {
  readonly #target: TraceTarget;
  #write: WriteProgress;
  readonly #doneAt = new Map<TraceStageKind, Position>();
  #acks: readonly SegmentAck[] = [];
  /** The number of segments in each protection group, which is the number of acks to expect. */
  readonly #memberCounts = new Map<GroupId, number>();
  readonly #caughtUpReplicas = new Set<ActorId>();
  readonly #latestStatements = new Map<SessionId, NoteOf<'statement'>>();
  #statements: readonly string[] = [];
  #session: SessionId | null = null;
  /** The number of the event in which the transaction's outcome was decided. */
  #endEventIndex: number | null = null;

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
    const isAllDone = this.#doneAt.size === TRACE_STAGES.length && isAllAcked;
    return isAllDone || (this.#endEventIndex !== null && this.#endEventIndex < since);
  }

  onEvent(event: AuroraEvent): void {
    if (event.notes.length === 0) return;
    const at = positionOf(event);
    for (const note of event.notes) this.#onNote(note, at);
    for (const kind of TRACE_STAGES)
      if (!this.#doneAt.has(kind) && this.#isStageDone(kind)) this.#doneAt.set(kind, at);
    const failure = failureOf(this.#write);
    if (this.#write.isConfirmed || (failure && failure !== 'no reply'))
      this.#endEventIndex ??= event.count;
  }

  progress = (): WriteProgress => this.#write;

  result(): TransactionTrace {
    return {
      txn: this.#target.txn,
      session: this.#session,
      statements: this.#statements,
      records: this.#write.logged,
      acks: this.#acks,
      doneAt: Object.fromEntries(this.#doneAt),
      failure: failureOf(this.#write),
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

  #onNote(note: AuroraNote, at: Position): void {
    if (note.type === 'statement') this.#onStatement(note);
    else if (note.type === 'transaction-begun') this.#onTransactionBegun(note);
    else if (note.type === 'read-view') this.#onReadView(note);
    const before = this.#write;
    this.#write = advanceWriteProgress(before, note);
    if (this.#write !== before) this.#onProgress(note, at);
  }

  /** Updates the acks after a note that has advanced the transaction. */
  #onProgress(note: AuroraNote, at: Position): void {
    if (note.type === 'acked') {
      const { segment, host, members } = note;
      this.#memberCounts.set(groupOfSegment(segment), members);
      this.#acks = [...this.#acks, { segment, host, at, completesQuorum: false }];
    } else if (note.type === 'pgcl') {
      const last = this.#acks.findLast(({ segment }) => groupOfSegment(segment) === note.group);
      this.#acks = this.#acks.map((ack) =>
        ack === last ? { ...ack, completesQuorum: true } : ack,
      );
    } else if (note.type === 'mtr-closed') {
      // A group's earlier acks do not cover its new record.
      const current = this.#write.groups.flatMap(({ acked }) => acked);
      this.#acks = this.#acks.filter(({ segment }) => current.includes(segment));
    }
  }

  /**
   * A statement arrives before its transaction has an ID, so the latest statement of each session
   * is saved until then.
   */
  #onStatement(note: NoteOf<'statement'>): void {
    const isOpen = this.#write.commitLsn === null && failureOf(this.#write) === null;
    if (note.session === this.#session && isOpen)
      this.#statements = [...this.#statements, note.text];
    else this.#latestStatements.set(note.session, note);
  }

  #onTransactionBegun({ txn, session }: NoteOf<'transaction-begun'>): void {
    if (txn !== this.#target.txn) return;
    this.#session = session;
    const statement = this.#latestStatements.get(session);
    if (!statement) return;
    this.#statements = [statement.text];
    this.#write = newWriteProgress(statement.instance, txn);
  }

  #onReadView({ replica, to }: NoteOf<'read-view'>): void {
    const { commitLsn, isLost } = this.#write;
    if (!isLost && to >= (commitLsn ?? Infinity)) this.#caughtUpReplicas.add(replica);
  }
}

/** Returns the `TraceTarget` for a transaction, using the current replicas and quorum rules. */
export function createTraceTarget(player: Pick<RunPlayer, 'view'>, txn: TxnId): TraceTarget {
  const view = player.view();
  return {
    txn,
    replicas: runningReplicas(view).map(({ id }) => id),
    isWriteQuorum: (group, segments) => {
      const quorum = view.groups[group]?.write;
      const members = segments.map((id) => parseSegmentId(id).member);
      return quorum !== undefined && satisfiesQuorum(quorum, (member) => members.includes(member));
    },
  };
}
