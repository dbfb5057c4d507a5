import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { VolumeTimeline } from '../oracle/volume-timeline.ts';

/** One life of a writer: an instance in one volume epoch, and what it may claim. */
export class WriterIncarnation {
  readonly instance: ActorId;
  readonly timeline: VolumeTimeline;
  /** The greatest PGCL it has claimed, by group. */
  readonly pgcl = new Map<GroupId, Lsn>();
  vcl: Lsn;
  vdl: Lsn;
  pgmrpl: Lsn;
  /** How many records of its line lie at or below VCL. */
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
   * VCL and VDL by their definitions: VCL passes record after record while each is durable in its own
   * group, VDL is the last consistency point passed (SIGMOD'17 §4.1).
   */
  advance(pgclOf: (group: GroupId) => Lsn): void {
    const { log } = this.timeline;
    for (
      let next = log.at(this.#completeCount);
      next !== undefined;
      next = log.at(this.#completeCount)
    ) {
      if (next.lsn > pgclOf(next.group)) return;
      this.#completeCount++;
      this.vcl = next.lsn;
      if (next.cpl) this.vdl = next.lsn;
    }
  }
}
