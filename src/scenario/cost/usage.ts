import { statementCpuUs } from '../../sim/aurora/access/vcpus.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { WriteBatchMessage } from '../../sim/aurora/messages/messages.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { totalRecordBytes } from '../../sim/aurora/volume/record-bytes.ts';
import { INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import type { PageNo } from '../../sim/database/ids.ts';
import { pageIndexesInBitmap } from '../../sim/database/pages/layout.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** Redo is billed at one write I/O per unit of this size. */
const WRITE_IO_BYTES = 4_096;

/**
 * Returns the billed write I/Os for one batch of redo. Small records in a batch share a unit, and a
 * large batch takes several.
 */
export const billedWriteIos = (bytes: number): number => Math.ceil(bytes / WRITE_IO_BYTES);

/** Adds up the vCPU time of a run's statements. Call `read` with each event, in order. */
class CpuMeter {
  #writer: ActorId = INITIAL_WRITER_ID;
  /** The time of all writers together, because a failover only moves the load. */
  #writerUs: Micros = 0;
  readonly #replicaUs = new Map<ActorId, Micros>();

  /** The vCPU time of the writer or of the busiest replica, whichever is more. */
  get busiestUs(): Micros {
    return Math.max(this.#writerUs, ...this.#replicaUs.values());
  }

  read({ envelope, notes }: AuroraEvent): void {
    for (const { type } of notes) {
      // Metering may begin after a failover, so a new record identifies the writer too.
      if (type === 'volume-opened' || type === 'mtr-closed') this.#writer = envelope.to;
      if (type === 'statement') this.#countStatement(envelope, notes);
    }
  }

  #countStatement({ type, message, to }: AuroraEvent['envelope'], notes: AuroraEvent['notes']) {
    const statement = type === 'QUERY' ? message.statement : type === 'FORWARD' && message.wants;
    if (typeof statement !== 'object') return;
    if (to === this.#writer) this.#writerUs += statementCpuUs(statement);
    else if (statement.kind === 'select' && !notes.some((note) => note.type === 'forwarded'))
      this.#replicaUs.set(to, (this.#replicaUs.get(to) ?? 0) + statementCpuUs(statement));
  }
}

/** Counts a run's billable usage. Call `read` with each event, in order. */
export class UsageMeter {
  readonly cpu = new CpuMeter();
  /**
   * The highest LSN counted for each protection group, so that the six copies and any retries are
   * billed only once.
   */
  readonly #countedLsn = new Map<GroupId, number>();
  /** Pages that tables have freed and that have not been reused. */
  readonly #freedPages = new Set<PageNo>();
  #fromUs: Micros | null = null;
  writeIos = 0;
  /** The number of pages read from storage on cache misses, summed over all instances. */
  readIos = 0;
  /** The bytes of redo written, counting each record once. */
  logBytes = 0;

  /**
   * The time when counting began: the start of the run, or the first event read if earlier events
   * were no longer available.
   */
  get fromUs(): Micros {
    return this.#fromUs ?? 0;
  }

  get freedPages(): number {
    return this.#freedPages.size;
  }

  read(event: AuroraEvent): void {
    const { count, timeUs, notes, sent } = event;
    this.cpu.read(event);
    this.#fromUs ??= count > 1 ? timeUs : 0;
    for (const { type, message } of sent) if (type === 'WRITE') this.#countWrite(message);
    for (const { type } of notes) if (type === 'page-admitted') this.readIos++;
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
    this.logBytes += bytes;
    this.writeIos += billedWriteIos(bytes);
  }
}

/**
 * Returns the billed storage in bytes: the size of all protection groups, minus the pages freed by
 * DROP and TRUNCATE.
 */
export const billedVolumeBytes = (
  { freedPages }: UsageMeter,
  groups: number,
  { segmentBytes, pagesPerGroup }: ClusterConfig,
): number => (groups - freedPages / pagesPerGroup) * segmentBytes;
