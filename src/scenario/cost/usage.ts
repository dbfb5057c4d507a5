import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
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
export const writeIosOf = (bytes: number): number => Math.ceil(bytes / WRITE_IO_BYTES);

/** What a run used of what AWS bills by use, counted event by event. */
export class Usage {
  /** Up to here each group's log is counted: copies, and what is sent again, are not billed again. */
  readonly #counted = new Map<GroupId, number>();
  /** Pages that tables have given back, and that none has taken again. */
  readonly #freed = new Set<PageNo>();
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
    return this.#freed.size;
  }

  read({ count, timeUs, notes, sent }: AuroraEvent): void {
    this.#fromUs ??= count > 1 ? timeUs : 0;
    for (const { type, message } of sent) if (type === 'WRITE') this.#written(message);
    for (const { type } of notes) if (type === 'page-admitted') this.#readIos++;
  }

  #written({ group, records }: WriteBatchMessage): void {
    const last = records.at(-1);
    const counted = this.#counted.get(group) ?? 0;
    if (last === undefined || last.lsn <= counted) return;
    this.#counted.set(group, last.lsn);
    const fresh = records.filter(({ lsn }) => lsn > counted);
    for (const { page, delta } of fresh) {
      if (delta.kind === 'use-page') this.#freed.delete(page + delta.index);
      if (delta.kind === 'free-pages')
        for (const i of pageIndexesInBitmap(delta.freed)) this.#freed.add(page + i);
    }
    const bytes = bytesOf(fresh);
    this.#logBytes += bytes;
    this.#writeIos += writeIosOf(bytes);
  }
}

/** The storage that is billed: every group, less what DROP and TRUNCATE have given back. */
export const volumeBytesOf = (
  { freedPages }: Usage,
  groups: number,
  { segmentBytes, pagesPerGroup }: ClusterConfig,
): number => (groups - freedPages / pagesPerGroup) * segmentBytes;

const bytesOf = (records: readonly LogRecord[]): number =>
  records.reduce((sum, record) => sum + recordBytes(record), 0);
