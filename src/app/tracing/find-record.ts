import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { type EventComparator, findEvent } from './find-event.ts';

const notesOf = ({ notes }: AuroraEvent): readonly AuroraNote[] => notes;

const recordsIn = (event: AuroraEvent): readonly LogRecord[] =>
  notesOf(event).flatMap((note) => (note.type === 'mtr-closed' ? note.records : []));

/** The first of these numbers before or after one, or that it is among them. */
const compareToTarget = (numbers: readonly number[], target: number): number | null => {
  const [first] = numbers;
  if (first === undefined) return null;
  return numbers.includes(target) ? 0 : first - target;
};

/** Bare records are a transaction of their own, called by its last LSN. */
const txnsStartedBy = (note: AuroraNote): readonly TxnId[] => {
  const isBare = note.type === 'mtr-closed' && note.records.at(-1)?.lsn === note.txn;
  return note.type === 'transaction-begun' || isBare ? [note.txn] : [];
};

/** Tells where a transaction got its number. */
export const txnStartComparator =
  (txn: TxnId): EventComparator =>
  (event) =>
    compareToTarget(notesOf(event).flatMap(txnsStartedBy), txn);

/** Tells where a record was written. */
export const recordLsnComparator =
  (lsn: Lsn): EventComparator =>
  (event) =>
    compareToTarget(
      recordsIn(event).map((record) => record.lsn),
      lsn,
    );

/** Finds a record as it was written. */
export class LogRecordReader {
  readonly #player: RunPlayer;
  readonly #lsn: Lsn;
  #run: Run | null = null;
  #found: AuroraEvent | 'never' | 'not yet' = 'not yet';

  constructor(player: RunPlayer, lsn: Lsn) {
    this.#player = player;
    this.#lsn = lsn;
  }

  /** Null for one that came with the volume, or has yet to come. */
  *read(): SlicedTask<LogRecord | null> {
    const run = this.#player.run();
    const isTarget = ({ lsn }: LogRecord): boolean => lsn === this.#lsn;
    if (run !== this.#run || this.#found === 'not yet')
      this.#found = yield* findEvent(this.#player, recordLsnComparator(this.#lsn));
    this.#run = run;
    return typeof this.#found === 'string' ? null : (recordsIn(this.#found).find(isTarget) ?? null);
  }
}
