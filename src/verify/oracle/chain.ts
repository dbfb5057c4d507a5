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

  /**
   * Returns the index of the first record above `lsn`. Lookups at the end of the chain are the most
   * common, and skip the binary search.
   */
  indexAbove(lsn: Lsn): number {
    const records = this.#records;
    let high = records.length;
    if (this.lastLsn <= lsn) return high;
    let low = 0;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((records[middle]?.lsn ?? 0) > lsn) high = middle;
      else low = middle + 1;
    }
    return low;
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
