import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn, PageNo } from '../../sim/database/ids.ts';
import type { Page } from '../../sim/database/pages/page.ts';
import { applyRedo } from './apply-redo.ts';
import { RecordChain } from './chain.ts';
import { RowVersionStore } from './row-versions.ts';

/** What a volume begins with. */
export interface InitialVolume {
  readonly firstLsn: Lsn;
  readonly pages: ReadonlyMap<PageNo, Page>;
}

/** A page's records, and its image after some of them: all of the newest, and one in so many before. */
interface PageHistory {
  base: Page;
  readonly records: LogRecord[];
  readonly images: (Page | null)[];
}

/** Older images are made again from the last one kept before them: hardly anybody asks. */
const RECENT_IMAGES_CACHED = 32;
const IMAGE_CHECKPOINT_INTERVAL = 16;

/**
 * The volume as one straight line: every record that counts in one volume epoch, in order. Knows nothing
 * of segments, caches or quorums. A recovery makes a new line out of the surviving part of the old one.
 */
export class VolumeTimeline {
  /** The volume epoch whose writer goes on with it. */
  readonly epoch: number;
  readonly initial: InitialVolume;
  /** Every LSN at which the volume was declared consistent without a record: its start, ends of ranges. */
  readonly declaredPoints: readonly Lsn[];
  readonly log: RecordChain;
  readonly rows: RowVersionStore;
  readonly #chains = new Map<GroupId, RecordChain>();
  readonly #pageHistories = new Map<PageNo, PageHistory>();

  constructor(initial: InitialVolume, epoch: number, declaredPoints: readonly Lsn[]) {
    this.initial = initial;
    this.epoch = epoch;
    this.declaredPoints = declaredPoints;
    this.log = new RecordChain(initial.firstLsn);
    this.rows = new RowVersionStore(initial.pages);
  }

  add(record: LogRecord): void {
    this.log.push(record);
    this.chain(record.group).push(record);
    this.#pageHistory(record.page).records.push(record);
    this.rows.add(record);
  }

  /** The newest record; where the volume starts when there is none. */
  get lastLsn(): Lsn {
    return this.log.lastLsn;
  }

  chain(group: GroupId): RecordChain {
    let chain = this.#chains.get(group);
    if (chain === undefined) {
      chain = new RecordChain(this.initial.firstLsn);
      this.#chains.set(group, chain);
    }
    return chain;
  }

  /** The last record of a group at or below an LSN. */
  lastGroupLsnUpTo(group: GroupId, lsn: Lsn): Lsn {
    return this.chain(group).lastLsnUpTo(lsn);
  }

  record(lsn: Lsn): LogRecord | undefined {
    const record = this.log.at(this.log.indexAbove(lsn) - 1);
    return record?.lsn === lsn ? record : undefined;
  }

  /** The page's newest record at or below an LSN; its first LSN when it has none. */
  pageLsn(no: PageNo, lsn: Lsn = this.lastLsn): Lsn {
    const { base, records } = this.#pageHistory(no);
    return records[countUpTo(records, lsn) - 1]?.lsn ?? base.lsn;
  }

  /** The page as of an LSN: its first content and every record of it up to there. */
  page(no: PageNo, lsn: Lsn = this.lastLsn): Page {
    const history = this.#pageHistory(no);
    const recordCount = countUpTo(history.records, lsn);
    const { images, records } = history;
    // The newest image is always there.
    for (let i = images.length; i < recordCount; i++) {
      const record = records[i];
      if (record === undefined) break;
      images.push(applyRedo(images[i - 1] ?? history.base, no, record.lsn, record.delta));
      const old = i - RECENT_IMAGES_CACHED;
      if (old >= 0 && old % IMAGE_CHECKPOINT_INTERVAL !== 0) images[old] = null;
    }
    return reconstructPage(history, no, recordCount);
  }

  /** Pages that have content, from the start or since. */
  pageNumbers(): readonly PageNo[] {
    return [...new Set([...this.initial.pages.keys(), ...this.#pageHistories.keys()])];
  }

  /** Whether the volume was consistent at this LSN: the end of a mini-transaction, or declared so. */
  isConsistencyPoint(lsn: Lsn): boolean {
    return this.declaredPoints.includes(lsn) || this.record(lsn)?.cpl === true;
  }

  /** The last consistency point at or below an LSN. */
  lastConsistencyPoint(lsn: Lsn): Lsn {
    for (let i = this.log.indexAbove(lsn) - 1; ; i--) {
      const record = this.log.at(i);
      if (record === undefined) return this.initial.firstLsn;
      if (record.cpl) return record.lsn;
    }
  }

  /** What is left of the line when everything in (above, upTo] is annulled; LSNs go on above `upTo`. */
  fork(epoch: number, above: Lsn, upTo: Lsn): VolumeTimeline {
    const next = new VolumeTimeline(this.initial, epoch, [...this.declaredPoints, upTo]);
    for (const record of this.log.recordsUpTo(above)) next.add(record);
    return next;
  }

  #pageHistory(no: PageNo): PageHistory {
    let history = this.#pageHistories.get(no);
    if (history === undefined) {
      const base = this.initial.pages.get(no) ?? { no, lsn: 0, body: { kind: 'free' } };
      history = { base, records: [], images: [] };
      this.#pageHistories.set(no, history);
    }
    return history;
  }
}

/** The page after so many of its records, from the last image that was kept at or before it. */
function reconstructPage(
  { base, records, images }: PageHistory,
  no: PageNo,
  recordCount: number,
): Page {
  let from = recordCount;
  while (from > 0 && images[from - 1] === null) from--;
  let page = images[from - 1] ?? base;
  for (const { lsn, delta } of records.slice(from, recordCount))
    page = applyRedo(page, no, lsn, delta);
  return page;
}

/** How many records lie at or below an LSN; most questions are about the newest. */
function countUpTo(records: readonly LogRecord[], lsn: Lsn): number {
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
