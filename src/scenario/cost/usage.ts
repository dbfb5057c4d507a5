import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { WriteBatchMessage } from '../../sim/aurora/messages/messages.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import { recordBytes } from '../../sim/aurora/volume/record-bytes.ts';
import type { PageNo } from '../../sim/database/ids.ts';
import { pageIndexesInBitmap } from '../../sim/database/pages/layout.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** Log is billed in units of this size, as one write I/O each. */
const WRITE_IO_BYTES = 4_096;

/** The write I/Os of log that leaves at one moment: small records share a unit, and what is larger takes several. */
export const billedWriteIos = (bytes: number): number => Math.ceil(bytes / WRITE_IO_BYTES);

/** What a run used of what AWS bills by use, counted event by event. */
export class UsageMeter {
  /** Up to here each group's log is counted: copies, and what is sent again, are not billed again. */
  readonly #countedLsn = new Map<GroupId, number>();
  /** Pages that tables have given back, and that none has taken again. */
  readonly #freedPages = new Set<PageNo>();
  #fromUs: Micros | null = null;
  #writeIos = 0;
  #readIos = 0;
  #logBytes = 0;

  /** Since when it counts: the run's beginning, or what is left of its accounts. */
  get fromUs(): Micros {
    return this.#fromUs ?? 0;
  }
  get writeIos(): number {
    return this.#writeIos;
  }
  /** Pages that came from storage because an instance did not have them, over all instances. */
  get readIos(): number {
    return this.#readIos;
  }
  /** Of log, each record once. */
  get logBytes(): number {
    return this.#logBytes;
  }

  get freedPages(): number {
    return this.#freedPages.size;
  }

  read({ count, timeUs, notes, sent }: AuroraEvent): void {
    this.#fromUs ??= count > 1 ? timeUs : 0;
    for (const { type, message } of sent) if (type === 'WRITE') this.#countWrite(message);
    for (const { type } of notes) if (type === 'page-admitted') this.#readIos++;
  }

  #countWrite({ group, records }: WriteBatchMessage): void {
    const last = records.at(-1);
    const countedLsn = this.#countedLsn.get(group) ?? 0;
    if (last === undefined || last.lsn <= countedLsn) return;
    this.#countedLsn.set(group, last.lsn);
    const newRecords = records.filter(({ lsn }) => lsn > countedLsn);
    for (const { page, delta } of newRecords) {
      if (delta.kind === 'use-page') this.#freedPages.delete(page + delta.index);
      if (delta.kind === 'free-pages')
        for (const i of pageIndexesInBitmap(delta.freed)) this.#freedPages.add(page + i);
    }
    const bytes = totalRecordBytes(newRecords);
    this.#logBytes += bytes;
    this.#writeIos += billedWriteIos(bytes);
  }
}

/** The storage that is billed: every group, less what DROP and TRUNCATE have given back. */
export const billedVolumeBytes = (
  { freedPages }: UsageMeter,
  groups: number,
  { segmentBytes, pagesPerGroup }: ClusterConfig,
): number => (groups - freedPages / pagesPerGroup) * segmentBytes;

const totalRecordBytes = (records: readonly LogRecord[]): number =>
  records.reduce((sum, record) => sum + recordBytes(record), 0);
