import type { WriteAckMessage } from '../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { PgclRule } from '../../sim/aurora/settings/config.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { formatPosition } from '../position.ts';
import { arrowheadOf, arrowLabel, type MessageArrow } from './arrows.ts';
import { escapeMermaidText } from './mermaid-escape.ts';
import type { Lifelines } from './participants.ts';
import type { DiagramStep } from './steps.ts';

/** A step formatted as Mermaid lines, with the number of messages that it shows. */
export interface PrintedStep {
  readonly atUs: number;
  readonly lines: readonly string[];
  readonly messageCount: number;
  /** The change in nesting depth: 1 if the step opens a block, -1 if it closes one. */
  readonly depthChange: -1 | 0 | 1;
}

/** A translucent gray that is readable on both light and dark backgrounds. */
const SHADED_BLOCK = 'rect rgba(128, 128, 128, 0.15)';

/**
 * Formats diagram steps as Mermaid, in order.
 *
 * A diagram note says "durable (N of 6)" only if N acks have already been drawn. Acks are counted
 * for the records in `lastLsnByGroup` or, if that is null, for the most recently acknowledged
 * record.
 */
export class MermaidStepPrinter {
  readonly #lifelines: Lifelines;
  readonly #lastLsnByGroup: ReadonlyMap<GroupId, Lsn> | null;
  readonly #ackCounter: QuorumAckCounter;
  /**
   * The protection group and LSN of the most recently drawn ack. When a write becomes durable, this
   * is the ack that completed its quorum.
   */
  #lastAck: readonly [GroupId, Lsn] | null = null;

  constructor(
    lifelines: Lifelines,
    lastLsnByGroup: ReadonlyMap<GroupId, Lsn> | null,
    rule: PgclRule,
  ) {
    this.#lifelines = lifelines;
    this.#lastLsnByGroup = lastLsnByGroup;
    this.#ackCounter = new QuorumAckCounter(rule);
  }

  /** Formats one step. Returns null if its participants have no lifelines. */
  print(step: DiagramStep): PrintedStep | null {
    const { atUs } = step;
    switch (step.kind) {
      case 'arrow': {
        const line = this.#printArrow(step.arrow);
        return line === null ? null : { atUs, lines: [line], messageCount: 1, depthChange: 0 };
      }
      case 'fan':
        return this.#printFanOut(step);
      case 'note':
        return this.#printNote(step.over, atUs, step.text);
      case 'durable':
        return this.#printNote(step.over, atUs, this.#durableText(step.vdl));
      case 'wait': {
        const lines = step.on ? [SHADED_BLOCK] : ['end'];
        return { atUs, lines, messageCount: 0, depthChange: step.on ? 1 : -1 };
      }
    }
  }

  #printArrow(arrow: MessageArrow): string | null {
    const from = this.#lifelines.nameOf(arrow.from);
    const to = this.#lifelines.nameOf(arrow.to);
    if (from === null || to === null || from === to) return null;
    const { envelope, ackNote } = arrow;
    if (envelope.type === 'ACK' && ackNote !== null && arrow.lossReason === null) {
      const { group, scl } = envelope.message;
      this.#ackCounter.add(envelope.message, ackNote);
      this.#lastAck = [group, Math.max(scl, ackNote.lsn)];
    }
    return `${from}${arrowheadOf(arrow)}${to}: ${escapeMermaidText(arrowLabel(arrow))}`;
  }

  #printFanOut({
    atUs,
    group,
    arrows,
  }: Extract<DiagramStep, { readonly kind: 'fan' }>): PrintedStep | null {
    const branches = arrows.flatMap((arrow) => {
      const line = this.#printArrow(arrow);
      return line === null ? [] : [{ line, to: arrow.to }];
    });
    if (branches.length === 0) return null;
    const title = `par ${formatPosition(endOfInstant(atUs))}, to ${formatCount(branches.length, 'segment')} of PG ${group}`;
    const lines = branches.flatMap(({ line, to }, i) => [i === 0 ? title : `and to ${to}`, line]);
    return { atUs, lines: [...lines, 'end'], messageCount: branches.length, depthChange: 0 };
  }

  #durableText(vdl: Lsn): string {
    const tally = this.#ackCounter.weakestQuorum(this.#lastLsnByGroup ?? this.#lastAckUpTo(vdl));
    if (tally === null) return `VDL ${vdl}`;
    return `durable (${tally.copies} of ${tally.members}), VDL ${vdl}`;
  }

  /**
   * Returns the latest ack's group and LSN. The LSN is capped at the VDL, since later records are
   * not durable yet.
   */
  #lastAckUpTo(vdl: Lsn): ReadonlyMap<GroupId, Lsn> {
    if (this.#lastAck === null) return new Map();
    const [group, lsn] = this.#lastAck;
    return new Map([[group, Math.min(lsn, vdl)]]);
  }

  #printNote(node: string, atUs: number, label: string): PrintedStep | null {
    const over = this.#lifelines.nameOf(node);
    if (over === null) return null;
    const text = `${formatPosition(endOfInstant(atUs))} ${label}`;
    return {
      atUs,
      lines: [`Note over ${over}: ${escapeMermaidText(text)}`],
      messageCount: 0,
      depthChange: 0,
    };
  }
}

/**
 * The number of a protection group's segments that acknowledged a record (`copies`), with the
 * group's size and write quorum.
 */
interface QuorumTally {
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
class QuorumAckCounter {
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
