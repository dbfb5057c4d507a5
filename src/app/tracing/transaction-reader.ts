import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import { bootstrapVolume } from '../../sim/database/volume.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { findEvent } from './find-event.ts';
import { txnStartComparator } from './find-record.ts';
import type { TransactionTrace } from './transaction-trace.ts';
import { createTraceTarget, TransactionTracer } from './transaction-tracer.ts';

/** What is known of a transaction at the present moment. */
export type TransactionLookup =
  | { readonly kind: 'told'; readonly trace: TransactionTrace }
  /** It begins later. */
  | { readonly kind: 'ahead'; readonly at: Position }
  /** What it wrote came with the volume. */
  | { readonly kind: 'older' }
  /** Nobody has begun it, as far as the run is computed. */
  | { readonly kind: 'unknown' };

/** Events between a statement and its first change, which may wait for pages or locks. */
const MAX_LOOKBACK_EVENTS = 5_000;
/** Copies that say nothing for so many events after the answer are not waited for. */
const MAX_STRAGGLER_EVENTS = 20_000;
/** Events read between two looks at the clock. */
const EVENTS_PER_YIELD = 128;

/** Tells what became of one transaction up to the present moment, however long ago it was. */
export class TransactionReader {
  readonly #player: RunPlayer;
  readonly #txn: TxnId;
  #run: Run | null = null;
  #startEvent: AuroraEvent | 'never' | 'not yet' = 'not yet';
  /** Where its statement came in, and how far it was read from there. */
  #firstEventIndex = 0;
  #lastReadIndex = 0;
  #tracer: TransactionTracer | null = null;

  constructor(player: RunPlayer, txn: TxnId) {
    this.#player = player;
    this.#txn = txn;
  }

  /** Only what has happened since it was asked last is read. */
  *read(): SlicedTask<TransactionLookup> {
    const run = this.#player.run();
    const { config } = run.scenario;
    if (this.#txn < bootstrapVolume(config.volume, config).nextTxn) return { kind: 'older' };
    if (run !== this.#run) this.#startEvent = 'not yet';
    this.#run = run;
    if (this.#startEvent === 'not yet') yield* this.#findStart();
    if (typeof this.#startEvent === 'string') return { kind: 'unknown' };
    const { count, timeUs, n } = this.#startEvent;
    if (count > this.#player.count()) return { kind: 'ahead', at: { timeUs, n } };
    return { kind: 'told', trace: yield* this.#trace() };
  }

  *#findStart(): SlicedTask {
    this.#tracer = null;
    this.#startEvent = yield* findEvent(this.#player, txnStartComparator(this.#txn));
    if (typeof this.#startEvent === 'string') return;
    const { count } = this.#startEvent;
    const session = sessionIn(this.#startEvent, this.#txn);
    this.#firstEventIndex = count;
    for (let at = count; at > Math.max(0, count - MAX_LOOKBACK_EVENTS); at--) {
      const event = this.#player.eventAt(at);
      if (event && isStatementOfSession(event, session)) {
        this.#firstEventIndex = at;
        return;
      }
      if (at % EVENTS_PER_YIELD === 0) yield;
    }
  }

  *#trace(): SlicedTask<TransactionTrace> {
    const currentCount = this.#player.count();
    if (this.#tracer === null || currentCount < this.#lastReadIndex) {
      this.#tracer = new TransactionTracer(createTraceTarget(this.#player, this.#txn));
      this.#lastReadIndex = this.#firstEventIndex - 1;
    }
    const tracer = this.#tracer;
    while (
      this.#lastReadIndex < currentCount &&
      !tracer.isFinished(this.#lastReadIndex - MAX_STRAGGLER_EVENTS)
    ) {
      this.#lastReadIndex++;
      const event = this.#player.eventAt(this.#lastReadIndex);
      if (event) tracer.onEvent(event);
      if (this.#lastReadIndex % EVENTS_PER_YIELD === 0) yield;
    }
    return tracer.result();
  }
}

const notesOf = ({ notes }: AuroraEvent): readonly AuroraNote[] => notes;

const sessionIn = (event: AuroraEvent, txn: TxnId): number | null =>
  notesOf(event).flatMap((note) =>
    note.type === 'transaction-begun' && note.txn === txn ? [note.session] : [],
  )[0] ?? null;

const isStatementOfSession = (event: AuroraEvent, session: number | null): boolean =>
  notesOf(event).some((note) => note.type === 'statement' && note.session === session);
