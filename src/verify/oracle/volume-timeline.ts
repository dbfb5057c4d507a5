/**
 * The oracle is a reference model of the volume, which the invariant checker uses to compute
 * expected pages and query results. It derives everything from the redo log (SIGMOD'17 §3.2) and
 * has no segments, caches or quorums. It is written independently of the storage engine, so that
 * the two do not share bugs.
 *
 * `VolumeTimeline` holds the log of one volume epoch. It builds pages with `apply-redo.ts` and
 * tracks row versions in a `RowVersionStore`. `select.ts` evaluates a SELECT against those
 * versions.
 */

import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { Lsn, PageNo } from '../../sim/database/ids.ts';
import type { Page } from '../../sim/database/pages/page.ts';
import { applyRedo } from './apply-redo.ts';
import { countUpTo, RecordChain } from './chain.ts';
import { insert } from './maps.ts';
import { RowVersionStore } from './row-versions.ts';

export interface InitialVolume {
  readonly firstLsn: Lsn;
  readonly pages: ReadonlyMap<PageNo, Page>;
}

/**
 * A page's redo records and its cached images. `images[i]` is the page after record `i`, or null if
 * that image was evicted.
 */
interface PageHistory {
  base: Page;
  readonly records: LogRecord[];
  readonly images: (Page | null)[];
}

/**
 * The number of recent images cached per page. Older images are rarely needed, so they are rebuilt
 * on demand from the nearest earlier checkpoint.
 */
const RECENT_IMAGES_CACHED = 32;
const IMAGE_CHECKPOINT_INTERVAL = 16;

/**
 * The linear history of the volume in one volume epoch: every record that has not been truncated,
 * in LSN order. Crash recovery forks a new timeline from the surviving records.
 */
export class VolumeTimeline {
  readonly epoch: number;
  readonly initial: InitialVolume;
  /**
   * The consistency points that have no redo record: the volume's starting LSN and the end of each
   * truncation range.
   */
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

  /** The LSN of the newest record, or the volume's starting LSN if there are no records. */
  get lastLsn(): Lsn {
    return this.log.lastLsn;
  }

  chain(group: GroupId): RecordChain {
    const chains = this.#chains;
    return chains.get(group) ?? insert(chains, group, new RecordChain(this.initial.firstLsn));
  }

  lastGroupLsnUpTo(group: GroupId, lsn: Lsn): Lsn {
    return this.chain(group).lastLsnUpTo(lsn);
  }

  record(lsn: Lsn): LogRecord | undefined {
    const record = this.log.at(this.log.indexAbove(lsn) - 1);
    return record?.lsn === lsn ? record : undefined;
  }

  /**
   * Returns the LSN of the page's newest record at or below `lsn`, or the page's initial LSN if
   * there is none.
   */
  pageLsn(no: PageNo, lsn: Lsn = this.lastLsn): Lsn {
    const { base, records } = this.#pageHistory(no);
    return records[countUpTo(records, lsn) - 1]?.lsn ?? base.lsn;
  }

  /**
   * Returns the page as of `lsn`: its initial content with all of its records up to `lsn` applied.
   */
  page(no: PageNo, lsn: Lsn = this.lastLsn): Page {
    const history = this.#pageHistory(no);
    const recordCount = countUpTo(history.records, lsn);
    const { images, records } = history;
    // The newest cached image is never evicted, so the cache can always be extended from it.
    for (let i = images.length; i < recordCount; i++) {
      const record = records[i];
      if (record === undefined) break;
      images.push(applyRedo(images[i - 1] ?? history.base, no, record.lsn, record.delta));
      const old = i - RECENT_IMAGES_CACHED;
      if (old >= 0 && old % IMAGE_CHECKPOINT_INTERVAL !== 0) images[old] = null;
    }
    // An evicted image is rebuilt from the nearest earlier one.
    let from = recordCount;
    while (from > 0 && images[from - 1] === null) from--;
    let page = images[from - 1] ?? history.base;
    for (const record of records.slice(from, recordCount))
      page = applyRedo(page, no, record.lsn, record.delta);
    return page;
  }

  /** Returns the numbers of the initial pages and of all pages touched since. */
  pageNumbers(): readonly PageNo[] {
    return [...new Set([...this.initial.pages.keys(), ...this.#pageHistories.keys()])];
  }

  /** True if `lsn` is the end of an MTR or one of `declaredPoints`. */
  isConsistencyPoint(lsn: Lsn): boolean {
    return this.declaredPoints.includes(lsn) || this.record(lsn)?.cpl === true;
  }

  lastConsistencyPoint(lsn: Lsn): Lsn {
    for (let i = this.log.indexAbove(lsn) - 1; ; i--) {
      const record = this.log.at(i);
      if (record === undefined) return this.initial.firstLsn;
      if (record.cpl) return record.lsn;
    }
  }

  /**
   * Returns a new timeline in which the records in (`above`, `upTo`] are annulled. Its new LSNs
   * start above `upTo`.
   */
  fork(epoch: number, above: Lsn, upTo: Lsn): VolumeTimeline {
    const next = new VolumeTimeline(this.initial, epoch, [...this.declaredPoints, upTo]);
    for (const record of this.log.recordsUpTo(above)) next.add(record);
    return next;
  }

  #pageHistory(no: PageNo): PageHistory {
    const history = this.#pageHistories.get(no);
    if (history) return history;
    const base = this.initial.pages.get(no) ?? { no, lsn: 0, body: { kind: 'free' } };
    return insert(this.#pageHistories, no, { base, records: [], images: [] });
  }
}
