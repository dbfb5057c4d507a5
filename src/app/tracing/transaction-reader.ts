import type { IndexedWrite } from '../../analysis/writes/indexed-write.ts';
import { WriteIndex } from '../../analysis/writes/write-index.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import {
  comparisonOptionsFor,
  initialVolumeSpec,
} from '../../sim/aurora/settings/instance-settings.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import { bootstrapVolume } from '../../sim/database/volume.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';
import { findEvent } from './find-event.ts';
import { txnStartComparator } from './find-record.ts';
import { type TransactionTrace, traceOf } from './transaction-trace.ts';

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
/** How many events to read after the transaction's last milestone, once its outcome is decided. */
const MAX_STRAGGLER_EVENTS = 20_000;
/** More writes than this do not begin within those events. */
const REPLAYED_WRITE_COUNT = 2_000;
const EVENTS_PER_YIELD = 128;

/**
 * Finds one transaction's record at the playhead. The player's index has those of the user's recent
 * writes. For any other, this replays the transaction's span of the run into an index of its own.
 */
export class TransactionReader {
  readonly #player: ReadonlyPlayer;
  readonly #txn: TxnId;
  #run: Run | null = null;
  #startEvent: AuroraEvent | 'never' | 'not yet' = 'not yet';
  /** The number of the event in which the statement arrived. */
  #firstCount = 0;
  #replay: { readonly writes: WriteIndex; count: number; write?: IndexedWrite | undefined } | null =
    null;

  constructor(player: ReadonlyPlayer, txn: TxnId) {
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
      bootstrapVolume(initialVolumeSpec(config), config, comparisonOptionsFor(config.engine))
        .nextTxn
    )
      return { kind: 'before-run' };
    const own = this.#player.writes().own.find(({ txn }) => txn === this.#txn);
    if (own) return this.#found(own);
    if (run !== this.#run) this.#startEvent = 'not yet';
    this.#run = run;
    if (this.#startEvent === 'not yet') yield* this.#findStart();
    if (typeof this.#startEvent === 'string') return { kind: 'unknown' };
    const { count, timeUs, n } = this.#startEvent;
    if (count > this.#player.count()) return { kind: 'future', at: { timeUs, n } };
    const write = yield* this.#replayTo(this.#player.count());
    return write ? this.#found(write) : { kind: 'unknown' };
  }

  #found(write: IndexedWrite): TransactionLookup {
    const view = this.#player.view();
    const trace = this.#player.inspect((world) => traceOf(this.#txn, write, view, world));
    return { kind: 'found', trace };
  }

  *#findStart(): SlicedTask {
    this.#replay = null;
    this.#startEvent = yield* findEvent(this.#player, txnStartComparator(this.#txn));
    if (typeof this.#startEvent === 'string') return;
    const { count } = this.#startEvent;
    const session = sessionIn(this.#startEvent, this.#txn);
    this.#firstCount = count;
    for (let at = count; at > Math.max(0, count - MAX_LOOKBACK_EVENTS); at--) {
      const event = this.#player.eventAt(at);
      if (event && isStatementOfSession(event, session)) {
        this.#firstCount = at;
        return;
      }
      if (at % EVENTS_PER_YIELD === 0) yield;
    }
  }

  *#replayTo(count: number): SlicedTask<IndexedWrite | undefined> {
    if (!this.#replay || count < this.#replay.count)
      this.#replay = { writes: new WriteIndex(REPLAYED_WRITE_COUNT), count: this.#firstCount - 1 };
    const replay = this.#replay;
    while (replay.count < Math.min(count, lastCountOf(replay.write))) {
      const event = this.#player.eventAt(++replay.count);
      if (event) replay.writes.read(event);
      const isSame = ({ id, txn }: IndexedWrite): boolean =>
        replay.write ? id === replay.write.id : txn === this.#txn;
      replay.write = replay.writes.changed.find(isSame) ?? replay.write;
      if (replay.count % EVENTS_PER_YIELD === 0) yield;
    }
    return replay.write;
  }
}

/** Returns the number of the last event that is worth simulating again for a write. */
function lastCountOf(write: IndexedWrite | undefined): number {
  if (
    !write ||
    !(write.isConfirmed || write.isRolledBack || write.isRecovered || write.isDiscarded)
  )
    return Infinity;
  return (write.milestones.last?.count ?? 0) + MAX_STRAGGLER_EVENTS;
}

const sessionIn = (event: AuroraEvent, txn: TxnId): number | null =>
  event.notes.flatMap((note) =>
    note.type === 'transaction-begun' && note.txn === txn ? [note.session] : [],
  )[0] ?? null;

const isStatementOfSession = (event: AuroraEvent, session: number | null): boolean =>
  event.notes.some((note) => note.type === 'statement' && note.session === session);
