import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn, TxnId } from '../../sim/database/ids.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';
import { type EventComparator, findEvent } from './find-event.ts';

const recordsIn = (event: AuroraEvent): readonly LogRecord[] =>
  event.notes.flatMap((note) => (note.type === 'mtr-closed' ? note.records : []));

/**
 * Returns 0 if `numbers` contains the target, null if it is empty, and otherwise the first number
 * minus the target.
 */
const compareToTarget = (numbers: readonly number[], target: number): number | null => {
  const [first] = numbers;
  if (first === undefined) return null;
  return numbers.includes(target) ? 0 : first - target;
};

/**
 * Returns the transaction that a note starts, if any. An MTR written without SQL is its own
 * transaction, and its last LSN serves as the ID.
 */
const txnsStartedBy = (note: AuroraNote): readonly TxnId[] => {
  const isBare = note.type === 'mtr-closed' && note.records.at(-1)?.lsn === note.txn;
  return note.type === 'transaction-begun' || isBare ? [note.txn] : [];
};

export const txnStartComparator =
  (txn: TxnId): EventComparator =>
  (event) =>
    compareToTarget(event.notes.flatMap(txnsStartedBy), txn);

export const recordLsnComparator =
  (lsn: Lsn): EventComparator =>
  (event) =>
    compareToTarget(
      recordsIn(event).map((record) => record.lsn),
      lsn,
    );

export class LogRecordReader {
  readonly #player: ReadonlyPlayer;
  readonly #lsn: Lsn;
  #run: Run | null = null;
  #found: AuroraEvent | 'never' | 'not yet' = 'not yet';

  constructor(player: ReadonlyPlayer, lsn: Lsn) {
    this.#player = player;
    this.#lsn = lsn;
  }

  /**
   * Returns the record, or null if it is part of the initial volume or has not been written yet.
   */
  *read(): SlicedTask<LogRecord | null> {
    const run = this.#player.run();
    const isTarget = ({ lsn }: LogRecord): boolean => lsn === this.#lsn;
    if (run !== this.#run || this.#found === 'not yet')
      this.#found = yield* findEvent(this.#player, recordLsnComparator(this.#lsn));
    this.#run = run;
    return typeof this.#found === 'string' ? null : (recordsIn(this.#found).find(isTarget) ?? null);
  }
}
