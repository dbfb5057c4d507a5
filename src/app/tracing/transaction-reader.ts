import type { WriteProgress } from '../../analysis/requests/write/write-progress.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { comparisonOptionsFor } from '../../sim/aurora/settings/instance-settings.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import { bootstrapVolume } from '../../sim/database/volume.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { findEvent } from './find-event.ts';
import { txnStartComparator } from './find-record.ts';
import type { TransactionTrace } from './transaction-trace.ts';
import { createTraceTarget, TransactionTracer } from './transaction-tracer.ts';

/**
 * The result of looking up a transaction at the playhead: its trace (`found`), or the reason there
 * is none.
 */
export type TransactionLookup =
  | { readonly kind: 'found'; readonly trace: TransactionTrace }
  /** The transaction begins after the playhead. */
  | { readonly kind: 'future'; readonly at: Position }
  /** The transaction predates the run. Its changes are part of the initial volume. */
  | { readonly kind: 'before-run' }
  /** The transaction does not begin in the computed part of the run. */
  | { readonly kind: 'unknown' };

/**
 * How many events to search backward from a transaction's first change to its statement, which may
 * have waited for pages or locks.
 */
const MAX_LOOKBACK_EVENTS = 5_000;
/**
 * How many events after the transaction ends to keep waiting for acks from the remaining segments.
 */
const MAX_STRAGGLER_EVENTS = 20_000;
const EVENTS_PER_YIELD = 128;

/**
 * Builds the trace of one transaction up to the playhead, even if its events have been evicted from
 * the cache.
 */
export class TransactionReader {
  readonly #player: RunPlayer;
  readonly #txn: TxnId;
  #run: Run | null = null;
  #startEvent: AuroraEvent | 'never' | 'not yet' = 'not yet';
  /**
   * The number of the event in which the statement arrived. `#lastReadIndex` is the number of the
   * last event read.
   */
  #firstEventIndex = 0;
  #lastReadIndex = 0;
  #tracer: TransactionTracer | null = null;

  constructor(player: RunPlayer, txn: TxnId) {
    this.#player = player;
    this.#txn = txn;
  }

  /**
   * Looks up the transaction at the playhead. Reads only the events since the previous call, unless
   * the playhead moved backward or the run changed.
   */
  *read(): SlicedTask<TransactionLookup> {
    const run = this.#player.run();
    const { config } = run.scenario;
    if (
      this.#txn <
      bootstrapVolume(config.volume, config, comparisonOptionsFor(config.engine)).nextTxn
    )
      return { kind: 'before-run' };
    if (run !== this.#run) this.#startEvent = 'not yet';
    this.#run = run;
    if (this.#startEvent === 'not yet') yield* this.#findStart();
    if (typeof this.#startEvent === 'string') return { kind: 'unknown' };
    const { count, timeUs, n } = this.#startEvent;
    if (count > this.#player.count()) return { kind: 'future', at: { timeUs, n } };
    return { kind: 'found', trace: (yield* this.#readTo(this.#player.count())).result() };
  }

  /** Returns the transaction's progress as of an event, or null if its start cannot be found. */
  *progressAt(count: number): SlicedTask<WriteProgress | null> {
    yield* this.#findStart();
    return typeof this.#startEvent === 'string' ? null : (yield* this.#readTo(count)).progress();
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

  *#readTo(currentCount: number): SlicedTask<TransactionTracer> {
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
    return tracer;
  }
}

const sessionIn = (event: AuroraEvent, txn: TxnId): number | null =>
  event.notes.flatMap((note) =>
    note.type === 'transaction-begun' && note.txn === txn ? [note.session] : [],
  )[0] ?? null;

const isStatementOfSession = (event: AuroraEvent, session: number | null): boolean =>
  event.notes.some((note) => note.type === 'statement' && note.session === session);
