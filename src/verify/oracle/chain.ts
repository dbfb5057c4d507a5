import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';

/** Records in order of LSN: the whole volume's, or one group's. */
export class RecordChain {
  readonly #records: LogRecord[] = [];
  /** Where the volume starts: what stands before the first record. */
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

  /** Index of the first record above an LSN; the ends are asked about most. */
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

  /** The last LSN at or below another. */
  lastLsnUpTo(lsn: Lsn): Lsn {
    return this.#records[this.indexAbove(lsn) - 1]?.lsn ?? this.#firstLsn;
  }

  recordsUpTo(lsn: Lsn): readonly LogRecord[] {
    return this.#records.slice(0, this.indexAbove(lsn));
  }
}
