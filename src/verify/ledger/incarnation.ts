import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { VolumeTimeline } from '../oracle/volume-timeline.ts';

/**
 * One instance's tenure as the writer in one volume epoch, with the log positions that the checker
 * expects of it.
 */
export class WriterIncarnation {
  readonly instance: ActorId;
  readonly timeline: VolumeTimeline;
  /** The highest PGCL that this writer has reported for each protection group. */
  readonly pgcl = new Map<GroupId, Lsn>();
  vcl: Lsn;
  vdl: Lsn;
  pgmrpl: Lsn;
  /** The number of records in the timeline at or below the VCL. */
  #completeCount: number;

  constructor(instance: ActorId, timeline: VolumeTimeline, startLsn: Lsn) {
    this.instance = instance;
    this.timeline = timeline;
    this.vcl = startLsn;
    this.vdl = startLsn;
    this.pgmrpl = timeline.initial.firstLsn;
    this.#completeCount = timeline.log.length;
  }

  get epoch(): number {
    return this.timeline.epoch;
  }

  /**
   * Advances the VCL and VDL according to their definitions (SIGMOD'17 §4.1). The VCL moves past
   * each record that is durable in its own protection group, and the VDL is the last consistency
   * point at or below the VCL.
   */
  advance(pgclOf: (group: GroupId) => Lsn): void {
    const { log } = this.timeline;
    for (;;) {
      const next = log.at(this.#completeCount);
      if (next === undefined || next.lsn > pgclOf(next.group)) return;
      this.#completeCount++;
      this.vcl = next.lsn;
      if (next.cpl) this.vdl = next.lsn;
    }
  }
}
