import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import { bootstrapVolume } from '../../sim/database/volume.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/errand.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { findEvent } from './find-event.ts';
import { beginningOf } from './find-record.ts';
import { Follower, followSubject } from './follow.ts';
import type { Following } from './following.ts';

/** What is known of a transaction at the present moment. */
export type TransactionLookup =
  | { readonly kind: 'told'; readonly following: Following }
  /** It begins later. */
  | { readonly kind: 'ahead'; readonly at: Position }
  /** What it wrote came with the volume. */
  | { readonly kind: 'older' }
  /** Nobody has begun it, as far as the run is computed. */
  | { readonly kind: 'unknown' };

/** Events between a statement and its first change, which may wait for pages or locks. */
const FARTHEST_BACK = 5_000;
/** Copies that say nothing for so many events after the answer are not waited for. */
const FARTHEST_ON = 20_000;
/** Events read between two looks at the clock. */
const CHUNK = 128;

/** Tells what became of one transaction up to the present moment, however long ago it was. */
export class TransactionReader {
  readonly #player: RunPlayer;
  readonly #txn: TxnId;
  #run: Run | null = null;
  #begun: AuroraEvent | 'never' | 'not yet' = 'not yet';
  /** Where its statement came in, and how far it was read from there. */
  #first = 0;
  #count = 0;
  #follower: Follower | null = null;

  constructor(player: RunPlayer, txn: TxnId) {
    this.#player = player;
    this.#txn = txn;
  }

  /** Only what has happened since it was asked last is read. */
  *now(): SlicedTask<TransactionLookup> {
    const run = this.#player.run();
    const { config } = run.scenario;
    if (this.#txn < bootstrapVolume(config.volume, config).nextTxn) return { kind: 'older' };
    if (run !== this.#run) this.#begun = 'not yet';
    this.#run = run;
    if (this.#begun === 'not yet') yield* this.#find();
    if (typeof this.#begun === 'string') return { kind: 'unknown' };
    const { count, timeUs, n } = this.#begun;
    if (count > this.#player.count()) return { kind: 'ahead', at: { timeUs, n } };
    return { kind: 'told', following: yield* this.#follow() };
  }

  *#find(): SlicedTask {
    this.#follower = null;
    this.#begun = yield* findEvent(this.#player, beginningOf(this.#txn));
    if (typeof this.#begun === 'string') return;
    const { count } = this.#begun;
    const session = sessionIn(this.#begun, this.#txn);
    this.#first = count;
    for (let at = count; at > Math.max(0, count - FARTHEST_BACK); at--) {
      const event = this.#player.eventAt(at);
      if (event && isStatementOfSession(event, session)) {
        this.#first = at;
        return;
      }
      if (at % CHUNK === 0) yield;
    }
  }

  *#follow(): SlicedTask<Following> {
    const now = this.#player.count();
    if (this.#follower === null || now < this.#count) {
      this.#follower = new Follower(followSubject(this.#player, this.#txn));
      this.#count = this.#first - 1;
    }
    const follower = this.#follower;
    while (this.#count < now && !follower.isOver(this.#count - FARTHEST_ON)) {
      this.#count++;
      const event = this.#player.eventAt(this.#count);
      if (event) follower.read(event);
      if (this.#count % CHUNK === 0) yield;
    }
    return follower.result();
  }
}

const notesOf = ({ notes }: AuroraEvent): readonly AuroraNote[] => notes;

const sessionIn = (event: AuroraEvent, txn: TxnId): number | null =>
  notesOf(event).flatMap((note) =>
    note.type === 'transaction-begun' && note.txn === txn ? [note.session] : [],
  )[0] ?? null;

const isStatementOfSession = (event: AuroraEvent, session: number | null): boolean =>
  notesOf(event).some((note) => note.type === 'statement' && note.session === session);
