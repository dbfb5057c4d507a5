import type { WriteAckMessage } from '../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { PgclRule } from '../../sim/aurora/settings/config.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';

/** Copies of a protection group that were seen to acknowledge, and how many it takes. */
export interface QuorumTally {
  readonly copies: number;
  readonly members: number;
  readonly needed: number;
}

interface SegmentAcks {
  scl: Lsn;
  readonly ackedLsns: Set<Lsn>;
}

/** Counts acknowledgements as they are drawn, so that no note claims more than the diagram shows. */
export class QuorumAckCounter {
  readonly #rule: PgclRule;
  readonly #acks = new Map<GroupId, Map<SegmentId, SegmentAcks>>();
  readonly #quorums = new Map<GroupId, Pick<QuorumTally, 'members' | 'needed'>>();

  constructor(rule: PgclRule) {
    this.#rule = rule;
  }

  /** An acknowledgement that is drawn, and what the writer made of it. */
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

  /** Who has a record, by the group whose acknowledgements lag most; null when too few were drawn. */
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

  /** A record above a hole counts only where single records do. */
  #hasAcked({ scl, ackedLsns }: SegmentAcks, lsn: Lsn): boolean {
    return scl >= lsn || (this.#rule === 'perRecord' && ackedLsns.has(lsn));
  }
}
