import {
  type Epochs,
  INITIAL_EPOCHS,
  type TruncationRange,
} from '../../sim/aurora/volume/epochs.ts';
import type { GroupId, LogRecord } from '../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { VolumeTimeline } from '../oracle/volume-timeline.ts';
import { isAnnulled } from './annulled.ts';

/** What one segment was given to keep, told by what its disk finished: the truth about its SCL. */
export class ShadowSegmentDisk {
  readonly id: SegmentId;
  readonly group: GroupId;
  /** Held above the first gap. */
  readonly #aboveGap = new Set<Lsn>();
  /** Held so before its disk was emptied. */
  readonly #aboveGapBeforeWipe = new Set<Lsn>();
  #timeline: VolumeTimeline;
  /** Index, in its group's chain, of the first record that is missing. */
  #nextIndex: number;
  #floor: Lsn;
  /** Index of the first record above the floor. */
  #floorIndex: number;
  /** What it knows to be annulled, and the epochs it was seen with. */
  ranges: readonly TruncationRange[] = [];
  epochs: Epochs = INITIAL_EPOCHS;
  /** The greatest PGMRPL it was seen with. */
  pgmrpl: Lsn;
  /** What it was complete to before its disk was emptied: words of then may still be on their way. */
  sclBeforeWipe: Lsn = 0;
  /** Its disk was emptied, and it has not begun anew: it answers nobody. */
  isWiped = false;
  /** It has base pages, without which no record counts. */
  #hasBasePages: boolean;

  constructor(id: SegmentId, group: GroupId, timeline: VolumeTimeline, hasBasePages: boolean) {
    const firstLsn = hasBasePages ? timeline.initial.firstLsn : 0;
    this.id = id;
    this.group = group;
    this.#timeline = timeline;
    this.#nextIndex = 0;
    this.#floor = firstLsn;
    this.#floorIndex = 0;
    this.pgmrpl = firstLsn;
    this.#hasBasePages = hasBasePages;
  }

  /** The line its records belong to: that of the last recovery it has heard of. */
  get timeline(): VolumeTimeline {
    return this.#timeline;
  }
  get floor(): Lsn {
    return this.#floor;
  }
  /** The last record it is complete to. */
  get scl(): Lsn {
    if (!this.#hasBasePages) return 0;
    return (
      this.#timeline.chain(this.group).at(this.#nextIndex - 1)?.lsn ??
      this.#timeline.initial.firstLsn
    );
  }
  /** How many records it has to keep: those between a floor and SCL. */
  countRecordsAbove(floor: Lsn): number {
    if (!this.#hasBasePages) return 0;
    if (floor === this.#floor) return this.#nextIndex - this.#floorIndex;
    return this.#nextIndex - this.#timeline.chain(this.group).indexAbove(floor);
  }

  /** Whether an LSN says the same as this copy's SCL: none of its records lies between the two. */
  isCompleteTo(lsn: Lsn): boolean {
    if (!this.#hasBasePages) return lsn === 0;
    const chain = this.#timeline.chain(this.group);
    return chain.at(this.#nextIndex - 1)?.lsn === lsn || chain.indexAbove(lsn) === this.#nextIndex;
  }

  holds(lsn: Lsn): boolean {
    return lsn <= this.scl || this.#aboveGap.has(lsn);
  }

  /** Whether it holds a record, or did before its disk was emptied. */
  hasHeld(lsn: Lsn): boolean {
    return this.holds(lsn) || lsn <= this.sclBeforeWipe || this.#aboveGapBeforeWipe.has(lsn);
  }

  /** Records that its disk has. */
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

  /** Base pages that hold everything up to an LSN. */
  rebase(floor: Lsn): void {
    this.#hasBasePages = true;
    this.#nextIndex = Math.max(this.#nextIndex, this.#timeline.chain(this.group).indexAbove(floor));
    this.#advanceScl();
  }

  /** Begun anew on an empty disk, as a member of a new group. */
  onGroupCreated(): void {
    this.isWiped = false;
    this.rebase(this.#timeline.initial.firstLsn);
    this.setGcFloor(this.#timeline.initial.firstLsn);
  }

  setGcFloor(floor: Lsn): void {
    this.#floor = floor;
    this.#floorIndex = this.#timeline.chain(this.group).indexAbove(floor);
  }

  /** Recoveries have annulled something, and this segment knows. */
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

  /** Its disk is empty. */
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
    for (
      let next = chain.at(this.#nextIndex);
      next !== undefined;
      next = chain.at(this.#nextIndex)
    ) {
      if (!this.#aboveGap.delete(next.lsn)) return;
      this.#nextIndex++;
    }
  }
}
