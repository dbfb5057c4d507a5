import type { WriteAckMessage } from '../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { PgclRule } from '../../sim/aurora/settings/config.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';

/** Copies of a protection group that were seen to acknowledge, and how many it takes. */
export interface Counted {
  readonly copies: number;
  readonly members: number;
  readonly needed: number;
}

interface SegmentAcks {
  scl: Lsn;
  readonly got: Set<Lsn>;
}

/** Counts acknowledgements as they are drawn, so that no note claims more than the diagram shows. */
export class QuorumCount {
  readonly #rule: PgclRule;
  readonly #acks = new Map<GroupId, Map<SegmentId, SegmentAcks>>();
  readonly #quorums = new Map<GroupId, Pick<Counted, 'members' | 'needed'>>();

  constructor(rule: PgclRule) {
    this.#rule = rule;
  }

  /** An acknowledgement that is drawn, and what the writer made of it. */
  add({ segment, scl, got }: WriteAckMessage, { members, needed }: NoteOf<'acked'>): void {
    const { group } = parseSegmentId(segment);
    this.#quorums.set(group, { members, needed });
    const segments = this.#acks.get(group) ?? new Map<SegmentId, SegmentAcks>();
    this.#acks.set(group, segments);
    const acks = segments.get(segment) ?? { scl: 0, got: new Set<Lsn>() };
    acks.scl = Math.max(acks.scl, scl);
    for (const lsn of got) acks.got.add(lsn);
    segments.set(segment, acks);
  }

  /** Who has a record, by the group whose acknowledgements lag most; null when too few were drawn. */
  of(tails: ReadonlyMap<GroupId, Lsn>): Counted | null {
    let weakest: Counted | null = null;
    for (const [group, tail] of tails) {
      const quorum = this.#quorums.get(group);
      if (quorum === undefined) return null;
      const acks = [...(this.#acks.get(group)?.values() ?? [])];
      const copies = acks.filter((each) => this.#has(each, tail)).length;
      if (copies < quorum.needed) return null;
      if (weakest === null || copies < weakest.copies) weakest = { copies, ...quorum };
    }
    return weakest;
  }

  /** A record above a hole counts only where single records do. */
  #has({ scl, got }: SegmentAcks, lsn: Lsn): boolean {
    return scl >= lsn || (this.#rule === 'perRecord' && got.has(lsn));
  }
}
