import {
  findSlotAssignment,
  type Membership,
  writeQuorumOf,
} from '../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId, SLOTS } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { raiseTo } from '../oracle/maps.ts';

/**
 * The LSN that a new segment must catch up to, and whether a writer has adopted a membership that
 * includes the segment.
 */
interface JoiningMember {
  readonly lsn: Lsn;
  readonly isAdopted: boolean;
}

/**
 * Tracks the memberships that the control plane has decided for each protection group, and which
 * segments have recorded them.
 */
export class MembershipHistory {
  groupCount: number;
  geometryEpoch = 1;
  readonly #decided = new Map<GroupId, Membership[]>();
  readonly #recordedEpochs = new Map<SegmentId, number>();
  readonly #joining = new Map<SegmentId, JoiningMember>();

  constructor(groupCount: number) {
    this.groupCount = groupCount;
  }

  /**
   * Records a membership that the control plane has decided. The segments that it adds must catch
   * up to `durableLsn`.
   */
  onDecided(membership: Membership, durableLsn: Lsn): void {
    const history = this.#decided.get(membership.group) ?? [];
    this.#decided.set(membership.group, [...history, membership]);
    for (const segment of addedSegments(membership))
      if (!this.#joining.has(segment))
        this.#joining.set(segment, { lsn: durableLsn, isAdopted: false });
  }

  /**
   * Records that a writer has adopted a membership. Redo records up to `durableLsn` became durable
   * without the added segments, so those segments must catch up to that LSN. Later records need no
   * such catch-up, because they must also reach a write quorum that excludes the segments being
   * replaced.
   */
  onAdopted(membership: Membership, durableLsn: Lsn): void {
    for (const segment of addedSegments(membership)) {
      const joining = this.#joining.get(segment);
      if (joining === undefined || joining.isAdopted) continue;
      this.#joining.set(segment, { lsn: Math.max(joining.lsn, durableLsn), isAdopted: true });
    }
  }

  /**
   * Returns the LSN that was durable when a segment joined, or undefined for an original member.
   */
  durableLsnAtJoin(segment: SegmentId): Lsn | undefined {
    return this.#joining.get(segment)?.lsn;
  }

  onRecorded(segment: SegmentId, epoch: number): void {
    raiseTo(this.#recordedEpochs, segment, epoch);
  }

  /**
   * True if a segment is safe to erase: it was never a member, or a write quorum has recorded a
   * later membership that excludes it.
   */
  canErase(segment: SegmentId): boolean {
    const { group, member } = parseSegmentId(segment);
    const decided = this.#decided.get(group) ?? [];
    const last = decided.findLastIndex((each) => findSlotAssignment(each, segment) !== undefined);
    const isInitialMember = SLOTS.some((slot) => slot === member);
    // A storage node that replied too late to a request to host a new protection group never became
    // a member.
    if (last === -1 && (!isInitialMember || decided.length > 0 || group >= this.groupCount))
      return true;
    return decided.slice(last + 1).some((membership) => {
      const hasRecorded = (id: SegmentId): boolean =>
        (this.#recordedEpochs.get(id) ?? 0) >= membership.epoch;
      return satisfiesQuorum(writeQuorumOf(membership), hasRecorded);
    });
  }
}

const addedSegments = ({ places }: Membership): readonly SegmentId[] =>
  places.flatMap(({ replacement }) => replacement?.segment ?? []);
