import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';

/** A list of redo records in LSN order, for the whole volume or for one protection group. */
export class RecordChain {
  readonly #records: LogRecord[] = [];
  /** The volume's starting LSN, which precedes the first record. */
  readonly #firstLsn: Lsn;

  constructor(firstLsn: Lsn) {
    this.#firstLsn = firstLsn;
  }

  get length(): number {
    return this.#records.length;
  }

  push(record: LogRecord): void {
    this.#records.push(record);
  }

  at(index: number): LogRecord | undefined {
    return this.#records[index];
  }

  get lastLsn(): Lsn {
    return this.#records[this.#records.length - 1]?.lsn ?? this.#firstLsn;
  }

  /** Returns the index of the first record above `lsn`. */
  indexAbove(lsn: Lsn): number {
    return countUpTo(this.#records, lsn);
  }

  /**
   * Returns the LSN of the last record at or below `lsn`, or the volume's starting LSN if there is
   * none.
   */
  lastLsnUpTo(lsn: Lsn): Lsn {
    return this.#records[this.indexAbove(lsn) - 1]?.lsn ?? this.#firstLsn;
  }

  recordsUpTo(lsn: Lsn): readonly LogRecord[] {
    return this.#records.slice(0, this.indexAbove(lsn));
  }
}

/**
 * Returns the number of records at or below `lsn`. Lookups of the newest record are the most
 * common, and skip the binary search.
 */
export function countUpTo(records: readonly { readonly lsn: Lsn }[], lsn: Lsn): number {
  let high = records.length;
  if ((records[high - 1]?.lsn ?? 0) <= lsn) return high;
  let low = 0;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((records[middle]?.lsn ?? 0) <= lsn) low = middle + 1;
    else high = middle;
  }
  return low;
}
