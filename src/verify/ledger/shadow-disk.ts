import {
  type Epochs,
  INITIAL_EPOCHS,
  type TruncationRange,
} from '../../sim/aurora/volume/epochs.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { VolumeTimeline } from '../oracle/volume-timeline.ts';

/**
 * Tracks which records one segment has on disk, based on its completed disk writes. This gives the
 * checker the segment's true SCL.
 */
export class ShadowSegmentDisk {
  readonly id: SegmentId;
  readonly group: GroupId;
  /** The LSNs of the stored records above the first gap in the log. */
  readonly #aboveGap = new Set<Lsn>();
  /** The LSNs that were in `#aboveGap` when the disk was wiped. */
  readonly #aboveGapBeforeWipe = new Set<Lsn>();
  #timeline: VolumeTimeline;
  /** The index of the first missing record in the protection group's record chain. */
  #nextIndex = 0;
  #floor: Lsn;
  /** The index of the first record above the garbage collection point, `#floor`. */
  #floorIndex = 0;
  ranges: readonly TruncationRange[] = [];
  epochs: Epochs = INITIAL_EPOCHS;
  /** The segment's PGMRPL after its most recent event. */
  pgmrpl: Lsn;
  /**
   * The highest SCL before the disk was wiped. Messages sent before the wipe may still be in
   * flight.
   */
  sclBeforeWipe: Lsn = 0;
  /**
   * True if the disk was wiped and the segment has not been recreated. A wiped segment responds to
   * no requests.
   */
  isWiped = false;
  /** True if the segment has base pages. Without them, its records do not count toward the SCL. */
  #hasBasePages: boolean;

  constructor(id: SegmentId, group: GroupId, timeline: VolumeTimeline, hasBasePages: boolean) {
    const firstLsn = hasBasePages ? timeline.initial.firstLsn : 0;
    this.id = id;
    this.group = group;
    this.#timeline = timeline;
    this.#floor = firstLsn;
    this.pgmrpl = firstLsn;
    this.#hasBasePages = hasBasePages;
  }

  /** The timeline of the latest crash recovery whose truncation range the segment has received. */
  get timeline(): VolumeTimeline {
    return this.#timeline;
  }
  get floor(): Lsn {
    return this.#floor;
  }
  /** The segment's true SCL, or 0 if it has no base pages. */
  get scl(): Lsn {
    if (!this.#hasBasePages) return 0;
    return (
      this.#timeline.chain(this.group).at(this.#nextIndex - 1)?.lsn ??
      this.#timeline.initial.firstLsn
    );
  }
  /**
   * Returns the number of records above `floor` and at or below the SCL, all of which the segment
   * must retain.
   */
  countRecordsAbove(floor: Lsn): number {
    if (!this.#hasBasePages) return 0;
    if (floor === this.#floor) return this.#nextIndex - this.#floorIndex;
    return this.#nextIndex - this.#timeline.chain(this.group).indexAbove(floor);
  }

  /**
   * True if `lsn` is equivalent to the segment's SCL, meaning that no record of its protection
   * group lies between the two.
   */
  isCompleteTo(lsn: Lsn): boolean {
    if (!this.#hasBasePages) return lsn === 0;
    const chain = this.#timeline.chain(this.group);
    return chain.at(this.#nextIndex - 1)?.lsn === lsn || chain.indexAbove(lsn) === this.#nextIndex;
  }

  holds(lsn: Lsn): boolean {
    return lsn <= this.scl || this.#aboveGap.has(lsn);
  }

  /** True if the segment holds the record, or held it before its disk was wiped. */
  hasHeld(lsn: Lsn): boolean {
    return this.holds(lsn) || lsn <= this.sclBeforeWipe || this.#aboveGapBeforeWipe.has(lsn);
  }

  /** Marks records as written to disk and advances the SCL. Annulled records are ignored. */
  store(records: readonly LogRecord[]): void {
    const chain = this.#timeline.chain(this.group);
    for (const record of records) {
      const { lsn } = record;
      if (isAnnulled(this.ranges, record)) continue;
      if (this.#hasBasePages && chain.at(this.#nextIndex)?.lsn === lsn) this.#nextIndex++;
      else if (lsn > this.scl) this.#aboveGap.add(lsn);
    }
    this.#advanceScl();
  }

  /** Records that the segment has received base pages that include every record up to `floor`. */
  rebase(floor: Lsn): void {
    this.#hasBasePages = true;
    this.#nextIndex = Math.max(this.#nextIndex, this.#timeline.chain(this.group).indexAbove(floor));
    this.#advanceScl();
  }

  /** Reinitializes a wiped disk as a segment of a new protection group. */
  onGroupCreated(): void {
    this.isWiped = false;
    this.rebase(this.#timeline.initial.firstLsn);
    this.setGcFloor(this.#timeline.initial.firstLsn);
  }

  setGcFloor(floor: Lsn): void {
    this.#floor = floor;
    this.#floorIndex = this.#timeline.chain(this.group).indexAbove(floor);
  }

  /**
   * Applies the truncation ranges that the segment has received, and switches to the resulting
   * timeline.
   */
  truncate(timeline: VolumeTimeline, ranges: readonly TruncationRange[]): void {
    const newRanges = ranges.filter(({ epoch }) => epoch > this.#timeline.epoch);
    const scl = Math.min(this.scl, ...newRanges.map(({ above }) => above));
    this.ranges = ranges;
    this.#timeline = timeline;
    this.#nextIndex = timeline.chain(this.group).indexAbove(scl);
    for (const lsn of this.#aboveGap)
      if (timeline.record(lsn) === undefined) this.#aboveGap.delete(lsn);
    this.setGcFloor(this.#floor);
    this.#advanceScl();
  }

  /** Marks the disk as empty, but remembers which records it held. */
  wipe(): void {
    this.sclBeforeWipe = Math.max(this.sclBeforeWipe, this.scl);
    for (const lsn of this.#aboveGap) this.#aboveGapBeforeWipe.add(lsn);
    this.#aboveGap.clear();
    this.#nextIndex = 0;
    this.#hasBasePages = false;
    this.isWiped = true;
    this.pgmrpl = 0;
    this.setGcFloor(0);
  }

  #advanceScl(): void {
    if (this.#aboveGap.size === 0 || !this.#hasBasePages) return;
    const chain = this.#timeline.chain(this.group);
    while (this.#aboveGap.delete(chain.at(this.#nextIndex)?.lsn ?? -1)) this.#nextIndex++;
  }
}

/**
 * True if a record was annulled: it lies in one of the truncation ranges and was written in an
 * epoch before that range's.
 */
export const isAnnulled = (
  ranges: readonly TruncationRange[],
  { lsn, epoch }: LogRecord,
): boolean =>
  ranges.length > 0 &&
  ranges.some((range) => epoch < range.epoch && lsn > range.above && lsn <= range.upTo);
