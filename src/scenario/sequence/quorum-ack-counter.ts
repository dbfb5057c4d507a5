import type { WriteAckMessage } from '../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { PgclRule } from '../../sim/aurora/settings/config.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';

/**
 * The number of a protection group's segments that acknowledged a record (`copies`), with the
 * group's size and write quorum.
 */
export interface QuorumTally {
  readonly copies: number;
  readonly members: number;
  readonly needed: number;
}

interface SegmentAcks {
  scl: Lsn;
  readonly ackedLsns: Set<Lsn>;
}

/**
 * Counts acks as they are drawn, so that a "durable" note never claims more acks than the diagram
 * shows.
 */
export class QuorumAckCounter {
  readonly #rule: PgclRule;
  readonly #acks = new Map<GroupId, Map<SegmentId, SegmentAcks>>();
  readonly #quorums = new Map<GroupId, Pick<QuorumTally, 'members' | 'needed'>>();

  constructor(rule: PgclRule) {
    this.#rule = rule;
  }

  /** Records a drawn ack, along with the quorum sizes from the writer's note for it. */
  add({ segment, scl, got }: WriteAckMessage, { members, needed }: NoteOf<'acked'>): void {
    const { group } = parseSegmentId(segment);
    this.#quorums.set(group, { members, needed });
    const segments = this.#acks.get(group) ?? new Map<SegmentId, SegmentAcks>();
    this.#acks.set(group, segments);
    const acks = segments.get(segment) ?? { scl: 0, ackedLsns: new Set<Lsn>() };
    acks.scl = Math.max(acks.scl, scl);
    for (const lsn of got) acks.ackedLsns.add(lsn);
    segments.set(segment, acks);
  }

  /**
   * Returns the tally of the protection group with the fewest acks for its LSN in `lastLsnByGroup`.
   * Returns null if the drawn acks do not form a write quorum in every group.
   */
  weakestQuorum(lastLsnByGroup: ReadonlyMap<GroupId, Lsn>): QuorumTally | null {
    let weakest: QuorumTally | null = null;
    for (const [group, lastLsn] of lastLsnByGroup) {
      const quorum = this.#quorums.get(group);
      if (quorum === undefined) return null;
      const acks = [...(this.#acks.get(group)?.values() ?? [])];
      const copies = acks.filter((each) => this.#hasAcked(each, lastLsn)).length;
      if (copies < quorum.needed) return null;
      if (weakest === null || copies < weakest.copies) weakest = { copies, ...quorum };
    }
    return weakest;
  }

  /**
   * True if the segment has acknowledged `lsn`. A record above the SCL counts only under the
   * `perRecord` rule.
   */
  #hasAcked({ scl, ackedLsns }: SegmentAcks, lsn: Lsn): boolean {
    return scl >= lsn || (this.#rule === 'perRecord' && ackedLsns.has(lsn));
  }
}
